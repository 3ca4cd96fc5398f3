"""The jobs of the part interfaces. interface_data.py has their data, and says what each $NAME stands for."""

from dataclasses import dataclass
from urllib.parse import quote

from interface_data import FORMATS


@dataclass(frozen=True)
class Job:
    """A step is a line for Bash, which runs in the data's folder, or else "METHOD URL [BODY]". $new is a new name."""

    name: str
    step: str
    # The output must have this text at least so many times.
    shows: str = "\n"
    times: str = "1"
    # Steps that are not timed. The output of after is checked instead of the job's.
    before: tuple[str, ...] = ()
    after: str = ""
    # A server that runs during the job.
    beside: str = ""
    variables: str = ""
    exit_code: int = 0
    # The command never ends, so it is stopped when its output is complete.
    endless: bool = False
    # The input has no size, so the job runs only on the large cluster.
    fixed: bool = False
    # Apache's command runs with the same arguments, and the goal is this share of its time and CPU time.
    apache: float = 0
    # Arguments of kcat. The goal is its time plus the start of a command.
    kcat: str = ""
    # The goal for the large input. A job that has no goal at all gets that of its kind, from gaps.py.
    seconds: float = 0
    cpu_seconds: float = 0


HALF, THIRD = 1 / 2, 1 / 3
# These start or stop servers, or only serve other scripts.
NOT_TIMED = ("*-start.sh", "*-stop.sh", "quickstart.sh", "kafka-dev.sh", "connect-distributed.sh", "connect-mirror-maker.sh",
             "connect-worker.sh", "cds-archive.sh", "completion.sh", "*.bash", "windows")
# Apache's classes that commands.py does not name. Share groups need Apache Kafka 4.
APACHE_3 = {"kafka-acls": "kafka.admin.AclCommand", "kafka-console-producer": "kafka.tools.ConsoleProducer",
            "kafka-delegation-tokens": "org.apache.kafka.tools.DelegationTokenCommand",
            "kafka-features": "org.apache.kafka.tools.FeatureCommand", "kafka-jmx": "org.apache.kafka.tools.JmxTool",
            "kafka-replica-verification": "org.apache.kafka.tools.ReplicaVerificationTool",
            "kafka-streams-application-reset": "org.apache.kafka.tools.StreamsResetter",
            "zookeeper-security-migration": "kafka.admin.ZkSecurityMigrator", "zookeeper-shell": "org.apache.zookeeper.ZooKeeperMain"}
APACHE_4 = {"kafka-groups": "org.apache.kafka.tools.GroupsCommand",
            "kafka-console-share-consumer": "org.apache.kafka.tools.consumer.ConsoleShareConsumer",
            "kafka-share-groups": "org.apache.kafka.tools.consumer.group.ShareGroupCommand"}

CREATE = "kafka-topics.sh $brokers --create --topic $new --replication-factor 1 --partitions "
NEW = (CREATE + "3",)
FILLED = (*NEW, "kafka-console-producer.sh $brokers --topic $new --property parse.key=true --property key.separator=, < some-orders.json")
COUNT = """kafka-get-offsets.sh $brokers --topic $new | awk -F: '{sum += $$3} END {print "<" sum ">"}'"""
CONSUME = "kafka-console-consumer.sh $brokers --from-beginning --max-messages $records --topic "
SEARCH = "kafka-console-consumer.sh $brokers --until-end --topic "
KCAT = "-b $broker -C -q -c $records -t "
REGISTRY = " --property schema.registry.url=$registry"
RARE = "value.cents == 999"
SHARE = "kafka-configs.sh $brokers --alter --group $new --add-config share.auto.offset.reset=earliest"
WORKER = "connect-standalone.sh worker.properties "


def producer(name: str, step: str, partitions: str = "3", apache: float = THIRD, kcat: str = "", seconds: float = 0) -> Job:
    return Job(name, step + " --topic $new < orders.json", "<$records>", before=(CREATE + partitions,), after=COUNT, apache=apache,
               kcat=kcat and kcat + " -t $new -l orders.json", seconds=seconds)


RECORDS = (
    producer("producer", "kafka-console-producer.sh $brokers", kcat="-b $broker -P"),
    producer("producer, TLS and zstd", "kafka-console-producer.sh $tls --producer.config tls.properties --compression-codec zstd"),
    producer("producer, keys to many partitions", "kafka-console-producer.sh $brokers --property parse.key=true --property key.separator=,",
             "$topics"),
    producer("producer, Avro", "kafka-avro-console-producer.sh $brokers --property value.schema=$order_schema" + REGISTRY, apache=0,
             seconds=3.9),
    Job("consumer, first record", "kafka-console-consumer.sh $brokers --topic orders --from-beginning --max-messages 1", apache=HALF,
        fixed=True),
    Job("consumer, uneven partitions", CONSUME + "orders", times="$records", apache=HALF, kcat=KCAT + "orders"),
    Job("consumer, TLS", CONSUME.replace("$brokers", "$tls --consumer.config tls.properties") + "orders", times="$records", apache=HALF,
        cpu_seconds=4),
    Job("consumer, many partitions in zstd", CONSUME + "wide", times="$records", apache=HALF, kcat=KCAT + "wide"),
    Job("consumer, transactions in lz4", CONSUME + "transactions --isolation-level read_committed", times="$records", apache=HALF,
        kcat=KCAT + "transactions"),
    *(Job(f"consumer, {kind}", CONSUME.replace("kafka-", "kafka-avro-") + kind + REGISTRY, times="$records", seconds=2.2)
      for kind in FORMATS),
    Job("search --since", SEARCH + "orders --since $last_tenth_ms", times="$tenth",
        kcat="-b $broker -C -q -e -t orders -o s@$last_tenth_ms"),
    Job("search --last", SEARCH + "wide --last 10", times="10"),
    Job("search --text", SEARCH + "orders --text Lisbon", times="$tenth", kcat=KCAT + "orders | grep Lisbon"),
    Job("search --filter", SEARCH + f"orders --filter '{RARE}'", times="$topics", kcat=KCAT + "orders | grep :999,"),
    Job("search --filter, Avro", SEARCH + f"AVRO --filter '{RARE}'" + REGISTRY, times="$topics", seconds=2.2),
    Job("search --json", SEARCH + "orders --json", times="$records", kcat=KCAT + "orders -J"),
    Job("share consumer", "kafka-console-share-consumer.sh $brokers --topic orders --group $new --max-messages $tenth", times="$tenth",
        before=(SHARE,), apache=HALF),
    Job("producer-perf-test", "kafka-producer-perf-test.sh --topic $new --num-records $records --record-size 170 --throughput -1 "
        "--producer-props bootstrap.servers=$broker", "$records records sent", before=NEW, apache=HALF),
    Job("consumer-perf-test", "kafka-consumer-perf-test.sh $brokers --topic orders --messages $records", " $records,", apache=HALF),
    Job("e2e-latency", "kafka-e2e-latency.sh $broker $new $topics all 170", "Percentiles", before=NEW, apache=HALF),
    Job("verifiable-producer", "kafka-verifiable-producer.sh $brokers --topic $new --max-messages $tenth", "producer_send_success",
        "$tenth", before=NEW, apache=HALF),
    Job("verifiable-consumer", "kafka-verifiable-consumer.sh $brokers --topic orders --group-id $new --max-messages $tenth --verbose",
        "record_data", "$tenth", apache=HALF),
    Job("dump-log", "kafka-dump-log.sh --print-data-log --files broker-1/data/orders-1/00000000000000000000.log", "payload", "$tenth",
        apache=HALF),
    Job("replica-verification", "kafka-replica-verification.sh --broker-list $broker --topics-include orders --time -2 "
        "--report-interval-ms 100", "max lag is 0", endless=True, apache=HALF),
    Job("replica-verification --compacted", "kafka-replica-verification.sh --broker-list $broker --compacted", " 0 different, 0 not"),
    Job("backup --backup", "kafka-backup.sh $brokers --to scratch --backup --topic orders --topic wide", seconds=3),
    Job("backup --verify", "kafka-backup.sh --from backup --verify"),
    Job("backup --restore", "kafka-backup.sh $brokers --from backup --restore --topic orders --as $new --replication-factor 1 --execute",
        "<$records>", after=COUNT, seconds=2),
    Job("erase, search", "kafka-erase.sh $brokers --topic orders --key customer-7", seconds=2),
    Job("erase --execute", """kafka-erase.sh $brokers --topic $new --key '{"id":7' --execute""", before=FILLED),
    Job("encryption --enable", "kafka-encryption.sh $brokers --enable --topic $new", before=FILLED),
    Job("tier --verify", "kafka-tier.sh $brokers --broker-config broker-1/server.properties --verify --checksums", "tiered"),
)

ADMINISTRATION = (
    Job("topics --list", "kafka-topics.sh $brokers --list", times="$topics", apache=THIRD),
    Job("topics --describe", "kafka-topics.sh $brokers --describe", "PartitionCount", "$topics", apache=THIRD),
    Job("topics --describe, TLS", "kafka-topics.sh $tls --command-config tls.properties --describe --topic wide", times="$topics",
        apache=HALF),
    Job("topics --create", CREATE + "$topics", "Created", apache=HALF),
    Job("configs --describe", "kafka-configs.sh $brokers --describe --entity-type topics", "Dynamic configs", "$topics", apache=THIRD),
    Job("configs --describe --all", "kafka-configs.sh $brokers --describe --entity-type topics --all", "All configs", "$topics",
        apache=HALF),
    Job("configs --describe, users", "kafka-configs.sh $brokers --describe --entity-type users", "byte_rate", "$topics", apache=HALF),
    Job("configs --alter", "kafka-configs.sh $brokers --alter --topic wide --add-config retention.ms=-1", "Completed", apache=HALF,
        fixed=True),
    Job("acls --list", "kafka-acls.sh $brokers --list", "operation=READ", "$topics", apache=HALF),
    Job("acls --explain", "kafka-acls.sh $brokers --explain User:user-1 Read Topic:topic-1", "user-1"),
    Job("resources --export", "kafka-resources.sh $brokers --export scratch", times="$topics", after="find scratch -name '*.yaml'"),
    Job("resources, plan", "kafka-resources.sh $brokers --from other-resources", "retention.ms", "$topics", exit_code=2),
    Job("resources --execute", "kafka-resources.sh $brokers --from resources --execute --allow-dangerous", "retention.ms", "$topics",
        before=("kafka-resources.sh $brokers --from other-resources --execute",), seconds=2),
    Job("consumer-groups --list", "kafka-consumer-groups.sh $brokers --list", times="$topics", apache=HALF),
    Job("consumer-groups --all-groups", "kafka-consumer-groups.sh $brokers --describe --all-groups", "topic-", "$topics", apache=HALF),
    Job("consumer-groups --reset-offsets", "kafka-consumer-groups.sh $brokers --reset-offsets --group wide --topic wide --to-earliest "
        "--execute", "wide", "$topics", apache=HALF),
    Job("groups --list", "kafka-groups.sh $brokers --list", times="$topics", apache=HALF),
    Job("share-groups --describe", "kafka-share-groups.sh $brokers --describe --group $new", "wide", "$topics", apache=HALF,
        before=("kafka-share-groups.sh $brokers --reset-offsets --group $new --topic wide --to-earliest --execute",)),
    Job("streams-application-reset", "kafka-streams-application-reset.sh $brokers --application-id wide --input-topics wide", "wide",
        "$topics", apache=HALF),
    Job("get-offsets", "kafka-get-offsets.sh $brokers", "topic-", "$topics", apache=HALF),
    Job("get-offsets --time", "kafka-get-offsets.sh $brokers --topic wide --time $last_tenth_ms", "wide", "$topics", apache=HALF),
    Job("delete-records", "kafka-delete-records.sh $brokers --offset-json-file offsets.json", "low_watermark", "$topics", apache=HALF),
    Job("log-dirs", "kafka-log-dirs.sh $brokers --describe", '"wide-', "$topics", apache=HALF),
    Job("reassign-partitions --generate", "kafka-reassign-partitions.sh $brokers --generate --topics-to-move-json-file move.json "
        "--broker-list 1,2", '"wide"', "$topics", apache=HALF),
    Job("leader-election", "kafka-leader-election.sh $brokers --election-type preferred --all-topic-partitions", times="0", apache=HALF),
    Job("transactions find-hanging", "kafka-transactions.sh $brokers find-hanging --broker-id 1", "ProducerId", apache=HALF),
    Job("transactions list", "kafka-transactions.sh $brokers list", "orders", apache=HALF, fixed=True),
    Job("broker-api-versions", "kafka-broker-api-versions.sh $brokers", "Produce(0)", "3", apache=HALF, fixed=True),
    Job("cluster", "kafka-cluster.sh cluster-id $brokers", "Cluster ID", apache=HALF, fixed=True),
    Job("features", "kafka-features.sh $brokers describe", "group.version", apache=HALF, fixed=True),
    Job("delegation-tokens", "kafka-delegation-tokens.sh $sasl --create --max-life-time-period 60000", "TOKENID", apache=HALF, fixed=True),
    Job("jmx", "kafka-jmx.sh --jmx-url service:jmx:rmi:///jndi/rmi://127.0.0.1:$jmx/jmxrmi --one-time --report-format tsv "
        "--object-name 'kafka.log:*'", "topic-", "$topics", apache=HALF),
    Job("balance --plan", "kafka-balance.sh $brokers --plan"),
    Job("clients", "kafka-clients.sh $brokers"),
    Job("doctor", "kafka-doctor.sh $brokers", times="3"),
    Job("doctor --may-stop", "kafka-doctor.sh $brokers --may-stop 1 --accept-never-safe"),
    Job("rolling-restart, plan", "kafka-rolling-restart.sh $brokers --accept-never-safe --command 'true {id}'", times="3"),
    Job("encryption --status", "kafka-encryption.sh $brokers --status"),
    Job("tier --status", "kafka-tier.sh $brokers --status", "tiered"),
    Job("kraft-export", "kafka-kraft-export.sh --zookeeper $zookeeper/stopped --output scratch/kraft --controller-ids 3000"),
    Job("zookeeper-backup", "zookeeper-backup.sh --zookeeper $zookeeper/broker-cluster --backup scratch/znodes"),
    Job("zookeeper-backup --inventory", "zookeeper-backup.sh --inventory broker-1/server.properties --override log.dirs=scratch/data",
        "topic-", "$topics", before=("cp -al broker-1/data scratch", "rm scratch/data/.lock")),
    Job("zookeeper-shell", "zookeeper-shell.sh $zookeeper ls -R /broker-cluster", "/state", "$topics", apache=HALF),
    Job("zookeeper-security-migration", "zookeeper-security-migration.sh --zookeeper.connect $zookeeper/stopped --zookeeper.acl unsecure",
        times="0", variables="JAVA_TOOL_OPTIONS=-Djava.security.auth.login.config=jaas.conf", apache=HALF),
    Job("run-class", "kafka-run-class.sh org.apache.kafka.tools.TopicCommand --version", fixed=True),
    Job("install-component", "install-component.sh sql", "libs", fixed=True),
    Job("barnabas", "barnabas version", fixed=True),
    Job("connect-plugin-path", "connect-plugin-path.sh list --plugin-path $home/scripts/distribution/target/libs/plugins", "AvroConverter",
        fixed=True),
)

CONVERTERS = (
    *(Job(f"converter, {kind}", WORKER + f"{kind}-sink.properties", "Struct{id=", "$records", endless=True, seconds=6) for kind in FORMATS),
    # The worker prints nothing for a record that it has written, so kcat counts them.
    Job("converter, to AVRO", WORKER + "AVRO-source.properties > /dev/null & kcat -b $broker -C -q -c $records -t $new -f '\\n'; "
        "kill -9 $$!; wait", times="$records", before=NEW, seconds=6),
)


def sql(name: str, statement: str, times: str = "1", shows: str = "\n", after: str = "") -> Job:
    return Job(f"SQL {name}", f'kafka-sql.sh $sql "{statement}"', shows, times, after=after, seconds=5)


SQL = (
    sql("SHOW TABLES", "SHOW TABLES", "$topics"),
    sql("DESCRIBE", "DESCRIBE wide", shows="customer"),
    sql("EXPLAIN", "EXPLAIN SELECT city FROM orders", shows="city"),
    sql("SELECT", "SELECT * FROM orders", "$records"),
    sql("WHERE, many partitions", "SELECT id FROM wide WHERE cents = 999", "$topics"),
    sql("VIEW and GROUP BY, Avro", "CREATE VIEW sales AS SELECT customer, cents FROM AVRO; "
        "SELECT customer, SUM(cents) FROM sales GROUP BY customer", "$hundredth"),
    sql("window", "SELECT window_start, COUNT(*) FROM TABLE(TUMBLE(TABLE orders, DESCRIPTOR(ts), INTERVAL '1' SECOND)) "
        "GROUP BY window_start, window_end", "$topics"),
    sql("JOIN", "SELECT id, level FROM orders JOIN customers ON orders.customer = customers.customer WHERE city = 'Lisbon'", "$tenth"),
    sql("ORDER BY, Protobuf", "SELECT id FROM PROTOBUF ORDER BY cents DESC LIMIT 10", "10"),
    sql("CREATE TABLE and INSERT", "CREATE TABLE $new (id BIGINT, note STRING) WITH ('format' = 'avro'); "
        "INSERT INTO $new SELECT id, note FROM transactions", shows="<$records>", after=COUNT),
)

MESSAGES = "/messages?topic="
FILTER = "&filter=" + quote(RARE)
PAGES = (
    *(Job(f"console {page}", f"GET $console{page}", shows) for page, shows in {
        "/": "</html>", "/topics": "orders", "/topics?sort=size": "orders", "/topics?sort=messages": "orders",
        "/topics?sort=rate": "topic-", "/topic?name=wide": "</html>", "/topic/consumers?name=topic-1": "</html>",
        "/topic/settings?name=wide": "retention.ms", "/topic/schema?name=AVRO": "cents", "/topic/permissions?name=topic-1": "user-1",
        "/groups": "group-1", "/groups?sort=lag": "wide", "/group?name=wide": "</html>", "/schemas": "AVRO-value",
        "/schema?subject=long": "cents", "/brokers": "127.0.0.1", "/graphs": "</html>", "/clients": "</html>", "/balance": "</html>",
        "/settings": "log.dirs", "/acls": "user-1", "/users": "</html>", "/quotas": "user-1", "/audit": "</html>",
        "/audit?search=topic-0": "</html>", "/erasures": "</html>", "/search?q=topic": "topic-1", "/actions": "</html>",
        "/actions/compose?topic=AVRO": "cents", "/actions/delete-topic?topic=wide": "token",
        "/actions/offsets?group=wide&to=latest": "token", "/metrics": "topic-1", "/health": "", "/ready": "", "/caught-up": "",
        MESSAGES + "orders": "Lisbon", MESSAGES + "wide": "Lisbon", MESSAGES + "transactions": "Lisbon", MESSAGES + "AVRO": "Lisbon",
        MESSAGES + "wide&time=$last_tenth_time": "Lisbon", MESSAGES + "orders&key=customer-7": "customer-7"}.items()),
    Job("console /connectors", "GET $console/connectors", "RUNNING", beside=WORKER + "JSON-sink.properties", fixed=True),
    # A download searches a whole topic in one request, whereas a page would end after its first matches.
    *(Job(f"console filter, {topic}", f"GET $console{MESSAGES}{topic}{FILTER}&download=jsonl", ":999,", "$topics", seconds=1,
          kcat=KCAT + "orders | grep :999," if topic == "orders" else "") for topic in ("orders", "wide", "AVRO", "PROTOBUF")),
    Job("console text search", f"GET $console{MESSAGES}orders&text=:999,&download=jsonl", '"offset"', "$topics", seconds=1),
    *(Job(f"console download, {name}", f"GET $console{MESSAGES}orders&download={form}", "Lisbon", "$tenth", seconds=3)
      for name, form in (("CSV", "csv"), ("JSON Lines", "jsonl"), ("exact bytes", "true"))),
)

REGISTERED = ("POST $registry/subjects/$new/versions $AVRO",)
CONFIGURED = ('PUT $registry/config/$new {"compatibility": "FULL"}',)
WITH_MODE = (*REGISTERED, 'PUT $registry/mode/$new {"mode": "READWRITE"}')
TAG = '{"tagsToAdd": [{"schemaEntity": {"entityPath": "Order.city", "entityType": "sr_field"}, "tags": ["PII"]}]}'
CALLS = (
    *(Job(f"registry GET {path}", f"GET $registry{path}", shows, times) for path, shows, times in (
        ("/", "{}", "1"), ("/v1/metadata/id", "scope", "1"), ("/v1/metadata/version", "version", "1"), ("/contexts", ".", "1"),
        ("/config", "BACKWARD", "1"), ("/mode", "READWRITE", "1"), ("/subjects", "topic-", "$versions"), ("/schemas", '"id"', "$versions"),
        ("/schemas/types", "AVRO", "1"), ("/schemas/ids/1", "cents", "1"), ("/schemas/ids/1/schema", "cents", "1"),
        ("/schemas/ids/1/subjects", "-value", "1"), ("/schemas/ids/1/versions", "-value", "1"), ("/schemas/guids/$guid", "cents", "1"),
        ("/schemas/guids/$guid/ids", '"id"', "1"), ("/subjects/long/versions", "$versions]", "1"),
        ("/subjects/long/versions/latest", "cents", "1"), ("/subjects/long/versions/latest/schema", "cents", "1"),
        ("/subjects/long/versions/1/referencedby", "[", "1"), ("/subjects/long/metadata?key=owner&value=shop", "cents", "1"))),
    *(Job(f"registry, next version in {kind}", f"POST $registry/subjects/$new/versions $NEXT_{kind}", '"id"',
          before=(f"POST $registry/subjects/$new/versions ${kind}",)) for kind in FORMATS),
    Job("registry, new subject", REGISTERED[0], '"id"'),
    Job("registry, look-up", "POST $registry/subjects/long $LONG", '"version":$versions'),
    Job("registry, check against the latest", "POST $registry/compatibility/subjects/long/versions/latest $NEXT_LONG", "true"),
    Job("registry, check against all", "POST $registry/compatibility/subjects/long/versions $NEXT_LONG", "true"),
    Job("registry, tags", f"POST $registry/subjects/$new/versions/1/tags {TAG}", "PII", before=REGISTERED),
    Job("registry, delete a version", "DELETE $registry/subjects/$new/versions/1", "1", before=REGISTERED),
    Job("registry, delete a subject", "DELETE $registry/subjects/$new", "[1]", before=REGISTERED),
    Job("registry, set a setting", CONFIGURED[0], "FULL"),
    Job("registry, delete a setting", "DELETE $registry/config/$new", "FULL", before=CONFIGURED),
    Job("registry, set a mode", WITH_MODE[1], "READWRITE"),
    Job("registry, delete a mode", "DELETE $registry/mode/$new", "READWRITE", before=WITH_MODE),
)

# The quickest jobs come first, because the brokers work on for a while after a deletion.
JOBS = (*PAGES, *CALLS, *RECORDS, *CONVERTERS, *SQL, *ADMINISTRATION)
