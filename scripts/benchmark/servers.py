"""The two products under test: how each is started with its shipped settings, watched and stopped."""

import os
import re
import select
import shutil
import signal
import socket
import struct
import subprocess
import time
from pathlib import Path

REPO = Path(__file__).resolve().parents[2]
RELEASE = "3.9.2"
KRAFT_RELEASE = "4.4.0"
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")

# What Apache's own bin/*.sh pass to the JVM (read off its transcripts): its shipped settings.
APACHE_JVM = ("-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 "
              "-XX:+ExplicitGCInvokesConcurrent -XX:MaxInlineLevel=15 -Djava.awt.headless=true "
              "-Dcom.sun.management.jmxremote -Dcom.sun.management.jmxremote.authenticate=false "
              "-Dcom.sun.management.jmxremote.ssl=false").split()


given_ports = set()


def free_port():
    """Never the same one twice, because its server may start much later."""
    while True:
        with socket.socket() as s:
            s.bind(("127.0.0.1", 0))
            port = s.getsockname()[1]
        if port not in given_ports:
            given_ports.add(port)
            return port


def answers(port):
    """True once the broker answers an ApiVersions v0 request."""
    try:
        with socket.create_connection(("127.0.0.1", port), timeout=1) as s:
            s.settimeout(2)
            s.sendall(struct.pack(">ihhih", 10, 18, 0, 7, -1))
            return len(s.recv(8)) == 8
    except OSError:
        return False


def listens(port):
    try:
        socket.create_connection(("127.0.0.1", port), timeout=1).close()
        return True
    except OSError:
        return False


def wait_for(condition, process, what, seconds=90, pause=0.005):
    deadline = time.monotonic() + seconds
    while not condition():
        if process.poll() is not None:
            raise RuntimeError(f"{what} ended with exit code {process.returncode}")
        if time.monotonic() > deadline:
            raise RuntimeError(f"{what} was not ready within {seconds} s")
        time.sleep(pause)


class Process:
    """A server process of ours, with its consumption read from /proc."""

    started_processes = []

    @classmethod
    def running(cls):
        return [process for process in cls.started_processes if process.popen.returncode is None]

    @classmethod
    def kill_all(cls):
        for process in cls.running():
            process.kill()

    def __init__(self, command, log, env=None, dialog=False):
        """With dialog, the process answers ask(), and only its errors go to the log."""
        self.log = open(log, "ab")
        self.started = time.monotonic()
        self.popen = subprocess.Popen(command, stdout=subprocess.PIPE if dialog else self.log, stderr=self.log,
                                      stdin=subprocess.PIPE if dialog else subprocess.DEVNULL, text=True,
                                      env={**os.environ, **(env or {})})
        Process.started_processes.append(self)

    def ask(self, line, seconds=300):
        print(line, file=self.popen.stdin, flush=True)
        answer = select.select([self.popen.stdout], [], [], seconds)[0] and self.popen.stdout.readline()
        if not answer:
            raise RuntimeError(f"no answer to '{line}': {Path(self.log.name).read_text()[-400:]}")
        return answer

    def poll(self):
        return self.popen.poll()

    @property
    def returncode(self):
        return self.popen.returncode

    def cpu_seconds(self):
        fields = Path(f"/proc/{self.popen.pid}/stat").read_text().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / TICKS_PER_SECOND

    def resident_mib(self):
        for line in Path(f"/proc/{self.popen.pid}/status").read_text().splitlines():
            if line.startswith("VmRSS:"):
                return int(line.split()[1]) / 1024
        return 0.0

    def live_heap_mib(self):
        """The histogram needs a full collection, with every collector. Its last line has the total."""
        histogram = subprocess.run(["jcmd", str(self.popen.pid), "GC.class_histogram"], capture_output=True, text=True,
                                   check=True, timeout=120).stdout
        return int(histogram.split()[-1]) / 2**20

    def kill(self):
        self.popen.kill()
        self.popen.wait()

    def stop(self):
        if self.popen.poll() is None:
            self.popen.send_signal(signal.SIGTERM)
            try:
                self.popen.wait(30)
            except subprocess.TimeoutExpired:
                self.popen.kill()
                self.popen.wait()
        self.log.close()


class ZooKeeper(Process):
    """The server of a built checkout, with its shipped heap."""

    def __init__(self, work, home=REPO, env=None):
        work.mkdir(parents=True, exist_ok=True)
        self.port = free_port()
        (work / "zookeeper.properties").write_text(
            f"dataDir={work}/zookeeper\nclientPort={self.port}\nmaxClientCnxns=0\nadmin.enableServer=false\n")
        super().__init__([home / "bin/zookeeper-server-start.sh", work / "zookeeper.properties"], work / "zookeeper.log",
                         {"LOG_DIR": str(work / "logs"), **(env or {})})

    def await_answer(self):
        wait_for(lambda: listens(self.port), self, "ZooKeeper")

    def requests(self):
        """All that it has received, with pings. A multi-operation is one request."""
        with socket.create_connection(("127.0.0.1", self.port), timeout=60) as s:
            s.sendall(b"srvr")
            return int(re.search(r"Received: (\d+)", s.makefile().read()).group(1))


class Product:
    """What differs between the two: command lines. Everything measured is measured alike."""

    def __init__(self, name, work, home=REPO):
        self.name = name
        self.home = home
        self.work = work / name
        self.work.mkdir(parents=True, exist_ok=True)
        self.port = free_port()
        self.broker = None
        self.client_settings = {}
        # Only our broker gets the optional jars.
        self.optional_jars = []
        self.plugin_jars = []
        self.extra_env = {}

    def write_properties(self, zookeeper, chroot=None, extra=""):
        shipped = (self.home / "config" / "server.properties").read_text()
        (self.work / "server.properties").write_text(
            shipped + f"\nlisteners=PLAINTEXT://127.0.0.1:{self.port}\nlog.dirs={self.work}/data\n"
                      # With the shipped port, only the first broker of a run would have a console.
                      f"barnabas.http.listener=127.0.0.1:{free_port()}\n"
                      f"zookeeper.connect=127.0.0.1:{zookeeper}/{chroot or self.name}\n{extra}")

    @property
    def bootstrap(self):
        return f"127.0.0.1:{self.port}"

    def start(self):
        self.launch()
        return self.await_answer()

    def launch(self):
        self.broker = Process(self.broker_command(), self.work / "broker.log", self.env())

    def await_answer(self):
        wait_for(lambda: answers(self.port), self.broker, f"{self.name} broker")
        return self.broker

    def stop(self):
        if self.broker:
            self.broker.stop()
            self.broker = None

    def wipe(self):
        shutil.rmtree(self.work / "data", ignore_errors=True)

    def env(self):
        return {"LOG_DIR": str(self.work / "logs"), "CLASSPATH": ":".join(map(str, self.optional_jars + self.plugin_jars)),
                **self.extra_env}

    def topics_command(self, *arguments):
        return [*self.tool_command("kafka-topics", "org.apache.kafka.tools.TopicCommand"), "--bootstrap-server",
                self.bootstrap, *arguments]


class Barnabas(Product):
    def broker_command(self):
        return [self.home / "bin/kafka-server-start.sh", self.work / "server.properties"]

    def tool_command(self, script, _main_class):
        return [self.home / f"bin/{script}.sh"]


class Apache(Product):
    def __init__(self, name, work, libs):
        super().__init__(name, work)
        self.class_path = f"{libs}/*"
        (self.work / "log4j.properties").write_text(
            "log4j.rootLogger=INFO, stdout\nlog4j.appender.stdout=org.apache.log4j.ConsoleAppender\n"
            "log4j.appender.stdout.layout=org.apache.log4j.PatternLayout\n"
            "log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n\n")
        (self.work / "tools-log4j.properties").write_text(
            "log4j.rootLogger=WARN, stderr\nlog4j.appender.stderr=org.apache.log4j.ConsoleAppender\n"
            "log4j.appender.stderr.layout=org.apache.log4j.PatternLayout\nlog4j.appender.stderr.Target=System.err\n"
            "log4j.appender.stderr.layout.ConversionPattern=[%d] %p %m (%c)%n\n")

    def java(self, heap, log4j):
        return ["java", *heap, *APACHE_JVM, f"-Dkafka.logs.dir={self.work}/logs",
                f"-Dlog4j.configuration=file:{self.work}/{log4j}", "-cp",
                ":".join(map(str, [self.class_path, *self.plugin_jars]))]

    def broker_command(self):
        return [*self.java(["-Xmx1G", "-Xms1G"], "log4j.properties"), "kafka.Kafka", self.work / "server.properties"]

    def tool_command(self, _script, main_class):
        return self.tool(main_class)

    def tool(self, main_class, heap="-Xmx256M"):
        return [*self.java([heap], "tools-log4j.properties"), main_class]


class ApacheKRaft(Apache):
    """One node that is broker and controller. Its CPU time includes the controller's, but ours does not include ZooKeeper's."""

    def write_properties(self, zookeeper, chroot=None, extra=""):
        controller = f"127.0.0.1:{free_port()}"
        super().write_properties(zookeeper, chroot, (
            f"node.id=0\nprocess.roles=broker,controller\nlisteners=PLAINTEXT://{self.bootstrap},CONTROLLER://{controller}\n"
            f"controller.listener.names=CONTROLLER\ncontroller.quorum.voters=0@{controller}\n"
            f"share.coordinator.state.topic.replication.factor=1\nshare.coordinator.state.topic.min.isr=1\n{extra}"))
        done = subprocess.run([*self.tool("kafka.tools.StorageTool"), "format", "--cluster-id", "bench", "--config",
                               self.work / "server.properties"], capture_output=True, text=True, timeout=120)
        if done.returncode != 0:
            raise RuntimeError(f"the folder of {self.name} could not be formatted: {done.stderr[-400:]}")


def fetch_apache(release=RELEASE):
    """Apache's jars from Maven Central, once."""
    home = REPO / "tests/apache-kafka" / ("" if release == RELEASE else release)
    libs = home / "target/libs"
    if not libs.is_dir():
        print("fetching Apache Kafka's jars from Maven Central (once)", flush=True)
        subprocess.run(["mvn", "-B", "-q", "-f", home / "pom.xml", "package"], check=True)
    return libs
