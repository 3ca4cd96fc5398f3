#!/usr/bin/env bash
# Starts a broker: kafka-server-start.sh [-daemon] server.properties [--override property=value]*
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
if [ $# -lt 1 ] || [ "$*" = -daemon ]; then
  echo "USAGE: $0 [-daemon] server.properties [--override property=value]*"
  exit 1
fi
if [ "x$KAFKA_HEAP_OPTS" = "x" ]; then
    export KAFKA_HEAP_OPTS="-Xmx1G -Xms1G"
    # Container images edit Apache's line above with sed. If the line is unchanged, the broker starts with a small heap.
    # The brackets keep sed from finding its text here as well.
    case $KAFKA_HEAP_OPTS in -Xmx[1]G\ -Xms[1]G) KAFKA_HEAP_OPTS="-Xms24M -Xmx1G" ;; esac
fi
EXTRA_ARGS=${EXTRA_ARGS-'-name kafkaServer -loggc'}
[ "$1" = -daemon ] && { EXTRA_ARGS="-daemon $EXTRA_ARGS"; shift; }
# shellcheck disable=SC2086
exec "$(dirname "$0")/kafka-run-class.sh" $EXTRA_ARGS kafka.Kafka "$@"
