"""Controller failover in a large cluster. ZooKeeper and three brokers are real and have their shipped heaps. All other brokers are
stubs (StubBrokers.java). Broker 1 is the controller and has as many replicas as a stub. Brokers 2 and 3 have none, so the CPU time
of the one that wins is the controller's."""

import contextlib
import itertools
import subprocess
import tempfile
import time
from pathlib import Path

import loads
from servers import REPO, Process, ZooKeeper, free_port

VICTIM = 1
STANDBYS = (2, 3)
# The epochs of the two real controllers. The stubs write the partitions as those of epoch 1.
OLD_EPOCH, NEW_EPOCH = 2, 3
# Stubs never fetch, but must stay in sync.
SETTINGS = "replica.lag.time.max.ms=3600000\n"
STANDBY_READY = "Standby controller is ready"
WAIT_SECONDS = 180
# The goals of StubBrokers.java, in the order in which they are reached.
GOALS = {"LEADERS": "new leaders", "CHANGES": "all brokers know the changes", "EVERYTHING": "all brokers have the full state"}


def run(bench):
    for _, (name, make) in itertools.product(range(bench.options.rounds), bench.makers.items()):
        if name != "apache":
            with contextlib.ExitStack() as cleanup:
                work = Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir=bench.work)))
                cluster = StubCluster(bench, name, work, make, cleanup)
                cluster.start()
                cluster.fail_over()


def grep(pattern, folder):
    """The first line with this pattern in the logs of a server, or an empty string."""
    files = [*folder.glob("*.log"), *folder.glob("logs/*.log")]
    found = subprocess.run(["grep", "-hm1", pattern, *files], stdin=subprocess.DEVNULL, capture_output=True, text=True)
    return found.stdout.partition("\n")[0]


class StubCluster:
    def __init__(self, bench, name, work, make, cleanup):
        self.bench = bench
        self.name = name
        self.work = work
        self.cleanup = cleanup
        self.brokers = {number: make(f"broker-{number}", work) for number in (VICTIM, *STANDBYS)}
        self.running = {}
        self.zookeeper = self.watch("ZooKeeper", ZooKeeper(work / "zookeeper", self.brokers[VICTIM].home), work / "zookeeper")
        self.zookeeper.await_answer()
        self.stubs = self.watch("the stubs", Process(
            ["java", "-Xmx1G", "-XX:MaxDirectMemorySize=4G", "-XX:+UseSerialGC", "-cp", f"{REPO}/scripts/distribution/target/libs/*",
             f"-Dlog4j.configuration=file:{REPO}/config/tools-log4j.properties", loads.HERE / "StubBrokers.java",
             f"127.0.0.1:{self.zookeeper.port}/cluster", str(bench.options.stub_partitions),
             *(str(free_port()) for _ in range(bench.options.stubs))], work / "stubs.log", dialog=True), work)

    def watch(self, name, process, folder):
        self.running[name] = process, folder
        self.cleanup.callback(process.stop)
        self.cleanup.callback(process.kill)
        return process

    def record(self, figures):
        label = f"{self.bench.options.stubs} stubs, {self.bench.options.stub_partitions:,} partitions"
        self.bench.record(self, {f"{label}: {name}": value for name, value in figures.items()})

    def check_servers(self):
        for name, (process, folder) in self.running.items():
            # Netty only logs that direct memory has run out, and the process continues.
            if line := grep("OutOf[A-Za-z]*MemoryError", folder):
                raise RuntimeError(f"{self.name}: {name} ran out of memory: {line}")
            if process.poll() is not None:
                raise RuntimeError(f"{self.name}: {name} ended with exit code {process.returncode}")

    def await_goal(self, goal, epoch):
        """Returns the controller's id, and the bytes that the stubs had got from it when they reached the goal."""
        deadline = time.monotonic() + WAIT_SECONDS
        while not (answer := self.stubs.ask(f"await {goal} {epoch}")).startswith("reached"):
            self.check_servers()
            if time.monotonic() > deadline:
                raise RuntimeError(f"{self.name}: after {WAIT_SECONDS} s in controller epoch {epoch}: {answer}")
        return map(int, answer.split()[1:])

    def launch(self, number):
        broker = self.brokers[number]
        broker.write_properties(self.zookeeper.port, chroot="cluster", extra=f"broker.id={number}\n{SETTINGS}")
        broker.launch()
        self.watch(f"broker {number}", broker.broker, broker.work)

    def start(self):
        self.bench.note(f"{self.name}: {self.bench.options.stubs} stubs, writing {self.bench.options.stub_partitions} partitions")
        self.stubs.ask("register")
        self.launch(VICTIM)
        self.stubs.ask("create")
        self.bench.note(f"{self.name}: the first controller tells all brokers")
        self.await_goal("EVERYTHING", OLD_EPOCH)
        self.bench.note(f"{self.name}: starting the standbys")
        for number in STANDBYS:
            self.launch(number)
        for number in STANDBYS:
            self.brokers[number].await_answer()
        # A build without standbys never gets ready, so the benchmark continues in any case.
        deadline = time.monotonic() + 10 + self.bench.options.stub_partitions / 4000
        while self.ready_standbys() < len(STANDBYS) and time.monotonic() < deadline:
            self.check_servers()
            time.sleep(1)
        self.await_quiet()
        self.record({"standbys that were ready": self.ready_standbys()})

    def ready_standbys(self):
        return sum(bool(grep(STANDBY_READY, self.brokers[number].work)) for number in STANDBYS)

    def await_quiet(self):
        """Until all processes together use less than a fifth of a core for two seconds."""
        for _ in range(WAIT_SECONDS // 2):
            self.check_servers()
            before = sum(self.cpu_seconds().values())
            time.sleep(2)
            if sum(self.cpu_seconds().values()) - before < 0.4:
                return
        raise RuntimeError(f"{self.name}: the cluster is still busy after {WAIT_SECONDS} s")

    def cpu_seconds(self):
        return {name: process.cpu_seconds() for name, (process, _) in self.running.items()}

    def fail_over(self):
        self.bench.note(f"{self.name}: kill -9 of the controller")
        victim, _ = self.running.pop(f"broker {VICTIM}")
        requests, before, started = self.zookeeper.requests(), self.cpu_seconds(), time.monotonic()
        victim.kill()
        figures = {}
        for goal, label in GOALS.items():
            winner, sent = self.await_goal(goal, NEW_EPOCH)
            seconds = time.monotonic() - started
            used = {name: cpu - before[name] for name, cpu in self.cpu_seconds().items()}
            figures |= {f"until {label}, s": seconds,
                        f"until {label}, CPU s of the new controller": used[f"broker {winner}"],
                        f"until {label}, CPU s of ZooKeeper": used["ZooKeeper"],
                        f"until {label}, CPU s of the stubs": used["the stubs"],
                        f"until {label}, requests to ZooKeeper": self.zookeeper.requests() - requests,
                        f"until {label}, MB sent to the stubs": sent / 1e6}
        self.record(figures)
        # Only now, because a full collection before the kill would change the failover.
        self.await_quiet()
        (standby,) = set(STANDBYS) - {winner}
        self.record({"live heap of the controller, MiB": self.brokers[winner].broker.live_heap_mib(),
                     "live heap of a standby, MiB": self.brokers[standby].broker.live_heap_mib(),
                     "live heap of ZooKeeper, MiB": self.zookeeper.live_heap_mib()})
        self.check_servers()
