#!/usr/bin/env bash
# Starts a worker of Apache Kafka Connect: connect-worker.sh NAME CLASS [-daemon] worker.properties [arguments...]
# Called by the scripts of Connect and MirrorMaker, which give the name of the log and the class.
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
name=$1 class=$2
shift 2
source "$(dirname "$0")/functions.bash"
base_dir=$(installation)
bin_dir=$base_dir/bin
EXTRA_ARGS=${EXTRA_ARGS-"-name $name"}
[ "$1" = -daemon ] && { EXTRA_ARGS="-daemon $EXTRA_ARGS"; shift; }

case " $* " in *" --help "*)
  # shellcheck disable=SC2086
  exec "$bin_dir/kafka-run-class.sh" $EXTRA_ARGS "$class" "$@" ;;
esac
file=$1
shift
if [ ! -r "$file" ]; then
  echo "The file $file cannot be read." >&2
  exit 2
fi

# Apache's runtime takes a byte order mark for a part of a setting's name, and ignores the setting, even one that requires a login.
# It reads a connector's JSON correctly.
for settings in "$file" "$@"; do
  [[ -f $settings && $settings != *.json ]] || continue
  line=$(LC_ALL=C grep -anE -m 1 $'^(\xff\xfe|\xfe\xff|[ \t]*(\xef\xbb\xbf)+[ \t]*[^#!{\r \t\xef])' "$settings" | cut -d : -f 1)
  if [ -n "$line" ]; then
    echo "$settings: line $line has an invisible byte order mark, so Connect would ignore a setting." \
      "Save the file as UTF-8 without BOM, or type the line again." >&2
    exit 2
  fi
done

libs=$base_dir/libs
if [ ! -d "$libs" ]; then
  libs=$base_dir/scripts/distribution/target/libs
  # The quickstart leaves our plugins out.
  [ -d "$libs/plugins" ] || "$bin_dir/install-component.sh" connect > /dev/null || exit 1
fi

# Some defaults differ from Apache's. Each client of the REST port can run code, so it is only open to this machine. Our own
# plugins are found, and the installed components that are plugins. All of these have manifests. Without a search for others,
# a worker starts in half the time. The file comes last, so its settings win. The runtime reads everything from a pipe,
# because the file may hold passwords, which must not be copied to the disk.
defaults="listeners=http://127.0.0.1:8083"
if ! grep -q '^[[:space:]]*plugin\.path' "$file"; then
  plugins=
  user_dir=${XDG_DATA_HOME:-~/.local/share}/barnabas
  for folder in "$libs/plugins" {"$base_dir","$user_dir"}/components/tables; do
    [ -d "$folder" ] && plugins+=${plugins:+,}$folder
  done
  defaults+=$'\n'$(print_path plugin.path "$plugins")
  [ -n "${CLASSPATH-}" ] || defaults+=$'\n'plugin.discovery=service_load
fi

# Apache's runtime does not know the placeholder for the installation's data/.
overrides=
offsets=$(sed -n -e 's/[[:space:]]*$//' -e 's/^[[:space:]]*offset\.storage\.file\.filename[[:space:]=:]\{1,\}//p' "$file" | tail -n 1)
# shellcheck disable=SC2016
placeholder='${barnabas.data}'
if [[ $offsets = "$placeholder"* ]]; then
  if ! { mkdir -p "$base_dir/data" && chmod 700 "$base_dir/data" && [ -w "$base_dir/data" ]; } 2> /dev/null; then
    echo "$base_dir/data cannot be written by this user. Give the user that directory, or change the line" \
      "offset.storage.file.filename=$offsets in $file to another absolute path." >&2
    exit 2
  fi
  overrides=$'\n\n'$(print_path offset.storage.file.filename "$base_dir/data")${offsets#"$placeholder"}
fi
# shellcheck disable=SC2086
exec "$bin_dir/kafka-run-class.sh" $EXTRA_ARGS "-Dconnect.worker.config=$file" "$class" /dev/fd/9 "$@" 9<<< \
  "$defaults"$'\n'"$(< "$file")$overrides"
