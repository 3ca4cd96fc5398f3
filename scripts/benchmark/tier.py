"""Consumers of records that are only in tiered storage, and the latency of producer beside them.

Both brokers use the folder plugin of tests/plugins, which delays each call. Each round reads a new topic, so no cache has its records.
"""

import contextlib
import os
import shutil
import subprocess
import sys
import time

import loads
from servers import REPO, Process

PARTITIONS = 12
SEGMENT_MB = 16
DELAY_MS = 50
SMALL_SEGMENTS = 100
ALONE_SECONDS = 2
# Both products reach this rate. At its own top speed, the faster one leaves less of the machine to the producer.
EQUAL_MB_PER_SECOND = 10
EQUAL_SECONDS = 5
# Segments are copied and deleted at once. The listener is for Apache's metadata manager.
SETTINGS = """remote.log.metadata.manager.listener.name=PLAINTEXT
rlmm.config.remote.log.metadata.topic.num.partitions=1
rlmm.config.remote.log.metadata.topic.replication.factor=1
remote.log.manager.task.interval.ms=300
log.initial.task.delay.ms=500
log.retention.check.interval.ms=300
"""


def slow_plugin(folder):
    return f"""remote.log.storage.system.enable=true
remote.log.storage.manager.class.name=com.example.plugins.FolderStorageManager
remote.log.storage.manager.class.path={REPO}/tests/plugins/target/example-plugins.jar
rsm.config.dir={folder}
rsm.config.delay.ms={DELAY_MS}
"""


def run(bench):
    subprocess.run([REPO / "bin/install-component.sh", "plugins"], check=True, stdout=sys.stderr)
    label = f"store of {DELAY_MS} ms"
    # The producer has a JVM of its own, so that the consumer's garbage does not pause it.
    with client(bench) as load, client(bench) as producer, brokers(bench.products, bench.zookeeper, "plugin", slow_plugin):
        bench.note(f"{label}: a consumer of {PARTITIONS} partitions, and a producer beside it")
        bench.rounds(lambda product, number: measure(product, load, producer, f"old-{number}", bench.options.megabytes, label))
        bench.note(f"{label}: the same at {EQUAL_MB_PER_SECOND} MB/s")
        bench.rounds(lambda product, number: measure_at_equal_rates(product, load, producer, f"paced-{number}", label))
        bench.note(f"{label}: read_committed before {SMALL_SEGMENTS} segments")
        for product in bench.products:
            bench.record(product, measure_committed(product, load, label))


@contextlib.contextmanager
def client(bench):
    process = Process(loads.source_command(bench.loader, "TierLoad.java"), bench.loader.work / "tier-load.log", dialog=True)
    try:
        yield process
    finally:
        process.stop()


@contextlib.contextmanager
def brokers(products, zookeeper, name, settings_of):
    """Runs empty brokers. settings_of(folder) returns the settings of a store that may use this folder."""
    with contextlib.ExitStack() as cleanup:
        for product in products:
            product.stop()
            product.wipe()
            folder = product.work / "tier"
            folder.mkdir()
            cleanup.callback(shutil.rmtree, folder)
            cleanup.callback(product.wipe)
            cleanup.callback(product.stop)
            product.write_properties(zookeeper, chroot=f"{product.name}-tier-{name}", extra=SETTINGS + settings_of(folder))
            product.start()
            loads.create_topic(product, "new", 1)
        yield


def ask(product, load, *words):
    return [float(number) for number in load.ask(" ".join(map(str, [product.bootstrap, *words]))).split()]


def measure(product, load, producer, topic, megabytes, label):
    ask(product, load, "fill", topic, PARTITIONS, megabytes, SEGMENT_MB)
    os.sync()
    ask(product, producer, "produce", "new")
    time.sleep(ALONE_SECONDS)
    [alone_us] = ask(product, producer, "stop", "new")
    ask(product, producer, "produce", "new")
    before = product.broker.cpu_seconds()
    read_bytes, ms, first_ms = ask(product, load, "read", topic, PARTITIONS)
    cpu_seconds = product.broker.cpu_seconds() - before
    [beside_us] = ask(product, producer, "stop", "new")
    ask(product, load, "delete", topic)
    return {f"{label}: consumer of {PARTITIONS} partitions, MB per second": read_bytes / ms / 1000,
            f"{label}: first record of the last partition, ms": first_ms,
            f"{label}: broker CPU s per GB read, with the producer": cpu_seconds / (read_bytes / loads.GB),
            f"{label}: producer alone, p99 ms": alone_us / 1000,
            f"{label}: producer beside the consumer at its top speed, p99 ms": beside_us / 1000}


def measure_at_equal_rates(product, load, producer, topic, label):
    ask(product, load, "fill", topic, PARTITIONS, EQUAL_MB_PER_SECOND * EQUAL_SECONDS, SEGMENT_MB)
    os.sync()
    ask(product, producer, "produce", "new")
    read_bytes, ms, _ = ask(product, load, "read", topic, PARTITIONS, EQUAL_MB_PER_SECOND)
    [beside_us] = ask(product, producer, "stop", "new")
    ask(product, load, "delete", topic)
    if read_bytes / ms / 1000 < 0.8 * EQUAL_MB_PER_SECOND:
        raise RuntimeError(f"{product.name} delivered only {read_bytes / ms / 1000:.1f} MB/s, so the rates are not equal")
    return {f"{label}: producer beside a consumer of {EQUAL_MB_PER_SECOND} MB/s, p99 ms": beside_us / 1000}


def measure_committed(product, load, label):
    ask(product, load, "fill", "long", 1, SMALL_SEGMENTS, 1)
    [first_ms] = ask(product, load, "first-committed", "long")
    return {f"{label}: first record with read_committed, {SMALL_SEGMENTS} segments, ms": first_ms}
