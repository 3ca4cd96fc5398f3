#!/usr/bin/env bash
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
exec "$(dirname "$0")/kafka-run-class.sh" io.barnabas.tools.load.VerifiableProducer "$@"
