#!/usr/bin/env bash
# Stops every ZooKeeper server on this machine cleanly. It sends only one signal: SIGNAL, by default TERM.
source "$(dirname "$(readlink -f "$0")")/functions.bash"
# A question such as --help must not stop anything. Other words are ignored: service files often pass -daemon and the settings file.
for argument in "$@"; do
  case $argument in
    -daemon) ;;
    -*) echo "USAGE: $0 (stops every ZooKeeper server on this machine, and takes no options)" >&2; exit 1 ;;
  esac
done
pids=$(java_pids QuorumPeerMain)
if [ -z "$pids" ]; then
  echo "No zookeeper server to stop"
  exit 1
fi
# shellcheck disable=SC2086
kill -s "${SIGNAL:-TERM}" $pids
