package io.barnabas.storage.log;

import io.barnabas.common.Time;
import io.barnabas.storage.compaction.LastRecord;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.util.List;
import java.util.Map;

/** Queries and expires the producers of a log. It takes the log's lock, because appends change them on another thread. */
final class LogProducers {
    private final LogState log;

    LogProducers(LogState log) {
        this.log = log;
    }

    /** Returns the current state of all known producers. */
    List<ProducerStateEntry> active() {
        log.lock.lock();
        try {
            return log.producers.manager().describeProducers();
        } finally {
            log.lock.unlock();
        }
    }

    int batchCount(long producerId) {
        log.lock.lock();
        try {
            return log.producers.manager().batchCount(producerId);
        } finally {
            log.lock.unlock();
        }
    }

    /** Returns the last record of every active producer, by producer id. */
    Map<Long, LastRecord> lastRecords() {
        log.lock.lock();
        try {
            return log.producers.lastRecords();
        } finally {
            log.lock.unlock();
        }
    }

    /** Forgets producers that have been idle for {@code producer.id.expiration.ms}. */
    void removeExpired() {
        log.lock.lock();
        try {
            Time time = log.local.context().time();
            log.producers.manager().removeExpiredProducers(time.milliseconds(), time.expiryTimeMs());
        } finally {
            log.lock.unlock();
        }
    }
}
