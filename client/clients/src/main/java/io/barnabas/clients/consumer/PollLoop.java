package io.barnabas.clients.consumer;

import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.common.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Does the work of one poll: first the group, then the positions, then the records. */
final class PollLoop<K, V> {
    private final NetworkClient client;
    private final Metadata metadata;
    private final Waiter waiter;
    private final Subscriptions subscriptions;
    private final Positions positions;
    private final PositionUpdates updates;
    private final ConsumerCoordinator coordinator;
    private final Fetcher fetcher;
    private final RecordReader<K, V> reader;
    private final int maxRecords;

    /**
     * @param coordinator null without a group
     */
    PollLoop(
            ConsumerConfig config,
            NetworkClient client,
            Metadata metadata,
            Waiter waiter,
            Subscriptions subscriptions,
            Positions positions,
            PositionUpdates updates,
            ConsumerCoordinator coordinator,
            Fetcher fetcher,
            RecordReader<K, V> reader) {
        this.client = client;
        this.metadata = metadata;
        this.waiter = waiter;
        this.subscriptions = subscriptions;
        this.positions = positions;
        this.updates = updates;
        this.coordinator = coordinator;
        this.fetcher = fetcher;
        this.reader = reader;
        this.maxRecords = config.number(ConsumerConfig.MAX_POLL_RECORDS);
    }

    ConsumerRecords<K, V> poll(long timeoutMs) {
        if (subscriptions.isNone()) {
            throw new IllegalStateException("Consumer is not subscribed to any topics or assigned any partitions");
        }
        long deadlineMs = waiter.deadlineMs(timeoutMs);
        do {
            waiter.throwIfWaitMustEnd();
            if (coordinator != null) {
                coordinator.poll();
            }
            updates.poll();
            ConsumerRecords<K, V> records = collect();
            if (records.isEmpty()) {
                long retryMs = fetcher.sendFetches();
                client.poll(Math.min(retryMs, waitMs(deadlineMs)));
                records = collect();
            }
            if (!records.isEmpty()) {
                // Prefetch, so that the next response arrives while the caller processes these records.
                fetcher.sendFetches();
                client.poll(0);
                return records;
            }
        } while (client.nowMs() < deadlineMs);
        return ConsumerRecords.empty();
    }

    private long waitMs(long deadlineMs) {
        long leftMs = Math.max(0, deadlineMs - client.nowMs());
        if (positions.partitions().isEmpty() || positions.isWaiting()) {
            leftMs = Math.min(leftMs, waiter.roundMs());
        }
        return coordinator == null ? leftMs : Math.min(leftMs, coordinator.waitMs());
    }

    private ConsumerRecords<K, V> collect() {
        metadata.throwIfFatal();
        RuntimeException failure = fetcher.takeFailure();
        if (failure != null) {
            throw failure;
        }
        CompletedFetch fetch = fetcher.next();
        if (fetch == null) {
            return ConsumerRecords.empty();
        }
        Map<TopicPartition, List<ConsumerRecord<K, V>>> records = new LinkedHashMap<>();
        int left = maxRecords;
        for (; fetch != null && left > 0; fetch = fetcher.next()) {
            TopicPartition partition = fetch.partition();
            List<ConsumerRecord<K, V>> into = records.get(partition);
            boolean first = into == null;
            if (first) {
                into = new ArrayList<>();
            }
            try {
                left -= fetch.drainTo(left, reader, into);
            } catch (RuntimeException e) {
                if (records.isEmpty()) {
                    throw e;
                }
                // Records that were read are returned first. The next poll throws the failure again.
                break;
            }
            positions.advance(partition, fetch.nextOffset(), fetch.lastEpoch());
            if (first && !into.isEmpty()) {
                records.put(partition, into);
            }
        }
        return new ConsumerRecords<>(records);
    }
}
