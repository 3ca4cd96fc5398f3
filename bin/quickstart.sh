#!/usr/bin/env bash
# Builds if needed, starts ZooKeeper and a broker, creates the topic 'orders', writes events and reads them back. The script can
# run again at any time. It uses the servers that are already running.
set -u
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
[ $# -eq 0 ] || { echo "USAGE: $0 (starts ZooKeeper and a broker with an example topic, and takes no arguments)" >&2; exit 1; }
source "$(dirname "$0")/functions.bash"
base_dir=$(installation)
bin_dir=$base_dir/bin
cd "$base_dir" || exit 1
topic=orders
wait_seconds=60

say() { printf '\n==> %s\n' "$*"; }
die() { printf '\nquickstart: %s\n' "$*" >&2; exit 1; }

# An open port is not enough, because a broker can still fail after it has opened it. So this sends ApiVersions with the
# correlation id "ping", which the response repeats after its size.
broker_answers() {
  [ "$( (exec 3<> "/dev/tcp/$broker_host/$broker_port" && printf '\0\0\0\12\0\22\0\0ping\0\0' >&3 &&
    timeout 10 head -c 8 <&3 | tail -c 4) 2> /dev/null)" = ping ]
}

# runs CLASS: whether a server from this tree is running.
runs() { [ -n "$(java_pids "$1" "$base_dir/")" ]; }

# show_progress: copies its input, and reports the pauses in it. A terminal gets one line that counts the seconds, and that the next
# line replaces. A pipe or a file gets a new line every 4 seconds.
show_progress() {
  local part line='' interval=4 erase=''
  [[ ! -t 1 || ${TERM-dumb} = dumb ]] || interval=1 erase=$'\r\e[K'
  # The bash 3.2 of macOS cannot tell a pause from the end of the input.
  [ "${BASH_VERSINFO[0]}" -ge 4 ] || interval=
  # A signal may reach only the script's first process. Then the steps end at their next output, which has no reader.
  while kill -0 $$ 2> /dev/null; do
    if IFS= read -r ${interval:+"-t$interval"} part; then
      printf '%s%s\n' "$erase" "$line$part"
      line=
    elif [ $? -gt 128 ]; then
      line+=$part
      printf '%s    still working (%s s)' "$erase" $SECONDS
      [ -n "$erase" ] || echo
    else
      printf %s "$erase$line$part"
      return
    fi
  done
}

# wait_until DESCRIPTION CLASS LOG COMMAND...: fails if the process dies first.
wait_until() {
  local what=$1 class=$2 log=$3 deadline=$((SECONDS + wait_seconds))
  shift 3
  until "$@"; do
    runs "$class" || return 1
    [ $SECONDS -lt $deadline ] || die "$what did not answer within $wait_seconds s; see $log."
    sleep 0.2
  done
  echo "    started"
}

# did_not_start DESCRIPTION LOG
did_not_start() {
  tail -n 15 "$2" >&2
  die "$1 did not start; the lines above from $2 say why."
}

# show_modules: reduces Maven's output to the modules and the errors. sed would hold them back in its buffer.
show_modules() {
  local line module='^\[INFO] Building (Barnabas.*) [0-9].*(\[[0-9/]*])$'
  while IFS= read -r line; do
    if [[ $line =~ $module ]]; then
      echo "    ${BASH_REMATCH[2]} ${BASH_REMATCH[1]}"
    elif [[ $line = '[ERROR]'* ]]; then
      echo "$line"
    fi
  done
}

build() {
  say "Building Barnabas (once; one to three minutes, while Maven fetches what it needs)"
  command -v mvn > /dev/null || die "Maven is not installed (or not in PATH); it is needed once, to build. Java 17 and Maven 3.8 or newer are all it takes."
  mvn -B -ntp package -Dquickstart -pl scripts/distribution -am 2>&1 | show_modules
  [ "${PIPESTATUS[0]}" -eq 0 ] || die "the build failed; 'mvn -B package -DskipTests' shows all of it."
}

start_zookeeper() {
  say "ZooKeeper on port $zk_port (config/zookeeper.properties)"
  if is_zookeeper localhost "$zk_port"; then
    echo "    already running"
  elif listens localhost "$zk_port"; then
    die "port $zk_port is taken by $(holder "$zk_port"), which does not answer as ZooKeeper. Stop it, or set another clientPort in config/zookeeper.properties (and zookeeper.connect in config/server.properties)."
  else
    "$bin_dir/zookeeper-server-start.sh" -daemon config/zookeeper.properties || exit 1
    wait_until ZooKeeper QuorumPeerMain "$LOG_DIR/zookeeper.out" is_zookeeper localhost "$zk_port" ||
      did_not_start ZooKeeper "$LOG_DIR/zookeeper.out"
  fi
}

start_broker() {
  say "Broker on $broker (config/server.properties, ZooKeeper at $zk_connect)"
  if broker_answers; then
    echo "    already running"
  elif listens "$broker_host" "$broker_port"; then
    die "port $broker_port is taken by $(holder "$broker_port"), which does not answer as a broker. Stop it, or set another port in 'listeners' of config/server.properties."
  else
    "$bin_dir/kafka-server-start.sh" -daemon config/server.properties || exit 1
    wait_until "the broker" ' kafka.Kafka ' "$broker_log" broker_answers || did_not_start "the broker" "$broker_log"
  fi
}

write_events() {
  say "Topic '$topic'"
  "$bin_dir/kafka-topics.sh" --bootstrap-server "$broker" --create --if-not-exists --topic "$topic" --partitions 3 || exit 1
  "$bin_dir/kafka-topics.sh" --bootstrap-server "$broker" --describe --topic "$topic" || exit 1

  run=$(date +%H:%M:%S)
  say "Writing 5 events to '$topic'"
  for n in 1 2 3 4 5; do echo "customer-$n:order $n of $run"; done \
    | "$bin_dir/kafka-console-producer.sh" --bootstrap-server "$broker" --topic "$topic" \
        --property parse.key=true --property key.separator=: || die "the events could not be written."
}

sum_of_offsets() {
  "$bin_dir/kafka-get-offsets.sh" --bootstrap-server "$broker" --topic "$topic" --time "$1" | awk -F: '{ sum += $3 } END { print sum + 0 }'
}

read_events() {
  say "Reading '$topic' from its beginning"
  # With the number of events, the consumer ends at once. Old events may have been deleted.
  written=$(($(sum_of_offsets latest) - $(sum_of_offsets earliest)))
  events=$("$bin_dir/kafka-console-consumer.sh" --bootstrap-server "$broker" --topic "$topic" --from-beginning \
    --property print.key=true --max-messages "$written" --timeout-ms $((wait_seconds * 1000)) 2> "$LOG_DIR/quickstart-consumer.err")
  found=$(grep -c " of $run\$" <<< "$events")
  grep " of $run\$" <<< "$events" | sed 's/^/    /'
  [ "$found" -eq 5 ] || die "expected the 5 events just written, found $found; see $LOG_DIR/quickstart-consumer.err."
}

print_summary() {
  console=$(property config/server.properties barnabas.http.listener "")
  console=${console##*/}
  case $console in :*|0.0.0.0:*) console=localhost:${console##*:} ;; esac
  cat <<END

It works: ZooKeeper and one broker run on this machine, and '$topic' holds $(grep -c . <<< "$events") events.

${console:+  console       http://$console in a browser
}  see them      ps axww | grep -E 'QuorumPeerMain| kafka\.Kafka '
  logs          $LOG_DIR/server.log, $LOG_DIR/zookeeper.out
  write         bin/kafka-console-producer.sh --bootstrap-server $broker --topic $topic
  read          bin/kafka-console-consumer.sh --bootstrap-server $broker --topic $topic --from-beginning
${console:+  metrics       curl http://$console/metrics
}  stop          bin/kafka-server-stop.sh, then bin/zookeeper-server-stop.sh
END
}

# True if the broker's start would use a class-data archive.
has_archive() {
  [[ $(BARNABAS_NO_CDS=1 BARNABAS_PRINT_COMMAND=1 "$bin_dir/kafka-server-start.sh" config/server.properties 2>&1) = *SharedArchiveFile=* ]]
}

main() {
  [[ -d libs || -e scripts/distribution/target/libs/cds/tool.classlist ]] || build
  # Making the archives takes longer than all the steps without them, so it comes last.
  local needs_archives=false
  [ -n "${BARNABAS_NO_CDS-}" ] || has_archive || { needs_archives=true; export BARNABAS_NO_CDS=1; }
  mkdir -p "$LOG_DIR"
  start_zookeeper
  start_broker
  write_events
  read_events
  print_summary
  if $needs_archives; then
    (trap '' HUP INT; BARNABAS_CDS_NICE=10 exec "$bin_dir/kafka-run-class.sh" -cds) < /dev/null > /dev/null 2>&1 &
    printf '\nYou can go on now. For a short while, a job in the background prepares files that make later starts faster.\n'
  fi
}

zk_port=$(property config/zookeeper.properties clientPort 2181)
zk_connect=$(property config/server.properties zookeeper.connect "localhost:$zk_port")
listener=$(property config/server.properties listeners PLAINTEXT://:9092)
listener=${listener%%,*}
broker_port=${listener##*:}
broker_host=${listener#*://}; broker_host=${broker_host%:*}
case $broker_host in ''|0.0.0.0) broker_host=localhost ;; esac
broker=$broker_host:$broker_port
export LOG_DIR=${LOG_DIR:-$base_dir/logs}
broker_log=$LOG_DIR/kafkaServer.out

# Errors that go to the same place as the output take the same way, so that they stay in order.
errors=2
[ ! /dev/fd/1 -ef /dev/fd/2 ] || errors=1
main 2>&$errors | show_progress
exit "${PIPESTATUS[0]}"
