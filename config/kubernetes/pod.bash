#!/usr/bin/env bash
# The command of every pod. Its argument is broker, zookeeper or drain-check. The templates set the variables in capitals.
set -euo pipefail
trap 'exit 143' TERM
bin=/opt/barnabas/bin
# In memory, because its files have passwords.
run=/run/barnabas
data=/var/lib/kafka/data
id=${POD##*-}

die() { echo "$*" >&2; exit 1; }

# password KEY: prints a password of the Secret. Other characters would need quoting in the files below.
password() {
  local value
  value=$(< "/mnt/secret/$1") || die "The Secret has no key $1. Add it."
  [[ $value =~ ^[A-Za-z0-9+/=._~-]{12,}$ ]] || die "$1 in the Secret must have 12 or more letters, digits, or signs of +/=._~-"
  echo "$value"
}

digest() { echo "$1 { org.apache.zookeeper.server.auth.DigestLoginModule required $2; };"; }

# Writes the settings with which the commands in this pod reach the brokers.
write_client_settings() {
  echo "security.protocol=$PROTOCOL"
  [[ $PROTOCOL != *SSL ]] || printf '%s\n' ssl.truststore.type=PEM ssl.truststore.location=/mnt/tls/ca.crt
  [[ $PROTOCOL = SASL* ]] || return 0
  admin_password=$(password admin-password)
  admin_login="org.apache.kafka.common.security.scram.ScramLoginModule required username=\"admin\" password=\"$admin_password\";"
  printf '%s\n' sasl.mechanism=SCRAM-SHA-512 "sasl.jaas.config=$admin_login"
} > $run/client.properties

# start SCRIPT FILE: starts a server that logs only to the standard output.
start() {
  {
    echo 'log4j.rootLogger=INFO, stdout'
    sed -nE '/^log4j\.(appender\.stdout|logger\.)/ { s/, *\w+Appender$//; p }' $bin/../config/log4j.properties
  } > $run/log4j.properties
  export KAFKA_LOG4J_OPTS=-Dlog4j.configuration=file:$run/log4j.properties KAFKA_HEAP_OPTS=-Xmx$HEAP LOG_DIR=/tmp EXTRA_ARGS=''
  # A restarted pod has a new address, so the JVM must not remember the old one for long.
  export KAFKA_OPTS="$KAFKA_OPTS -Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1 $JAVA_OPTIONS"
  exec "$bin/$1" "$2"
}

zookeeper() {
  local secret
  mkdir -p $data/zookeeper
  [ -s $data/zookeeper/servers ] || echo "$SERVERS" > $data/zookeeper/servers
  # New servers without data could outvote this one, which would then drop its data.
  [ "$(< $data/zookeeper/servers)" = "$SERVERS" ] ||
    die "This volume is from an ensemble of $(< $data/zookeeper/servers). Set zookeeper.replicas to that number."
  echo $((id + 1)) > $data/zookeeper/myid
  secret=$(password zookeeper-password)
  {
    for section in Server QuorumServer; do digest $section "user_kafka=\"$secret\""; done
    for section in Client QuorumLearner; do digest $section "username=\"kafka\" password=\"$secret\""; done
  } > $run/jaas.conf
  echo "$SETTINGS" > $run/zookeeper.properties
  start zookeeper-server-start.sh $run/zookeeper.properties
}

# The broker needs key and certificate in one file, and reloads it when it changes.
join_certificate() {
  { cat /mnt/tls/tls.key && echo && cat /mnt/tls/tls.crt; } > $run/next.pem &&
    { cmp -s $run/next.pem $run/broker.pem || mv $run/next.pem $run/broker.pem; }
}

# Brokers log in to each other as admin, so this user must exist first. It is never overwritten: a wrong Secret would lock all brokers out.
create_admin() {
  local found command=("$bin/kafka-configs.sh" --zookeeper "$ZOOKEEPER" --zk-tls-config-file "$run/server.properties"
    --entity-type users --entity-name admin)
  until found=$("${command[@]}" --describe); do
    [ $SECONDS -lt 300 ] || die "ZooKeeper at $ZOOKEEPER cannot be read. Check its servers, zookeeper-password, and that a path in this address exists."
    sleep 2
  done
  [[ $found = *SCRAM-SHA-512=* ]] || "${command[@]}" --alter --add-config-file <(echo "SCRAM-SHA-512=password=$admin_password")
}

broker() {
  local secret settings=${SETTINGS//'{id}'/$id}
  echo "${settings//'{nodePort}'/$((FIRST_NODE_PORT + id))}" > $run/server.properties
  write_client_settings
  {
    if [ -n "$ZOOKEEPER_USER" ]; then
      secret=$(password zookeeper-password)
      digest Client "username=\"$ZOOKEEPER_USER\" password=\"$secret\""
    fi
    [[ $PROTOCOL != SASL* ]] || echo "KafkaServer { $admin_login };"
  } > $run/jaas.conf
  if [[ $PROTOCOL = *SSL ]]; then
    join_certificate
    while sleep 10; do join_certificate || :; done &
  fi
  [[ $PROTOCOL != SASL* ]] || create_admin
  start kafka-server-start.sh $run/server.properties
}

# Fails if a broker with an id from REPLICAS on has a replica.
drain_check() {
  local partitions leaving
  write_client_settings
  if getent hosts "$SERVICE" > /dev/null &&
    partitions=$("$bin/kafka-topics.sh" --bootstrap-server "$SERVICE:9092" --command-config $run/client.properties --describe); then
    leaving=$(sed -nE 's/.*\sPartition: .*\sLeader: \S+\s+Replicas: ([0-9,]+).*/\1/p' <<< "$partitions" | tr , '\n' | sort -nu |
      while read -r broker; do [ "$broker" -lt "$REPLICAS" ] || printf ' %s' "$broker"; done)
    [ -z "$leaving" ] || die "broker.replicas=$REPLICAS would remove brokers that still have replicas:$leaving. Nothing was changed." \
      "Move the replicas away with kafka-balance.sh --drain ID, and try again."
  # If the brokers do not answer, this upgrade may be their repair. So it is refused only if it removes a pod.
  elif getent hosts "$FIRST_REMOVED" > /dev/null; then
    die "broker.replicas=$REPLICAS would remove brokers, but the cluster does not say whether they are empty. Repair it first."
  fi
}

"${1//-/_}"
