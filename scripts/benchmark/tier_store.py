"""Uploads and reads with the built-in store: a folder, and S3 if SeaweedFS is installed. Only our broker is measured."""

import contextlib
import glob
import http.client
import os
import shutil
import subprocess
import sys
import time

import loads
from servers import REPO, Process, free_port, listens, wait_for
from tier import PARTITIONS, SEGMENT_MB, ask, brokers, client

# The S3 server has no users. It then takes any signature, which costs the broker the same.
CREDENTIALS = {"AWS_ACCESS_KEY_ID": "bench", "AWS_SECRET_ACCESS_KEY": "bench"}
# local.retention.ms of the topics. After it their last segments roll at once.
ROLL_SECONDS = 2


def run(bench):
    [product] = [each for each in bench.products if each.name == "barnabas"]
    with client(bench) as load:
        with brokers([product], bench.zookeeper, "folder", lambda folder: f"barnabas.tier.url={folder.as_uri()}\n"):
            measure(bench, product, load, "folder")
        if not shutil.which("weed"):
            raise loads.Skipped("S3, because weed of SeaweedFS is not on the PATH")
        subprocess.run([REPO / "bin/install-component.sh", "s3"], check=True, stdout=sys.stderr)
        os.environ.update(CREDENTIALS)
        with s3_server(product.work / "s3") as endpoint:
            settings = f"barnabas.tier.url=s3://bench\nbarnabas.tier.s3.endpoint={endpoint}\n"
            with brokers([product], bench.zookeeper, "s3", lambda _: settings):
                measure(bench, product, load, "S3")


@contextlib.contextmanager
def s3_server(folder):
    folder.mkdir()
    ports = {f"{service}.port{kind}": free_port() for service in ("s3", "filer", "volume", "master") for kind in ("", ".grpc")}
    server = Process(["weed", "server", "-s3", f"-dir={folder}", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false",
                      "-master.peers=none", "-s3.port.iceberg=0", "-volume.max=100", "-master.volumeSizeLimitMB=1000",
                      *(f"-{name}={port}" for name, port in ports.items())], folder / "weed.log")
    try:
        wait_for(lambda: listens(ports["s3.port"]), server, "SeaweedFS")
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", ports["filer.port"])) as filer:
            filer.request("POST", "/buckets/bench/")
            filer.getresponse()
        yield f"http://127.0.0.1:{ports['s3.port']}"
    finally:
        server.kill()
        shutil.rmtree(folder)
        for port in ports.values():
            for socket in glob.glob(f"/tmp/seaweedfs-*-{port}.sock"):
                os.remove(socket)


def measure(bench, product, load, label):
    bench.note(f"{label}: uploads, and a consumer of {PARTITIONS} partitions")
    megabytes = bench.options.megabytes
    for number in range(1 + bench.options.rounds):
        topic = f"stored-{number}"
        ask(product, load, "write", topic, PARTITIONS, megabytes, SEGMENT_MB)
        os.sync()
        time.sleep(ROLL_SECONDS)
        before = product.broker.cpu_seconds()
        [upload_ms] = ask(product, load, "upload", topic, PARTITIONS)
        between = product.broker.cpu_seconds()
        read_bytes, read_ms, _ = ask(product, load, "read", topic, PARTITIONS)
        after = product.broker.cpu_seconds()
        ask(product, load, "delete", topic)
        if number > 0:
            bench.record(product, {
                f"{label}: upload, MB per second": megabytes / upload_ms * 1000,
                f"{label}: broker CPU s per GB uploaded": (between - before) / (megabytes * 1e6 / loads.GB),
                f"{label}: consumer of {PARTITIONS} partitions, MB per second": read_bytes / read_ms / 1000,
                f"{label}: broker CPU s per GB read": (after - between) / (read_bytes / loads.GB)})
