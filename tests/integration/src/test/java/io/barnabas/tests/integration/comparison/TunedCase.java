package io.barnabas.tests.integration.comparison;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The settings and the load of one seed. Timing decides how a producer forms batches, so the limits allow every batch of ordinary
 * records, and a record that may be refused is sent alone. Sizes, waits and quotas fit the load, so that a case takes seconds.
 */
final class TunedCase {
    private static final int MB = 1 << 20;
    private static final long YEAR_MS = Duration.ofDays(365).toMillis();

    /** One record. Its value begins with random bytes, and the rest can be compressed. */
    record Item(int partition, long timestampMs, int bytes, int randomBytes) {}

    /** Records that are sent without a pause, and in one transaction if there are transactions. */
    record Burst(List<Item> items, boolean aborts) {}

    final Map<String, Object> producer = new TreeMap<>();
    final Map<String, Object> consumer = new TreeMap<>();
    final Map<String, Object> topic = new TreeMap<>();
    final Map<String, Integer> quotas = new TreeMap<>();
    final List<Burst> backlog = new ArrayList<>();
    final List<Burst> tail = new ArrayList<>();
    final long startMs = System.currentTimeMillis();
    final int partitions;
    final boolean isTransactional;
    /** Whether the second replicas are added only after the backlog is written. */
    final boolean addsReplicas;
    /** The rate of those quotas and throttles that are on. */
    final int bytesPerSecond;

    private final Choices choices;
    private final int recordBytes;
    private final int records;
    private final int batchLimitBytes;

    TunedCase(long seed) {
        choices = choicesOf(seed);
        partitions = choices.oneOf(1, 1, 2, 5);
        isTransactional = choices.percent(30);
        addsReplicas = choices.percent(30);
        recordBytes = choices.oneOf(50, 1_000, 10_000, 100_000);
        int batchBytes = choices.oneOf(0, 500, 4_000, 64_000, MB);
        int unitBytes = Math.max(batchBytes, recordBytes);
        records = Math.min(900, Math.min(2 * MB, 24 * unitBytes) / recordBytes);
        // A broker may store a compressed batch without compression.
        batchLimitBytes = Math.min(4 * unitBytes, records * recordBytes) + 1_000;
        // Apache's broker never returns a batch that is larger than a consumer's quota for the whole window.
        bytesPerSecond = Math.max(records * recordBytes / 2, batchLimitBytes + 10_000);
        drawProducer(batchBytes);
        drawTopic();
        drawConsumer();
        draw(quotas, 15, "producer_byte_rate", bytesPerSecond);
        draw(quotas, 15, "consumer_byte_rate", bytesPerSecond);
        draw(quotas, 10, "request_percentage", 10, 50);
        drawLoad();
    }

    /** The first numbers of {@code Random} are nearly the same for adjacent seeds. */
    private static Choices choicesOf(long seed) {
        return new Choices(new SplittableRandom(seed).nextLong());
    }

    static List<String> brokerSettings(long block) {
        Choices choices = choicesOf(~block);
        // There are few blocks, so the minimum and the selector take turns.
        int minBytes = List.of(1, 4 * MB, 20_000, 1, 4 * MB).get((int) (block % 5));
        List<String> settings = new ArrayList<>(List.of(
                "replica.fetch.min.bytes=" + minBytes,
                // With a minimum, each request with acks=all can take this long.
                "replica.fetch.wait.max.ms=" + (minBytes > 1 ? choices.oneOf(10, 30) : choices.oneOf(50, 300)),
                "replica.fetch.max.bytes=" + choices.oneOf(1, 30_000, 8 * MB),
                "replica.fetch.response.max.bytes=" + choices.oneOf(1, 100_000, 50 * MB),
                "replica.fetch.backoff.ms=" + choices.oneOf(10, 100),
                "replica.socket.receive.buffer.bytes=" + choices.oneOf(-1, 32_768, MB),
                "num.replica.fetchers=" + choices.oneOf(1, 4),
                "fetch.max.bytes=" + choices.oneOf(50_000, 100 * MB, 100 * MB),
                "max.incremental.fetch.session.cache.slots=" + choices.oneOf(0, 8, 10_000),
                "queued.max.requests=" + choices.oneOf(1, 5_000),
                "socket.send.buffer.bytes=" + choices.oneOf(-1, 32_768, MB),
                "socket.receive.buffer.bytes=" + choices.oneOf(-1, 32_768, MB),
                // By default, the load of ten seconds passes without a delay.
                "quota.window.num=2",
                "replication.quota.window.num=2"));
        if (block % 2 == 0) {
            settings.add("replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector");
        }
        return settings;
    }

    private void drawProducer(int batchBytes) {
        boolean isIdempotent = isTransactional || choices.percent(40);
        producer.put("enable.idempotence", isIdempotent);
        producer.put("acks", isIdempotent ? "all" : choices.oneOf("0", "1", "all"));
        producer.put("max.in.flight.requests.per.connection", choices.oneOf(1, 2, isIdempotent ? 5 : 100));
        producer.put("batch.size", batchBytes);
        producer.put("max.request.size", choices.oneOf(2 * batchLimitBytes, 20 * MB));
        draw(producer, 70, "linger.ms", 2, 50, 10_000);
        draw(producer, 70, "compression.type", "gzip", "snappy", "lz4", "zstd");
        draw(producer, 40, "send.buffer.bytes", -1, 16_384, MB);
    }

    private void drawTopic() {
        topic.put("retention.ms", -1);
        topic.put("min.insync.replicas", addsReplicas ? 1 : choices.between(1, 2));
        topic.put("max.message.bytes", choices.oneOf(batchLimitBytes, 20 * MB));
        draw(topic, 60, "segment.bytes", batchLimitBytes);
        draw(topic, 15, "segment.ms", 50);
        draw(topic, 20, "segment.index.bytes", 48, 1_000);
        draw(topic, 50, "index.interval.bytes", 0, 100, 10 * MB);
        draw(topic, 15, "flush.messages", 1, 100);
        draw(topic, 15, "preallocate", true);
        draw(topic, 50, "compression.type", "uncompressed", "gzip", "snappy", "lz4", "zstd");
        draw(topic, 30, "compression.gzip.level", 1, 9);
        draw(topic, 30, "compression.lz4.level", 1, 12);
        draw(topic, 30, "compression.zstd.level", -5, 9);
        draw(topic, 30, "message.timestamp.type", "LogAppendTime");
        draw(topic, 50, "message.timestamp.before.max.ms", YEAR_MS);
        draw(topic, 50, "message.timestamp.after.max.ms", 60_000);
        if (addsReplicas) {
            draw(topic, 40, "leader.replication.throttled.replicas", "*");
            draw(topic, 40, "follower.replication.throttled.replicas", "*");
        }
    }

    private void drawConsumer() {
        int minBytes = choices.oneOf(0, 1, 3 * recordBytes, 2 * MB, 64 * MB);
        consumer.put("fetch.min.bytes", minBytes);
        // In the active segment, each fetch from Apache's broker can take this long.
        int waitForMinimumMs = topic.containsKey("segment.bytes") ? 250 : 20;
        consumer.put("fetch.max.wait.ms", choices.percent(15) ? 0 : minBytes > 1 ? waitForMinimumMs : 1_000);
        draw(consumer, 80, "max.partition.fetch.bytes", 1, batchLimitBytes / 2, 16 * MB);
        draw(consumer, 40, "fetch.max.bytes", 0, batchLimitBytes, Integer.MAX_VALUE);
        draw(consumer, 60, "max.poll.records", 7, 100_000);
        draw(consumer, 40, "receive.buffer.bytes", -1, 16_384, MB);
        draw(consumer, 50, "isolation.level", "read_committed");
        draw(consumer, 50, "client.rack", "rack-2");
    }

    @SafeVarargs
    private <T> void draw(Map<String, T> settings, int percent, String name, T... values) {
        if (choices.percent(percent)) {
            settings.put(name, values[choices.between(0, values.length - 1)]);
        }
    }

    private void drawLoad() {
        int maxAgeMs = choices.oneOf(1, 1_000, Integer.MAX_VALUE);
        for (int i = 0; i < 3; i++) {
            backlog.add(burst(records / 3, maxAgeMs, isTransactional && choices.percent(30)));
        }
        tail.add(burst(choices.between(1, 8), maxAgeMs, isTransactional && choices.percent(30)));
        // With acks=0, a refusal closes the connection, and timing decides which further records are lost.
        if (!producer.get("acks").equals("0")) {
            Item large = new Item(0, startMs - 1, batchLimitBytes, batchLimitBytes);
            Item old = new Item(0, startMs - 2 * YEAR_MS, 1, 1);
            Item future = new Item(0, startMs + YEAR_MS, 1, 1);
            tail.add(new Burst(List.of(choices.oneOf(large, old, future)), false));
        }
        // Each partition ends with a visible record, so that the consumer passes all records that it must not get.
        tail.add(burst(partitions, maxAgeMs, false));
    }

    private Burst burst(int count, int maxAgeMs, boolean aborts) {
        List<Item> items = IntStream.range(0, count)
                .mapToObj(i -> new Item(
                        i % partitions, startMs - choices.between(1, maxAgeMs), recordBytes, recordBytes * 3 / 4))
                .toList();
        return new Burst(items, aborts);
    }

    @Override
    public String toString() {
        return "  %d records of %d bytes, %d partitions, transactions: %b, adds replicas: %b"
                        .formatted(records, recordBytes, partitions, isTransactional, addsReplicas)
                + "\n  producer %s\n  consumer %s\n  topic %s\n  quotas %s"
                        .formatted(producer, consumer, topic, quotas);
    }
}
