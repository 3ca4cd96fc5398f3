#!/usr/bin/env bash
# Copies the libraries for applications from a build to a Maven repository in a folder: stage-repository.sh VERSION FOLDER
# It takes sources and Javadoc too, if the build had the profile "release". "mvn deploy" would write time stamps.
set -euo pipefail
shopt -s nullglob
version=$1
# macOS has only shasum.
checksum=$(command -v sha1sum || echo shasum)
for module in client/protocol client/clients server/testkit; do
  target=$(dirname "$0")/../../$module/target
  artifact=barnabas-${module#*/}
  folder=$2/io/barnabas/$artifact/$version
  mkdir -p "$folder"
  cp "$target/published.pom" "$folder/$artifact-$version.pom"
  cp "$target/$artifact-$version.jar" "$target/$artifact-$version"-{sources,javadoc}.ja[r] "$folder"
  for file in "$folder"/*.{pom,jar}; do
    "$checksum" < "$file" | cut -d ' ' -f 1 > "$file.sha1"
  done
done
