#!/usr/bin/env bash
# Finds Java, the class path and the settings, then replaces itself with the JVM. The scripts of servers and tools call it.
#
#   kafka-run-class.sh [-daemon] [-name NAME] [-loggc] [JVM options...] CLASS [arguments...]
#   kafka-run-class.sh -cds      makes the class-data archives for this JDK now, instead of in the background of first runs
#
# Variables, as in Apache Kafka: JAVA_HOME, CLASSPATH, KAFKA_HEAP_OPTS, KAFKA_JVM_PERFORMANCE_OPTS, KAFKA_OPTS,
# KAFKA_LOG4J_OPTS, KAFKA_GC_LOG_OPTS, KAFKA_JMX_OPTS, JMX_PORT, KAFKA_DEBUG, JAVA_DEBUG_PORT, JAVA_DEBUG_OPTS,
# DEBUG_SUSPEND_FLAG, LOG_DIR.
# With BARNABAS_PRINT_COMMAND=1 it prints the command instead, one word per line, and leaves LOG_DIR alone.
# The script avoids sub-processes, because they add to the start-up time of every tool.

[ ! -L "$0" ] || exec "$(readlink -f "$0")" "$@"
if [ $# -lt 1 ]; then
  echo "USAGE: $0 [-daemon] [-name servicename] [-loggc] classname [opts]"
  exit 1
fi

case $0 in */*) source "${0%/*}/functions.bash" ;; *) source ./functions.bash ;; esac
base_dir=$(installation)
bin_dir=$base_dir/bin

daemon=false
name=
log_gc=false
cds_only=false
while :; do
  case ${1-} in
    -cds) cds_only=true; shift ;;
    -daemon) daemon=true; shift ;;
    -name) name=$2; shift 2 ;;
    -loggc) log_gc=true; shift ;;
    *) break ;;
  esac
done

# EXTRA_ARGS of the start scripts may hold JVM options. The class follows them.
jvm_args=()
while :; do
  case ${1-} in
    --*=* | @*) jvm_args+=("$1"); shift ;;
    -cp | -classpath | --class-path | -p | --module-path | --add-*) jvm_args+=("$1" "${2-}"); shift 2 || shift ;;
    -*) jvm_args+=("$1"); shift ;;
    *) break ;;
  esac
done
class=${1-}
[ $# -eq 0 ] || shift

# People call tools by Apache's class names, which have moved between packages from release to release.
case $class in
  kafka.admin.* | kafka.tools.* | org.apache.kafka.tools.* | org.apache.zookeeper.* | io.barnabas.tools.*)
    case ${class##*.} in
      ConsoleConsumer | ConsoleProducer | ConsoleShareConsumer) class=io.barnabas.tools.console.${class##*.} ;;
      TopicCommand) class=io.barnabas.tools.topics.TopicCommand ;;
      BrokerApiVersionsCommand | ClusterTool | ConfigCommand | DelegationTokenCommand | DeleteRecordsCommand | \
        FeatureCommand | GetOffsetShell | LeaderElectionCommand | LogDirsCommand | ReplicaVerificationTool | \
        ZkSecurityMigrator) class=io.barnabas.tools.admin.${class##*.} ;;
      AclCommand) class=io.barnabas.tools.acls.AclCommand ;;
      DumpLogSegments) class=io.barnabas.tools.dump.DumpLogSegments ;;
      ConsumerGroupCommand | GroupsCommand | ShareGroupCommand | StreamsResetter)
        class=io.barnabas.tools.groups.${class##*.} ;;
      ConsumerPerformance | EndToEndLatency | ProducerPerformance | VerifiableConsumer | VerifiableProducer)
        class=io.barnabas.tools.load.${class##*.} ;;
      ReassignPartitionsCommand) class=io.barnabas.tools.reassign.ReassignPartitionsCommand ;;
      TransactionsCommand) class=io.barnabas.tools.transactions.TransactionsCommand ;;
      QuorumPeerMain) class=io.barnabas.coordination.zookeeper.QuorumPeerMain ;;
      ZooKeeperMain | ZooKeeperMainWithTlsSupportForKafka) class=io.barnabas.coordination.zookeeper.ZooKeeperShell ;;
    esac ;;
  org.apache.kafka.connect.cli.* | org.apache.kafka.connect.mirror.MirrorMaker) class=io.barnabas.connect.cli.${class##*.} ;;
esac
[ -n "$name" ] || name=${class##*.}

# A packaged tree has libs/ at its top. A checkout has it in the output of the distribution module.
libs=$base_dir/libs
[ -d "$libs" ] || libs=$base_dir/scripts/distribution/target/libs
if [ ! -d "$libs" ]; then
  echo "Barnabas is not built yet: $base_dir has no libs/. Run bin/quickstart.sh, or: mvn -B package -DskipTests" >&2
  exit 1
fi

# Java 17 or newer is required. The JDK's release file has the version, so no JVM has to start.
if [ -n "${JAVA_HOME-}" ]; then java=$JAVA_HOME/bin/java; else java=$(command -v java); fi
if [ -z "$java" ] || [ ! -x "$java" ]; then
  echo "No Java found${JAVA_HOME:+ in JAVA_HOME=$JAVA_HOME}: install a JDK or JRE 17 or newer, or set JAVA_HOME to one." >&2
  exit 1
fi
java_home=$(readlink -f "$java"); java_home=${java_home%/bin/java}
java_version=""
java_build=""
if [ -r "$java_home/release" ]; then
  while IFS='=' read -r key value; do
    case $key in
      JAVA_VERSION) java_version=${value//\"/} ;;
      IMPLEMENTOR | JAVA_RUNTIME_VERSION) java_build+=-${value//[^A-Za-z0-9.+]/} ;;
    esac
  done < "$java_home/release"
fi
[ -n "$java_version" ] || java_version=$("$java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p')
# On macOS, /usr/bin/java exists without a JDK too.
if [ -z "$java_version" ]; then
  echo "No Java found: '$java -version' shows no version. Install a JDK or JRE 17 or newer, or set JAVA_HOME to one." >&2
  exit 1
fi
java_major=${java_version%%[.+-]*}
[ "$java_major" = 1 ] && { java_major=${java_version#1.}; java_major=${java_major%%.*}; }
if [ "${java_major:-0}" -lt 17 ] 2>/dev/null; then
  echo "Java $java_version at $java_home is too old: Barnabas needs Java 17 or newer. Install one, or set JAVA_HOME to it." >&2
  exit 1
fi

# Netty and the codecs use native code and sun.misc.Unsafe. From Java 24 on, both cause warnings unless they are allowed.
access_opts=
[[ $java_major -lt 24 ]] || access_opts="--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"

# Sets cds_dir to the folder for new class-data archives: in the installation, or else in the user's cache. The JVM runs the code in
# an archive, so the cache must belong to this user. An upgrade may keep the paths and times of the jars, but has another commit.
find_cds_dir() {
  cds_dir=$libs/cds
  [[ ! -w $cds_dir && (-e $cds_dir || ! -w $libs) ]] || return 0
  local cache=${XDG_CACHE_HOME:-${HOME-}/.cache} commit=
  [ ! -r "$libs/commit-id" ] || read -r commit < "$libs/commit-id"
  cds_dir=$cache/barnabas$libs/cds$commit
  [[ -O $cache || (! -e $cache && -O ${cache%/*}) ]] && [[ -O $cache/barnabas || ! -e $cache/barnabas ]]
}

can_write_cds_dir() {
  [ -d "$cds_dir" ] || (umask 077; mkdir -p "$cds_dir" 2> /dev/null)
  [ -w "$cds_dir" ]
}

# add_jars FOLDER: adds the jars that the build has listed in jars.txt to jars, and the rest to other_jars.
add_jars() {
  local jar listed=
  [ ! -r "$1/jars.txt" ] || read -rd '' listed < "$1/jars.txt"
  for jar in "$1"/*.jar; do
    if [[ -z $listed || $'\n'$listed$'\n' = *$'\n'"${jar##*/}"$'\n'* ]]; then jars+=("$jar"); else other_jars+=("$jar"); fi
  done
}

# find_jars ROLE: sets jars and other_jars.
find_jars() {
  jars=() other_jars=()
  add_jars "$libs"
  case $1 in registry | search) add_jars "$libs/schemas" ;; connect | sql) add_jars "$own_libs/$1" ;; esac
}

# make_archive ROLE: call it in a sub-shell. It replaces that shell, which "ps" would show as a second server.
make_archive() {
  find_jars "$1"
  BARNABAS_CDS_OPTS=$access_opts exec "$bin_dir/cds-archive.sh" "$1" "$java" "$cds_dir/$1-$java_version$java_build.jsa" "$libs" "${jars[@]}"
}

if $cds_only; then
  if ! find_cds_dir || ! can_write_cds_dir; then
    echo "Cannot write $libs/cds or $cds_dir. Set XDG_CACHE_HOME to a folder of this user." >&2
    exit 1
  fi
  export BARNABAS_CDS_NICE=${BARNABAS_CDS_NICE:-0} BARNABAS_CDS_DELAY=0
  makers=()
  for role in zookeeper broker registry tool search; do
    make_archive $role &
    makers+=($!)
  done
  for maker in "${makers[@]}"; do wait "$maker" || exit 1; done
  exit 0
fi

: "${LOG_DIR:=$base_dir/logs}"

# The role selects the defaults. Servers run for a long time and log to LOG_DIR. Tools run briefly and log to stderr.
case $class in
  kafka.Kafka) role=broker ;;
  *QuorumPeerMain) role=zookeeper ;;
  *SchemaRegistryMain | *DevelopmentCommand) role=registry ;;
  org.apache.kafka.connect.* | io.barnabas.connect.*) role=connect ;;
  *SqlMain) role=sql ;;
  *) role=tool ;;
esac

# These commands can get millions of records, or thousands of classes to scan.
case $class in
  io.barnabas.tools.console.* | io.barnabas.tools.load.* | *.TopicBackupCommand | *.DumpLogSegments | *.ReplicaVerificationTool | \
    *.ConnectPluginPath) has_large_input=true ;;
  *) has_large_input=false ;;
esac

# Apache's Connect and Flink run on their own jars, and one folder of ours. They are installed when they are first needed.
own_libs=$libs
case $role:$class in
  sql:*) libs=$("$bin_dir/install-component.sh" sql) || exit 1 ;;
  connect:* | *.ConnectPluginPath) libs=$("$bin_dir/install-component.sh" connect) || exit 1 ;;
esac

# The user's variables are split into words. Options made here are arrays, because their paths may contain spaces.
log4j_opts=()
if [ -z "${KAFKA_LOG4J_OPTS-}" ]; then
  case $role in
    tool) log4j_file=tools-log4j.properties ;;
    connect | sql) log4j_file=$role-log4j.properties ;;
    registry) log4j_file=schema-registry-log4j.properties ;;
    *) log4j_file=log4j.properties ;;
  esac
  log4j_opts=("-Dlog4j.configuration=file:$base_dir/config/$log4j_file")
fi
# The shipped log4j files limit the file that gets a server's output. Those of Apache Kafka ignore these properties.
# A script that appends the output to a file of its own names it in BARNABAS_OUT_FILE.
out_file=${BARNABAS_OUT_FILE-}
! $daemon || out_file=$LOG_DIR/$name.out
[ -z "$out_file" ] || log4j_opts+=(-Dkafka.logs.console=outAppender "-Dkafka.logs.out=$out_file")
# With -daemon, a server reports in this file that it is up, or why it exits. Nobody waits for a tool.
start_file=
[[ $daemon = false || $role = tool || $role = sql ]] || start_file=$LOG_DIR/.$name-start.$$
[ $role != zookeeper ] || log4j_opts+=(-Dkafka.logs.name=zookeeper)
if [ -z "${KAFKA_HEAP_OPTS-}" ]; then
  # The maxima are Apache's. A heap that begins small grows only as far as it must, and most workers need a tenth of theirs.
  case $role:$has_large_input in
    connect:*) KAFKA_HEAP_OPTS="-Xms32M -Xmx2G" ;;
    *:true) KAFKA_HEAP_OPTS="-Xms48M -Xmx512M" ;;
    *) KAFKA_HEAP_OPTS="-Xmx256M" ;;
  esac
fi

# All options of the operator, in the order in which the JVM reads them. Our defaults must not contradict any of them.
options=" ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} $KAFKA_HEAP_OPTS ${KAFKA_JVM_PERFORMANCE_OPTS-} ${KAFKA_GC_LOG_OPTS-}"
options+=" ${KAFKA_JMX_OPTS-} ${KAFKA_LOG4J_OPTS-} ${JAVA_DEBUG_OPTS-} ${KAFKA_OPTS-} ${jvm_args[*]} ${_JAVA_OPTIONS-} "
options=${options//[[:space:]\"\']/ }
# The small first heap of the scripts would be below this minimum, and can be above a command's second maximum.
case $has_large_input:$options in
  *-XX:MinHeapSize=* | true:*M\ -Xmx*\ -Xmx* | true:*M\ -Xmx*-XX:MaxHeapSize=*) KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS/#-Xms[0-9][0-9]M /} ;;
esac

# True if the heap's maximum is known, and at most 2 GB.
has_small_heap() {
  local last='.* (-Xmx|-XX:MaxHeapSize=)([0-9]+)([kKmMgGtT]?) ' bits
  [[ $options =~ $last ]] || return 1
  case ${BASH_REMATCH[3]} in [kK]) bits=10 ;; [mM]) bits=20 ;; [gG]) bits=30 ;; [tT]) bits=40 ;; *) bits=0 ;; esac
  ((10#${BASH_REMATCH[2]} << bits <= 2 << 30))
}

# Only optimized code uses the processor's instructions for AES-GCM. Until then TLS needs several times the CPU time.
# optimize_ciphers_after SHARE: lets the JVM optimize them after this share of the usual number of calls.
optimize_ciphers_after() {
  local name
  KAFKA_JVM_PERFORMANCE_OPTS+=" -XX:CompileCommand=quiet"
  for name in CounterMode GCTR GHASH; do
    KAFKA_JVM_PERFORMANCE_OPTS+=" -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.$name::*,$1"
  done
}

if [ -z "${KAFKA_JVM_PERFORMANCE_OPTS-}" ]; then
  # The JVM refuses to start with two collectors.
  collector=-XX:+UseG1GC
  named=' -XX:(\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)|-UseG1)GC '
  [[ $options =~ $named ]] && collector=
  less_inlining="-XX:FreqInlineSize=80 -XX:InlineSmallCode=800 -XX:MaxInlineLevel=8"
  if $has_large_input; then
    # G1 would fill most of the heap with garbage, whereas the serial collector grows it only for live objects. The optimizing
    # compiler waits for ten times the usual number of calls, so that it works on large input, and not on the start.
    KAFKA_JVM_PERFORMANCE_OPTS="${collector:+-XX:+UseSerialGC} -XX:-UsePerfData $less_inlining"
    KAFKA_JVM_PERFORMANCE_OPTS+=" -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000"
    optimize_ciphers_after 0.005
  elif [[ $role = tool || $role = sql ]]; then
    # On JDK 17 only G1 maps the heap objects of the class-data archive, which saves a fifth of a command's CPU time. G1 starts
    # its threads on demand. These commands end too soon to gain from a jps entry or from the optimizing compiler. In SQL, that
    # compiler would add a quarter to a small query, and save an eighth with a million rows.
    KAFKA_JVM_PERFORMANCE_OPTS="$collector -XX:-UsePerfData -XX:TieredStopAtLevel=1"
  else
    # A broker has few long-lived objects (6 MB after 1 GB of traffic), so the serial collector pauses for a millisecond. It needs
    # no threads and no memory of its own. But its pauses grow with the heap. So a large heap gets G1 with Apache's goals, and so
    # do options that tune G1, or that are in a file and may name it.
    expects_g1=' (@|-XX:(Flags=|VMOptionsFile=|[+-]?G1|MaxGCPauseMillis|InitiatingHeapOccupancy|ConcGCThreads|\+UseStringDedup))'
    if [[ -n $collector && ! $options =~ $expects_g1 ]] && has_small_heap; then
      collector=-XX:+UseSerialGC
    else
      collector+=" -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent"
    fi
    # After an OutOfMemoryError a server would answer only some requests, so it exits at once. The next start recovers the logs.
    KAFKA_JVM_PERFORMANCE_OPTS="$collector -XX:+ExitOnOutOfMemoryError"
    # Compiling took two fifths of the CPU time until the first answer. So a method is interpreted twice as long as usual.
    # The thresholds of the optimizing compiler stay: code that waits for it collects profiles, and runs at half the speed.
    KAFKA_JVM_PERFORMANCE_OPTS+=" -XX:Tier3InvocationThreshold=400 -XX:Tier3MinInvocationThreshold=200 -XX:Tier3CompileThreshold=4000"
    # The optimizing compiler took half of the CPU time of the first minutes. It inlines less, and the speed later is the same.
    KAFKA_JVM_PERFORMANCE_OPTS+=" $less_inlining"
    # The first time stamp of the log would load the locale data of CLDR, which takes 50 ms. Java 21 warns of the older data,
    # and plugins of Connect may depend on CLDR.
    [[ $role = connect || $java_major -ge 21 ]] || KAFKA_JVM_PERFORMANCE_OPTS+=" -Djava.locale.providers=COMPAT"
    optimize_ciphers_after 0.05
  fi
  # To find leaks, Netty records a stack trace for one buffer in 128. Only tests need that.
  [ $role = broker ] && KAFKA_JVM_PERFORMANCE_OPTS+=" -Dio.netty.leakDetection.level=disabled"
  # Netty's events for the flight recorder make the JVM load all of the recorder when the first buffer is allocated: 0.1 s.
  KAFKA_JVM_PERFORMANCE_OPTS+=" -Djava.awt.headless=true -Dio.netty.jfr.enabled=false"
fi

# find_component NAME JAR: sets component_jars to our jar for the component, which is named without its version, and to the libraries.
# Fails unless install-component.sh has installed them for this release.
find_component() {
  local jar folder own='' wanted='' found user_dir=${XDG_DATA_HOME:-~/.local/share}/barnabas
  for jar in "${jars[@]}"; do
    case ${jar##*/} in barnabas-broker-*) own=$libs/$2-${jar##*/barnabas-broker-} ;; esac
  done
  [[ -r $own && -r $base_dir/config/components/$1.xml ]] || return 1
  [ -O "$user_dir" ] || user_dir=$base_dir
  for folder in {"$base_dir","$user_dir"}/components/"$1"/libs; do
    [ -r "$folder/pom.xml" ] || continue
    read -rd '' wanted < "$base_dir/config/components/$1.xml"
    read -rd '' found < "$folder/pom.xml"
    [ "$found" != "$wanted" ] || { component_jars=("$own" "$folder/*"); return 0; }
  done
  return 1
}

# An agent runs before the broker reads its settings, and may use Apache's classes. Prometheus' exporter reads only JMX.
has_agent() {
  local option
  for option in $options; do [[ $option != -javaagent:* || $option = *jmx_prometheus* ]] || return 0; done
  return 1
}

# has_setting PATTERN ARGUMENT...: true if an argument matches, or a line of a file of settings among them.
has_setting() {
  local word line pattern="^[^#!]*($1)"
  shift
  for word; do
    [[ ! $word =~ $pattern ]] || return 0
    # The files of other commands can be large.
    word=${word#--*=}
    [[ ($role = broker || $class = *.DoctorCommand || $word = *.properties) && -f $word && -r $word ]] || continue
    while read -r line || [ -n "$line" ]; do [[ ! $line =~ $pattern ]] || return 0; done < "$word"
  done
  return 1
}

# Apache's own reporters and SASL handlers are plugins without a jar of their own, and a remote storage manager has a class path of its own.
plugin_of_apache='(kafka\.metrics\.reporters|remote\.log\.storage\.manager\.class\.name)[ =:]+[^ =:[:cntrl:]]|(Unsecured[[:alpha:]]*|Client)CallbackHandler'
# So are those of Apache's deserializers that the console consumers do not have built in.
plugin_of_apache+='|(List|Windowed)Deserializer|deserializer\.encoding'

# The console tools need the libraries for schemas with Confluent's formatter or reader, and for a search. They then have a class path
# and a class-data archive of their own. An option may begin with a pasted dash.
jar_set=$role
search_option='[^[:alnum:]. ](since|last|until|until-end|key|text|filter|json|exact-bytes|key-format|value-format)[ =]'
if [[ $role = tool && $* = *io.confluent.kafka.formatter.* ]] || [[ $class = io.barnabas.tools.console.* && "$* " =~ $search_option ]]; then
  jar_set=search
fi
find_jars $jar_set
[[ $class != *.ResourcesCommand ]] || add_jars "$libs/yaml"

# The class of an application may come with another release of Apache's jars, so only our own classes get the component.
plugin_jars=()
case $role:$class in broker:* | registry:* | tool:io.barnabas.tools.*)
  if ! find_component plugins adapters/barnabas-plugins; then
    [ $role != broker ] || ! has_agent ||
      echo "If a Java agent needs classes of Apache Kafka, install or update them with: $base_dir/bin/install-component.sh plugins" >&2
  elif [[ ${#other_jars[@]} != 0 || -n ${CLASSPATH-} ]] || has_agent || has_setting "$plugin_of_apache" "$@" "${BARNABAS_COMMAND_CONFIG-}"; then
    plugin_jars=("${component_jars[@]}")
  fi
esac

# Once the AWS SDK is installed it is always added, because a config provider may hide the URL of the store from this script.
s3_jars=()
case $class in kafka.Kafka | io.barnabas.*.DoctorCommand | io.barnabas.*.TierCommand | io.barnabas.*.DevelopmentCommand | *.TopicBackupCommand)
  if find_component s3 tier/barnabas-tier || { has_setting '(barnabas\.tier|rsm\.config)\.url[ =:]+s3\\?:|^(--to=|--from=)?s3://' "$@" &&
    "$bin_dir/install-component.sh" s3 > /dev/null && find_component s3 tier/barnabas-tier; }; then
    s3_jars=("${component_jars[@]}")
  fi
esac

# Our jars come first, and always in the same order. So no other jar hides their classes, and the class-data archive still fits.
class_path=
for jar in "${jars[@]}" "${plugin_jars[@]}" "${s3_jars[@]}" "${other_jars[@]}"; do class_path+=${class_path:+:}$jar; done
class_path+=${CLASSPATH:+:$CLASSPATH}
# Netty would load no native library at all if another release of it is on the class path too. Now it warns, and takes the first.
netty_opts=
[[ ${#other_jars[@]} = 0 && -z ${CLASSPATH-} ]] || netty_opts=-Dio.netty.native.detectNativeLibraryDuplicates=false
# Apache's classes change the case of names in the default locale. In Turkish, they cannot read the settings of a broker.
locale_opts=
[ ${#plugin_jars[@]} = 0 ] || locale_opts=-Duser.language=en

# find_archive FOLDER: sets archive, and fails if that is missing or older than a jar.
find_archive() {
  archive=$1/$jar_set-$java_version$java_build.jsa
  [ -r "$archive" ] || return 1
  for jar in "${jars[@]}"; do [ ! "$jar" -nt "$archive" ] || return 1; done
}

# cds-archive.sh makes the class-data archive of this role once per JDK, and every start maps it. If the archive does not fit, the
# JVM continues without it. -Xlog keeps that warning and all others of the JVM off stdout. Relocation is off: it makes addresses
# harder to guess, but copies and patches the archive at each start (50 ms and 20 MB).
cds_opts=()
needs_archive=false
own_archive=' -(Xshare:|XX:(SharedArchiveFile|ArchiveClassesAtExit|AOT))'
if [[ $options =~ $own_archive ]]; then
  : # The operator's options decide on class-data sharing.
elif find_archive "$libs/cds" || { find_cds_dir && find_archive "$cds_dir" && [ -O "$archive" ]; }; then
  cds_opts=("-XX:SharedArchiveFile=$archive" -Xshare:auto -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0)
  # -Xlog:disable would also end the logs that earlier options have asked for.
  # Java 25 logs it as an error of "cds" if JMX or an agent adds a module. It uses the archive all the same.
  case $options in
    *\ -Xlog* | *\ -verbose*) cds_opts+=('-Xlog:cds*=off') ;;
    *) cds_opts+=(-Xlog:disable '-Xlog:all=error,cds*=off:stderr') ;;
  esac
elif [ -n "${BARNABAS_NO_CDS-}" ] || ! find_cds_dir || ! can_write_cds_dir; then
  : # Every start is slower, but works.
elif [[ -r $libs/cds/$jar_set.classlist || -r $cds_dir/$jar_set.classlist ]]; then
  # First run with this JDK, or with these jars: make the archive for the next one.
  needs_archive=true
elif [[ $role = connect || $role = sql ]]; then
  # The build lists the classes of the other roles. Connect and Flink are installed later, so their first run does it.
  classes=$cds_dir/$role.classlist
  # A first run may end before it has used Flink. Then the command deletes its list.
  [ $role != sql ] || classes=$cds_dir/sql.$$
  cds_opts=("-XX:DumpLoadedClassList=$classes" "-Dkafka.$role.classes=$classes")
fi

gc_opts=()
gc_log=$LOG_DIR/$name-gc.log
if $log_gc && [ -z "${KAFKA_GC_LOG_OPTS-}" ]; then
  gc_opts=("-Xlog:gc*:file=$gc_log:time,tags:filecount=10,filesize=100M")
fi
# A tool would rotate the log of the server from which it inherits this variable.
if [[ $role = tool || $role = sql ]] && ! $log_gc; then KAFKA_GC_LOG_OPTS=; fi

jmx_opts=${KAFKA_JMX_OPTS-}
if [ $role = tool ]; then
  # Tools in a broker's container inherit its JMX port. The port is in use, so their JVM would refuse to start.
  jmx_opts=
elif [ -n "${JMX_PORT-}" ]; then
  jmx=-Dcom.sun.management.jmxremote
  [ -n "$jmx_opts" ] || jmx_opts="$jmx $jmx.authenticate=false $jmx.ssl=false"
  jmx_opts+=" $jmx.port=$JMX_PORT"
  case $jmx_opts in *"$jmx.rmi.port="*) ;; *) jmx_opts+=" $jmx.rmi.port=$JMX_PORT" ;; esac
fi

# Tools also inherit the broker's exporter agent (JAR=[HOST:]PORT:FILE) or JMX port in other variables. They run without an option
# whose port is in use.
if [[ $role = tool || $role = sql ]]; then
  opens_port='^(-javaagent:[^=]*=((.*):)?|-Dcom\.sun\.management\.jmxremote\.port=)([0-9]+)(:|$)'
  for variable in KAFKA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
    for option in ${!variable-}; do
      [[ $option =~ $opens_port ]] || continue
      host=${BASH_REMATCH[3]//[\[\]]/}
      if { true <> "/dev/tcp/${host:-127.0.0.1}/${BASH_REMATCH[4]}"; } 2> /dev/null; then
        export "$variable=${!variable/"$option"/}"
      fi
    done
  done
fi

if [ -n "${KAFKA_DEBUG-}" ]; then
  : "${JAVA_DEBUG_OPTS:=-agentlib:jdwp=transport=dt_socket,server=y,suspend=${DEBUG_SUSPEND_FLAG:-n},address=${JAVA_DEBUG_PORT:-5005}}"
  [ -n "${BARNABAS_PRINT_COMMAND-}" ] || echo "Enabling Java debug options: $JAVA_DEBUG_OPTS"
  KAFKA_OPTS="$JAVA_DEBUG_OPTS ${KAFKA_OPTS-}"
fi

# glibc keeps a malloc arena per thread, each with tens of MB of unused address space. Two arenas are enough here.
export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}
# Java has only the text of a system error. If glibc translated it, the broker would take a full disk for a broken one.
export LANGUAGE=C
# In the C locale, Java can open only paths that are ASCII.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in C | POSIX)
  [[ $base_dir$libs$LOG_DIR$PWD$* != *[![:ascii:]]* ]] || export LC_ALL=C.UTF-8 2> /dev/null
esac

# Java cannot tell which of its streams are terminals. A daemon has none.
terminals=
if [[ $role = tool || $role = sql || $role = registry ]]; then
  terminals=-Dbarnabas.terminals=
  for descriptor in 0 1 2; do $daemon || [ ! -t $descriptor ] || terminals+=$descriptor; done
fi

arguments=$#
# Unquoted on purpose: each of these holds several options.
# shellcheck disable=SC2086
set -- $KAFKA_HEAP_OPTS $KAFKA_JVM_PERFORMANCE_OPTS $access_opts "${cds_opts[@]}" "${gc_opts[@]}" ${KAFKA_GC_LOG_OPTS-} $jmx_opts \
  $netty_opts $locale_opts $terminals "-Dbarnabas.home=$base_dir" "-Dkafka.logs.dir=$LOG_DIR" "${log4j_opts[@]}" ${KAFKA_LOG4J_OPTS-} ${KAFKA_OPTS-} \
  ${start_file:+"-Dbarnabas.start.file=$start_file"} -cp "$class_path" "${jvm_args[@]}" "$class" "$@"

if [ -n "${BARNABAS_PRINT_COMMAND-}" ]; then
  # The JVM honours quotes in its own variables, as xargs does.
  words() { [ -z "${1// /}" ] || xargs printf '%s\n' <<< "$1"; }
  echo "$java"
  words "${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-}"
  printf '%s\n' "${@:1:$#-1-arguments}"
  words "${_JAVA_OPTIONS-}"
  printf '%s\n' "${@:$#-arguments}"
  exit
fi

if [ $role != tool ] || $daemon || $log_gc; then [ -d "$LOG_DIR" ] || mkdir -p "$LOG_DIR" 2>/dev/null; fi

# The JVM would blame its -Xlog option.
cannot_write() {
  echo "Cannot write $1. Set LOG_DIR to a folder that this user may write, or change the owner." >&2
  exit 1
}
[[ ${#gc_opts[@]} = 0 || -w $gc_log || (-d $LOG_DIR && -w $LOG_DIR) ]] || cannot_write "$gc_log"
! $daemon || { true >> "$out_file"; } 2> /dev/null || cannot_write "$out_file"

if $daemon; then
  source "$bin_dir/daemon.bash"
  start_daemon "$java" "$@" || exit
  # Not in the background, so that the server is the only process that is left.
  if $needs_archive; then
    echo "Preparing a file that makes later starts of $name faster (once; a few seconds)" >&2
    (BARNABAS_CDS_NICE=0 BARNABAS_CDS_DELAY=0 make_archive $jar_set) < /dev/null > /dev/null 2>&1 || :
  fi
else
  ! $needs_archive || (make_archive $jar_set < /dev/null > /dev/null 2>&1 &)
  exec "$java" "$@"
fi
