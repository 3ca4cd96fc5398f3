package io.barnabas.coordinator.transaction;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.TransactionLogKey;
import io.barnabas.common.message.TransactionLogValue;
import io.barnabas.coordinator.common.CoordinatorRecord;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The transactional ids of a partition of {@code __transaction_state}. */
final class Transactions {
    /** The heap of an id without its text, and of a partition without its topic's name. */
    private static final long ID_BYTES = 400;

    private static final long PARTITION_BYTES = 120;

    private static final long WARNING_INTERVAL_MS = 60_000;

    /** In the order in which they came, so that the same log has the same consequences. */
    private final Map<String, TransactionEntry> byId = new LinkedHashMap<>();

    private final TransactionMemory memory;
    private final TransactionLogger log;
    private long bytes;
    private boolean active;
    private long nextWarningMs;

    Transactions(TransactionMemory memory, TransactionLogger log) {
        this.memory = memory;
        this.log = log;
    }

    /** The ids count against the broker's memory from the end of the load to the unload. */
    void setActive(boolean nowActive) {
        if (active != nowActive) {
            memory.add(nowActive ? bytes : -bytes);
            active = nowActive;
        }
    }

    /** Whether a request may add this id, or partitions to it. It warns if not, because the responses have no message. */
    boolean mayGrow(String transactionalId, long nowMs) {
        boolean hasRoom = memory.hasRoom(byId.containsKey(transactionalId));
        if (!hasRoom && nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            log.warn(
                    "Refusing requests of {}, because the heap has no room for more transactional ids or transactions."
                            + " Lower transactional.id.expiration.ms, or give the brokers more heap",
                    transactionalId);
        }
        return hasRoom;
    }

    void replay(CoordinatorRecord record) {
        String transactionalId = ((TransactionLogKey) record.key()).transactionalId();
        if (record.isTombstone()) {
            grow(-bytesOf(byId.remove(transactionalId)));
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
        grow(bytesOf(entry) - before);
    }

    private void grow(long change) {
        bytes += change;
        if (active) {
            memory.add(change);
        }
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
