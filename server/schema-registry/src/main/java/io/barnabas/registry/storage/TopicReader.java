package io.barnabas.registry.storage;

import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.clients.partition.PartitionLeader;
import io.barnabas.clients.partition.PartitionTarget;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the topic on a thread of its own, as long as the registry runs. */
final class TopicReader implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(TopicReader.class);
    private static final int NO_EPOCH = -1;
    private static final int MAX_WAIT_MS = 10_000;
    private static final int RESPONSE_TIMEOUT_MS = 30_000;
    private static final int MAX_BYTES = 4 * 1024 * 1024;
    private static final long RETRY_BACKOFF_MS = 100;

    private final TopicPartition partition;
    private final LeaderClient client;
    private final ReadPosition position;
    private final Topic.Listener listener;
    private final LogLimit logLimit = new LogLimit(Time.SYSTEM);
    private boolean isAtEnd;
    private volatile boolean closed;

    TopicReader(TopicPartition partition, LeaderClient client, ReadPosition position, Topic.Listener listener) {
        this.partition = partition;
        this.client = client;
        this.position = position;
        this.listener = listener;
    }

    /** Ends the thread soon. */
    void close() {
        closed = true;
    }

    @Override
    public void run() {
        listener.onBeginning();
        while (!closed) {
            try {
                fetch();
            } catch (ApiException e) {
                if (e.error() != Errors.NETWORK_EXCEPTION && !closed) {
                    logFailure(e.error());
                }
                Sleep.unlessInterrupted(RETRY_BACKOFF_MS);
            } catch (InterruptedException e) {
                break;
            }
        }
        client.close();
    }

    private void logFailure(Errors reason) {
        String end = logLimit.admit();
        if (end != null) {
            LOG.warn("Could not read {} ({}). Trying again.{}", partition, reason, end);
        }
    }

    private void fetch() throws InterruptedException {
        PartitionData data = awaitLeader()
                .fetch(position.offset(), NO_EPOCH, MAX_BYTES, isAtEnd ? MAX_WAIT_MS : 0, RESPONSE_TIMEOUT_MS);
        if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
            beginAgain();
        } else {
            onData(data);
        }
    }

    private PartitionLeader awaitLeader() throws InterruptedException {
        return client.awaitLeader(PartitionTarget.byName(partition), client.nowMs() + RESPONSE_TIMEOUT_MS);
    }

    private void beginAgain() throws InterruptedException {
        long offset = position.offset();
        long beginning = awaitLeader().offset(OffsetSpec.EARLIEST, RESPONSE_TIMEOUT_MS);
        if (offset > 0) {
            LOG.error(
                    "{} has no offset {} any more: it lost records or was created again. Reading it from its beginning.",
                    partition,
                    offset);
        }
        listener.onBeginning();
        position.reset(beginning);
    }

    private void onData(PartitionData data) {
        if (data.records() instanceof MemoryRecords records) {
            for (RecordBatch batch : records.batches()) {
                List<Change> changes = changes(batch, position.offset());
                listener.onRecords(changes);
                position.onBatch(batch, changes);
            }
        }
        isAtEnd = position.offset() >= data.highWatermark();
        if (isAtEnd) {
            listener.onEnd();
        }
    }

    private static List<Change> changes(RecordBatch batch, long fromOffset) {
        List<Change> changes = new ArrayList<>();
        if (!batch.isControlBatch()) {
            for (Record record : batch) {
                if (record.offset() >= fromOffset && record.hasKey()) {
                    changes.add(new Change(bytes(record.key()), record.hasValue() ? bytes(record.value()) : null));
                }
            }
        }
        return changes;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
