package io.barnabas.simulation.invariant;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.message.ShareSnapshotKey;
import io.barnabas.common.message.ShareSnapshotValue;
import io.barnabas.common.message.ShareUpdateKey;
import io.barnabas.common.message.ShareUpdateValue;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.share.rules.delivery.AcknowledgeType;
import io.barnabas.feature.share.rules.state.DeliveryState;
import io.barnabas.feature.share.rules.state.ShareRecords;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.simulation.broker.Codec;
import io.barnabas.simulation.client.ShareWitness;
import io.barnabas.simulation.client.TransactionWitness;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.Frame;
import io.barnabas.simulation.world.SimConnection;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The rules of a share group. It sees deliveries as they leave the brokers, because a response that is lost counts too. It sees the
 * outcome of each record in the committed part of {@code __share_group_state}. Each method that can fail names its rule.
 */
public final class ShareGroup extends Invariant implements ShareWitness {
    public static final int LOCK_MS = 1_500;
    public static final int MAX_DELIVERIES = 4;

    /** If this topic exists, it takes the dead letters of the group. */
    public static final String DEAD_LETTERS = "dlq.workers";

    private final RecordSerde serde = new RecordSerde(ShareRecords::newKey, ShareRecords::newValue);
    private final EventQueue queue;
    private final String topic;
    private final boolean committedOnly;
    private final Map<Item, Fate> fates = new HashMap<>();
    private final Map<TopicPartition, Long> startOffsets = new HashMap<>();

    /** What has happened to one offset. */
    private static final class Fate {
        /** By broker. A leader that was replaced may not know it yet. */
        private final Map<Integer, Lock> locks = new TreeMap<>();

        private final Set<AcknowledgeType> sent = EnumSet.noneOf(AcknowledgeType.class);
        private int deliveries;
        private boolean stored;
        private boolean confirmed;
        private boolean hasDeadLetter;

        /** The member whose accept or reject was confirmed while its lock was certain. */
        private String finishedBy;
    }

    /** @param untilMs the broker must keep it at least until then */
    private record Lock(SimConnection connection, long brokerEpoch, int leaderEpoch, long untilMs) {
        boolean isOf(String member) {
            return connection.client().toString().equals(member);
        }
    }

    /** @param committedOnly whether the group reads with read_committed from the beginning. Otherwise it starts at the end */
    ShareGroup(Histories histories, EventQueue queue, String topic, boolean committedOnly) {
        super(histories);
        this.queue = queue;
        this.topic = topic;
        this.committedOnly = committedOnly;
    }

    private Fate fate(Item item) {
        return fates.computeIfAbsent(item, key -> new Fate());
    }

    private void require(String rule, boolean holds, Item item, String otherwise) {
        if (!holds && histories.forgiven() == 0) {
            queue.fail(new InvariantViolation(rule, item + " " + otherwise));
        }
    }

    /** A broker sends a response. */
    public void onResponse(SimConnection connection, Frame frame) {
        if (frame.apiKey() != ApiKeys.SHARE_FETCH.id) {
            return;
        }
        var response = (ShareFetchResponseData) Codec.decodeResponse(frame.apiKey(), frame.version(), frame.body());
        response.responses().forEach(each -> each.partitions().forEach(data -> {
            TopicPartition partition = new TopicPartition(topic, data.partitionIndex());
            for (var range : data.acquiredRecords()) {
                queue.note(connection.client() + " acquires " + partition + "@" + range.firstOffset() + ".."
                        + range.lastOffset() + " on broker " + connection.serverNode() + ", delivery "
                        + range.deliveryCount());
                for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                    onAcquired(new Item(partition, offset), connection, range.deliveryCount());
                }
            }
        }));
    }

    private void onAcquired(Item item, SimConnection connection, int count) {
        Fate fate = fate(item);
        int broker = connection.serverNode();
        int leaderEpoch = histories.ledEpoch(broker, item.partition());
        Lock lock = new Lock(connection, brokerEpoch(connection), leaderEpoch, queue.nowMs() + LOCK_MS - 1);
        Lock former = fate.locks.put(broker, lock);
        require("OneLockPerRecord", !isCertain(item, former), item, "is acquired in spite of " + former);
        require("DeliveriesAreLimited", count >= 1 && count <= MAX_DELIVERIES, item, "has delivery " + count);
        boolean current = histories.of(item.partition()).state.leaderAndIsr().leaderEpoch() == leaderEpoch;
        require("ConfirmedIsFinal", !fate.confirmed || !current, item, "is acquired after its end was confirmed");
        fate.deliveries = Math.max(fate.deliveries, count);
    }

    private long brokerEpoch(SimConnection connection) {
        return histories.brokers().get(connection.serverNode()).brokerEpoch();
    }

    /**
     * A lock also ends with its connection, and may end with the leader epoch. A broker whose registration has ended
     * stops leading, even if it gets the same leader epoch back.
     */
    private boolean isCertain(Item item, Lock lock) {
        return lock != null
                && queue.nowMs() < lock.untilMs
                && lock.connection.isOpen()
                && brokerEpoch(lock.connection) == lock.brokerEpoch
                && histories.ledEpoch(lock.connection.serverNode(), item.partition()) == lock.leaderEpoch;
    }

    @Override
    public void onDelivered(TopicPartition partition, RecordBatch batch) {
        PartitionHistory history = histories.of(partition);
        Item item = new Item(partition, batch.baseOffset());
        StoredBatch known = history.committedAt(batch.baseOffset());
        require("SharesOnlyCommitted", known != null && known.view().crc() == batch.crc(), item, "is not committed");
        boolean visible =
                !batch.isControlBatch() && (!committedOnly || Boolean.TRUE.equals(history.transactions.outcome(batch)));
        require("SharesOnlyCommitted", visible, item, "is a marker, or its transaction is not committed");
    }

    @Override
    public Consumer<TopicPartition> onAcknowledging(String member, int broker, Map<Item, AcknowledgeType> verdicts) {
        Map<Item, Lock> own = new HashMap<>();
        verdicts.forEach((item, type) -> {
            Fate fate = fate(item);
            fate.sent.add(type);
            Lock lock = fate.locks.get(broker);
            if (lock != null && lock.isOf(member)) {
                own.put(item, type == AcknowledgeType.RENEW ? lock : fate.locks.remove(broker));
            }
        });
        long sentMs = queue.nowMs();
        return partition -> verdicts.forEach((item, type) -> {
            if (!item.partition().equals(partition)) {
                return;
            }
            Lock lock = own.get(item);
            if (type == AcknowledgeType.ACCEPT || type == AcknowledgeType.REJECT) {
                onConfirmed(item, member, isCertain(item, lock));
            } else if (type == AcknowledgeType.RENEW && isCertain(item, lock)) {
                Lock renewed = new Lock(lock.connection, lock.brokerEpoch, lock.leaderEpoch, sentMs + LOCK_MS - 1);
                fate(item).locks.replace(broker, lock, renewed);
            }
        });
    }

    /** As in Apache Kafka, a member that has lost its lock gets no error if the start offset has passed the record. */
    private void onConfirmed(Item item, String member, boolean wasLocked) {
        Fate fate = fate(item);
        fate.confirmed = true;
        require("ConfirmedMeansStored", fate.stored, item, "is confirmed to " + member + ", but not stored as done");
        if (wasLocked) {
            require(
                    "ConfirmedIsFinal",
                    fate.finishedBy == null,
                    item,
                    "is confirmed to " + fate.finishedBy + " and " + member);
            fate.finishedBy = member;
        }
    }

    @Override
    public void onClosing(String member, int broker) {
        fates.values()
                .forEach(fate -> fate.locks.computeIfPresent(broker, (id, lock) -> lock.isOf(member) ? null : lock));
    }

    @Override
    void onCommitted(PartitionHistory history, StoredBatch batch) {
        if (history.partition.topic().equals(InternalTopics.SHARE_GROUP_STATE)) {
            onState(batch);
        } else if (history.partition.topic().equals(DEAD_LETTERS)) {
            batch.view().forEach(this::onDeadLetter);
        }
    }

    private void onDeadLetter(Record letter) {
        Map<String, String> headers = new HashMap<>();
        for (Header header : letter.headers()) {
            headers.put(header.key(), new String(header.value(), StandardCharsets.UTF_8));
        }
        Item item = new Item(
                new TopicPartition(topic, Integer.parseInt(headers.get("__dlq.errors.partition"))),
                Long.parseLong(headers.get("__dlq.errors.offset")));
        Fate fate = fate(item);
        fate.hasDeadLetter = true;
        require(
                "DeadLettersAreWritten",
                fate.stored && isGivenUp(fate),
                item,
                "has a dead letter, but is not given up");
        require("DeadLettersAreWritten", headers.containsKey(TransactionWitness.NAME), item, "has lost its header");
    }

    private void onState(StoredBatch batch) {
        for (Record bytes : batch.view()) {
            CoordinatorRecord record = serde.read(bytes.key(), bytes.value());
            if (record.key() instanceof ShareSnapshotKey key && record.value() instanceof ShareSnapshotValue value) {
                TopicPartition partition = new TopicPartition(topic, key.partition());
                onStartOffset(partition, value.startOffset());
                value.stateBatches()
                        .forEach(each ->
                                onStored(partition, each.firstOffset(), each.lastOffset(), each.deliveryState()));
            } else if (record.key() instanceof ShareUpdateKey key && record.value() instanceof ShareUpdateValue value) {
                TopicPartition partition = new TopicPartition(topic, key.partition());
                onStartOffset(partition, value.startOffset());
                value.stateBatches()
                        .forEach(each ->
                                onStored(partition, each.firstOffset(), each.lastOffset(), each.deliveryState()));
            }
        }
    }

    private void onStartOffset(TopicPartition partition, long startOffset) {
        if (startOffset < 0) {
            return;
        }
        long before = startOffsets.getOrDefault(partition, committedOnly ? 0 : startOffset);
        startOffsets.put(partition, Math.max(before, startOffset));
        for (long offset = before; offset < startOffset; offset++) {
            Item item = new Item(partition, offset);
            onDone(
                    item,
                    fate(item).sent.contains(AcknowledgeType.ACCEPT)
                            ? DeliveryState.ACKNOWLEDGED
                            : DeliveryState.ARCHIVED);
        }
    }

    private void onStored(TopicPartition partition, long first, long last, byte stateId) {
        DeliveryState state = DeliveryState.forId(stateId);
        for (long offset = first; offset <= last && state != DeliveryState.AVAILABLE; offset++) {
            onDone(new Item(partition, offset), state);
        }
    }

    private void onDone(Item item, DeliveryState state) {
        Fate fate = fate(item);
        fate.stored = true;
        if (isHidden(item)) {
            return;
        }
        boolean hasReason =
                state == DeliveryState.ACKNOWLEDGED ? fate.sent.contains(AcknowledgeType.ACCEPT) : isGivenUp(fate);
        require(
                "NoRecordIsDropped",
                hasReason,
                item,
                "is " + state + " after " + fate.deliveries + " deliveries and " + fate.sent);
        boolean needsLetter =
                state == DeliveryState.ARCHIVED && histories.topics().containsKey(DEAD_LETTERS);
        require("DeadLettersAreWritten", fate.hasDeadLetter || !needsLetter, item, "is archived without a dead letter");
    }

    private static boolean isGivenUp(Fate fate) {
        return fate.sent.contains(AcknowledgeType.REJECT) || fate.deliveries == MAX_DELIVERIES;
    }

    /** Whether the offset has a marker, or an aborted record that the group must not get. */
    private boolean isHidden(Item item) {
        PartitionHistory history = histories.of(item.partition());
        for (long offset = item.offset(); offset >= 0 && offset < history.committedEnd(); offset--) {
            StoredBatch batch = history.committedAt(offset);
            if (batch != null) {
                return batch.view().isControlBatch()
                        || committedOnly && Boolean.FALSE.equals(history.transactions.outcome(batch.view()));
            }
        }
        return false;
    }

    /** Describes the partitions in which not all records are acknowledged or archived. */
    public List<String> unfinished(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .filter(partition -> startOffsets.getOrDefault(partition, -1L) < histories.committedEnd(partition))
                .map(partition -> "the share group has done " + partition + " up to " + startOffsets.get(partition)
                        + " of " + histories.committedEnd(partition))
                .toList();
    }
}
