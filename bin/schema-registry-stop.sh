#!/usr/bin/env bash
# Stops every schema registry on this machine cleanly. It sends only one signal: SIGNAL, by default TERM.
pids=$(ps ax | grep ' io\.barnabas\.registry\.SchemaRegistryMain ' | grep java | grep -v grep | awk '{print $1}')
if [ -z "$pids" ]; then
  echo "No schema registry to stop"
  exit 1
fi
# shellcheck disable=SC2086
kill -s "${SIGNAL:-TERM}" $pids
