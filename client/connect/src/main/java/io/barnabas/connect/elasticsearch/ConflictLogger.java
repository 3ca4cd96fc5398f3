package io.barnabas.connect.elasticsearch;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns at most once a minute of records that have met an existing document. */
final class ConflictLogger {
    private static final Logger LOG = LoggerFactory.getLogger(ConflictLogger.class);
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String consequence;
    private long count;
    private long lastLine = System.nanoTime() - INTERVAL_NANOS;

    /** @param consequence what has happened to the records, as the end of a sentence */
    ConflictLogger(String consequence) {
        this.consequence = consequence;
    }

    void add(BulkAction action) {
        count++;
        if (System.nanoTime() - lastLine >= INTERVAL_NANOS) {
            LOG.warn("{} records so far, such as the one for {}, {}", count, action.document(), consequence);
            lastLine = System.nanoTime();
        }
    }
}
