#!/usr/bin/env bash
# Shows records with schemas as JSON. The registry's address: --property schema.registry.url=http://localhost:8081
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
case "$*" in
  *--formatter[\ =]*) formatter=() ;;
  *) formatter=(--formatter io.confluent.kafka.formatter.AvroMessageFormatter) ;;
esac
exec "$(dirname "$0")/kafka-run-class.sh" io.barnabas.tools.console.ConsoleConsumer "${formatter[@]}" "$@"
