"""A warm broker beside the limit: limit.c, which only sends the same bytes from the page cache to a consumer.

One client sends both the same requests, and gets responses of the same size. It builds them itself, because a real
producer's batches vary in size, and because its JVM would compete with the server for the processors' caches.
Producing has no such limit here: in a virtual machine, the first use of a page costs more than all other work, and varies too much.
"""

import os
import random
import socket
import struct
import subprocess
import time

import loads

RECORD_BYTES = 1024
# As many as fit into the batch.
RECORDS_OF_16_KIB = 15
# About 1 MiB, the default of max.partition.fetch.bytes.
BATCHES_PER_FETCH = 64
# The default of max.in.flight.requests.per.connection.
PRODUCE_IN_FLIGHT = 5
# The default of socket.send.buffer.bytes, which both brokers use on the loopback interface.
SEND_BUFFER_BYTES = 102_400
# Consuming is cheap, so a round reads the volume several times.
CONSUME_PASSES = 10
# The JVM optimizes a method after about 15,000 calls.
WARM_UP_REQUESTS = 60_000


def varint(number):
    """The zigzag encoding of a number that is not negative."""
    encoded, rest = bytearray(), number << 1
    while rest > 0x7F:
        encoded.append(rest & 0x7F | 0x80)
        rest >>= 7
    return bytes(encoded + bytes([rest]))


def crc32c(data):
    table = list(range(256))
    for _ in range(8):
        table = [entry >> 1 ^ (0x82F63B78 if entry & 1 else 0) for entry in table]
    crc = 0xFFFFFFFF
    for byte in data:
        crc = crc >> 8 ^ table[(crc ^ byte) & 0xFF]
    return crc ^ 0xFFFFFFFF


def record_batch(records):
    """Uncompressed records without keys and without a producer id."""
    value = random.Random(0).randbytes(RECORD_BYTES)
    no_key, no_headers = b"\x01", b"\x00"
    bodies = [bytes(2) + varint(delta) + no_key + varint(len(value)) + value + no_headers for delta in range(records)]
    now_ms = int(time.time() * 1000)
    checked = (struct.pack(">hiqqqhii", 0, records - 1, now_ms, now_ms, -1, -1, -1, records)
               + b"".join(varint(len(body)) + body for body in bodies))
    counted = struct.pack(">ibI", -1, 2, crc32c(checked)) + checked
    return struct.pack(">qi", 0, len(counted)) + counted


def equal_batches(records, volume_bytes):
    batch = record_batch(records)
    return [batch] * max(1, volume_bytes // len(batch))


def records_of(batch):
    """The count is the last field of a batch's header."""
    return struct.unpack_from(">i", batch, 57)[0]


def request(api_key, version, body):
    header = struct.pack(">hhih", api_key, version, 0, -1)
    return struct.pack(">i", len(header) + len(body)) + header + body


def partition_of(topic, partition=0):
    """The start of a list of topics with one partition, in requests and in responses."""
    return struct.pack(f">ih{len(topic)}sii", 1, len(topic), topic.encode(), 1, partition)


class Produce:
    """Produce requests of version 7 with acks=all and one batch each."""

    mode = "produce"
    in_flight = PRODUCE_IN_FLIGHT

    def __init__(self, topic, batches, partition=0):
        self.topic = topic
        self.records = records_of(batches[0])
        self.batch_bytes = len(batches[0])
        self.requests = [request(0, 7, struct.pack(">hhi", -1, -1, 30_000) + partition_of(topic, partition)
                                 + struct.pack(">i", len(batch)) + batch) for batch in batches]
        self.error_position = 8 + len(partition_of(topic))
        self.response_bytes = self.error_position + struct.calcsize(">hqqqi")


class Consume:
    """Fetch requests of version 11 without a session, for the equal batches of one round of a Produce."""

    mode = "consume"
    in_flight = 1

    def __init__(self, written, batches, passes):
        self.topic = written.topic
        self.batch_bytes = batches * written.batch_bytes
        self.requests = [self.fetch(batch * written.records)
                         for batch in range(0, len(written.requests) - batches + 1, batches)] * passes
        self.error_position = 8 + struct.calcsize(">ihi") + len(partition_of(self.topic))
        self.response_bytes = self.error_position + struct.calcsize(">hqqqiii") + self.batch_bytes

    def fetch(self, offset):
        return request(1, 11, struct.pack(">iiiibii", -1, 500, 1, 50 << 20, 0, 0, -1) + partition_of(self.topic)
                       + struct.pack(">iqqi", -1, offset, -1, self.batch_bytes) + struct.pack(">ih", 0, 0))


def connect(address):
    connection = socket.create_connection(address, timeout=60)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return connection


def receive(connection, load, response):
    """Reads one response into this view, and checks its size and its error code."""
    received = 0
    while received < len(response):
        count = connection.recv_into(response[received:])
        received += count
        if count == 0 or (received >= 4 and struct.unpack_from(">i", response)[0] != len(response) - 4):
            raise RuntimeError(f"{load.mode} {load.topic}: the response does not have {len(response)} bytes")
    (error,) = struct.unpack_from(">h", response, load.error_position)
    if error:
        raise RuntimeError(f"{load.mode} {load.topic}: the response has the error code {error}")


def exchange(connection, load):
    """Sends the load's requests, and receives their responses."""
    response = memoryview(bytearray(load.response_bytes))
    for sent, next_request in enumerate(load.requests, 1):
        connection.sendall(next_request)
        if sent >= load.in_flight:
            receive(connection, load, response)
    for _ in range(min(load.in_flight - 1, len(load.requests))):
        receive(connection, load, response)


def cpu_clock(product):
    """The CPU seconds of a broker so far. /proc counts in steps of 10 ms, a tenth of a round, so this uses Linux's id for its clock."""
    return time.clock_gettime(~product.broker.popen.pid << 3 | 2)


def broker_cpu_seconds(product, load, protect=lambda connection: connection):
    with protect(connect(("127.0.0.1", product.port))) as connection:
        before = cpu_clock(product)
        exchange(connection, load)
        return cpu_clock(product) - before


def limit_cpu_seconds(program, file, load, way="sendfile"):
    with socket.create_server(("127.0.0.1", 0)) as listener, connect(listener.getsockname()) as connection:
        with listener.accept()[0] as served:
            served.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            served.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, SEND_BUFFER_BYTES)
            sizes = len(load.requests[0]), load.response_bytes, load.batch_bytes
            process = subprocess.Popen([program, file, *map(str, sizes), way], stdin=served)
        exchange(connection, load)
    usage = os.wait4(process.pid, 0)[2]
    return usage.ru_utime + usage.ru_stime


def run(bench):
    program = loads.compile_c(bench.work, "limit")
    written = Produce("limit", equal_batches(RECORDS_OF_16_KIB, bench.options.megabytes * 1_000_000))
    file = bench.work / "batches"
    with open(file, "wb") as batches:
        batches.writelines(written.requests)
    for product in bench.products:
        warm_up(product)
        loads.create_topic(product, written.topic, 1)
        broker_cpu_seconds(product, written)
    os.sync()
    load = Consume(written, BATCHES_PER_FETCH, CONSUME_PASSES)
    bench.note(f"consume, {len(load.requests)} requests a round")
    bench.rounds(lambda product, _: measure(product, program, file, load), warm_up=2)


def warm_up(product):
    """Many small requests, because a round has too few large ones to make the JVM compile their code."""
    written = Produce("limit-warm-up", equal_batches(1, WARM_UP_REQUESTS * RECORD_BYTES))
    loads.create_topic(product, written.topic, 1)
    # Each fetch has more than 64 KiB, so it goes out by sendfile like the measured ones.
    for load in written, Consume(written, BATCHES_PER_FETCH, passes=BATCHES_PER_FETCH):
        broker_cpu_seconds(product, load)


def measure(product, program, file, load):
    gigabytes = len(load.requests) * load.batch_bytes / loads.GB
    broker = broker_cpu_seconds(product, load) / gigabytes
    limit = limit_cpu_seconds(program, file, load) / gigabytes
    return {"consume, broker CPU s per GB": broker, "consume, the limit's CPU s per GB": limit, "consume, times the limit": broker / limit}
