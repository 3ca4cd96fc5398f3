#!/usr/bin/env bash
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
case " $* " in *\ --preflight[\ =]*)
  # The environment is that of a running broker. Its options must not reach this JVM: they would write to the broker's logs, and
  # take its ports and as much memory. The command gets them as text instead.
  export BARNABAS_NO_CDS=1 BARNABAS_BROKER_COMMAND
  BARNABAS_BROKER_COMMAND=$(BARNABAS_PRINT_COMMAND=1 "$(dirname "$0")/kafka-server-start.sh" server.properties) || exit 1
  unset KAFKA_OPTS KAFKA_{HEAP,JVM_PERFORMANCE,LOG4J}_OPTS KAFKA_DEBUG JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
esac
exec "$(dirname "$0")/kafka-run-class.sh" io.barnabas.tools.doctor.DoctorCommand "$@"
