#!/usr/bin/env bash
# The commands of ZooKeeper's own script that containers use: zkServer.sh start-foreground | status
# "ruok" is ours, for Bitnami's health check. Unlike "status", it succeeds while the ensemble has no leader.
port=$(sed -n 's/^clientPort=//p' "${BARNABAS_ROOT-}"/{etc/kafka,tmp/barnabas}/zookeeper.properties 2> /dev/null)
port=${port:-${ZOO_PORT_NUMBER-}}

# ask WORD PATTERN: prints the matching lines of the server's answer.
ask() {
  (exec 3<> "/dev/tcp/127.0.0.1/${port:-2181}" && printf %s "$1" >&3 && timeout "${ZOO_HC_TIMEOUT:-5}" grep "$2" <&3) 2> /dev/null ||
    { echo "Error contacting service. It is probably not running."; exit 1; }
}

case ${1-} in
  start-foreground) exec "$(dirname "$(readlink -f "$0")")/../run" ;;
  status) ask srvr Mode ;;
  ruok) ask ruok imok ;;
  *) echo "USAGE: $0 start-foreground | status | ruok" >&2; exit 1 ;;
esac
