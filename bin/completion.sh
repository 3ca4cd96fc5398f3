# shellcheck shell=bash
# Completes the options, subcommands and values of the commands in this folder. Add this line to ~/.bashrc or ~/.zshrc:
#
#   source FOLDER/bin/completion.sh
#
# The commands themselves answer, so there is no list that could be out of date. Without an answer, file names are completed.

_barnabas_bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]:-$0}")")

# _barnabas_candidates COMMAND WORD...: prints the candidates for the last word. It never installs or builds anything.
_barnabas_candidates() {
  local name=${1##*/}
  shift
  name=${name/avro-/}
  BARNABAS_NO_INSTALL=1 BARNABAS_NO_CDS=1 KAFKA_OPTS='' KAFKA_DEBUG='' JMX_PORT='' \
    "$_barnabas_bin/${name%.sh}.sh" --complete-last-word "$@" < /dev/null 2> /dev/null
}

# COMP_WORDS does not fit, because bash also splits it at colons and equals signs. It replaces only the part after them.
_barnabas_complete() {
  local candidate typed line=${COMP_LINE:0:$COMP_POINT}
  read -ra typed <<< "$line"
  case $line in *' ') typed+=('') ;; esac
  COMPREPLY=()
  while IFS= read -r candidate; do
    COMPREPLY+=("${candidate##*=}")
  done < <(_barnabas_candidates "${typed[@]}")
}

# shellcheck disable=SC2154,SC2046 # Zsh sets words and CURRENT. No candidate contains a space.
_barnabas_complete_zsh() {
  compadd -- $(_barnabas_candidates "${words[@]:0:$((CURRENT - 1))}" "$PREFIX") || _files
}

if [ -n "${ZSH_VERSION-}" ] && ! type compdef > /dev/null; then
  autoload -U compinit && compinit
fi
for _barnabas_name in "$_barnabas_bin"/kafka-*.sh "$_barnabas_bin"/zookeeper-{backup,security-migration}.sh; do
  _barnabas_name=${_barnabas_name##*/}
  case $_barnabas_name in kafka-run-class.sh | kafka-server-*) continue ;; esac
  if [ -n "${ZSH_VERSION-}" ]; then
    compdef _barnabas_complete_zsh "$_barnabas_name" "${_barnabas_name%.sh}"
  else
    complete -o default -F _barnabas_complete "$_barnabas_name" "${_barnabas_name%.sh}"
  fi
done
unset _barnabas_name
