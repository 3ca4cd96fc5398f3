#!/usr/bin/env bash
# Prints the folder of a large component's jars, after installing them if they are missing: install-component.sh NAME
#
# config/components/NAME.xml lists the jars. Maven copies them to components/NAME/libs, through the mirrors and proxies of the
# user. If the installation cannot be written, they go to the same path below ~/.local/share/barnabas.
# After bin/quickstart.sh, it first builds our own jars for the component. With BARNABAS_NO_INSTALL=1 it does neither.
set -u
[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
name=${1-}
source "$(dirname "$0")/functions.bash"
base_dir=$(installation)
pom=$base_dir/config/components/$name.xml
user_dir=${XDG_DATA_HOME:-~/.local/share}/barnabas

say() { printf '%s\n' "$*" >&2; }
die() { say "$name is not installed: $*"; exit 1; }

# The jars of another release do not fit, so each folder keeps the pom that it was made from.
has_jars() { [ -f "$1/pom.xml" ] && [ "$(< "$1/pom.xml")" = "$(< "$pom")" ]; }

# take_lock FILE: holds the lock until the shell exits. Then it also deletes the unfinished folder $new and its log.
# The lock is a symbolic link, which is created atomically with its target. So it always names the process that holds it.
take_lock() {
  local holder waits=false
  [ -z "${BARNABAS_NO_INSTALL-}" ] || die "BARNABAS_NO_INSTALL is set."
  lock=$1
  until ln -s $$ "$lock" 2> /dev/null; do
    holder=$(readlink "$lock") || { [ -w "${lock%/*}" ] || die "${lock%/*} cannot be written."; continue; }
    if [ ! -d "/proc/$holder" ] && ! ps -p "$holder" > /dev/null 2>&1; then
      rm -f "$lock"
    else
      $waits || say "Waiting for process $holder, which installs a component"
      waits=true
      sleep 0.2
    fi
  done
  trap 'rm -rf "$new" "$new.log" "$lock"' EXIT
  trap 'say; die "the installation was interrupted."' INT TERM HUP
}

# Maven may put an escape code before its first line. Its start script and the JVM do not mark their errors at all.
show_errors() {
  local errors
  errors=$(sed -n 's/^[^ ]*\[ERROR\] //p' "$new.log" | grep -v -e '^$' -e '^\[Help' -e '^To see' -e '^Re-run' -e '^For more' | head -n 5)
  [ -n "$errors" ] || errors=$(tail -n 5 "$new.log")
  say "${errors:-Maven ended without a message.}"
  case $errors in *'Could not create local repository'*)
    die "Maven needs a directory that this user may write. Name one with MAVEN_OPTS=-Dmaven.repo.local=DIRECTORY, or install as another user."
  esac
}

# has_jar FOLDER NAME
has_jar() {
  set -- "$1/barnabas-$2"-*.jar
  [ -f "$1" ]
}

# build_own_jars MODULE JAR FOLDER: builds the module into that folder of libs/, if the quickstart left it out. The other jars in libs/
# stay as they are, because servers run on them. All components share the lock, because they need the same modules.
build_own_jars() {
  local target=$base_dir/scripts/distribution/target
  local module=$1 jar=$2 folder=$target/libs/$3
  # Only a built checkout can lack them. A packaged tree has libs/ at its top.
  [[ ! -d $base_dir/libs && -d $target/libs ]] || return 0
  has_jar "$folder" "$jar" || (
    command -v mvn > /dev/null || die "install Maven, which builds $module."
    new=$target/.$name.$$
    take_lock "$target/.build.lock"
    has_jar "$folder" "$jar" && exit
    say "Building $module (once)"
    (cd "$base_dir" && mvn -B -Dstyle.color=never package -Dquickstart -pl "$module" -am) < /dev/null > "$new.log" 2>&1 ||
      { show_errors; die "Maven failed, for the reason above."; }
    cp -R "$base_dir/$module/target/quickstart/plugin" "$new" && rm -rf "$folder" && mkdir -p "${folder%/*}" &&
      mv "$new" "$folder" || die "$folder cannot be written."
  )
}

if [ -z "$name" ] || [ ! -f "$pom" ]; then
  names=("$base_dir"/config/components/*.xml) names=("${names[@]##*/}")
  say "USAGE: $0 NAME, where NAME is one of: ${names[*]%.xml}"
  exit 1
fi
case $name in
  connect) build_own_jars client/connect connect plugins/barnabas && build_own_jars client/connect-worker connect-worker connect || exit 1 ;;
  plugins) build_own_jars server/plugins plugins adapters || exit 1 ;;
  s3) build_own_jars server/s3 tier tier || exit 1 ;;
  sql) build_own_jars client/sql sql sql || exit 1 ;;
esac
for root in "$base_dir" "$user_dir"; do
  libs=$root/components/$name/libs
  has_jars "$libs" && { echo "$libs"; exit 0; }
done

command -v mvn > /dev/null || die "install Maven, or unpack barnabas-$name.tar.gz in $base_dir;" \
  "'bin/barnabas package $name' makes that file on a machine with Maven."

root=$base_dir
mkdir -p "$base_dir/components/$name" 2> /dev/null && [ -w "$base_dir/components" ] && [ -w "$base_dir/components/$name" ] ||
  root=$user_dir
libs=$root/components/$name/libs
mkdir -p "${libs%/*}" || die "$root cannot be written."

# Everything is made beside the folder and renamed at the end. So an interruption leaves nothing that looks complete.
new=$root/components/.$name.$$
take_lock "$root/components/.$name.lock"
has_jars "$libs" && { echo "$libs"; exit 0; }

# show_progress: reads Maven's output, and counts the jars on one line of a terminal.
show_progress() {
  local line files=0
  while IFS= read -r line; do
    printf '%s\n' "$line"
    case $line in
      *Downloaded*.jar\ *)
        files=$((files + 1))
        [ -t 2 ] && printf '\r    %d files downloaded' "$files" >&2
        ;;
    esac
  done
  if [ $files -gt 0 ]; then { [ -t 2 ] && say; } || say "    $files files downloaded"; fi
}

rm -rf "$root/components/.$name."[0-9]* # left by a killed installation
say "Installing $name in $libs (once)"
mkdir "$new" || die "$root/components cannot be written."
# In a checkout, .mvn/jvm.config hides the downloads.
MAVEN_OPTS="-XX:TieredStopAtLevel=1 -Dorg.slf4j.simpleLogger.log.org.apache.maven.cli.transfer=info ${MAVEN_OPTS-}" \
  mvn -B -Dstyle.color=never -f "$pom" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies \
  -DincludeScope=runtime "-DoutputDirectory=$new" < /dev/null 2>&1 | show_progress > "$new.log"
if [ "${PIPESTATUS[0]}" -ne 0 ]; then
  show_errors
  die "Maven failed, for the reason above. Without network, unpack barnabas-$name.tar.gz in $base_dir;" \
    "'bin/barnabas package $name' makes that file on another machine."
fi
cp "$pom" "$new/pom.xml" || die "$new cannot be written."
rm -rf "$libs"
mv "$new" "$libs" || die "$libs cannot be written."
echo "$libs"
