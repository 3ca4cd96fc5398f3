#!/usr/bin/env bash
# Stops every broker on this machine cleanly. It sends only one signal: SIGNAL, by default TERM.
source "$(dirname "$(readlink -f "$0")")/functions.bash"
key=
for argument in "$@"; do
  case $argument in
    --node-id=?*) key='(node|broker)\.id' wanted=${argument#*=} ;;
    # As in Apache's script, an id takes precedence.
    --process-role=?*) [ -n "$key" ] || key='process\.roles' wanted=${argument#*=} ;;
    *)
      is_start_argument "$argument" && continue
      id=${argument##*=}
      [[ $id =~ ^[0-9]+$ ]] || id=ID
      refuse_stop "$argument" "[--node-id=ID | --process-role=ROLE]" "To stop one broker, use --node-id=$id" ;;
  esac
done

# setting PID: the value of the key in the broker's file, or in its last --override.
setting() {
  local line words file
  line=$(command_line "$1")
  line=${line##* kafka.Kafka }
  read -ra words <<< "$line"
  # The path may contain spaces.
  file=${line%% --*}
  file=${file% }
  [[ $file = /* || ! -d /proc/$1/cwd ]] || file=/proc/$1/cwd/$file
  { cat "$file"; echo; printf '%s\n' "${words[@]#--override=}"; } |
    sed -nE "s/^[[:space:]]*${key}[[:space:]]*[=:][[:space:]]*//p" | tail -n 1 | tr -d '[:space:]'
}

pids=$(java_pids ' kafka.Kafka ')
running=$pids
if [ -n "$key" ]; then
  pids=$(for pid in $pids; do [ "$(setting "$pid")" != "$wanted" ] || echo "$pid"; done)
fi
if [ -z "$pids" ]; then
  echo "No kafka server to stop"
  [ -z "$running" ] || echo "Hint: brokers are running, but none has the id or role $wanted." >&2
  exit 1
fi
# shellcheck disable=SC2086
kill -s "${SIGNAL:-TERM}" $pids
