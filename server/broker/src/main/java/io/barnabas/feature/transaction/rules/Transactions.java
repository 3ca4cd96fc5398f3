package io.barnabas.feature.transaction.rules;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.TransactionLogKey;
import io.barnabas.common.message.TransactionLogValue;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.ShardMemory;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The transactional ids of a partition of {@code __transaction_state}. */
final class Transactions {
    /** The heap of an id without its text, and of a partition without its topic's name. */
    private static final long ID_BYTES = 400;

    private static final long PARTITION_BYTES = 120;

    /** The heap that the open transactions of a shard may hold while the broker's is full, which is about 2,000 partitions. */
    private static final long RESERVED_OPEN_BYTES = 256 << 10;

    /** The entries in the order in which they came, so that the same log has the same consequences. */
    private final Map<String, TransactionEntry> byId = new LinkedHashMap<>();

    private final ShardMemory memory;

    Transactions(ShardMemory memory) {
        this.memory = memory;
    }

    /** Whether a request may add this id, or partitions to it. */
    boolean mayGrow(String transactionalId, long nowMs) {
        if (memory.hasRoom()
                || (byId.containsKey(transactionalId)
                        && memory.fitsOpenReserve(PARTITION_BYTES, RESERVED_OPEN_BYTES))) {
            return true;
        }
        memory.onRefusal(transactionalId, nowMs);
        return false;
    }

    void replay(CoordinatorRecord record) {
        String transactionalId = ((TransactionLogKey) record.key()).transactionalId();
        if (record.isTombstone()) {
            count(-1, byId.remove(transactionalId));
            return;
        }
        TransactionMetadata metadata =
                TransactionRecords.read(transactionalId, (TransactionLogValue) requireNonNull(record.value()));
        TransactionEntry entry = byId.get(transactionalId);
        count(-1, entry);
        if (entry == null) {
            entry = new TransactionEntry(metadata);
            byId.put(transactionalId, entry);
        } else {
            entry.onRecord(metadata);
        }
        count(1, entry);
    }

    /** Adds (1) or removes (-1) the heap of an entry. */
    private void count(int sign, @Nullable TransactionEntry entry) {
        if (entry == null) {
            return;
        }
        long ofPartitions = 0;
        for (TopicPartition partition : entry.metadata().partitions()) {
            ofPartitions += PARTITION_BYTES + partition.topic().length();
        }
        long ofId = ID_BYTES + 2L * entry.metadata().transactionalId().length();
        memory.add(sign * ofId);
        memory.addOpen(sign * ofPartitions);
    }

    @Nullable
    TransactionEntry find(String transactionalId) {
        return byId.get(transactionalId);
    }

    Collection<TransactionEntry> all() {
        return byId.values();
    }
}
