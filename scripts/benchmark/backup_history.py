"""The cost of kafka-backup.sh after a year of hourly runs, and its memory with large objects. Only our broker is measured."""

import datetime
import http.server
import os
import statistics
import subprocess
import sys
import threading
import time
import urllib.parse

import loads
from servers import REPO, Process
from tier_store import CREDENTIALS

RUNS = (72, 720, 8760)
# Those of the topic that gets a record in each partition before each run. Another topic stays quiet.
PARTITIONS = 8
LATENCY_SECONDS = 0.03
# The size of a page in a listing of S3.
PAGE = 1000


def run(bench):
    [product] = [each for each in bench.products if each.name == "barnabas"]
    product.start()
    subprocess.run([REPO / "bin/install-component.sh", "s3"], check=True, stdout=sys.stderr)
    writer = start_writer(bench, product)
    store = bench.work / "history/shop"
    early = begin(product, writer, store)
    for runs in RUNS:
        bench.note(f"{runs:,} runs")
        grow(writer, store, runs)
        maintain(bench, product, store, runs)
    restore(bench, product, store, early)
    large_objects(bench, product, writer)


def start_writer(bench, product):
    return Process(["java", "-Xmx512M", "-XX:+UseSerialGC", "-cp", f"{REPO}/scripts/distribution/target/libs/*",
                    loads.HERE / "BackupHistory.java", product.bootstrap], bench.work / "history.log", dialog=True)


def cost(label, *arguments):
    """Runs kafka-backup.sh, and returns its CPU time and its largest resident memory."""
    process = subprocess.Popen([REPO / "bin/kafka-backup.sh", *arguments], stdout=subprocess.DEVNULL, env=os.environ | CREDENTIALS)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        raise RuntimeError(f"{label} exited with {process.returncode}")
    return {f"{label}, CPU s": usage.ru_utime + usage.ru_stime, f"{label}, peak memory, MiB": usage.ru_maxrss / 1024}


def begin(product, writer, store):
    """Makes the first run, and returns the time after it."""
    store.mkdir(parents=True)
    loads.create_topic(product, "busy", PARTITIONS)
    loads.create_topic(product, "quiet", 1)
    writer.ask(f"{store} 1 quiet 1 1")
    return datetime.datetime.now(datetime.timezone.utc).isoformat()


def grow(writer, store, runs):
    writer.ask(f"{store} {runs - len(os.listdir(store / 'runs'))} busy {PARTITIONS} 1", seconds=3600)


def maintain(bench, product, store, runs):
    label = f"{runs:,} runs: "
    bench.record(product, {label + "size of the store, MB": sum(file.stat().st_size for file in store.glob("**/*.*")) / 1e6})
    for _ in range(bench.options.rounds):
        bench.record(product, cost(label + "--backup without new records", "--bootstrap-server", product.bootstrap, "--to", store, "--backup")
                     | cost(label + "--prune", "--from", store, "--prune", "--keep", "365d", "--execute")
                     | cost(label + "--verify", "--from", store, "--verify"))


def restore(bench, product, store, early):
    cluster = ("--bootstrap-server", product.bootstrap)
    for name, options in (("--restore", ("--topic", "busy")), ("--restore with an early --until", ("--topic", "quiet", "--until", early))):
        with SlowS3(store.parent) as s3:
            started = time.monotonic()
            label = f"{RUNS[-1]:,} runs, 30 ms to the store: {name}"
            figures = cost(label, *cluster, "--from", "s3://bench/shop", "--s3-endpoint", f"http://127.0.0.1:{s3.server_port}",
                           "--restore", *options, "--as", f"{options[1]}-restored", "--execute")
            bench.record(product, figures | {f"{label}, s": time.monotonic() - started, f"{label}, requests": len(s3.seen_in_flight),
                                             f"{label}, requests in flight, median": statistics.median(s3.seen_in_flight)})


def large_objects(bench, product, writer):
    store = bench.work / "large"
    store.mkdir()
    topic = ("--bootstrap-server", product.bootstrap, "--topic", "large")
    label = f"{bench.options.megabytes:,} MB of random records: "
    loads.create_topic(product, "large", PARTITIONS)
    writer.ask(f"{store} 0 large {PARTITIONS} {bench.options.megabytes * 1000 // PARTITIONS}")
    bench.record(product, cost(label + "--backup", *topic, "--to", store, "--backup")
                 | cost(label + "--verify", "--from", store, "--verify")
                 | cost(label + "--restore", *topic, "--from", store, "--restore", "--as", "large-restored", "--execute"))


class SlowS3(http.server.ThreadingHTTPServer):
    """Serves a folder as a bucket that can only be read, and delays each response."""

    request_queue_size = 128

    def __init__(self, folder):
        super().__init__(("127.0.0.1", 0), SlowRequest)
        self.folder = folder
        self.in_flight = set()
        # For each request, how many were in flight in the middle of its delay.
        self.seen_in_flight = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, request, client_address):
        # The SDK resets its idle connections when the command ends.
        if not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(request, client_address)

    def server_close(self):
        self.shutdown()
        super().server_close()


class SlowRequest(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        self.server.in_flight.add(self)
        time.sleep(LATENCY_SECONDS / 2)
        self.server.seen_in_flight.append(len(self.server.in_flight))
        time.sleep(LATENCY_SECONDS / 2)
        url = urllib.parse.urlsplit(self.path)
        query = dict(urllib.parse.parse_qsl(url.query))
        body = self.listing(query) if "prefix" in query else (self.server.folder / url.path.removeprefix("/bench/")).read_bytes()
        self.server.in_flight.remove(self)
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def listing(self, query):
        folder, start = self.server.folder, int(query.get("continuation-token", 0))
        files = sorted(os.path.join(parent, name) for parent, _, names in os.walk(folder / query["prefix"]) for name in names)
        page = "".join(f"<Contents><Key>{os.path.relpath(file, folder)}</Key><Size>{os.path.getsize(file)}</Size>"
                       "<LastModified>2027-01-01T00:00:00Z</LastModified></Contents>" for file in files[start:start + PAGE])
        if start + PAGE < len(files):
            page += f"<IsTruncated>true</IsTruncated><NextContinuationToken>{start + PAGE}</NextContinuationToken>"
        return f"<ListBucketResult>{page}</ListBucketResult>".encode()

    def log_message(self, *_):
        pass
