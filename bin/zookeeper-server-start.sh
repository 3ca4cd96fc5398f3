#!/usr/bin/env bash
# Starts a ZooKeeper server: zookeeper-server-start.sh [-daemon] zookeeper.properties
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
if [ $# -lt 1 ]; then
  echo "USAGE: $0 [-daemon] zookeeper.properties"
  exit 1
fi
if [ "x$KAFKA_HEAP_OPTS" = "x" ]; then
    export KAFKA_HEAP_OPTS="-Xmx512M -Xms512M"
    # Apache's line, with a smaller first heap if the line is unchanged. See kafka-server-start.sh.
    case $KAFKA_HEAP_OPTS in -Xmx[5]12M\ -Xms[5]12M) KAFKA_HEAP_OPTS="-Xms16M -Xmx512M" ;; esac
fi
EXTRA_ARGS=${EXTRA_ARGS-'-name zookeeper -loggc'}
[ "$1" = -daemon ] && { EXTRA_ARGS="-daemon $EXTRA_ARGS"; shift; }
# The main class is ours. This property puts ZooKeeper's class name on the command line, where people search for it.
export KAFKA_OPTS="-Dzookeeper.main=org.apache.zookeeper.server.quorum.QuorumPeerMain ${KAFKA_OPTS-}"
# shellcheck disable=SC2086
exec "$(dirname "$0")/kafka-run-class.sh" $EXTRA_ARGS io.barnabas.coordination.zookeeper.QuorumPeerMain "$@"
