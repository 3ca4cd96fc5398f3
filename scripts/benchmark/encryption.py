"""An encrypted topic beside a plain one on the same broker of ours."""

import statistics

import loads

RECORD_BYTES = 1024
PRODUCE = f"warm producer, acks=all {RECORD_BYTES} B, broker CPU s per GB"
CONSUME = f"consume {RECORD_BYTES} B, broker CPU s per GB"


def run(bench):
    product = bench.products[0]
    key_file = product.work / "master.key"
    loads.timed([product.home / "bin/kafka-encryption.sh", "--create-key-file", key_file])
    product.write_properties(bench.zookeeper, extra=f"barnabas.encryption.key.file={key_file}\n")
    product.start()
    measure(bench, product)


def measure(bench, product):
    for topic, setting in (("plain", "false"), ("encrypted", "true")):
        loads.timed(product.topics_command("--create", "--topic", topic, "--partitions", "4",
                                           "--config", f"barnabas.encryption={setting}"))
    records = bench.options.megabytes * 1_000_000 // RECORD_BYTES
    bench.note(f"plain and encrypted: produce and consume {RECORD_BYTES} B, {records} records a round")
    with loads.WarmProducer(bench.loader) as producer:
        in_turns(bench, product, lambda topic: producer.produce(product, topic, RECORD_BYTES, records), producer.WARM_UP_ROUNDS)
    in_turns(bench, product, lambda topic: loads.consume(product, bench.loader, topic, RECORD_BYTES, records), 1)
    if not any((product.work / "data").glob("encrypted-*/encryption.key")):
        raise RuntimeError("the broker has not encrypted the topic")

    def median(topic, figure):
        return statistics.median(bench.result["figures"][f"{topic}: {figure}"][product.name])

    bench.record(product, {
        "encrypted: produce, times the CPU of plain": median("encrypted", PRODUCE) / median("plain", PRODUCE),
        "encrypted: consume, CPU s per GB more than plain": median("encrypted", CONSUME) - median("plain", CONSUME)})


def in_turns(bench, product, load, warm_up):
    for number in range(warm_up + bench.options.rounds):
        for topic in ("plain", "encrypted") if number % 2 == 0 else ("encrypted", "plain"):
            figures = load(topic)
            if number >= warm_up:
                bench.record(product, {f"{topic}: {name}": value for name, value in figures.items()})
