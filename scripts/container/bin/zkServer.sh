#!/usr/bin/env bash
# The commands of ZooKeeper's own script that containers use: zkServer.sh start-foreground | status
port=$(sed -n 's/^clientPort=//p' "${BARNABAS_ROOT-}"/{etc/kafka,tmp/barnabas}/zookeeper.properties 2> /dev/null)
case ${1-} in
  start-foreground) exec "$(dirname "$(readlink -f "$0")")/../run" ;;
  status) (exec 3<> "/dev/tcp/127.0.0.1/${port:-2181}" && echo srvr >&3 && grep Mode <&3) 2> /dev/null ||
    { echo "Error contacting service. It is probably not running."; exit 1; } ;;
  *) echo "USAGE: $0 start-foreground | status" >&2; exit 1 ;;
esac
