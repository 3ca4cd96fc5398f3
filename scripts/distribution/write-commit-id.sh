#!/usr/bin/env bash
# Writes the commit of this checkout to LIBS/commit-id, where the broker reads it: write-commit-id.sh LIBS
# It is not in a jar, because Maven would then compile all dependent modules again after each commit.
# --git-dir keeps git from finding another repository around sources that were unpacked from an archive.
commit=$(git --git-dir="$(dirname "$0")/../../.git" rev-parse --verify HEAD 2> /dev/null) || commit=unknown
echo "${commit:0:16}" > "$1/commit-id"
