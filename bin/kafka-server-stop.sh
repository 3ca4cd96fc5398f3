#!/usr/bin/env bash
# Stops every broker on this machine cleanly. It sends only one signal: SIGNAL, by default TERM.
pids=$(ps ax | grep ' kafka\.Kafka ' | grep java | grep -v grep | awk '{print $1}')
if [ -z "$pids" ]; then
  echo "No kafka server to stop"
  exit 1
fi
# shellcheck disable=SC2086
kill -s "${SIGNAL:-TERM}" $pids
