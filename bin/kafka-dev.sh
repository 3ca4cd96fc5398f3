#!/usr/bin/env bash
# Runs ZooKeeper, a broker and the schema registry in one process, for development: kafka-dev.sh [--data FOLDER] [--help]
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
source "$(dirname "$0")/functions.bash"
export KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS:--Xms24M -Xmx512M}
# Logs only warnings, to stderr, so that the line with the addresses of the servers stands out.
jvm=()
[ -n "${KAFKA_LOG4J_OPTS-}" ] || jvm=("-Dlog4j.configuration=file:$(installation)/config/tools-log4j.properties")
exec "$(dirname "$0")/kafka-run-class.sh" -name kafka-dev "${jvm[@]}" io.barnabas.development.DevelopmentCommand "$@"
