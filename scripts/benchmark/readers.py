"""Two more loads for limit.py's client and a warm broker: reading over TLS, and many consumers at the end of a log."""

import contextlib
import os
import shutil
import ssl
from pathlib import Path
from typing import Any

import limit
import loads
import tls

CONSUMERS = 50
TAIL_RECORDS = 600
TLS_PASSES = 2
TLS_RECORD_BYTES = 16_384


def cipher_seconds_per_gigabyte() -> float:
    """OpenSSL's time for the cipher that both brokers choose. The last field of its report is in bytes per CPU second."""
    _, report = loads.timed(["openssl", "speed", "-mr", "-seconds", "1", "-bytes", str(TLS_RECORD_BYTES), "-evp", "aes-256-gcm"])
    return float(loads.GB / float(report.rpartition(":")[2]))


def over_tls(listener: Any, program: Path, file: Path, load: Any) -> dict[str, float]:
    # The broker has a certificate that this run has made.
    client = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    client.check_hostname, client.verify_mode = False, ssl.CERT_NONE
    gigabytes = len(load.requests) * load.batch_bytes / loads.GB
    broker = limit.broker_cpu_seconds(listener, load, client.wrap_socket) / gigabytes
    least = limit.limit_cpu_seconds(program, file, load, "copy") / gigabytes + cipher_seconds_per_gigabyte()
    return {"consume over TLS, broker CPU s per GB": broker, "consume over TLS, the limit's CPU s per GB": least,
            "consume over TLS, times the limit": broker / least}


def at_the_end(product: Any, topic: str) -> dict[str, float]:
    """All consumers wait in a fetch while one record is produced, and then ask for the next one."""
    written = limit.Produce(topic, [limit.record_batch(1)] * TAIL_RECORDS)
    read = limit.Consume(written, batches=1, passes=1)
    acknowledgement, response = (memoryview(bytearray(load.response_bytes)) for load in (written, read))
    loads.create_topic(product, topic, 1)
    with contextlib.ExitStack() as connections:
        producer, *consumers = (connections.enter_context(limit.connect(("127.0.0.1", product.port))) for _ in range(CONSUMERS + 1))
        before = limit.cpu_clock(product)
        for produce, fetch in zip(written.requests, read.requests, strict=True):
            for consumer in consumers:
                consumer.sendall(fetch)
            producer.sendall(produce)
            limit.receive(producer, written, acknowledgement)
            for consumer in consumers:
                limit.receive(consumer, read, response)
        seconds = limit.cpu_clock(product) - before
    return {f"{CONSUMERS} consumers at the end of a log, broker CPU µs per fetch": seconds / (CONSUMERS * TAIL_RECORDS) * 1e6}


def run(bench: Any) -> None:
    if not shutil.which("openssl"):
        raise loads.Skipped("its loads, because openssl is not on the PATH")
    program, key_store = loads.compile_c(bench.work, "limit"), tls.make_key_store(bench.work)
    written = limit.Produce("readers", limit.equal_batches(limit.RECORDS_OF_16_KIB, bench.options.megabytes * 1_000_000))
    file = bench.work / "batches"
    file.write_bytes(b"".join(written.requests))
    listeners = {product.name: tls.TlsListener(product, key_store) for product in bench.products}
    for product in bench.products:
        listeners[product.name].start(bench.zookeeper, [])
        loads.create_topic(product, written.topic, 1)
        limit.broker_cpu_seconds(product, written)
    os.sync()
    bench.note(f"{CONSUMERS} consumers at the end of a log")
    bench.rounds(lambda product, number: at_the_end(product, f"end-{number}"), warm_up=3)
    bench.note("consume over TLS")
    load = limit.Consume(written, limit.BATCHES_PER_FETCH, TLS_PASSES)
    bench.rounds(lambda product, _: over_tls(listeners[product.name], program, file, load), warm_up=3)
