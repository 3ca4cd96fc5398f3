"""Small transactions beside Apache Kafka 3.9.2 and 4.4. The load is TransactionLoad.java, in one JVM for all rounds and products."""

import os

import loads
from servers import Apache, ApacheKRaft, Barnabas, KRAFT_RELEASE, fetch_apache

TOPIC = "transactions"
PARTITIONS = 10
SECONDS = 10
# The numbers of producers with their rounds of warm-up. Many producers come first, because one is too slow to warm up a broker.
LOADS = ((100, 3), (1, 0))


def commit(product, load, producers, number):
    os.sync()
    load.ask(f"open {product.bootstrap} {TOPIC} round-{number}-of-{producers}- {producers}")
    before = product.broker.cpu_seconds()
    commits, micros, p50, p99 = map(int, load.ask(f"commit {SECONDS}").split())
    cpu = product.broker.cpu_seconds() - before
    load.ask(f"close {2 if isinstance(product, (Barnabas, ApacheKRaft)) else 1}")
    label = "one producer" if producers == 1 else f"{producers} producers"
    return {f"{label}: transactions per second": commits / (micros / 1e6),
            f"{label}: commit, p50 ms": p50 / 1000, f"{label}: commit, p99 ms": p99 / 1000,
            f"{label}: broker CPU ms per transaction": cpu * 1000 / commits}


def run(bench):
    libs = fetch_apache(KRAFT_RELEASE)
    if "apache" in bench.makers:
        kraft = ApacheKRaft(f"apache-{KRAFT_RELEASE}", bench.work, libs)
        kraft.write_properties(bench.zookeeper)
        bench.products.append(kraft)
    bench.start_brokers()
    for product in bench.products:
        loads.create_topic(product, TOPIC, PARTITIONS)
    with loads.dialog(Apache("kraft-loader", bench.work, libs), "TransactionLoad") as load:
        for producers, warm_up in LOADS:
            bench.note(f"transactional producers: {producers}, {SECONDS} s a round")
            bench.rounds(lambda product, number, p=producers: commit(product, load, p, number), warm_up)
