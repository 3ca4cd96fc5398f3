#!/usr/bin/env bash
# Functions that the other scripts share.

# installation: prints the directory that holds bin/. It keeps the name of a link to the whole installation, such as /opt/barnabas.
# It follows a link to bin/ alone, unless that link is in a directory with settings and jars of its own. Call it in a sub-shell.
installation() {
  CDPATH='' cd "${BASH_SOURCE[0]%/*}" || return
  local top=${PWD%/*}
  if [[ -d $top/config && (-d $top/libs || -d $top/scripts/distribution) ]]; then echo "$top"; else cd -P .. && pwd; fi
}

# property FILE KEY [DEFAULT]: the last setting of the key wins, as in Java.
property() {
  local value
  value=$(sed -n "s/^[[:space:]]*$2[[:space:]]*=[[:space:]]*\(.*[^[:space:]]\)[[:space:]]*\$/\1/p" "$1" | tail -n 1)
  echo "${value:-${3-}}"
}

# print_path KEY PATH: prints a setting. Java reads settings as Latin-1, and a backslash starts an escape. So UTF-8 is decoded into
# escapes of UTF-16, without iconv, which BusyBox lacks. A path that is not UTF-8 stays as it is.
print_path() {
  local path=$2 byte code=0 missing=0 units=()
  if [[ $2 = *[![:ascii:]]* || $2 = *\\* ]]; then
    for byte in $(printf %s "$2" | od -An -v -tu1); do
      (((byte >> 6 == 2) == (missing > 0))) || { missing=1; break; }
      if ((missing > 0)); then
        code=$((code << 6 | byte & 63)) missing=$((missing - 1))
      else
        missing=$(((byte >= 0xc0) + (byte >= 0xe0) + (byte >= 0xf0)))
        code=$((byte & 127 >> missing))
      fi
      ((missing == 0)) || continue
      if ((code > 0xffff)); then units+=($((0xd7c0 + (code >> 10))) $((0xdc00 + (code & 1023)))); else units+=("$code"); fi
    done
    ((missing > 0)) || path=$(printf '\\u%04x' "${units[@]}")
  fi
  printf '%s=%s\n' "$1" "$path"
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

# is_start_argument WORD: true for -daemon and the path of a settings file, which many service files also pass to the stop script.
is_start_argument() {
  case $1 in
    -daemon | '') ;;
    -* | *node-id=* | *process-role=*) false ;;
    *.properties | *.cfg | *.conf) ;;
    *) [[ $1 = *[./]* && -f $1 ]] ;;
  esac
}

# refuse_stop WORD USAGE [ADVICE]: ends a stop script. A mistyped selection, or a question such as --help, must not stop all servers.
refuse_stop() {
  echo "USAGE: $0 $2" >&2
  case $1 in -h | --help) ;; *) echo "Nothing was stopped, because the argument '$1' is unknown.${3:+ $3}" >&2 ;; esac
  exit 1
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
