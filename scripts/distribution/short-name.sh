#!/usr/bin/env bash
# Some distributions of Kafka name the commands without ".sh". This is no symbolic link, because Windows could not pack or unpack one.
exec "$(dirname "$0")/${0##*/}.sh" "$@"
