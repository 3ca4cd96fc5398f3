"""The export of a large stopped cluster to three KRaft controllers. ZooKeeper and the command have their shipped heaps."""

import shutil
import subprocess
import time
from types import SimpleNamespace

import loads
from servers import REPO, ZooKeeper

LOST = ",".join(map(str, range(200)))


def run(bench):
    work = bench.work / "export"
    partitions = bench.options.stub_partitions
    zookeeper = ZooKeeper(work)
    address = f"127.0.0.1:{zookeeper.port}"

    def command(*arguments):
        done = subprocess.run([REPO / "bin/kafka-kraft-export.sh", "--zookeeper", address, "--execute", *arguments],
                              capture_output=True, text=True, timeout=600)
        if done.returncode != 0:
            raise RuntimeError(f"the export failed: {(done.stdout + done.stderr)[-400:]}")

    def write(what):
        subprocess.run(["java", "-cp", f"{REPO}/scripts/distribution/target/libs/*",
                        f"-Dlog4j.configuration=file:{REPO}/config/tools-log4j.properties", loads.HERE / "StoppedZnodes.java",
                        address, what], check=True, timeout=600)

    try:
        zookeeper.await_answer()
        bench.note(f"writing the znodes of {partitions:,} partitions")
        write(str(partitions))
        for _ in range(bench.options.rounds):
            write("checks")
            started = time.monotonic()
            command("--output", work / "kraft", "--controller-ids", "3000,3001,3002")
            bench.record(SimpleNamespace(name="barnabas"), {f"{partitions:,} partitions: export to KRaft, s": time.monotonic() - started})
            shutil.rmtree(work / "kraft")
            # These brokers have no directories that could be undone.
            command("--undo", "--controllers-deleted", "--lost", LOST)
    finally:
        zookeeper.stop()
