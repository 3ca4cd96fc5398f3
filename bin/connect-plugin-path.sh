#!/usr/bin/env bash
# Lists the plugins of Connect with the subcommand list, or adds their manifests with sync-manifests. Both have --help.
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
: "${KAFKA_HEAP_OPTS:=-Xms96M -Xmx2G}"; export KAFKA_HEAP_OPTS
exec "$(dirname "$0")/kafka-run-class.sh" org.apache.kafka.tools.ConnectPluginPath "$@"
