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

    /** The entries in the order in which they came, so that the same log has the same consequences. */
    private final Map<String, TransactionEntry> byId = new LinkedHashMap<>();

    private final ShardMemory memory;

    Transactions(ShardMemory memory) {
        this.memory = memory;
    }

    /** Whether a request may add this id, or partitions to it. */
    boolean mayGrow(String transactionalId, long nowMs) {
        return memory.mayGrow(transactionalId, byId.containsKey(transactionalId), 0, nowMs);
    }

    void replay(CoordinatorRecord record) {
        String transactionalId = ((TransactionLogKey) record.key()).transactionalId();
        if (record.isTombstone()) {
            memory.add(-bytesOf(byId.remove(transactionalId)));
            return;
        }
        TransactionMetadata metadata =
                TransactionRecords.read(transactionalId, (TransactionLogValue) requireNonNull(record.value()));
        TransactionEntry entry = byId.get(transactionalId);
        long before = bytesOf(entry);
        if (entry == null) {
            entry = new TransactionEntry(metadata);
            byId.put(transactionalId, entry);
        } else {
            entry.onRecord(metadata);
        }
        memory.add(bytesOf(entry) - before);
    }

    private static long bytesOf(@Nullable TransactionEntry entry) {
        if (entry == null) {
            return 0;
        }
        long total = ID_BYTES + 2L * entry.metadata().transactionalId().length();
        for (TopicPartition partition : entry.metadata().partitions()) {
            total += PARTITION_BYTES + partition.topic().length();
        }
        return total;
    }

    @Nullable
    TransactionEntry find(String transactionalId) {
        return byId.get(transactionalId);
    }

    Collection<TransactionEntry> all() {
        return byId.values();
    }
}
