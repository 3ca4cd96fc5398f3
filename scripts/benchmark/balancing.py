"""The latency of a producer while the balancer moves its partitions with the default throttle, and before that. And the planner's time."""

import subprocess
import time

import loads
from servers import Barnabas, wait_for

PARTITIONS = 24
# Broker 3 gets two thirds of these megabytes, which takes longer than the measurement.
RECORDS = 720_000
RATE = 2000
SECONDS = 12
PLANNED_PARTITIONS = 200_000


def run(bench):
    clusters = [cluster for cluster in bench.three.clusters if has_balancer(cluster.members[1])]
    for cluster in clusters:
        cluster.start()
    with loads.WarmProducer(bench.loader) as producer:
        for cluster in clusters:
            warm_up(cluster, producer)
        # The first round does not count: the code of a move runs for the first time.
        for number in range(bench.options.rounds + 1):
            for cluster in clusters if number % 2 == 0 else clusters[::-1]:
                figures = measure(cluster, producer, f"balancing-{number}")
                if number > 0:
                    bench.record(cluster, figures)
    for cluster in clusters:
        time_planner(bench, cluster)


def time_planner(bench, cluster):
    rounds = subprocess.run(["java", "-Xmx1G", "-cp", f"{cluster.members[1].home}/scripts/distribution/target/libs/*",
                             loads.HERE / "PlannerTime.java", str(PLANNED_PARTITIONS), str(bench.options.rounds + 1)],
                            capture_output=True, text=True, check=True, timeout=600).stdout.splitlines()
    for number, line in enumerate(rounds):
        bench.record(cluster, {f"plan for {PLANNED_PARTITIONS:,} partitions, {'warm' if number else 'first'}, ms": int(line.split()[0])})


def has_balancer(member):
    return isinstance(member, Barnabas) and (member.home / "bin/kafka-balance.sh").exists()


def latency(cluster, producer, topic):
    return producer.send(cluster, topic, 1024, RATE * SECONDS, RATE, loads.producer_settings(cluster, "all", linger_ms=0))[0]


def warm_up(cluster, producer):
    """Lets broker 3 lead and follow too. Otherwise its JIT compiler takes half a core from the others when the first move ends."""
    cluster.create("warm-up", "--replica-assignment", "3:1,3:2,1:3,2:3")
    for _ in range(producer.WARM_UP_ROUNDS):
        latency(cluster, producer, "warm-up")
    cluster.topics("--delete", "--topic", "warm-up")


def measure(cluster, producer, topic):
    def tool(script, *arguments):
        return loads.timed([*cluster.members[1].tool_command(script, None), "--bootstrap-server", cluster.bootstrap,
                            *arguments])[1]

    def is_moving():
        return topic in tool("kafka-reassign-partitions", "--list")

    def copied_bytes():
        return sum(log.stat().st_size for log in cluster.members[3].work.glob(f"data/{topic}-*/*.log"))

    cluster.create(topic, "--replica-assignment", ",".join(["1:2", "2:1"] * (PARTITIONS // 2)))
    producer.produce(cluster, topic, 1024, RECORDS)
    still = latency(cluster, producer, topic)
    tool("kafka-balance", "--execute", "--no-wait")
    wait_for(copied_bytes, cluster, "the first move", pause=0.1)
    started, before = time.monotonic(), copied_bytes()
    moving = latency(cluster, producer, topic)
    speed = (copied_bytes() - before) / (time.monotonic() - started)
    wait_for(is_moving, cluster, "a move after the measurement", seconds=10)
    # The mode off cancels the remaining moves.
    tool("kafka-balance", "--mode", "off")
    wait_for(lambda: not is_moving(), cluster, "the end of the moves")
    cluster.topics("--delete", "--topic", topic)
    tool("kafka-balance", "--mode", "suggest")
    label = f"3 brokers, RF=2: produce acks=all 1024 B at {RATE}/s"
    return {f"{label}, p50 ms without moves": still[0] / 1000, f"{label}, p50 ms during moves": moving[0] / 1000,
            f"{label}, p99 ms without moves": still[1] / 1000, f"{label}, p99 ms during moves": moving[1] / 1000,
            "3 brokers, RF=2: the moves and their new records, MB per second": speed / 1e6}
