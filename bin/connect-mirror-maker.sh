#!/usr/bin/env bash
# Copies topics and group offsets between clusters: connect-mirror-maker.sh [-daemon] mm2.properties [--clusters NAME...]
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
if [ $# -lt 1 ]; then
  echo "USAGE: $0 [-daemon] mm2.properties"
  exit 1
fi
exec "$(dirname "$0")/connect-worker.sh" mirrorMaker org.apache.kafka.connect.mirror.MirrorMaker "$@"
