#!/usr/bin/env bash
# Functions that the other scripts share.

# property FILE KEY [DEFAULT]: the last setting of the key wins, as in Java.
property() {
  local value
  value=$(sed -n "s/^[[:space:]]*$2[[:space:]]*=[[:space:]]*\(.*[^[:space:]]\)[[:space:]]*\$/\1/p" "$1" | tail -n 1)
  echo "${value:-${3-}}"
}

# macOS has no timeout.
command -v timeout > /dev/null || timeout() { perl -e 'alarm shift; exec { $ARGV[0] } @ARGV or exit 127' "$@"; }

# command_line PID: prints nothing if there is no such process. A minimal Linux has no ps, or BusyBox's, which cuts long lines.
# The ps of macOS escapes the characters that its locale lacks.
command_line() {
  if [ -d /proc/self ]; then tr '\0' ' ' 2> /dev/null < "/proc/$1/cmdline"; else LC_ALL=en_US.UTF-8 ps -ww -o args= -p "$1"; fi
}

# java_pids TEXT [TEXT]: prints the PIDs of the JVMs that have the texts in their command line. A search for them does not count.
java_pids() {
  local pid pids line
  if [ -d /proc/self ]; then
    pids=$(grep -ls java /proc/[0-9]*/cmdline | cut -d / -f 3)
  else
    pids=$(ps axww | awk '/java/ { print $1 }')
  fi
  for pid in $pids; do
    line=$(command_line "$pid")
    if [[ $line = *"$1"* && $line = *"${2-}"* && $line != *'grep '* ]]; then echo "$pid"; fi
  done
}

# listens HOST PORT
listens() { (exec 3<> "/dev/tcp/$1/$2") 2> /dev/null; }

# is_zookeeper HOST PORT
is_zookeeper() {
  [ "$( (exec 3<> "/dev/tcp/$1/$2" && printf srvr >&3 && timeout 3 head -c 9 <&3) 2> /dev/null)" = Zookeeper ]
}

# holder PORT: prints the process that listens on the port, if this user can see it.
holder() {
  local line
  line=$(ss -Hltnp "sport = :$1" 2> /dev/null || netstat -tlnp 2> /dev/null | grep ":$1 ")
  line=$(sed -n 's/.*users:(("\([^"]*\)",pid=\([0-9]*\).*/\1 (PID \2)/p; s/.* \([0-9]*\)\/\([^ ]*\) *$/\2 (PID \1)/p' <<< "$line" | head -n 1)
  # macOS has no ss, and its netstat has other options.
  [ -n "$line" ] || line=$(lsof -nP "-iTCP:$1" -sTCP:LISTEN 2> /dev/null | awk '/LISTEN/ { print $1 " (PID " $2 ")"; exit }')
  echo "${line:-another process}"
}
