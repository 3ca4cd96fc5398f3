#!/usr/bin/env bash
# The functions behind the option -daemon of kafka-run-class.sh.
# shellcheck disable=SC2154 # kafka-run-class.sh sets the variables.

# After this time a server counts as still starting. It may wait for other servers, or recover its logs for minutes.
start_seconds=10

# True if a running server writes to the .out file. The command line alone may spell the path differently, but macOS has no /proc.
is_out_file_in_use() {
  local pid
  for pid in $(java_pids -Dkafka.logs.out=); do
    [[ ! /proc/$pid/fd/1 -ef $out_file && $(command_line "$pid") != *"-Dkafka.logs.out=$out_file "* ]] || return 0
  done
  return 1
}

# Prints the lines that the .out file has got since this start.
new_output() { tail -n +$((old_lines + 1)) "$out_file"; }

# An open port may be that of another server, and the log4j settings may hide any line. So our servers write to the start file.
# Connect is Apache's code, and has only its log. Each connector of a standalone worker can still end it.
is_up() {
  local state=
  case $class in
    *.MirrorMaker) new_output | grep -q 'Kafka MirrorMaker started' ;;
    *.connect.cli.*) [ "$(new_output | grep -cE 'Herder started|Kafka Connect started|Created connector ')" -gt "$arguments" ] ;;
    *) read -r state 2> /dev/null < "$start_file"; [ "$state" = up ] ;;
  esac
}

# Without a reason in the start file, it comes from the JVM or from Connect. Their stack frames would push it out of sight.
print_reason() {
  if [ -s "$start_file" ]; then
    cat "$start_file"
  else
    new_output | awk '/^\[.*\] (TRACE|DEBUG|INFO|WARN) / { skip = 1 } /^\[.*\] (ERROR|FATAL) |^(Exception|Error|Terminating)/ { skip = 0 }
      !skip && NF && !/^\t(at|\.\.\.) /' | tail -n 15
  fi
}

# await_start PID: fails if the server exits before it is up.
await_start() {
  local deadline=$((SECONDS + start_seconds)) status
  until is_up; do
    if ! kill -0 "$1" 2> /dev/null; then
      # It may have come up, and been stopped, since the check above.
      ! is_up || return 0
      wait "$1"
      status=$?
      echo "$name did not start (exit code $status). All of its output is in $out_file"
      print_reason
      return $((status ? status : 1))
    elif [ $SECONDS -ge $deadline ]; then
      echo "$name is still starting, in the background. See $out_file"
      new_output | grep -E '^\[.*\] (WARN|ERROR) ' | tail -n 1
      return 0
    fi
    sleep 0.05
  done
}

# start_daemon COMMAND...
start_daemon() {
  old_lines=0
  if [ -s "$out_file" ] && is_out_file_in_use; then old_lines=$(wc -l < "$out_file"); else : > "$out_file"; fi
  [ -z "$start_file" ] || { true > "$start_file"; } 2> /dev/null
  # The JVM appends, because log4j also writes to this file, and empties it when it is full.
  (trap '' HUP INT QUIT; exec "$@") >> "$out_file" 2>&1 < /dev/null &
  [ -n "$start_file" ] || return 0
  trap 'rm -f "$start_file"' EXIT
  await_start $! >&2
}
