package io.barnabas.feature.tier.metadata;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.feature.tier.rules.MetadataReplay;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records that were read from one partition of {@code __remote_log_metadata}. The reader replaces the object when it starts over. Only the
 * loop changes it.
 */
final class MetadataPartition {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataPartition.class);

    /** The deleted partitions that are remembered for a former leader's late copy. At worst, a still later copy is kept and reported. */
    private static final int MAX_EMPTIED = 100;

    final int index;
    final Uuid topicId;
    final MetadataReplay replay = new MetadataReplay(MAX_EMPTIED);
    private final int partitionCount;
    private long position;
    private int lastEpoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;
    private volatile boolean isLoaded;
    private volatile @Nullable String damage;

    /** @param topicId the id of the metadata topic */
    MetadataPartition(Uuid topicId, int index, int partitionCount) {
        this.topicId = topicId;
        this.index = index;
        this.partitionCount = partitionCount;
    }

    /** The next offset to read. */
    long position() {
        return position;
    }

    /** The leader epoch of the last batch, with which a leader detects that its log has diverged. */
    int lastEpoch() {
        return lastEpoch;
    }

    /** Whether it was read to its end once. Any thread may call it. */
    boolean isLoaded() {
        return isLoaded;
    }

    void markLoaded() {
        isLoaded = true;
    }

    /** The first sign of lost records; null if there is none. Any thread may call it. */
    @Nullable
    String damage() {
        return damage;
    }

    /** Replays the batches from the position on. */
    void apply(MemoryRecords records) {
        for (RecordBatch batch : records.batches()) {
            if (batch.nextOffset() > position) {
                apply(batch);
                position = batch.nextOffset();
                lastEpoch = batch.partitionLeaderEpoch();
            }
        }
    }

    private void apply(RecordBatch batch) {
        try {
            batch.ensureValid();
            if (!batch.isControlBatch()) {
                batch.forEach(this::apply);
            }
        } catch (CorruptRecordException | InvalidRecordException e) {
            skip("has a damaged batch at offset " + position + ", which is skipped.");
        }
    }

    private void apply(Record record) {
        if (record.offset() < position) {
            return;
        }
        try {
            MetadataRecord decoded = MetadataRecords.decode(record.value());
            if (MetadataRecords.partitionFor(
                            decoded.topicId(), decoded.partition().partition(), partitionCount)
                    == index) {
                replay.apply(decoded);
            } else {
                skip("has a record at offset " + record.offset()
                        + " that belongs into another partition, and is skipped."
                        + " The topic had another number of partitions then, and must be rebuilt.");
            }
        } catch (SchemaException e) {
            skip("has an unreadable record at offset " + record.offset() + ", which is skipped: " + e.getMessage()
                    + ".");
        }
    }

    /** Continues at the log start, because the records before it were deleted. */
    void skipTo(long logStartOffset) {
        skip("begins at offset " + logStartOffset + ". Remote segments that only earlier records name cannot be read.");
        position = logStartOffset;
        lastEpoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;
    }

    private void skip(String what) {
        replay.skip();
        report(what);
    }

    void report(String what) {
        if (damage == null) {
            damage = this + " " + what;
            LOG.error("{}", damage);
        }
    }

    @Override
    public String toString() {
        return MetadataRecords.TOPIC + "-" + index;
    }
}
