"""Three real brokers with many partitions: creation, idle time, one busy partition, failover and restart. The products run one
after the other, because an idle cluster of this size can need a core."""

import socket
import statistics
import struct
import time

import loads
from clusters import SIZE, Cluster
from recovery import receive
from servers import answers, wait_for

BUSY = "busy"
TOPIC_PARTITIONS = 1000
WAIT_SECONDS = 600


def run(bench):
    for name, make in bench.makers.items():
        cluster = Cluster(f"{name}-scale", bench.work, make, bench.zookeeper)
        try:
            cluster.start()
            ScaleBench(bench, name, cluster).run()
        finally:
            cluster.stop()
            for member in cluster.members.values():
                member.wipe()


def partition_states(port, topic):
    """The leader and the in-sync replicas of each partition of a topic, or of all topics with None (Metadata v1)."""
    topics = struct.pack(">ih", 1, len(topic)) + topic.encode() if topic else struct.pack(">i", -1)
    request = struct.pack(">hhih", 3, 1, 1, -1) + topics
    with socket.create_connection(("127.0.0.1", port), timeout=60) as connection:
        connection.sendall(struct.pack(">i", len(request)) + request)
        answer = receive(connection, struct.unpack(">i", receive(connection, 4))[0])
    at = 4

    def read(layout):
        nonlocal at
        values = struct.unpack_from(f">{layout}", answer, at)
        at += struct.calcsize(f">{layout}")
        return values

    def skip_string():
        read(f"{max(read('h')[0], 0)}x")

    for _ in range(read("i")[0]):
        read("i")  # a broker: id, host, port, rack
        skip_string()
        read("i")
        skip_string()
    _controller, topic_count = read("ii")
    states = []
    for _ in range(topic_count):
        read("h")  # a topic: error, name, internal or not, partitions
        skip_string()
        for _ in range(read("?i")[1]):
            _error, _index, leader, replicas = read("hiii")
            (in_sync,) = read(f"{4 * replicas}xi")
            states.append((leader, set(read(f"{in_sync}i"))))
    return states


class ScaleBench:
    def __init__(self, bench, name, cluster):
        self.bench = bench
        self.name = name
        self.cluster = cluster
        self.partitions = bench.options.partitions
        self.seconds = bench.options.seconds

    def record(self, figures):
        self.bench.record(self, {f"{self.partitions:,} partitions, RF=3: {name}": value for name, value in figures.items()})

    def run(self):
        self.cluster.create(BUSY, "--replica-assignment", "1:2:3")
        with loads.WarmProducer(self.bench.loader) as producer:
            alone = self.busy(producer, "alone", self.seconds * 3 // 2)
            self.create()
            self.idle()
            among = self.busy(producer, "among idle ones", self.seconds // 2)
            self.record({"one busy partition, among idle ones / alone": among / alone})
        self.record({"live heap, MiB per broker": statistics.mean(
            member.broker.live_heap_mib() for member in self.cluster.members.values())})
        victim = self.cluster.controller()
        self.kill(victim)
        self.restart(self.cluster.members[victim])

    def await_in_sync(self, brokers):
        """Until each of these brokers reports for every partition that they are the in-sync replicas, and that one leads it."""
        for number in brokers:
            # All topics cost the broker CPU time, so they are asked for only when the small one is done.
            for topic, count, pause in ((BUSY, 1, 0.05), (None, self.partitions + 1, 0.5)):
                def agrees(port=self.cluster.members[number].port, topic=topic, count=count):
                    return count == sum(leader in isr and isr == brokers for leader, isr in partition_states(port, topic))

                wait_for(agrees, self.cluster, f"{self.name}: broker {number} with {brokers} in sync", WAIT_SECONDS, pause)

    def create(self):
        self.bench.note(f"{self.name}: creating {self.partitions} partitions")
        started, before = time.monotonic(), self.cluster.cpu_seconds()
        for first in range(0, self.partitions, TOPIC_PARTITIONS):
            # A slow controller lets the request time out, and the command sends it again.
            self.cluster.topics("--create", "--if-not-exists", "--topic", f"idle-{first}", "--partitions",
                                str(min(TOPIC_PARTITIONS, self.partitions - first)))
        self.await_in_sync(set(self.cluster.members))
        self.record({"creation, s": time.monotonic() - started,
                     "creation, CPU s per broker": (self.cluster.cpu_seconds() - before) / SIZE})

    def idle(self):
        self.bench.note(f"{self.name}: idle")
        # The compilers and the first fetches belong to the creation.
        time.sleep(self.seconds / 2)
        before = self.cluster.cpu_seconds()
        time.sleep(self.seconds)
        self.record({"idle, % of a core per broker": (self.cluster.cpu_seconds() - before) / SIZE / self.seconds * 100})

    def busy(self, producer, where, warm_up_seconds):
        self.bench.note(f"{self.name}: one busy partition {where}")
        # Our brokers get faster for about 100,000 records. With fewer, "alone" costs too much, and the ratio looks too good.
        records, _ = producer.one_by_one(self.cluster, BUSY, warm_up_seconds)
        self.record({f"one busy partition {where}, records of the warm-up": records})
        costs = [producer.one_by_one(self.cluster, BUSY, 3)[1] for _ in range(min(self.bench.options.rounds, 3))]
        for cost in costs:
            self.record({f"one busy partition {where}, CPU ms of all brokers per record": cost})
        return statistics.median(costs)

    def kill(self, victim):
        self.bench.note(f"{self.name}: kill -9 of the controller")
        survivors = {number: member.broker for number, member in self.cluster.members.items() if number != victim}
        started, before = time.monotonic(), {number: broker.cpu_seconds() for number, broker in survivors.items()}
        self.cluster.members[victim].broker.kill()
        self.cluster.members[victim].stop()
        self.await_in_sync(set(survivors))
        self.record({"kill -9 of the controller until new leaders, s": time.monotonic() - started,
                     "kill -9 of the controller until new leaders, CPU s of the busier survivor": max(
                         broker.cpu_seconds() - before[number] for number, broker in survivors.items())})

    def restart(self, member):
        self.bench.note(f"{self.name}: restart")
        member.launch()
        wait_for(lambda: answers(member.port), member.broker, f"{member.name} broker", WAIT_SECONDS, 0.05)
        self.await_in_sync(set(self.cluster.members))
        self.record({"restart after kill -9 until in sync, s": time.monotonic() - member.broker.started,
                     "restart after kill -9 until in sync, CPU s of the broker": member.broker.cpu_seconds()})
