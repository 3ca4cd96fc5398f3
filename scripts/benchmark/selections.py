"""The figures that the README and docs/reference/performance.md show, in words for operators. Each has its label, unit, part and name."""

THREE = "3 brokers, RF=3: "
SUMMARY = (
    ("start of a broker", "s", "start", "start to first answer, s"),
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
LARGE = "10,000 partitions, RF=3: "
PACED = THREE + "produce acks=all 1024 B at 2000/s, "
MOVES = "3 brokers, RF=2: produce acks=all 1024 B at 2000/s, "
# The tables, by the names of their regions.
TABLES = {
    "for-clients": (
        ("time until a record has three replicas, median", "ms", "replicated", PACED + "p50 ms"),
        ("the same, p99", "ms", "replicated", PACED + "p99 ms"),
        ("time until a new topic takes its first records", "ms", "first-records", THREE + "first records of a new topic, median ms"),
        ("CPU time of one broker to take 1 GB", "s", "produce", "warm producer, acks=all 1024 B, broker CPU s per GB"),
        ("CPU time of one broker to deliver 1 GB", "s", "consume", "consume 1024 B, broker CPU s per GB"),
        ("transactions of 100 producers", "per second", "transactions", "100 producers: transactions per second"),
    ),
    "for-failures": (
        ("pause of writes after `kill -9` of a leader", "s", "failover", "writes with acks=all continue after kill -9 of a leader, s"),
        ("the same if that broker is the controller too", "s", "failover",
         "writes with acks=all continue after kill -9 of a leader that is the controller, s"),
        ("start after `kill -9` with 2 GB that were not flushed", "s", "recovery",
         "recovery of 2 GB, nothing forced: all partitions answer, s"),
        ("time until a new coordinator has loaded a million committed offsets", "s", "load-offsets",
         "load 1,000,000 commits of 10,000 keys, 1 in a batch: loading, s"),
    ),
    "for-old-records": (
        ("producers' p99 while four consumers read from a disk of 50 MB/s", "ms", "cold",
         "disk of 50 MB/s: producers beside 4 cold readers, p99 ms"),
        ("speed of a consumer of the remote store", "MB/s", "tier", "store of 50 ms: consumer of 12 partitions, MB per second"),
        ("a producer's p99 while that consumer reads 10 MB/s", "ms", "tier",
         "store of 50 ms: producer beside a consumer of 10 MB/s, p99 ms"),
        ("a producer's p99 while that consumer reads as fast as it can", "ms", "tier",
         "store of 50 ms: producer beside the consumer at its top speed, p99 ms"),
    ),
    "for-moves": (
        ("a producer's p99 without moves", "ms", "balancing", MOVES + "p99 ms without moves"),
        ("its p99 while its partitions move", "ms", "balancing", MOVES + "p99 ms during moves"),
    ),
    "for-security": (
        ("CPU time to take 1 GB with TLS", "s", "tls", "TLS: warm producer, acks=all 1024 B, broker CPU s per GB"),
        ("CPU time to deliver 1 GB with TLS", "s", "tls", "TLS: consume 1024 B, broker CPU s per GB"),
        ("CPU time to take 1 GB with a third-party authorizer", "s", "authorizer",
         "with an authorizer: warm producer, acks=all 1024 B, broker CPU s per GB"),
        ("CPU time to take 1 GB into an encrypted topic", "times that of a plain topic", "encryption",
         "encrypted: produce, times the CPU of plain"),
    ),
    "for-large-clusters": (
        ("time to create 10,000 partitions", "s", "scale-brokers", LARGE + "creation, s"),
        ("CPU use of an idle broker", "% of a core", "scale-brokers", LARGE + "idle, % of a core per broker"),
        ("heap that a broker uses", "MiB", "scale-brokers", LARGE + "live heap, MiB per broker"),
        ("time until new leaders after `kill -9` of the controller", "s", "scale-brokers",
         LARGE + "kill -9 of the controller until new leaders, s"),
        ("time from a broker's start after `kill -9` until it is in sync", "s", "scale-brokers",
         LARGE + "restart after kill -9 until in sync, s"),
        ("time until new leaders with 200 brokers and 200,000 partitions", "s", "scale-controller",
         "200 stubs, 200,000 partitions: until new leaders, s"),
    ),
}
