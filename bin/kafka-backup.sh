#!/usr/bin/env bash
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
: "${KAFKA_HEAP_OPTS:=-Xms64M -Xmx1G}"; export KAFKA_HEAP_OPTS
exec "$(dirname "$0")/kafka-run-class.sh" io.barnabas.tools.topicbackup.TopicBackupCommand "$@"
