package io.barnabas.tools.doctor.lag;

import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.clients.partition.PartitionTarget;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.fetch.CommittedFilter;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.tools.doctor.lag.Position.Content;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether a small lag has any records. Transaction markers and aborted records have offsets too, and a consumer that commits
 * after each record never commits past the last marker.
 */
final class MarkerProbe implements AutoCloseable {
    private static final int FETCH_BYTES = 64 * 1024;

    /** The partitions for which a sample has no time left are read in the next one. */
    private static final long BUDGET_MS = 500;

    private final Map<String, String> settings;
    private final int timeoutMs;
    private final Set<String> forbidden = new TreeSet<>();
    private final Map<TopicPartition, Position> probed = new HashMap<>();
    private Map<TopicPartition, Position> previous = Map.of();
    private Set<String> topics = Set.of();
    private LeaderClient client;

    MarkerProbe(Map<String, String> settings, int timeoutMs) {
        this.settings = settings;
        this.timeoutMs = timeoutMs;
    }

    /** The topics that the client may not read. */
    Set<String> forbidden() {
        return forbidden;
    }

    /** Sets the content of the positions whose commit has not moved since the last call, and of all in the first call. */
    void addContents(Map<TopicPartition, Position> positions, Map<String, Uuid> topicIds) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BUDGET_MS);
        for (Map.Entry<TopicPartition, Position> entry : positions.entrySet()) {
            TopicPartition partition = entry.getKey();
            Position now = entry.getValue();
            long offsets = now.stableEnd() - now.next();
            if (!now.hasCommit()
                    || offsets <= 0
                    || offsets > Position.MAX_MARKERS
                    || forbidden.contains(partition.topic())) {
                continue;
            }
            Position known = probed.get(partition);
            if (known != null
                    && known.content() != Content.UNKNOWN
                    && known.next() == now.next()
                    && (known.content() == Content.RECORDS || known.stableEnd() == now.stableEnd())) {
                entry.setValue(now.with(known.content()));
            } else if (previous.getOrDefault(partition, now).committed() == now.committed()
                    && System.nanoTime() - deadlineNs < 0) {
                entry.setValue(now.with(read(partition, now, topicIds)));
                probed.put(partition, entry.getValue());
            }
        }
        previous = positions;
    }

    private Content read(TopicPartition partition, Position position, Map<String, Uuid> topicIds)
            throws InterruptedException {
        if (!topics.contains(partition.topic())) {
            close();
            topics = topicIds.keySet();
            client = LeaderClient.factory(settings, "", topics).get();
        }
        long deadlineMs = client.nowMs() + timeoutMs;
        PartitionTarget target = PartitionTarget.committed(partition, topicIds.get(partition.topic()));
        try {
            for (long offset = position.next(); offset < position.stableEnd(); ) {
                PartitionData data =
                        client.awaitLeader(target, deadlineMs).fetch(offset, -1, FETCH_BYTES, 0, timeoutMs);
                if (!(data.records() instanceof MemoryRecords records) || records.validBytes() == 0) {
                    return Content.UNKNOWN;
                }
                CommittedFilter filter = new CommittedFilter(data.abortedTransactions());
                for (RecordBatch batch : records.batches()) {
                    if (filter.accepts(batch) && batch.count() > 0) {
                        return Content.RECORDS;
                    }
                    offset = batch.nextOffset();
                }
            }
            return Content.ONLY_MARKERS;
        } catch (ApiException e) {
            if (e.error() == Errors.TOPIC_AUTHORIZATION_FAILED) {
                forbidden.add(partition.topic());
            }
            return Content.UNKNOWN;
        }
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
