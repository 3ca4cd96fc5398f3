package io.barnabas.tools.console;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.RecordMetadata;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Makes the console producer's batches larger once it is clear that the input is large and the cluster is fast. That halves the brokers'
 * CPU time. Small input keeps the small batches, which spread over more partitions. So does a slow network, on which large requests would
 * time out.
 */
final class BatchGrowth {
    private static final int MAX_BATCH_BYTES = 256 << 10;
    /** At this rate, five requests with large batches take half of the default request timeout. */
    private static final int BYTES_PER_SECOND = 2 << 20;
    /** A batch must fit into a segment and the topic's limit for batches, also if the broker compresses it and it grows. */
    private static final int MARGIN = 2;

    private final String topic;
    private final Map<String, String> settings;
    /** The producer's thread counts the stored bytes of each second. */
    private long secondStartNs = System.nanoTime();

    private long storedBytes;
    private volatile boolean isFast;
    private boolean isDecided;

    /** @param settings those of the producer, or null if the user has chosen a batch size */
    BatchGrowth(String topic, Map<String, String> settings) {
        this.topic = topic;
        this.settings = settings;
        this.isDecided = settings == null;
    }

    /** Called on the producer's thread. */
    void onStored(RecordMetadata record) {
        if (isFast) {
            return;
        }
        storedBytes += Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
        if (storedBytes >= BYTES_PER_SECOND) {
            long nowNs = System.nanoTime();
            isFast = nowNs - secondStartNs <= TimeUnit.SECONDS.toNanos(1);
            secondStartNs = nowNs;
            storedBytes = 0;
        }
    }

    /** Called on the thread that sends. */
    void beforeSend(Producer<?, ?> producer) throws InterruptedException {
        if (isDecided || !isFast) {
            return;
        }
        isDecided = true;
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = Admin.create(settings)) {
            Config config =
                    admin.describeConfigs(List.of(resource)).get(resource).get();
            long limit = Math.min(
                    Long.parseLong(CopyTarget.setting(config, "max.message.bytes", "0")),
                    Long.parseLong(CopyTarget.setting(config, "segment.bytes", "0")));
            producer.raiseBatchSize(
                    (int) Math.min(MAX_BATCH_BYTES, limit / MARGIN),
                    producer.partitionsFor(topic).size());
        } catch (ExecutionException e) {
            // The user may lack DescribeConfigs. The small batches are only slower.
        }
    }
}
