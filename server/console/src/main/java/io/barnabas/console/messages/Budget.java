package io.barnabas.console.messages;

import io.barnabas.common.Time;
import java.util.concurrent.TimeUnit;

/** The bytes and the time that one search may take, or the decoding of what it has found. */
final class Budget {
    private static final long MAX_BYTES = 64 << 20;
    private static final long MAX_MS = 4_000;

    private final Time time;
    private final long startNs;
    private long bytes;
    private long records;

    Budget(Time time) {
        this.time = time;
        this.startNs = time.nanoseconds();
    }

    void onFetched(int size) {
        bytes += size;
    }

    void onRecord() {
        records++;
    }

    boolean isSpent() {
        return bytes >= MAX_BYTES || time.nanoseconds() - startNs >= TimeUnit.MILLISECONDS.toNanos(MAX_MS);
    }

    long bytes() {
        return bytes;
    }

    long records() {
        return records;
    }
}
