"""How long the console's pages take on a broker with 10,000 topics and 500 consumer groups."""

import re
import socket
import struct
import time
import urllib.request

from recovery import receive
from servers import wait_for

TOPICS = 10_000
GROUPS = 500
BATCH = 500
PAGES = ("/", "/topics", "/topics?sort=size", "/topics?sort=messages", "/topics?sort=rate", "/topic?name=topic-1", "/groups",
         "/groups?sort=lag", "/brokers", "/graphs", "/clients", "/search?suggest=true&q=topic")


def string(text):
    return struct.pack(">h", len(text)) + text.encode()


def send(port, api, version, body):
    request = struct.pack(">hhih", api, version, 1, -1) + body
    with socket.create_connection(("127.0.0.1", port), timeout=300) as connection:
        connection.sendall(struct.pack(">i", len(request)) + request)
        return receive(connection, struct.unpack(">i", receive(connection, 4))[0])


def create(port, numbers):
    """CreateTopics v0, with one partition and one replica each."""
    topics = b"".join(string(f"topic-{number}") + struct.pack(">ihii", 1, 1, 0, 0) for number in numbers)
    send(port, 19, 0, struct.pack(">i", len(numbers)) + topics + struct.pack(">i", 290_000))


def commit(port, number):
    """FindCoordinator v0, which creates the offsets topic, and OffsetCommit v2. Returns whether the offset is stored."""
    group = string(f"group-{number}")
    send(port, 10, 0, group)
    offset = string(f"topic-{number}") + struct.pack(">iiq", 1, 0, 0) + string("")
    return send(port, 8, 2, group + struct.pack(">i", -1) + string("") + struct.pack(">qi", -1, 1) + offset)[-2:] == b"\0\0"


def run(bench):
    product = bench.products[0]
    bench.products = [product]
    broker = product.start()
    address = re.findall(r"(?m)^barnabas.http.listener=(.*)", (product.work / "server.properties").read_text())[-1]

    def get(page):
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{address}{page}", timeout=60) as response:
            return response.read().decode()

    def measure(page):
        started = time.monotonic()
        get(page)
        return {f"console with {TOPICS:,} topics: {page}, s": time.monotonic() - started}

    bench.note(f"creating {TOPICS} topics")
    for first in range(0, TOPICS, BATCH):
        create(product.port, range(first, first + BATCH))
    wait_for(lambda: f"of {TOPICS:,}" in get("/topics"), broker, "the list of topics", pause=1)
    for number in range(GROUPS):
        wait_for(lambda n=number: commit(product.port, n), broker, "the group coordinator", pause=0.1)
    for page in PAGES:
        bench.rounds(lambda _product, _round, p=page: measure(p))
