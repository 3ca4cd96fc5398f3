#!/usr/bin/env bash
# Stops every schema registry on this machine cleanly. It sends only one signal: SIGNAL, by default TERM.
source "$(dirname "$(readlink -f "$0")")/functions.bash"
for argument in "$@"; do
  is_start_argument "$argument" || refuse_stop "$argument" "(stops every schema registry on this machine, and takes no options)"
done
pids=$(java_pids ' io.barnabas.registry.SchemaRegistryMain ')
if [ -z "$pids" ]; then
  echo "No schema registry to stop"
  exit 1
fi
# shellcheck disable=SC2086
kill -s "${SIGNAL:-TERM}" $pids
