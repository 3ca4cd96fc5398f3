"""The cluster of the part interfaces: three brokers, a schema registry, and data that nobody has tuned for."""

import base64
import json
import random
import shlex
import shutil
import struct
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from string import Template
from typing import Any

import clusters
import console
import loads
import tls
from servers import REPO, Barnabas, Process, ZooKeeper, free_port, wait_for

# The orders are a millisecond apart, from this time on.
FIRST_MS = 1_767_225_600_000
# Most orders are in one of twelve partitions, and half of the partitions stay empty.
UNEVEN = (0,) * 70 + (1,) * 20 + (2,) * 5 + (3,) * 3 + (4, 5)
CITIES = ("Lisbon", "Nairobi", "Osaka", "Toronto", "Lima", "Hamburg", "Perth", "Quito", "Tunis", "Hanoi")
FIELDS = {"id": int, "customer": str, "city": str, "cents": int, "ts": int, "note": str}
FORMATS = ("AVRO", "PROTOBUF", "JSON")
LOGIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="bench" password="bench"'
DIGEST = "org.apache.zookeeper.server.auth.DigestLoginModule required"
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))

Order = dict[str, Any]


def request(method: str, address: str, body: str = "") -> bytes:
    with HTTP.open(urllib.request.Request(address, body.encode() or None, {"Content-Type": "application/json"}, method=method),
                   timeout=120) as response:
        return bytes(response.read())


def schema(kind: str, name: str, fields: dict[str, type]) -> str:
    """The body of a registration. All fields can be left out, so versions with more of them are compatible."""
    if kind == "AVRO":
        text = json.dumps({"type": "record", "name": "Order", "doc": name, "fields": [
            {"name": field, "type": "long" if of is int else "string", "default": of()} for field, of in fields.items()]})
    elif kind == "JSON":
        text = json.dumps({"title": name, "type": "object", "additionalProperties": False, "properties": {
            field: {"type": "integer" if of is int else "string"} for field, of in fields.items()}})
    else:
        text = f'syntax = "proto3"; option java_package = "{name}"; message Order {{' + "".join(
            f"{'int64' if of is int else 'string'} {field} = {number};" for number, (field, of) in enumerate(fields.items(), 1)) + "}"
    return json.dumps({"schemaType": kind, "schema": text, "metadata": {"properties": {"owner": "shop"}}})


def more_fields(count: int) -> dict[str, type]:
    return FIELDS | {f"field{number}": str for number in range(count)}


def orders(count: int) -> Iterator[Order]:
    """Orders of about 170 bytes in JSON. Every tenth is from Lisbon, and every thousandth has 999 cents."""
    choices = random.Random(1)
    for number in range(count):
        yield {"id": number, "customer": f"customer-{choices.randrange(count // 100)}", "city": CITIES[number % 10],
               "cents": number % 1000, "ts": FIRST_MS + number, "note": f"{choices.getrandbits(272):068x}"}


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def avro(order: Order) -> bytes:
    return b"".join(varint(2 * each) if isinstance(each, int) else varint(2 * len(each)) + each.encode() for each in order.values())


def protobuf(order: Order) -> bytes:
    """The zero selects the schema's first message type."""
    return b"\0" + b"".join(
        bytes([number << 3]) + varint(each) if isinstance(each, int) else bytes([number << 3 | 2, len(each)]) + each.encode()
        for number, each in enumerate(order.values(), 1))


def compact(order: Order) -> bytes:
    return ('{"id":%d,"customer":"%s","city":"%s","cents":%d,"ts":%d,"note":"%s"}' % tuple(order.values())).encode()


def resources(count: int, retention_ms: int) -> str:
    """Topics and users for kafka-resources.sh. JSON is YAML too."""
    topics = [resource("KafkaTopic", f"topic-{number}", partitions=1, replicas=3, config={"retention.ms": retention_ms})
              for number in range(count)]
    users = [resource("KafkaUser", f"user-{number}", quotas={"producerByteRate": 1_000_000}, authorization={
        "type": "simple", "acls": [{"resource": {"type": "topic", "name": f"topic-{number}"}, "operations": ["Read", "Write"]}]})
             for number in range(count)]
    return "".join(topics + users)


def resource(kind: str, name: str, **spec: object) -> str:
    return "---\n" + json.dumps({"apiVersion": "kafka.strimzi.io/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}) + "\n"


class Stack:
    """The servers of one build on the data in a folder. It adds the data if the folder has none."""

    def __init__(self, folder: Path, home: Path, records: int) -> None:
        self.folder, self.home, self.records, self.topics = folder, home, records, records // 1000
        is_new = not (folder / "complete").exists()
        if is_new and (folder / "tls.p12").exists():
            # An interrupted run has left a part of the data.
            shutil.rmtree(folder)
        for name in ("tier", "scratch", "resources", "other-resources", "backup"):
            (folder / name).mkdir(parents=True, exist_ok=True)
        if is_new:
            tls.make_key_store(folder)
            loads.timed([REPO / "bin/kafka-encryption.sh", "--create-key-file", folder / "master.key"])
        (folder / "jaas.conf").write_text(f'Server {{ {DIGEST} user_bench="bench"; }};\n'
                                          f'Client {{ {DIGEST} username="bench" password="bench"; }};\n')
        self.zookeeper = ZooKeeper(folder, home, {"KAFKA_OPTS": f"-Djava.security.auth.login.config={folder}/jaas.conf"})
        self.ports = {name: free_port() for name in ("registry", "connect")}
        self.cluster = clusters.Cluster("broker", folder, lambda name, work: Barnabas(name, work, home), self.zookeeper.port, self.settings)
        self.places = self.make_places()
        self.write_settings()
        self.zookeeper.await_answer()
        self.cluster.start()
        self.registry = Process([home / "bin/schema-registry-start.sh", folder / "registry.properties"], folder / "registry.log",
                                {"LOG_DIR": str(folder / "logs")})
        wait_for(self.registry_answers, self.registry, "the schema registry", pause=0.1)
        if is_new:
            self.add_data()
            (folder / "complete").touch()
        self.places["guid"] = json.loads(request("GET", f"{self.places['registry']}/subjects/long/versions/1"))["guid"]
        wait_for(lambda: not self.cluster.topics("--describe", "--under-replicated-partitions"), self.cluster, "all replicas", pause=1)
        self.run("kafka-leader-election.sh $brokers --election-type preferred --all-topic-partitions")

    def registry_answers(self) -> bool:
        """It listens before it has read its topic, and answers with 503 until then."""
        try:
            return bool(request("GET", f"{self.places['registry']}/subjects"))
        except OSError:
            return False

    @property
    def servers(self) -> list[Process]:
        return [self.registry, *(member.broker for member in self.cluster.members.values())]

    def close(self) -> None:
        """Cleanly, so that the next run on these data has no logs to recover."""
        self.registry.stop()
        for member in self.cluster.members.values():
            member.stop()
        self.zookeeper.stop()

    def settings(self, member: Barnabas) -> str:
        """The ports of the last broker stay in self.ports."""
        secure = tls.TlsListener(member, self.folder / "tls.p12")
        self.ports |= {"tls": secure.port, "sasl": free_port(), "console": free_port(), "jmx": free_port()}
        member.extra_env = {"JMX_PORT": str(self.ports["jmx"])}
        return secure.broker_settings + f"""
listeners=PLAINTEXT://{member.bootstrap},SSL://{secure.bootstrap},SASL_PLAINTEXT://127.0.0.1:{self.ports["sasl"]}
sasl.enabled.mechanisms=PLAIN
listener.name.sasl_plaintext.plain.sasl.jaas.config={LOGIN} user_bench="bench";
delegation.token.secret.key=bench
authorizer.class.name=kafka.security.authorizer.AclAuthorizer
super.users=User:ANONYMOUS;User:bench
min.insync.replicas=1
log.retention.ms=-1
log.segment.delete.delay.ms=0
confluent.schema.registry.url=http://127.0.0.1:{self.ports["registry"]}
barnabas.connect.url=http://127.0.0.1:{self.ports["connect"]}
barnabas.http.listener=PLAINTEXT://127.0.0.1:{self.ports["console"]}
barnabas.http.actions=true
barnabas.audit.log.dir={member.work}/audit
barnabas.tier.url=file://{self.folder}/tier
barnabas.encryption.key.file={self.folder}/master.key
"""

    def make_places(self) -> dict[str, object]:
        """What $NAME stands for in a job."""
        plain, secure = self.cluster.members[1].bootstrap, f"127.0.0.1:{self.ports['tls']}"
        registry = f"http://127.0.0.1:{self.ports['registry']}"
        return {
            "records": self.records, "tenth": self.records // 10, "hundredth": self.records // 100, "topics": self.topics,
            "versions": self.topics // 10, "last_tenth_ms": FIRST_MS + self.records * 9 // 10,
            "last_tenth_time": time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime((FIRST_MS + self.records * 9 // 10) / 1000)),
            "broker": plain, "brokers": f"--bootstrap-server {plain}", "tls": f"--bootstrap-server {secure}", "tls_broker": secure,
            "sasl": f"--bootstrap-server 127.0.0.1:{self.ports['sasl']} --command-config sasl.properties", "jmx": self.ports["jmx"],
            "zookeeper": f"127.0.0.1:{self.zookeeper.port}", "console": f"http://127.0.0.1:{self.ports['console']}", "registry": registry,
            "sql": f"--bootstrap-server {plain} --schema-registry {registry} --until-now",
            "order_schema": shlex.quote(json.loads(schema("AVRO", "order", FIELDS))["schema"]),
            **{kind: schema(kind, "$new", more_fields(self.topics)) for kind in FORMATS},
            **{f"NEXT_{kind}": schema(kind, "$new", more_fields(self.topics + 1)) for kind in FORMATS},
            "LONG": schema("AVRO", "long", more_fields(self.topics // 10 - 1)),
            "NEXT_LONG": schema("AVRO", "long", more_fields(self.topics // 10))}

    def write_settings(self) -> None:
        broker, registry = self.places["broker"], self.places["registry"]
        files = {
            "registry": f"listeners={registry}\nkafkastore.bootstrap.servers={broker}",
            "tls": f"security.protocol=SSL\nssl.truststore.location=tls.p12\nssl.truststore.password={tls.PASSWORD}",
            "sasl": f"security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config={LOGIN};",
            "worker": f"bootstrap.servers={broker}\nlisteners=http://127.0.0.1:{self.ports['connect']}\n"
                      "offset.storage.file.filename=connect.offsets\nkey.converter=org.apache.kafka.connect.storage.StringConverter\n"
                      "value.converter=org.apache.kafka.connect.storage.StringConverter\n"
                      "config.providers=env\nconfig.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider"}
        converters = {"AVRO": "avro.Avro", "PROTOBUF": "protobuf.Protobuf", "JSON": "json.JsonSchema"}
        # Each run has a group of its own, because the commits of one would hide the records from the next.
        for kind, converter in converters.items():
            files[f"{kind}-sink"] = (f"name={kind}\nconnector.class=FileStreamSink\ntopics={kind}\n"
                                     "consumer.override.group.id=${env:NEW}\n"
                                     f"value.converter=io.barnabas.connect.{converter}Converter\n"
                                     f"value.converter.schema.registry.url={registry}")
        files["AVRO-source"] = ("name=source\nconnector.class=FileStreamSource\nfile=orders.json\ntopic=${env:NEW}\n"
                                "value.converter=io.barnabas.connect.avro.AvroConverter\n"
                                f"value.converter.schema.registry.url={registry}")
        for name, text in files.items():
            (self.folder / f"{name}.properties").write_text(text + "\n")

    def run(self, command: str) -> None:
        loads.timed(["bash", "-c", f"cd {shlex.quote(str(self.folder))} && PATH={shlex.quote(str(REPO / 'bin'))}:$PATH && "
                     + Template(command).substitute(self.places)])

    def add_data(self) -> None:
        self.add_metadata()
        with open(self.folder / "orders.json", "wb") as lines:
            lines.writelines(compact(order) + b"\n" for order in orders(self.records))
        self.produce("orders", compact, lambda number: UNEVEN[number // 100 % 100])
        self.produce("wide", compact, lambda number: number // 100 % self.topics, "--compression-codec zstd")
        for kind, encode in zip(FORMATS, (avro, protobuf, compact), strict=True):
            header = struct.pack(">bi", 0, self.register(f"{kind}-value", schema(kind, "order", FIELDS)))
            self.produce(kind, encode, lambda number: number // 100 % 3, header=header)
        self.run("head -n $hundredth orders.json > some-orders.json")
        self.run("kafka-producer-perf-test.sh --topic transactions --num-records $records --payload-file some-orders.json --throughput -1 "
                 "--transactional-id orders --transaction-duration-ms 10 --producer-props bootstrap.servers=$broker compression.type=lz4")
        self.run("kafka-console-producer.sh $brokers --topic tiered < orders.json")
        self.run("""seq 0 $$(($hundredth - 1)) | sed 's/.*/&\t{"customer":"customer-&","level":&}/' | """
                 "kafka-console-producer.sh $brokers --topic customers --property parse.key=true")
        self.run("kafka-consumer-groups.sh $brokers --reset-offsets --group wide --topic wide --to-earliest --execute")
        self.run("kafka-backup.sh $brokers --to backup --backup --topic orders")
        self.run("zookeeper-shell.sh $zookeeper create /stopped")
        for what in (self.topics * 10, "checks"):
            loads.timed(["java", "-cp", f"{REPO}/scripts/distribution/target/libs/*", loads.HERE / "StoppedZnodes.java",
                         f"{self.places['zookeeper']}/stopped", str(what)])

    def add_metadata(self) -> None:
        """For each thousand orders, there is a topic, a partition of the topic wide, a user, a group and nearly a subject."""
        topics = [resource("KafkaTopic", name, partitions=partitions, replicas=replicas, config=config)
                  for name, partitions, replicas, config in (
                      ("orders", 12, 3, {}), ("wide", self.topics, 1, {}), ("transactions", 6, 1, {}),
                      ("customers", 3, 3, {"cleanup.policy": "compact"}), *((kind, 3, 1, {}) for kind in FORMATS),
                      ("tiered", 1, 1, {"remote.storage.enable": True, "segment.bytes": 2_000_000}))]
        (self.folder / "resources/all.yaml").write_text("".join(topics) + resources(self.topics, 10**9))
        (self.folder / "other-resources/all.yaml").write_text(resources(self.topics, 10**10))
        self.run("kafka-resources.sh $brokers --from resources --execute --allow-dangerous")
        wide = [{"topic": "wide", "partition": number, "offset": 0} for number in range(self.topics)]
        (self.folder / "offsets.json").write_text(json.dumps({"partitions": wide}))
        (self.folder / "move.json").write_text(json.dumps({"version": 1, "topics": [{"topic": "wide"}]}))
        deadline = time.monotonic() + 90
        for number in range(self.topics):
            while not any(console.commit(member.port, number) for member in self.cluster.members.values()):
                if time.monotonic() > deadline:
                    raise RuntimeError("the groups have no coordinator")
        # The console shows only the names of more than 1,000 subjects, which would be less work.
        for number in range(self.topics - 10):
            self.register(f"topic-{number}-value", schema(FORMATS[number % 3], f"topic{number}", FIELDS))
        request("PUT", f"{self.places['registry']}/config/long", '{"compatibility": "FULL_TRANSITIVE"}')
        for number in range(self.topics // 10):
            self.register("long", schema("AVRO", "long", more_fields(number)))
        reference = {"name": "Order", "subject": "long", "version": 1}
        self.register("user", json.dumps({"schema": '["null", "Order"]', "references": [reference]}))

    def register(self, subject: str, body: str) -> int:
        return int(json.loads(request("POST", f"{self.places['registry']}/subjects/{subject}/versions", body))["id"])

    def produce(self, topic: str, encode: Callable[[Order], bytes], partition_of: Callable[[int], int], options: str = "",
                header: bytes = b"") -> None:
        with open(self.folder / "exact.jsonl", "w") as lines:
            for order in orders(self.records):
                value = base64.b64encode(header + encode(order)).decode()
                lines.write(f'{{"partition":{partition_of(order["id"])},"timestamp":{order["ts"]},"key":"{order["customer"]}",'
                            f'"valueBase64":"{value}"}}\n')
        self.run(f"kafka-console-producer.sh $brokers --topic {topic} --exact-bytes {options} < exact.jsonl && rm exact.jsonl")
