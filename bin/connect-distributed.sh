#!/usr/bin/env bash
# Starts a Connect worker that shares its connectors with others: connect-distributed.sh [-daemon] connect-distributed.properties
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
if [ $# -lt 1 ]; then
  echo "USAGE: $0 [-daemon] connect-distributed.properties"
  exit 1
fi
exec "$(dirname "$0")/connect-worker.sh" connectDistributed org.apache.kafka.connect.cli.ConnectDistributed "$@"
