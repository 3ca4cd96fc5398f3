#!/usr/bin/env bash
# Makes the class-data archive of one role from its class list: cds-archive.sh ROLE JAVA ARCHIVE LIBS JAR...
# Called by kafka-run-class.sh on the first run with a JDK. The archive is optional.
role=$1 java=$2 archive=$3 libs=$4
lock=$archive.lock

# After a restart of the machine or container, the PID in an old lock may belong to any process, even to this one or its subshells.
is_maker() {
  [ "$1" != $$ ] && kill -0 "$1" 2> /dev/null &&
    { tr '\0' ' ' < "/proc/$1/cmdline" || ps -ww -p "$1" -o args=; } 2> /dev/null | grep -q cds-archive
}

# The lock only saves CPU time. If two processes get past it, each writes a file of its own.
if [ -e "$lock" ] && ! is_maker "$(cat "$lock" 2> /dev/null)"; then rm -rf "$lock" "$archive".[0-9]*; fi
(set -o noclobber; echo $$ > "$lock") 2> /dev/null || exit 0
unfinished=$archive.$$-$RANDOM
trap 'rm -f "$unfinished" "$lock"' EXIT

# A server is starting, and others often follow. Wait, so that they get the CPU first.
case $role in tool | search | sql) ;; *) sleep "${BARNABAS_CDS_DELAY:-5}" ;; esac

# The class path at run time must begin with this one, which the JVM checks when it maps the archive. Only the G1 collector can
# write heap objects (strings, constant pools, the module graph) into an archive. The serial collector loads them from JDK 17 on.
class_path=
for jar in "${@:5}"; do class_path+=${class_path:+:}$jar; done
# These may name another collector, or an agent.
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
classes=$libs/cds/$role.classlist
[ -r "$classes" ] || classes=${archive%/*}/$role.classlist
# It needs a few seconds, but a JVM has been seen to spin here, and -daemon waits for it.
ulimit -t 90 2> /dev/null
# Some builds of BusyBox have no nice.
command -v nice > /dev/null || nice() { "${@:3}"; }
# BARNABAS_CDS_OPTS holds the options that must be the same as at run time.
# shellcheck disable=SC2086
nice -n "${BARNABAS_CDS_NICE:-10}" "$java" -XX:+UseG1GC -Xmx256M -Xshare:dump -Xlog:disable ${BARNABAS_CDS_OPTS-} \
  -XX:SharedClassListFile="$classes" -XX:SharedArchiveFile="$unfinished" -cp "$class_path" \
  || exit
# The JVM crashes on an archive that a power cut has left with holes.
sync "$unfinished" 2> /dev/null
mv -f "$unfinished" "$archive"
