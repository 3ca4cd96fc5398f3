#!/usr/bin/env bash
# Runs SQL on topics: kafka-sql.sh "SELECT * FROM clicks". See --help.
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
log=OFF
for option in "$@"; do [ "$option" != --debug ] || log=INFO; done
# Flink changes the case of names in the default locale. In Turkish, "EARLIEST" would not become "earliest".
jvm=("-Dkafka.sql.log=$log" -Duser.language=en)
if [ -t 1 ]; then
  jvm+=("-Dkafka.sql.screen=$(stty size < /dev/tty 2> /dev/null)")
  [ -t 0 ] && jvm+=(-Dkafka.sql.interactive)
fi
export KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS:--Xmx1G}
exec "$(dirname "$0")/kafka-run-class.sh" "${jvm[@]}" io.barnabas.sql.SqlMain "$@"
