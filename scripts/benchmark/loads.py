"""What is done to both products, one round at a time. Each function returns {figure name: value}; lower is better
except where the name ends in 'per second'."""

import contextlib
import mmap
import os
import re
import shutil
import subprocess
import time
from pathlib import Path

from servers import Process, wait_for

GB = 1e9
HERE = Path(__file__).resolve().parent


class Skipped(Exception):
    """The machine lacks something that a part needs. The message continues "The part skipped"."""


def timed(command):
    started = time.monotonic()
    done = subprocess.run(command, capture_output=True, text=True, timeout=300)
    seconds = time.monotonic() - started
    if done.returncode != 0:
        raise RuntimeError(f"{command[0]} ... exited with {done.returncode}: {done.stdout[-400:]} {done.stderr[-400:]}")
    return seconds, done.stdout


def compile_c(folder, name):
    if not shutil.which("cc"):
        raise Skipped("its loads, because there is no C compiler cc on the PATH")
    timed(["cc", "-O2", "-o", folder / name, HERE / f"{name}.c"])
    return folder / name


def start(product):
    broker = product.start()
    return {"start to first answer, s": time.monotonic() - broker.started,
            "start to first answer, CPU s": broker.cpu_seconds()}


def memory(product, figure):
    return {figure: product.broker.resident_mib()}


def settings_of(product):
    """What a client of this broker needs in addition, as key=value."""
    return [f"{key}={value}" for key, value in product.client_settings.items()]


def create_topic(product, topic, partitions):
    timed(product.topics_command("--create", "--topic", topic, "--partitions", str(partitions)))


def partitions_1000(product, topic):
    before = product.broker.cpu_seconds()
    started = time.monotonic()
    create_topic(product, topic, 1000)
    wait_for(lambda: "Leader: none" not in timed(product.topics_command("--describe", "--topic", topic))[1],
             product.broker, "1,000 leaders", pause=0.2)
    return {"create 1,000 partitions, s": time.monotonic() - started,
            "create 1,000 partitions, broker CPU s": product.broker.cpu_seconds() - before}


def producer_settings(product, acks, linger_ms=20):
    return [f"bootstrap.servers={product.bootstrap}", f"acks={acks}", f"linger.ms={linger_ms}", "batch.size=16384",
            *settings_of(product)]


def settle(volume_bytes):
    """Keeps two costs of the machine out of a round that writes this volume."""
    # The kernel would write the last round's pages to disk during this one.
    os.sync()
    # In a virtual machine, the first use of a page costs more than a broker's work on it. So pages for three replicas
    # and a margin are used once and freed.
    mmap.mmap(-1, 4 * volume_bytes, flags=mmap.MAP_PRIVATE | mmap.MAP_POPULATE).close()


def produce(product, loader, topic, acks, size, records):
    """Apache's ProducerPerformance, full 16 KiB batches; for both products the same jars and flags."""
    settle(records * size)
    before = product.broker.cpu_seconds()
    _, out = timed([*loader.tool("org.apache.kafka.tools.ProducerPerformance", "-Xmx512M"), "--topic", topic,
                    "--num-records", str(records), "--record-size", str(size), "--throughput", "-1",
                    "--producer-props", *producer_settings(product, acks)])
    cpu = product.broker.cpu_seconds() - before
    last = out.strip().splitlines()[-1]
    per_second = float(re.search(r"([\d.]+) records/sec", last).group(1))
    label = f"produce acks={acks} {size} B"
    return {f"{label}, broker CPU s per GB": cpu / (records * size / GB),
            f"{label}, records per second": per_second}


class WarmProducer:
    """Loads from one JVM for all rounds and both products. WarmProducer.java says why."""

    WARM_UP_ROUNDS = 2

    def __init__(self, loader):
        self.process = Process(source_command(loader, "WarmProducer.java"), loader.work / "warm-producer.log", dialog=True)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.stop()

    def send(self, product, topic, size, records, rate, settings):
        """Returns the producer's figures, and the broker's CPU seconds meanwhile."""
        settle(records * size)
        before = product.broker.cpu_seconds()
        answer = self.process.ask("\t".join([topic, str(size), str(records), str(rate), *settings]))
        return [int(x) for x in answer.split()], product.broker.cpu_seconds() - before

    def produce(self, product, topic, size, records):
        """The load of produce()."""
        (micros,), cpu = self.send(product, topic, size, records, 0, producer_settings(product, "all"))
        label = f"warm producer, acks=all {size} B"
        return {f"{label}, broker CPU s per GB": cpu / (records * size / GB),
                f"{label}, records per second": records / (micros / 1e6)}

    def one_by_one(self, product, topic, seconds):
        """Small records with acks=all, each after the last one's acknowledgement. Returns their number, and the CPU ms for each."""
        before = product.broker.cpu_seconds()
        records = self.process.ask("\t".join([topic, "100", str(seconds), "-1", *producer_settings(product, "all", linger_ms=0)]))
        return int(records), (product.broker.cpu_seconds() - before) * 1000 / int(records)

    def latency(self, product, topic, acks, size, rate, seconds):
        """Records at a fixed rate, each batch sent at once."""
        records = rate * seconds
        (p50, p99), cpu = self.send(product, topic, size, records, rate, producer_settings(product, acks, linger_ms=0))
        label = f"produce acks={acks} {size} B at {rate}/s"
        return {f"{label}, p50 ms": p50 / 1000, f"{label}, p99 ms": p99 / 1000,
                f"{label}, broker CPU s per million records": cpu / (records / 1e6)}


def source_command(loader, name):
    return ["java", "-Xmx512M", f"-Dlog4j.configuration=file:{loader.work}/tools-log4j.properties", "-cp",
            loader.class_path, str(HERE / name)]


@contextlib.contextmanager
def dialog(loader, name):
    """A load of ours that answers ask()."""
    load = Process(source_command(loader, f"{name}.java"), loader.work / f"{name}.log", dialog=True)
    try:
        yield load
    finally:
        load.stop()


def source(product, loader, name, *arguments):
    """Runs a load of ours on Apache's clients; returns the numbers it prints and the broker's CPU seconds meanwhile."""
    before = product.broker.cpu_seconds()
    _, out = timed([*source_command(loader, name), product.bootstrap, *map(str, arguments)])
    return [int(x) for x in out.split()], product.broker.cpu_seconds() - before


def consumer_perf_test(product, loader, topic, size, records):
    """Apache's kafka-consumer-perf-test with its defaults: a new JVM and a new group. The rebalance does not count."""
    _, out = timed([*loader.tool("org.apache.kafka.tools.ConsumerPerformance", "-Xmx512M"), "--bootstrap-server",
                    product.bootstrap, "--topic", topic, "--messages", str(records), "--timeout", "60000"])
    names, values = ([cell.strip() for cell in line.split(",")] for line in out.strip().splitlines()[-2:])
    return {f"kafka-consumer-perf-test {size} B, records per second": float(values[names.index("fetch.nMsg.sec")])}


def consume(product, loader, topic, size, records):
    (count, size_total, millis), cpu = source(product, loader, "AssignedConsumer.java", topic, records, *settings_of(product))
    return {f"consume {size} B, broker CPU s per GB": cpu / (size_total / GB),
            f"consume {size} B, records per second": count / (millis / 1000)}
