#!/usr/bin/env bash
# Writes the names of our jars to jars.txt in their folders: list-jars.sh LIBS
# bin/kafka-run-class.sh puts all other jars after them on the class path.
export LC_ALL=C
for folder in "$1" "$1/schemas"; do
  (cd "$folder" && printf '%s\n' *.jar > jars.txt) || exit 1
done
