#!/usr/bin/env bash
# Some distributions of Kafka name the commands without ".sh". This is no symbolic link, because Windows could not pack or unpack one.
exec "$(readlink -f "$0").sh" "$@"
