package io.barnabas.console.messages;

import io.barnabas.common.Time;
import java.util.concurrent.TimeUnit;

/** The bytes and the time that one search may take, or the decoding of what it has found. */
final class Budget {
    private static final long MAX_BYTES = 64 << 20;
    private static final long MAX_MS = 4_000;

    private final Time time;
    private final long maxBytes;
    private final long maxMs;
    private final long startNs;
    private long bytes;

    Budget(Time time) {
        this(time, MAX_BYTES, MAX_MS);
    }

    Budget(Time time, long maxBytes, long maxMs) {
        this.time = time;
        this.maxBytes = maxBytes;
        this.maxMs = maxMs;
        this.startNs = time.nanoseconds();
    }

    void onFetched(int size) {
        bytes += size;
    }

    boolean isSpent() {
        return bytes >= maxBytes || time.nanoseconds() - startNs >= TimeUnit.MILLISECONDS.toNanos(maxMs);
    }
}
