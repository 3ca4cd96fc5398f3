package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DeleteRecordsRequestData;
import io.barnabas.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import io.barnabas.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.simulation.world.SimNetwork;
import java.util.ArrayList;
import java.util.List;

/**
 * The client of old records. It looks up an offset in a tiered partition, reads from there for a moment, and begins again. It also deletes
 * records, and moves replicas between directories.
 */
public final class SimHistorian extends SimClient {
    public static final long EARLIEST = -2;
    public static final long EARLIEST_LOCAL = -4;
    public static final long LATEST_TIERED = -5;

    private static final int LIST_VERSION = 9;
    private static final int DELETE_VERSION = 2;
    private static final int MAX_READ_MS = 2_500;
    private static final long BACKOFF_MS = 200;

    private final TopicPartition partition;
    private final Witnesses witnesses;
    private final TierWitness witness;
    private final List<Long> timestamps = new ArrayList<>();
    private SimReader reader;
    private long knownEnd;
    private int visit;
    private boolean atRest;

    public SimHistorian(
            SimNetwork network,
            int node,
            List<Integer> brokers,
            TopicPartition partition,
            Witnesses witnesses,
            TierWitness witness) {
        super(network, "historian of " + partition, node, brokers);
        this.partition = partition;
        this.witnesses = witnesses;
        this.witness = witness;
    }

    public TopicPartition partition() {
        return partition;
    }

    /** Begins the next visit. */
    public void next() {
        int current = ++visit;
        if (reader != null) {
            reader.stop();
            reader = null;
        }
        later(BACKOFF_MS, () -> refreshMetadata(List.of(partition.topic()), () -> list(current)));
    }

    /** Reads the partition from its start to its end, once. */
    public void readAll() {
        atRest = true;
        next();
    }

    /** How far it has read in this visit; -1 during a lookup. */
    public long position() {
        return reader == null ? -1 : reader.position();
    }

    /** Deletes some of the records that it has read. */
    public void deleteRecords() {
        Leader leader = leader(partition);
        if (leader == null) {
            return;
        }
        long offset = queue.random().nextLong(knownEnd + 1);
        queue.note(name + " deletes the records below " + offset);
        witness.onDeleting(partition, offset);
        DeleteRecordsTopic topic = new DeleteRecordsTopic().setName(partition.topic());
        topic.partitions()
                .add(new DeleteRecordsPartition()
                        .setPartitionIndex(partition.partition())
                        .setOffset(offset));
        DeleteRecordsRequestData request = new DeleteRecordsRequestData().setTimeoutMs(TIMEOUT_MS / 6);
        request.topics().add(topic);
        send(leader.brokerId(), request, DELETE_VERSION, response -> {}, () -> {});
    }

    /** Moves a random broker's replica to a random directory. */
    public void moveToDirectory() {
        moveToDirectory(anyBroker(), partition, "/d" + queue.random().nextInt(2));
    }

    private long anyTimestamp() {
        return switch (queue.random().nextInt(6)) {
            case 0 -> EARLIEST_LOCAL;
            case 1 -> LATEST_TIERED;
            case 2, 3 -> EARLIEST;
            default ->
                timestamps.isEmpty()
                        ? 0
                        : timestamps.get(queue.random().nextInt(timestamps.size()))
                                + queue.random().nextInt(2);
        };
    }

    private void list(int ofVisit) {
        Leader leader = leader(partition);
        if (leader == null) {
            read(ofVisit, -1);
            return;
        }
        long timestamp = atRest ? EARLIEST : anyTimestamp();
        long endBefore = knownEnd;
        ListOffsetsTopic topic = new ListOffsetsTopic().setName(partition.topic());
        topic.partitions()
                .add(new ListOffsetsPartition()
                        .setPartitionIndex(partition.partition())
                        .setCurrentLeaderEpoch(leader.epoch())
                        .setTimestamp(timestamp));
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(-1);
        request.topics().add(topic);
        this.<ListOffsetsResponseData>send(
                leader.brokerId(),
                request,
                LIST_VERSION,
                response -> {
                    var found = response.topics().get(0).partitions().get(0);
                    boolean failed = found.errorCode() != Errors.NONE.code();
                    if (!failed) {
                        witness.onListed(partition, timestamp, found.offset(), endBefore);
                    }
                    read(ofVisit, failed ? -1 : found.offset());
                },
                () -> read(ofVisit, -1));
    }

    private void read(int ofVisit, long offset) {
        if (visit != ofVisit) {
            return;
        }
        if (offset < 0) {
            next();
            return;
        }
        // An unclean election can leave a transaction open for ever.
        boolean committedOnly = !atRest && queue.random().nextBoolean();
        reader = new SimReader(this, witnesses, partition, offset, committedOnly, this::onBatch);
        reader.setOutOfRangeListener(() -> {
            witness.onOutOfRange(partition, reader.position());
            next();
        });
        reader.fetch();
        if (!atRest) {
            later(queue.random().nextInt(MAX_READ_MS), () -> read(ofVisit, -1));
        }
    }

    private void onBatch(RecordBatch batch) {
        if (atRest) {
            witness.onReadAtRest(partition, batch);
        }
        if (batch.nextOffset() > knownEnd) {
            knownEnd = batch.nextOffset();
            timestamps.add(batch.maxTimestamp());
        }
    }
}
