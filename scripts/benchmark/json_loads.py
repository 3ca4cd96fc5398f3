"""Loads with JSON records: the codecs, compaction, and a mixed load. JsonLoad.java makes the records. Volumes count before compression.

The first two send prepared batches with the client of limit.py, because a producer needs more CPU time to compress than the broker to check.
"""

import os
import struct

import limit
import loads
import tls
from clusters import Cluster
from servers import REPO, wait_for

# Roughly, with the key. It only turns --megabytes into records.
RECORD_BYTES = 200
CODECS = ("gzip", "snappy", "lz4", "zstd")
# A round of the codecs repeats this many different records.
SAMPLE_RECORDS = 30_000
# The records in a batch, and the share of the volume. Small batches get less, because their requests take most of the time.
BATCHES = ((10, 0.2), (3000, 1))
RECORDS_PER_KEY = 2.8
COMPACTED_BATCH_RECORDS = 100


def batches_in(file):
    with open(file, "rb") as log:
        while header := log.read(12):
            yield header + log.read(struct.unpack(">qi", header)[1])


def prepare(bench, load, codec, batch_records, records, keys):
    file = bench.work / "batches"
    load.ask(f"write {codec} {batch_records} {records} {keys} {file}")
    return list(batches_in(file))


def codec_alone(load, codec, batch_records):
    """The CPU seconds per record to compress, and to decompress."""
    return [int(nanos) / 1e9 / SAMPLE_RECORDS for nanos in load.ask(f"codec {codec} {batch_records} {SAMPLE_RECORDS}").split()]


def run_codecs(bench):
    for product in bench.products:
        loads.create_topic(product, "codecs", 1)
    with loads.dialog(bench.loader, "JsonLoad") as load:
        for batch_records, share in BATCHES:
            bench.note(f"batches of {batch_records} records")
            repeats = max(1, round(share * bench.options.megabytes * 1e6 / RECORD_BYTES / SAMPLE_RECORDS))
            batches = {codec: prepare(bench, load, codec, batch_records, SAMPLE_RECORDS, SAMPLE_RECORDS) * repeats
                       for codec in ("none", *CODECS)}
            bench.rounds(lambda product, _, b=batches, r=batch_records: produce(product, load, b, r), warm_up=2)


def produce(product, load, batches, batch_records):
    gigabytes = sum(map(len, batches["none"])) / loads.GB

    def cpu_per_gb(codec):
        requests = limit.Produce("codecs", batches[codec])
        loads.settle(sum(map(len, batches[codec])))
        return limit.broker_cpu_seconds(product, requests) / gigabytes

    label = f"batches of {batch_records:,} JSON records"
    plain = cpu_per_gb("none")
    figures = {f"{label}: plain, broker CPU s per GB": plain}
    for codec in CODECS:
        broker = cpu_per_gb(codec)
        alone = codec_alone(load, codec, batch_records)[1] * batch_records * len(batches[codec]) / gigabytes
        figures |= {f"{label}: {codec}, broker CPU s per GB": broker, f"{label}: {codec}, CPU s per GB of the codec alone": alone,
                    f"{label}: {codec}, times the sum of plain and the codec alone": broker / (plain + alone)}
    return figures


def run_compaction(bench):
    records = bench.options.megabytes * 1_000_000 // RECORD_BYTES
    keys = round(records / RECORDS_PER_KEY)
    for product in bench.products:
        # The deletion of one round's old segments would fall into a later round.
        product.write_properties(bench.zookeeper, extra="log.cleaner.backoff.ms=200\nlog.segment.delete.delay.ms=3600000\n")
        product.start()

    def once(product, number):
        label = f"compacting {records:,} JSON records with {keys:,} keys: {'plain' if codec == 'none' else codec}"
        cpu = compact(product, f"{codec}-{number}", batches, records, keys)
        figures = {f"{label}, broker CPU s": cpu}
        if codec != "none":
            compress, decompress = codec_alone(load, codec, COMPACTED_BATCH_RECORDS)
            # A cleaner reads the log twice: to find each key's last record, and to copy these.
            alone = 2 * records * decompress + keys * compress
            figures |= {f"{label}, CPU s of the codec alone": alone, f"{label}, times the codec alone": cpu / alone}
        return figures

    with loads.dialog(bench.loader, "JsonLoad") as load:
        for codec in ("none", "lz4"):
            bench.note(f"compacting {records} records, compression {codec}")
            batches = prepare(bench, load, codec, COMPACTED_BATCH_RECORDS, records, keys)
            bench.rounds(once)


def compact(product, topic, batches, records, keys):
    """Fills a topic, and only then makes it a compacted one. Returns the broker's CPU seconds from there on."""
    def configure(setting):
        loads.timed([REPO / "bin/kafka-configs.sh", "--bootstrap-server", product.bootstrap, "--alter", "--topic", topic,
                     "--add-config", setting])

    loads.create_topic(product, topic, 1)
    configure("segment.ms=3600000")
    # The JSON records are a day old, so one more record closes their segment.
    limit.broker_cpu_seconds(product, limit.Produce(topic, [*batches, limit.record_batch(1)]))
    loads.settle(sum(map(len, batches)) * keys // records)
    before = product.broker.cpu_seconds()
    configure("cleanup.policy=compact,min.cleanable.dirty.ratio=0")
    checkpoint = product.work / "data/cleaner-offset-checkpoint"
    wait_for(lambda: checkpoint.exists() and f"{topic} 0 {records}" in checkpoint.read_text().splitlines(), product.broker,
             f"{product.name}: compaction", seconds=300, pause=0.05)
    cpu = product.broker.cpu_seconds() - before
    left = sum(limit.records_of(batch) for file in product.work.glob(f"data/{topic}-0/*.log") for batch in batches_in(file))
    if left != keys + 1:
        raise RuntimeError(f"the compaction of {product.name} left {left} records instead of {keys + 1}")
    return cpu


def run_mixed(bench):
    key_store = tls.make_key_store(bench.work)
    listeners = {}

    def settings(member):
        listener = listeners[member] = tls.TlsListener(member, key_store)
        return listener.broker_settings + "\n".join([*loads.settings_of(listener), "security.inter.broker.protocol=SSL\n"])

    def once(cluster, _):
        os.sync()
        before = cluster.cpu_seconds()
        volume, p50, p99 = map(int, load.ask(f"mix {cluster.name} {bench.options.megabytes * 1_000_000 // RECORD_BYTES}").split())
        label = "RF=3, TLS, lz4, 50 producers, 200 partitions, 3 groups"
        return {f"{label}: CPU of all brokers s per GB": (cluster.cpu_seconds() - before) / (volume / loads.GB),
                f"{label}: end to end, p50 ms": p50 / 1000, f"{label}: end to end, p99 ms": p99 / 1000}

    bench.products = [Cluster(name, bench.work, make, bench.zookeeper, settings) for name, make in bench.makers.items()]
    with loads.dialog(bench.loader, "JsonLoad") as load:
        for cluster in bench.products:
            cluster.start()
            cluster.create("mixed", "--partitions", "200")
            listener = listeners[cluster.members[1]]
            load.ask(" ".join(["open", cluster.name, f"bootstrap.servers={listener.bootstrap}", *loads.settings_of(listener)]))
        bench.rounds(once, warm_up=3)
