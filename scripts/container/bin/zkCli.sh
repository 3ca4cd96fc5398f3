#!/usr/bin/env bash
# ZooKeeper's own name for zookeeper-shell.sh: zkCli.sh [-server HOST:PORT] [COMMAND]
server=localhost:2181
[ "${1-}" = -server ] && { server=$2; shift 2; }
[[ -n ${ZOO_CLIENT_USER-} && ! ${ZOO_ENABLE_AUTH-} =~ ^(no|false|0)$ ]] || exec zookeeper-shell.sh "$server" "$@"

# Logs in as in Bitnami's image. A JAAS file in the user's options comes later, and so wins.
escaped() { printf %s "$1" | sed 's/["\]/\\&/g'; }
[ -z "${ZOO_CLIENT_PASSWORD_FILE-}" ] || ZOO_CLIENT_PASSWORD=$(< "$ZOO_CLIENT_PASSWORD_FILE")
jaas=$(mktemp) || exit 1
trap 'rm -f "$jaas"' EXIT
printf 'Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="%s" password="%s"; };\n' \
  "$(escaped "$ZOO_CLIENT_USER")" "$(escaped "${ZOO_CLIENT_PASSWORD-}")" > "$jaas"
KAFKA_OPTS="-Djava.security.auth.login.config=$jaas ${KAFKA_OPTS-}" zookeeper-shell.sh "$server" "$@"
