"""Three brokers with a delay between them, as in different zones or regions. Clients and ZooKeeper have no delay.

All run in a network namespace, so the machine's own network does not change. delay.c is the link.
"""

import contextlib
import ctypes
import glob
import json
import os
import socket
import subprocess
import threading
import time
from pathlib import Path

import limit
import loads
from clusters import Cluster
from servers import REPO, Apache, Process, ZooKeeper, free_port, wait_for

ROUND_TRIPS_MS = (2, 20)
PARTITIONS = (1, 100)
CONGESTION_CONTROLS = ("cubic", "bbr")
DEVICE = "far"
# A connection to FAR arrives at NEAR, over the link.
NEAR, FAR = "192.0.2.1", "192.0.2.2"
CLONE_NEWNET = 0x40000000
BATCH_BYTES = 1_000_000
# Large records cost the producer little CPU time. A hundred of them fill a batch.
RECORD_BYTES = 9980
# Records per second. At a higher rate they would wait in the producer, which has at most five requests in flight.
LIGHT_RATE = 100
# Apache's default buffers would allow a follower only about 64 KB per round trip.
TUNED_SOCKETS = "socket.send.buffer.bytes=-1\nsocket.receive.buffer.bytes=-1\nreplica.socket.receive.buffer.bytes=-1\n"


def run(bench):
    with distant_brokers(bench) as (program, producer):
        for round_trip_ms in ROUND_TRIPS_MS:
            with link(program, round_trip_ms):
                for partitions in PARTITIONS:
                    measure(bench, producer, round_trip_ms, partitions)


def run_congestion(bench):
    """The load that suffers most from distance, with each congestion control. A new topic gets new connections, which use the new one."""
    available = Path("/proc/sys/net/ipv4/tcp_available_congestion_control").read_text().split()
    if missing := [control for control in CONGESTION_CONTROLS if control not in available]:
        raise loads.Skipped(f"its loads, which need the kernel's module tcp_{missing[0]}")
    round_trip_ms, volume = max(ROUND_TRIPS_MS), bench.options.megabytes * 1_000_000
    with distant_brokers(bench) as (program, producer), link(program, round_trip_ms):
        for control in CONGESTION_CONTROLS:
            bench.note(control)
            subprocess.run(["ip", "route", "replace", FAR, "dev", DEVICE, "congctl", control], check=True)
            figure = f"round trip of {round_trip_ms} ms, one partition, by congestion control: {control.upper()}, MB per second"
            with topic(bench.products, control, ["1:2:3"]) as name:
                bench.rounds(lambda cluster, _: {figure: fill(producer, cluster, name, "all", volume)})


@contextlib.contextmanager
def distant_brokers(bench):
    """Starts the clusters and warms them up. Yields the program of the link, and the producer."""
    with contextlib.ExitStack() as cleanup:
        try:
            cleanup.enter_context(network_namespace())
        except (OSError, subprocess.CalledProcessError) as e:
            raise loads.Skipped(f"its loads, which need Linux, root, a network namespace, /dev/net/tun and the command ip: {e}") from e
        program = loads.compile_c(bench.work, "delay")
        zookeeper = ZooKeeper(bench.work / "namespace")
        zookeeper.await_answer()
        bench.products = [Cluster(name, bench.work, make, zookeeper.port, settings) for name, make in bench.makers.items()]
        producer = cleanup.enter_context(loads.WarmProducer(bench.loader))
        # With a delay, there are too few requests to make the JVM compile their code.
        with link(program, 0):
            for cluster in bench.products:
                cluster.start()
                with topic([cluster], "warm-up", ["1:2:3"]) as name:
                    producer.latency(cluster, name, "all", 1024, rate=2000, seconds=2 + bench.options.megabytes // 5)
        yield program, producer


@contextlib.contextmanager
def network_namespace():
    """Moves this thread into a new namespace with the link's device. The processes that it starts meanwhile stay there."""
    def call(function, *arguments):
        if getattr(ctypes.CDLL(None, use_errno=True), function)(*arguments):
            raise OSError(f"{function}: {os.strerror(ctypes.get_errno())}")

    with open("/proc/self/ns/net", "rb") as outside:
        call("unshare", CLONE_NEWNET)
        try:
            # CUBIC is Linux's default congestion control. The figures depend on it, so the machine's choice must not apply.
            for command in ("link set lo up", f"tuntap add {DEVICE} mode tun", f"address add {NEAR} dev {DEVICE}",
                            f"link set {DEVICE} txqueuelen 10000 up", f"route add {FAR} dev {DEVICE} congctl cubic"):
                subprocess.run(["ip", *command.split()], check=True)
            yield
        finally:
            call("setns", outside.fileno(), CLONE_NEWNET)


@contextlib.contextmanager
def link(program, round_trip_ms):
    delay = Process([program, DEVICE, str(round_trip_ms * 1000 // 2)], f"{program}.log")
    yield
    delay.stop()


def settings(member):
    port = free_port()
    return (f"listeners=PLAINTEXT://{member.bootstrap},BROKERS://{NEAR}:{port}\n"
            f"advertised.listeners=PLAINTEXT://{member.bootstrap},BROKERS://{FAR}:{port}\n"
            "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,BROKERS:PLAINTEXT\ninter.broker.listener.name=BROKERS\n"
            f"log.segment.delete.delay.ms=100\n{TUNED_SOCKETS if isinstance(member, Apache) else ''}")


@contextlib.contextmanager
def topic(clusters, name, assignment):
    """Deletes the topic after its use, so that the next load gets new connections and no idle partitions."""
    for cluster in clusters:
        cluster.create(name, "--replica-assignment", ",".join(assignment))
    yield name
    for cluster in clusters:
        cluster.topics("--delete", "--topic", name)
        wait_for(lambda c=cluster: not any(segments(member, name) for member in c.members.values()), cluster, "the deletion", pause=0.1)


def segments(member, name):
    return glob.glob(f"{member.work}/data/{name}-*[0-9]/*.log")


def measure(bench, producer, round_trip_ms, partitions):
    label = f"round trip of {round_trip_ms} ms, {'one partition' if partitions == 1 else f'{partitions} partitions'}"
    name = f"far-{round_trip_ms}-{partitions}"
    # The faster loads need more volume to last long enough.
    volume = bench.options.megabytes * 1_000_000 * (1 if (round_trip_ms, partitions) == (20, 1) else 3)
    bench.note(label)

    def rounds(figure, load, warm_up=0):
        bench.rounds(lambda cluster, number: {f"{label}: {figure}": load(cluster, number)}, warm_up)

    def latency(cluster, topic_name):
        (p50, _), _ = producer.send(cluster, topic_name, 1024, 4 * LIGHT_RATE, LIGHT_RATE, loads.producer_settings(cluster, "all", 0))
        return p50 / 1000 / round_trip_ms

    with topic(bench.products, name, ["1:2:3"] * partitions):
        rounds("produce acks=all, MB per second", lambda cluster, _: fill(producer, cluster, name, "all", volume), warm_up=1)
        rounds("light load, p50 in round trips", lambda cluster, _: latency(cluster, name))
    if partitions == 1:
        with topic(bench.products, f"pair-{name}", ["1:2"]) as pair:
            rounds("light load with one follower, p50 in round trips", lambda cluster, _: latency(cluster, pair))
        rounds("TCP alone, MB per second", lambda *_: tcp_alone(volume))
    rounds("a new replica catches up, MB per second",
           lambda cluster, number: catch_up(producer, cluster, f"new-{number}-{name}", partitions, volume))


def tcp_alone(volume):
    """The MB per second of a connection without brokers that asks for one batch at a time."""
    def serve():
        while leader.recv(1):
            leader.sendall(batch)

    batch = bytes(BATCH_BYTES)
    with socket.create_server((NEAR, 0)) as listener, limit.connect((FAR, listener.getsockname()[1])) as follower:
        leader = listener.accept()[0]
        leader.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        threading.Thread(target=serve, daemon=True).start()
        responses, started = follower.makefile("rb"), time.monotonic()
        for _ in range(volume // BATCH_BYTES):
            follower.sendall(b"?")
            responses.read(BATCH_BYTES)
        return volume / 1e6 / (time.monotonic() - started)


def fill(producer, cluster, name, acks, volume):
    """Returns the MB per second. The producer has five requests in flight by default."""
    records = volume // RECORD_BYTES
    (micros,), _ = producer.send(cluster, name, RECORD_BYTES, records, 0,
                                 [*loads.producer_settings(cluster, acks), f"batch.size={BATCH_BYTES}"])
    return records * RECORD_BYTES / micros


def catch_up(producer, cluster, name, partitions, volume):
    """Adds a replica to each partition, without a throttle. Returns the MB per second from its first bytes to its last."""
    def bytes_on(number):
        return sum(map(os.path.getsize, segments(cluster.members[number], name)))

    plan = cluster.work / "plan.json"
    plan.write_text(json.dumps({"version": 1, "partitions": [{"topic": name, "partition": partition, "replicas": [1, 2]}
                                                             for partition in range(partitions)]}))
    with topic([cluster], name, ["1"] * partitions):
        fill(producer, cluster, name, "1", volume)
        total = bytes_on(1)
        # In the background, because the copy starts before the command ends.
        command = Process([REPO / "bin/kafka-reassign-partitions.sh", "--bootstrap-server", cluster.bootstrap, "--execute",
                           "--reassignment-json-file", plan], cluster.work / "reassign.log")
        wait_for(lambda: bytes_on(2), cluster, "the start of the new replica", pause=0.01)
        first, started = bytes_on(2), time.monotonic()
        wait_for(lambda: bytes_on(2) >= total, cluster, "the new replica", seconds=300, pause=0.01)
        seconds = time.monotonic() - started
        command.stop()
    return (total - first) / 1e6 / seconds
