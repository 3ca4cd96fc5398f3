package io.barnabas.storage.log;

/** Damages the inner state of a log, for the mutation tests. */
public final class LogDefects {
    private LogDefects() {}

    /** The log forgets all producers, and their open transactions with them. */
    public static void forgetProducers(UnifiedLog log) {
        log.lock.lock();
        try {
            log.producers.manager().truncateFullyAndStartAt(log.logEndOffset());
        } finally {
            log.lock.unlock();
        }
        log.updateHighWatermark(log.highWatermark());
    }
}
