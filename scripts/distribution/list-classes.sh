#!/usr/bin/env bash
# Runs each role of the product once, and records the classes that it loads in target/class-lists. The profile "class-lists" calls it.
#
# It runs ZooKeeper, a broker, the schema registry and the tools on loopback, in a temporary folder.
# bin/cds-archive.sh makes start-up archives from such lists, for any JDK.
set -u
base_dir=$(CDPATH='' cd "$(dirname "$0")/../.." && pwd)
bin=$base_dir/bin
source "$bin/functions.bash"
lists=$base_dir/scripts/distribution/target/class-lists
wait_seconds=120
work=$(mktemp -d "${TMPDIR:-/tmp}/barnabas-classes.XXXXXX")
# KAFKA_OPTS is split at spaces, so it names the lists relative to this folder.
cd "$work" || exit 1
# These may be set for a broker of the user, and name its ports and files.
unset JMX_PORT CLASSPATH EXTRA_ARGS "${!KAFKA_@}" "${!SCHEMA_REGISTRY_@}"
export LOG_DIR=$work/logs
# With -Xshare, the start script uses no archive of ours. The JVM would not list all that it finds there.
record="-Xshare:auto -XX:DumpLoadedClassList"
rm -rf "$lists"
mkdir -p "$lists" "$LOG_DIR"

zookeeper_pid=""
broker_pid=""
registry_pid=""
finish() {
  for pid in $registry_pid $broker_pid $zookeeper_pid; do kill "$pid" 2>/dev/null && wait "$pid" 2>/dev/null; done
  rm -rf "$work"
}
trap finish EXIT

fail() {
  echo "list-classes: $1" >&2
  for log in "$work"/*.out; do [ -s "$log" ] && { echo "--- ${log##*/}" >&2; tail -n 20 "$log" >&2; }; done
  exit 1
}

# free_port N: prints a port whose remainder by 5 is N. A port looks free until its server starts, so two could get the same one.
free_port() {
  local port
  for _ in {1..50}; do
    port=$((20000 + RANDOM % 2400 * 5 + $1))
    listens 127.0.0.1 "$port" || { echo "$port"; return; }
  done
  return 1
}

# wait_for PORT PID NAME: waits until the port is open. The wait ends early if the process exits.
wait_for() {
  local deadline=$((SECONDS + wait_seconds))
  until listens 127.0.0.1 "$1"; do
    kill -0 "$2" 2>/dev/null || fail "$3 ended before it listened on port $1"
    [ $SECONDS -lt $deadline ] || fail "$3 did not listen on port $1 within $wait_seconds s"
    sleep 0.1
  done
}

zookeeper_port=$(free_port 0) && broker_port=$(free_port 1) && http_port=$(free_port 2) && registry_port=$(free_port 3) &&
  tls_port=$(free_port 4) || fail "no free port found"
printf 'dataDir=%s\nclientPort=%s\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\nmaxClientCnxns=0\n' "$work/zookeeper" "$zookeeper_port" > "$work/zookeeper.properties"
printf 'broker.id=0\nlisteners=PLAINTEXT://127.0.0.1:%s\nlog.dirs=%s\nzookeeper.connect=127.0.0.1:%s\noffsets.topic.replication.factor=1\noffsets.topic.num.partitions=1\ntransaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1\ntransaction.state.log.num.partitions=1\ngroup.initial.rebalance.delay.ms=0\nbarnabas.http.listener=127.0.0.1:%s\n' "$broker_port" "$work/data" "$zookeeper_port" "$http_port" > "$work/server.properties"

printf 'listeners=http://127.0.0.1:%s\nkafkastore.bootstrap.servers=127.0.0.1:%s\n' "$registry_port" "$broker_port" > "$work/registry.properties"

KAFKA_OPTS="$record=zookeeper.classlist" \
  "$bin/zookeeper-server-start.sh" "$work/zookeeper.properties" > "$work/zookeeper.out" 2>&1 &
zookeeper_pid=$!
wait_for "$zookeeper_port" $zookeeper_pid ZooKeeper
KAFKA_OPTS="$record=broker.classlist" \
  "$bin/kafka-server-start.sh" "$work/server.properties" > "$work/broker.out" 2>&1 &
broker_pid=$!
wait_for "$broker_port" $broker_pid "The broker"

KAFKA_OPTS="$record=registry.classlist" \
  "$bin/schema-registry-start.sh" "$work/registry.properties" > "$work/registry.out" 2>&1 &
registry_pid=$!

# register: registers one Avro schema. It does not use curl, which may be missing.
register() (
  exec 3<>"/dev/tcp/127.0.0.1/$registry_port" || exit 1
  schema='{"schema":"{\"type\":\"record\",\"name\":\"A\",\"fields\":[{\"name\":\"a\",\"type\":\"string\"}]}"}'
  printf 'POST /subjects/a/versions HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s' ${#schema} "$schema" >&3
  grep -aq '200 OK' <&3
)

# metrics: reads the metrics once. It does not use curl, which may be missing.
metrics() (
  exec 3<>"/dev/tcp/127.0.0.1/$http_port" || exit 1
  printf 'GET /metrics HTTP/1.0\r\nAccept-Encoding: gzip\r\n\r\n' >&3
  grep -aq '200 OK' <&3
)

tool_runs=0
# The exit code 2 only reports problems, for example that this broker has no master key.
run() {
  tool_runs=$((tool_runs + 1))
  KAFKA_OPTS="$record=${list:-tool}-$tool_runs.classlist" \
    timeout $wait_seconds "$bin/$1" "${@:2}" > "$work/tool-$tool_runs.out" 2>&1 ||
    [ $? = 2 ] || fail "$1 ${*:2} failed"
}
run_tool() { run "$1" --bootstrap-server "127.0.0.1:$broker_port" "${@:2}"; }

run_tool kafka-topics.sh --create --topic classes --partitions 2
for codec in none gzip snappy lz4 zstd; do
  run_tool kafka-console-producer.sh --topic classes --compression-codec $codec < <(seq 1 100)
done
run_tool kafka-console-consumer.sh --topic classes --from-beginning --max-messages 500
run_tool kafka-console-consumer.sh --topic classes --group classes --from-beginning --max-messages 500
run_tool kafka-topics.sh --describe --topic classes
run_tool kafka-topics.sh --list
run_tool kafka-topics.sh --version
run_tool kafka-configs.sh --alter --user classes --add-config 'SCRAM-SHA-256=[password=classes]'
wait_for "$http_port" $broker_pid "The broker's HTTP listener"
metrics || fail "the broker does not serve its metrics"
wait_for "$registry_port" $registry_pid "The schema registry"
register || fail "the schema registry does not register a schema"
# The commands that use the libraries for schemas have an archive of their own.
registry=(--property "schema.registry.url=http://127.0.0.1:$registry_port")
list=search run_tool kafka-avro-console-producer.sh --topic orders "${registry[@]}" \
  --property 'value.schema={"type":"record","name":"A","fields":[{"name":"a","type":"long"}]}' <<< '{"a":1}'
list=search run_tool kafka-console-consumer.sh --topic orders "${registry[@]}" --until-end --filter 'value.a == 1' --json
mkdir "$work/backup"
run_tool kafka-resources.sh --export "$work/resources"
run_tool kafka-backup.sh --backup --topic classes --to "$work/backup"
run_tool kafka-backup.sh --restore --execute --all-groups --topic classes --as restored --from "$work/backup"
run kafka-backup.sh --verify --from "$work/backup"
run_tool kafka-consumer-groups.sh --list
run_tool kafka-consumer-groups.sh --describe --group classes
run_tool kafka-consumer-groups.sh --reset-offsets --group classes --all-topics --to-earliest --execute
run_tool kafka-consumer-groups.sh --list --state
run_tool kafka-consumer-groups.sh --delete --group classes
run_tool kafka-get-offsets.sh --topic classes
run_tool kafka-broker-api-versions.sh
run_tool kafka-log-dirs.sh --describe --topic-list classes
run_tool kafka-configs.sh --describe --entity-type topics --entity-name classes
run kafka-cluster.sh cluster-id --bootstrap-server "127.0.0.1:$broker_port"
run kafka-features.sh --bootstrap-server "127.0.0.1:$broker_port" describe
run_tool kafka-doctor.sh --round-trip --zookeeper "127.0.0.1:$zookeeper_port"
printf '{"partitions":[{"topic":"classes","partition":0,"offset":0}]}' > "$work/offsets.json"
run_tool kafka-reassign-partitions.sh --list
run_tool kafka-balance.sh --status
run_tool kafka-clients.sh
run_tool kafka-encryption.sh --status
run_tool kafka-erase.sh --topic classes --key classes
run_tool kafka-leader-election.sh --election-type preferred --all-topic-partitions
run_tool kafka-delete-records.sh --offset-json-file "$work/offsets.json"
run kafka-producer-perf-test.sh --topic classes --num-records 100 --record-size 10 --throughput -1 \
  --producer-props "bootstrap.servers=127.0.0.1:$broker_port"
run kafka-producer-perf-test.sh --topic classes --num-records 10 --record-size 10 --throughput -1 \
  --transaction-duration-ms 1000 --producer-props "bootstrap.servers=127.0.0.1:$broker_port"
run_tool kafka-transactions.sh list
run_tool kafka-transactions.sh describe --transactional-id performance-producer-default-transactional-id
run_tool kafka-transactions.sh describe-producers --topic classes --partition 0
run_tool kafka-transactions.sh find-hanging --broker-id 0
run_tool kafka-consumer-perf-test.sh --topic classes --messages 100
run kafka-e2e-latency.sh "127.0.0.1:$broker_port" classes 10 all 10
run_tool kafka-verifiable-producer.sh --topic classes --max-messages 10
run_tool kafka-verifiable-consumer.sh --topic classes --group-id verifiable --max-messages 10
for segment in "$work"/data/classes-0/*.log; do
  run kafka-dump-log.sh --print-data-log --files "$segment"
done
# Also runs a command that fails. Its error message loads the logging classes, which a successful command never needs.
KAFKA_OPTS="$record=tool-mistake.classlist" \
  timeout $wait_seconds "$bin/kafka-topics.sh" --bootstrap-server "127.0.0.1:$broker_port" --create --topic classes > "$work/mistake.out" 2>&1
run_tool kafka-topics.sh --delete --topic classes

# The lists of the servers are written when they exit.
kill $registry_pid && wait $registry_pid; registry_pid=
kill $broker_pid && wait $broker_pid; broker_pid=

# Most commands use TLS and a login. The broker's list leaves them out, because their classes would cost every broker 4 MB.
"${JAVA_HOME:+$JAVA_HOME/bin/}keytool" -genkeypair -keyalg RSA -dname CN=localhost -ext SAN=ip:127.0.0.1 -keystore tls.p12 -storepass classes \
  > keytool.out 2>&1 || fail "keytool cannot make a certificate"
scram="sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required"
printf '%s\n' "listeners=PLAINTEXT://127.0.0.1:$broker_port,SASL_SSL://127.0.0.1:$tls_port" sasl.enabled.mechanisms=SCRAM-SHA-256 \
  "listener.name.sasl_ssl.scram-sha-256.$scram;" ssl.keystore.{location=tls.p12,password=classes} barnabas.http.listener= >> server.properties
printf '%s\n' security.protocol=SASL_SSL sasl.mechanism=SCRAM-SHA-256 "$scram username=\"classes\" password=\"classes\";" \
  ssl.truststore.{location=tls.p12,password=classes} > tls.properties
"$bin/kafka-server-start.sh" "$work/server.properties" > "$work/secure-broker.out" 2>&1 &
broker_pid=$!
wait_for "$tls_port" $broker_pid "The broker with TLS"
run kafka-topics.sh --bootstrap-server "127.0.0.1:$tls_port" --command-config "$work/tls.properties" --list
kill $broker_pid && wait $broker_pid; broker_pid=
kill $zookeeper_pid && wait $zookeeper_pid; zookeeper_pid=

# Newer JDKs number the classes of each list, and the numbers would collide. Only classes of other loaders need them.
merge() { awk '!/ source: / { sub(/ id: [0-9]+$/, ""); if (!seen[$0]++) print }' "$@"; }
merge tool-*.classlist > tool.classlist
merge tool.classlist search-*.classlist > search.classlist
for role in zookeeper broker registry tool search; do
  [ -s $role.classlist ] && mv $role.classlist "$lists" || fail "no class list of the role $role was written"
done
