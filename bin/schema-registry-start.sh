#!/usr/bin/env bash
# Starts a schema registry: schema-registry-start.sh [-daemon] schema-registry.properties
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
if [ $# -lt 1 ]; then
  echo "USAGE: $0 [-daemon] schema-registry.properties"
  exit 1
fi
export KAFKA_HEAP_OPTS=${SCHEMA_REGISTRY_HEAP_OPTS:-${KAFKA_HEAP_OPTS:--Xms16M -Xmx512M}}
export KAFKA_OPTS=${SCHEMA_REGISTRY_OPTS:-${KAFKA_OPTS-}}
EXTRA_ARGS=${EXTRA_ARGS-'-name schemaRegistry'}
[ "$1" = -daemon ] && { EXTRA_ARGS="-daemon $EXTRA_ARGS"; shift; }
# shellcheck disable=SC2086
exec "$(dirname "$0")/kafka-run-class.sh" $EXTRA_ARGS io.barnabas.registry.SchemaRegistryMain "$@"
