package io.barnabas.sql.connector;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.connector.base.source.reader.RecordsBySplits;
import org.apache.flink.connector.base.source.reader.RecordsWithSplitIds;
import org.apache.flink.connector.base.source.reader.splitreader.SplitReader;
import org.apache.flink.connector.base.source.reader.splitreader.SplitsChange;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Fetches the records of partitions, and reports between them whether a partition is read to its end. Flink's own reader does not
 * distinguish an idle partition from an unreachable broker.
 */
final class PartitionFetcher implements SplitReader<ConsumerRecord<byte[], byte[]>, KafkaPartitionSplit> {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration REPORT_EVERY = Duration.ofMillis(200);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Admin admin;
    private final Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();

    /** The high watermarks, because the records behind an open transaction are still to come. Null between requests. */
    private CompletableFuture<Map<TopicPartition, ListOffsetsResultInfo>> ends;

    private long requestedNanos = System.nanoTime() - REPORT_EVERY.toNanos();

    /** A report that follows all records before its offset. There is none while a broker does not respond. */
    static final class Progress extends ConsumerRecord<byte[], byte[]> {
        final boolean isAtEnd;

        Progress(TopicPartition partition, long position, long end) {
            super(partition.topic(), partition.partition(), position, null, null);
            isAtEnd = position >= end;
        }
    }

    PartitionFetcher(Map<String, String> client) {
        consumer = new KafkaConsumer<>(new HashMap<>(client), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        admin = Admin.create(new HashMap<>(client));
    }

    @Override
    public RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>> fetch() {
        RecordsBySplits.Builder<ConsumerRecord<byte[], byte[]>> batch = new RecordsBySplits.Builder<>();
        try {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            for (TopicPartition partition : records.partitions()) {
                // The builder adds to the list that it gets.
                batch.addAll(KafkaPartitionSplit.toSplitId(partition), new ArrayList<>(records.records(partition)));
            }
            addProgress(batch);
        } catch (WakeupException | TimeoutException e) {
            // Flink has other work for this thread, or a position is not known yet. The next call goes on.
        }
        return batch.build();
    }

    private void addProgress(RecordsBySplits.Builder<ConsumerRecord<byte[], byte[]>> batch) {
        if (ends != null && ends.isDone()) {
            Map<TopicPartition, ListOffsetsResultInfo> reported = ends.join();
            ends = null;
            reported.forEach((partition, end) -> batch.add(
                    KafkaPartitionSplit.toSplitId(partition),
                    new Progress(partition, consumer.position(partition, Duration.ZERO), end.offset())));
        }
        if (ends == null && System.nanoTime() - requestedNanos >= REPORT_EVERY.toNanos()) {
            requestedNanos = System.nanoTime();
            // The consumer meets the same errors, and throws those that a retry does not help.
            ends = admin.listOffsets(Map.copyOf(partitions))
                    .all()
                    .toCompletionStage()
                    .exceptionally(failure -> Map.of())
                    .toCompletableFuture();
        }
    }

    @Override
    public void handleSplitsChanges(SplitsChange<KafkaPartitionSplit> added) {
        added.splits().forEach(split -> partitions.put(split.getTopicPartition(), OffsetSpec.latest()));
        consumer.assign(partitions.keySet());
        for (KafkaPartitionSplit split : added.splits()) {
            if (split.getStartingOffset() == KafkaPartitionSplit.EARLIEST_OFFSET) {
                consumer.seekToBeginning(List.of(split.getTopicPartition()));
            } else {
                consumer.seek(split.getTopicPartition(), split.getStartingOffset());
            }
        }
    }

    @Override
    public void wakeUp() {
        consumer.wakeup();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        consumer.close();
    }
}
