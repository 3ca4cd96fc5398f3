"""The figures that the charts of the README and docs/reference/performance.md show. Each has its label, unit, part and name."""

THREE = "3 brokers, RF=3: "
SUMMARY = (
    ("first start of a broker after its installation", "s", "start", "first start to first answer, s"),
    ("each later start", "s", "start", "start to first answer, s"),
    ("memory of an idle broker", "MiB", "memory", "resident memory idle, MiB"),
    ("memory after load", "MiB", "memory", "resident memory after load, MiB"),
    ("CPU time of three brokers per GB, `acks=all`, 1 KiB records", "s", "replicated",
     THREE + "produce acks=all 1024 B, CPU of all brokers s per GB"),
    ("writes continue after a broker was killed", "s", "failover", "writes with acks=all continue after kill -9 of a leader, s"),
    ("the command `kafka-topics.sh --list`", "s", "commands", "kafka-topics --list, s"),
)
THROUGHPUT = (
    ("produce to one broker, 100 B records", "", "produce", "produce acks=all 100 B, records per second"),
    ("produce to one broker, 1 KiB records", "", "produce", "produce acks=all 1024 B, records per second"),
    ("consume from one broker, 100 B records", "", "consume", "consume 100 B, records per second"),
    ("consume from one broker, 1 KiB records", "", "consume", "consume 1024 B, records per second"),
    ("produce to three replicas, 100 B records", "", "replicated", THREE + "produce acks=all 100 B, records per second"),
    ("produce to three replicas, 1 KiB records", "", "replicated", THREE + "produce acks=all 1024 B, records per second"),
)
