#!/usr/bin/env bash
# Reads and changes znodes: zookeeper-shell.sh HOST:PORT[/PATH] [-zk-tls-config-file FILE] [command...]
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
if [ $# -lt 1 ]; then
  echo "USAGE: $0 zookeeper_host:port[/path] [-zk-tls-config-file file] [args...]"
  exit 1
fi
exec "$(dirname "$0")/kafka-run-class.sh" io.barnabas.coordination.zookeeper.ZooKeeperShell "$@"
