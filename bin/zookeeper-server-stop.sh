#!/usr/bin/env bash
# Stops every ZooKeeper server on this machine cleanly. It sends only one signal: SIGNAL, by default TERM.
source "$(dirname "$(readlink -f "$0")")/functions.bash"
for argument in "$@"; do
  is_start_argument "$argument" || refuse_stop "$argument" "(stops every ZooKeeper server on this machine, and takes no options)"
done
pids=$(java_pids QuorumPeerMain)
if [ -z "$pids" ]; then
  echo "No zookeeper server to stop"
  exit 1
fi
# shellcheck disable=SC2086
kill -s "${SIGNAL:-TERM}" $pids
