"""Kafka 4's groups beside Apache Kafka 4.4: a member joins a consumer group of 1,000, and 20 share consumers read one partition.
The loads are ConsumerGroupLoad.java and ShareGroupLoad.java, each in one JVM for all rounds and both products."""

import time

import loads

MEMBERS = 1000
# With two for each member, every new member takes a partition from another.
PARTITIONS = 2 * MEMBERS
JOINS = 15
# A broker computes a group's assignment at most once a second. That wait is not measured.
PAUSE_SECONDS = 1.1
SHARE_CONSUMERS = 20
RECORD_BYTES = 1024
WARM_UP_ROUNDS = 2


def measure(product, load, command):
    """The seconds that the load needs for a command, and the broker's CPU seconds meanwhile."""
    before = product.broker.cpu_seconds()
    micros = int(load.ask(command))
    return micros / 1e6, product.broker.cpu_seconds() - before


def join(product, load, number):
    load.ask(f"form {product.port} large-{number} wide {PARTITIONS} {MEMBERS}")
    joins = []
    for _ in range(JOINS):
        time.sleep(PAUSE_SECONDS)
        joins.append(measure(product, load, "join"))
    load.ask("leave")
    seconds, cpu = (sum(column) for column in zip(*joins))
    label = f"a member joins a consumer group of {MEMBERS:,}"
    return {f"{label}, ms until all have settled": seconds * 1000 / JOINS,
            f"{label}, broker CPU ms": cpu * 1000 / JOINS}


def share(product, load, number, records):
    load.ask(f"join {product.bootstrap} workers-{number} queue {SHARE_CONSUMERS}")
    seconds, cpu = measure(product, load, f"read {records}")
    load.ask("leave")
    label = f"{SHARE_CONSUMERS} share consumers read one partition, {RECORD_BYTES} B"
    return {f"{label}, records per second": records / seconds,
            f"{label}, broker CPU s per million records": cpu / (records / 1e6)}


def run(bench):
    # The share consumers come first. They create the offsets topic, and the work for many partitions does not count for them.
    with loads.dialog(bench.loader, "ShareGroupLoad") as load:
        records = bench.options.megabytes * 1_000_000 // RECORD_BYTES
        bench.note(f"{SHARE_CONSUMERS} share consumers, {records} records a round")
        for product in bench.products:
            loads.create_topic(product, "queue", 1)
            loads.produce(product, bench.loader, "queue", "1", RECORD_BYTES, records)
        loads.settle(records * RECORD_BYTES)
        bench.rounds(lambda product, number: share(product, load, number, records), WARM_UP_ROUNDS)
    with loads.dialog(bench.loader, "ConsumerGroupLoad") as load:
        bench.note(f"{JOINS} members a round join a consumer group of {MEMBERS}")
        for product in bench.products:
            loads.create_topic(product, "wide", PARTITIONS)
        bench.rounds(lambda product, number: join(product, load, number), WARM_UP_ROUNDS)
