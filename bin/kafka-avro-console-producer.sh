#!/usr/bin/env bash
# Writes lines of JSON as Avro records. Their schema: --property value.schema='{"type":...}'
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
case "$*" in
  *--line-reader[\ =]*) reader=() ;;
  *) reader=(--line-reader io.confluent.kafka.formatter.AvroMessageReader) ;;
esac
exec "$(dirname "$0")/kafka-run-class.sh" io.barnabas.tools.console.ConsoleProducer "${reader[@]}" "$@"
