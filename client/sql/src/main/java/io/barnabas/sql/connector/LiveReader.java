package io.barnabas.sql.connector;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.eventtime.WatermarkGeneratorSupplier;
import org.apache.flink.api.common.functions.util.ListCollector;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.SourceOutput;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.source.reader.RecordEmitter;
import org.apache.flink.connector.base.source.reader.SingleThreadMultiplexSourceReaderBase;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplitState;
import org.apache.flink.core.io.InputStatus;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.table.data.RowData;
import org.apache.flink.util.clock.RelativeClock;
import org.apache.flink.util.clock.SystemClock;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Emits the rows and the watermarks of the partitions that a task reads. */
final class LiveReader
        extends SingleThreadMultiplexSourceReaderBase<
                ConsumerRecord<byte[], byte[]>, RowData, KafkaPartitionSplit, LiveReader.Partition> {
    private final WatermarkGeneratorSupplier<RowData> watermarks;
    private final Duration idleTimeout;
    private final Set<String> splitIds = new HashSet<>();
    /** Whether this task has waited long enough for partitions. A cluster can have more tasks than partitions. */
    private volatile boolean mayBeIdle;

    record Partition(KafkaPartitionSplitState offset, PartitionWatermarks time) {}

    LiveReader(
            Map<String, String> client,
            RecordReader rows,
            WatermarkGeneratorSupplier<RowData> watermarks,
            Duration idleTimeout,
            SourceReaderContext context) {
        super(() -> new PartitionFetcher(client), new Emitter(rows), new Configuration(), context);
        this.watermarks = watermarks;
        this.idleTimeout = idleTimeout;
        if (context.currentParallelism() > 1) {
            CompletableFuture.delayedExecutor(idleTimeout.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> {
                        mayBeIdle = true;
                        splitFetcherManager.getQueue().notifyAvailable();
                    });
        }
    }

    private static final class Emitter implements RecordEmitter<ConsumerRecord<byte[], byte[]>, RowData, Partition> {
        private final RecordReader reader;
        private final List<RowData> rows = new ArrayList<>();
        private final ListCollector<RowData> collector = new ListCollector<>(rows);

        Emitter(RecordReader reader) {
            this.reader = reader;
        }

        @Override
        public void emitRecord(
                ConsumerRecord<byte[], byte[]> record, SourceOutput<RowData> output, Partition partition) {
            if (record instanceof PartitionFetcher.Progress progress) {
                partition.time.onProgress(progress.isAtEnd, output);
                partition.offset.setCurrentOffset(progress.offset());
                return;
            }
            reader.deserialize(record, collector);
            for (RowData row : rows) {
                partition.time.onEvent(row, record.timestamp());
                output.collect(row, record.timestamp());
            }
            rows.clear();
            partition.offset.setCurrentOffset(record.offset() + 1);
        }
    }

    /** Flink assigns a new partition twice if two searches for partitions follow each other closely, as after an outage. */
    @Override
    public void addSplits(List<KafkaPartitionSplit> splits) {
        List<KafkaPartitionSplit> added = new ArrayList<>();
        for (KafkaPartitionSplit split : splits) {
            if (splitIds.add(split.splitId())) {
                added.add(split);
            }
        }
        super.addSplits(added);
    }

    @Override
    public InputStatus pollNext(ReaderOutput<RowData> output) throws Exception {
        if (mayBeIdle && getNumberOfCurrentlyAssignedSplits() == 0) {
            output.markIdle();
        }
        return super.pollNext(output);
    }

    @Override
    protected Partition initializedState(KafkaPartitionSplit split) {
        WatermarkGeneratorSupplier.Context generatorContext = new WatermarkGeneratorSupplier.Context() {
            @Override
            public MetricGroup getMetricGroup() {
                return context.metricGroup();
            }

            @Override
            public RelativeClock getInputActivityClock() {
                return SystemClock.getInstance();
            }
        };
        return new Partition(
                new KafkaPartitionSplitState(split),
                new PartitionWatermarks(
                        watermarks.createWatermarkGenerator(generatorContext),
                        idleTimeout,
                        TimedSplit.watermark(split),
                        InstantSource.system()));
    }

    @Override
    protected KafkaPartitionSplit toSplitType(String splitId, Partition partition) {
        return new TimedSplit(partition.offset.toKafkaPartitionSplit(), partition.time.watermark());
    }

    @Override
    protected void onSplitFinished(Map<String, Partition> finished) {
        // These partitions have no end.
    }
}
