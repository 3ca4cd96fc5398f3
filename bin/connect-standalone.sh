#!/usr/bin/env bash
# Starts a Connect worker with connectors from files: connect-standalone.sh [-daemon] connect-standalone.properties [connector...]
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
if [ $# -lt 1 ]; then
  echo "USAGE: $0 [-daemon] connect-standalone.properties [connector1.properties connector2.json ...]"
  exit 1
fi
exec "$(dirname "$0")/connect-worker.sh" connectStandalone org.apache.kafka.connect.cli.ConnectStandalone "$@"
