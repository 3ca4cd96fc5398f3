#!/usr/bin/env bash
# Lists the plugins of Connect, or adds their manifests: connect-plugin-path.sh list|sync-manifests [--help]
: "${KAFKA_HEAP_OPTS:=-Xmx2G}"; export KAFKA_HEAP_OPTS
exec "$(dirname "$0")/kafka-run-class.sh" org.apache.kafka.tools.ConnectPluginPath "$@"
