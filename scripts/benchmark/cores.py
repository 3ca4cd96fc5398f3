"""Loads of many connections, which one thread cannot serve alone. The part "cores" measures them, and "ceilings" estimates a larger machine.

A ceiling is the rate that a broker would reach if each of its threads had a processor for itself. The broker is told that it has PROCESSORS,
so it starts the threads that it would start there. The ceiling is the number of requests divided by the CPU time of the busiest thread, or
by the CPU time of all threads for each processor if that is more. It ignores what threads cost each other when they really run at once.
"""

import collections
import concurrent.futures
import contextlib
import multiprocessing
import ssl
import statistics
import struct
import threading
import time
from pathlib import Path

import json_loads
import limit
import loads
import tls
from servers import REPO, free_port, wait_for

PROCESSORS = 16
CONNECTIONS = 12
IN_FLIGHT = 2
PROBE_INTERVAL_S = 0.005
# Label, producer's codec, topic's codec, records in a batch, and the share of the volume, which makes all rounds about equally long.
LOADS = (("gzip, 3,000 records in a batch", "gzip", "producer", 3000, 1),
         ("zstd, 3,000 records in a batch", "zstd", "producer", 3000, 2),
         ("lz4, 3,000 records in a batch", "lz4", "producer", 3000, 2),
         ("lz4, 500 records in a batch, into a topic with gzip", "lz4", "gzip", 500, 0.2),
         ("zstd, 200 records in a batch", "zstd", "producer", 200, 1.5),
         ("uncompressed, 50 records in a batch", "none", "producer", 50, 1))
FOLLOWED_PARTITIONS = 240
FETCHERS = 8
TLS_CLIENTS = 5000
GROUPS = 1200
COMMITS = 60_000
# The logs are in memory, and each load deletes its own.
SETTINGS = "log.segment.delete.delay.ms=100\n"


class Commits:
    """OffsetCommit requests of version 3 from consumers without a membership, for the first partition of a topic."""

    mode = "commit"
    in_flight = 1

    def __init__(self, topic, groups, count):
        self.topic = topic
        self.requests = [limit.request(8, 3, struct.pack(f">h{len(group)}sihq", len(group), group.encode(), -1, 0, -1)
                                       + limit.partition_of(topic) + struct.pack(">qh", 0, 0)) for group in groups] * (count // len(groups))
        self.error_position = 12 + len(limit.partition_of(topic))
        self.response_bytes = self.error_position + 2


def connect(port, secure=None):
    connection = limit.connect(("127.0.0.1", port))
    return secure.wrap_socket(connection, server_hostname="127.0.0.1") if secure else connection


def send(connection, load):
    with connection:
        limit.exchange(connection, load)


def run_at_once(connections, probe=None):
    """Sends each load over its connection from a process of its own. Returns the seconds, and the latencies of the probe meanwhile."""
    senders = [multiprocessing.get_context("fork").Process(target=send, args=each, daemon=True) for each in connections]
    started, latencies = time.monotonic(), []
    for sender in senders:
        sender.start()
    while probe and any(sender.is_alive() for sender in senders):
        sent = time.monotonic()
        limit.exchange(*probe)
        latencies.append(time.monotonic() - sent)
        time.sleep(PROBE_INTERVAL_S)
    for sender in senders:
        sender.join()
    seconds = time.monotonic() - started
    for connection, _ in connections:
        connection.close()
    if any(sender.exitcode for sender in senders):
        raise RuntimeError("a connection has failed")
    return seconds, latencies


def producers(topic, batches, requests, partitions=CONNECTIONS):
    """The load of each connection. It writes to its own partitions in turn."""
    result = []
    for first in range(CONNECTIONS):
        to_each = [limit.Produce(topic, batches, partition) for partition in range(first, partitions, CONNECTIONS)]
        load, sample = to_each[0], [each.requests[batch] for batch in range(len(batches)) for each in to_each]
        load.requests = [sample[number % len(sample)] for number in range(requests // CONNECTIONS)]
        load.in_flight = IN_FLIGHT
        result.append(load)
    return result


@contextlib.contextmanager
def topic(products, name, *options):
    def topics(product, *arguments):
        return loads.timed([REPO / "bin/kafka-topics.sh", "--bootstrap-server", product.bootstrap, "--topic", name, *arguments])[1]

    for product in products:
        topics(product, "--create", *options)
        wait_for(lambda p=product: "Leader: none" not in topics(p, "--describe"), product.broker, "the leaders", pause=0.1)
    yield name
    for product in products:
        topics(product, "--delete")
        wait_for(lambda p=product: not any(p.work.glob(f"data/{name}-*")), product.broker, "the deletion", pause=0.1)


def requests_of(bench, batch_records, share):
    return max(1, round(share * bench.options.megabytes * 1e6 / json_loads.RECORD_BYTES / batch_records / CONNECTIONS)) * CONNECTIONS


def sample(bench, records, codec, batch_records):
    return json_loads.prepare(bench, records, codec, batch_records, 10 * batch_records, 10 * batch_records)


def each_load(bench, records, measure):
    """Calls measure(product, label, function that runs one round and returns its requests, seconds and the probe's latencies)."""
    for number, (label, codec, of_topic, batch_records, share) in enumerate(LOADS):
        bench.note(label)
        requests = requests_of(bench, batch_records, share)
        options = "--partitions", str(CONNECTIONS + 1), "--config", f"compression.type={of_topic}"
        with topic(bench.products, f"cores-{number}", *options) as name:
            heavy = producers(name, sample(bench, records, codec, batch_records), requests)
            small = limit.Produce(name, sample(bench, records, "none", 1)[:1], CONNECTIONS)
            small.in_flight = 1

            def play(product):
                connections = [(connect(product.port), load) for load in heavy]
                with connect(product.port) as probe:
                    return requests, *run_at_once(connections, (probe, small))

            bench.rounds(lambda product, _: measure(product, label, lambda: play(product)), warm_up=2)


def run(bench):
    def measure(_product, label, play):
        requests, seconds, latencies = play()
        return {f"{label}: requests per second": requests / seconds,
                f"{label}: a small producer's median, ms": statistics.median(latencies) * 1000}

    for product in bench.products:
        product.write_properties(bench.zookeeper, extra=SETTINGS)
        product.start()
    with loads.dialog(bench.loader, "JsonLoad") as records:
        each_load(bench, records, measure)


def thread_seconds(product):
    """The CPU seconds of each thread by its id and name. The JIT compiler is left out, because its work ends."""
    seconds = {}
    for task in Path(f"/proc/{product.broker.popen.pid}/task").iterdir():
        with contextlib.suppress(OSError):
            name = (task / "comm").read_text().strip()
            if "Compiler" not in name:
                seconds[task.name, name] = int((task / "schedstat").read_text().split()[0]) / 1e9
    return seconds


def ceiling(bench, product, work):
    """Returns the ceiling per second of what work() does and counts. It notes which threads have worked."""
    before = thread_seconds(product)
    count = work()
    used = {thread: seconds - before.get(thread, 0) for thread, seconds in thread_seconds(product).items()}
    total, busiest = sum(used.values()), max(used, key=used.get)
    busiest_seconds = used[busiest]
    # Two real cores delay so many threads that our broker may take its disk for slow, and move all appends to other threads. A large
    # machine would not, so the estimate gives their time back to the others.
    if any(" is slow: a write waited" in log.read_text() for log in product.work.glob("logs/server.log")):
        others = [seconds for (_, name), seconds in used.items() if not name.startswith("log-writer")]
        busiest_seconds = max(others) * total / sum(others)
    working = collections.Counter(name.rstrip("0123456789#-") for (_, name), seconds in used.items() if seconds > total / 100)
    bench.note(f"  {product.name}: {total:.2f} CPU s, {used[busiest] / total:.0%} of them on one {busiest[1]}; over 1 %: "
               + ", ".join(f"{threads} {name}" for name, threads in working.most_common()))
    return count / max(busiest_seconds, total / PROCESSORS)


def start_large(bench, product, settings, chroot=None):
    product.extra_env = {"JAVA_TOOL_OPTIONS": f"-XX:ActiveProcessorCount={PROCESSORS}"}
    product.write_properties(bench.zookeeper, chroot, SETTINGS + settings)
    product.start()


def run_ceilings(bench):
    with loads.dialog(bench.loader, "JsonLoad") as records:
        for product in bench.products:
            start_large(bench, product, "")
        each_load(bench, records, lambda product, label, play:
                  {f"ceiling: {label}, requests per second": ceiling(bench, product, lambda: play()[0])})
        commit(bench)
        batches = sample(bench, records, "none", 50)
        follow(bench, batches)
        with_tls(bench, batches)


def commit(bench):
    def is_served(product):
        with contextlib.suppress(RuntimeError), connect(product.port) as connection:
            limit.exchange(connection, Commits(name, groups, GROUPS))
            return True

    def once(product):
        run_at_once([(connect(product.port), Commits(name, groups[first::CONNECTIONS], COMMITS // CONNECTIONS))
                     for first in range(CONNECTIONS)])
        return COMMITS

    bench.note(f"commits of {GROUPS} groups")
    groups = [f"group-{number}" for number in range(GROUPS)]
    with topic(bench.products, "committed") as name:
        for product in bench.products:
            # FindCoordinator creates the topic of the offsets.
            with connect(product.port) as connection:
                connection.sendall(limit.request(10, 0, b"\0\1g"))
                connection.recv(1)
            wait_for(lambda p=product: is_served(p), product.broker, "the coordinators", pause=0.2)
        bench.rounds(lambda product, _: {f"ceiling: commits of {GROUPS:,} groups, requests per second":
                                         ceiling(bench, product, lambda: once(product))}, warm_up=2)


def follow(bench, batches):
    """The brokers that run become the leaders. Their requests have acks=all, so a round ends when the follower has all records."""
    def once(leader):
        run_at_once([(connect(leader.port), load) for load in heavy])
        return requests * len(batches[0]) / 1e6

    bench.note(f"a follower of {FOLLOWED_PARTITIONS} partitions")
    followers = {name: make(f"{name}-follower", bench.work) for name, make in bench.makers.items()}
    for name, follower in followers.items():
        start_large(bench, follower, f"broker.id=1\nnum.replica.fetchers={FETCHERS}\n", chroot=name)
    requests = requests_of(bench, 50, 0.3)
    with topic(bench.products, "followed", "--replica-assignment", ",".join(["0:1"] * FOLLOWED_PARTITIONS)) as name:
        heavy = producers(name, batches, requests, FOLLOWED_PARTITIONS)
        label = f"ceiling: a follower of {FOLLOWED_PARTITIONS} partitions with {FETCHERS} fetchers, MB per second"
        bench.rounds(lambda leader, _: {label: ceiling(bench, followers[leader.name], lambda: once(leader))}, warm_up=2)
    for follower in followers.values():
        follower.stop()


def with_tls(bench, batches):
    def produce(product):
        run_at_once([(connect(ports[product][number % 2], secure), load) for number, load in enumerate(heavy)])
        return requests

    def log_in(port):
        # ApiVersions, whose response shows that the broker has finished its side of the handshake.
        connection = connect(port, secure)
        connection.sendall(limit.request(18, 0, b""))
        if not connection.recv(1):
            raise RuntimeError("the broker has closed a new connection")
        return connection

    def storm(product):
        with concurrent.futures.ThreadPoolExecutor(TLS_CLIENTS) as clients:
            for connection in list(clients.map(log_in, [ports[product][0]] * TLS_CLIENTS)):
                connection.close()
        return TLS_CLIENTS

    key_store = tls.make_key_store(bench.work)
    secure = ssl.create_default_context(cadata=loads.timed(["keytool", "-exportcert", "-rfc", "-alias", "broker", "-keystore", key_store,
                                                            "-storepass", tls.PASSWORD])[1])
    ports = {product: (free_port(), free_port()) for product in bench.products}
    for product, (first, second) in ports.items():
        product.stop()
        # The plain listener serves the commands and the controller. The longer backlog keeps the kernel from dropping most new connections.
        start_large(bench, product, (
            f"listeners=PLAINTEXT://{product.bootstrap},FIRST://127.0.0.1:{first},SECOND://127.0.0.1:{second}\n"
            "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,FIRST:SSL,SECOND:SSL\nsocket.listen.backlog.size=4096\n"
            f"ssl.keystore.location={key_store}\nssl.keystore.type=PKCS12\nssl.keystore.password={tls.PASSWORD}\n"))
    bench.note("TLS with two listeners")
    requests = requests_of(bench, 50, 1)
    with topic(bench.products, "encrypted", "--partitions", str(CONNECTIONS)) as name:
        heavy = producers(name, batches, requests)
        bench.rounds(lambda product, _: {"ceiling: TLS with two listeners, 50 records in a batch, requests per second":
                                         ceiling(bench, product, lambda: produce(product))}, warm_up=2)
    bench.note(f"{TLS_CLIENTS} TLS clients at once")
    threading.stack_size(256 * 1024)
    for product in bench.products:
        # One round, because it is long. Its first seconds warm the broker up.
        bench.record(product, {f"ceiling: {TLS_CLIENTS:,} TLS clients that connect at once, handshakes per second":
                               ceiling(bench, product, lambda p=product: storm(p))})
