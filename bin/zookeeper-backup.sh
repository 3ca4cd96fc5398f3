#!/usr/bin/env bash
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
: "${KAFKA_HEAP_OPTS:=-Xmx1G}"; export KAFKA_HEAP_OPTS
exec "$(dirname "$0")/kafka-run-class.sh" io.barnabas.tools.zookeeperbackup.BackupCommand "$@"
