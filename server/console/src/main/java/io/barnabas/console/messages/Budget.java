package io.barnabas.console.messages;

import io.barnabas.common.Time;
import io.barnabas.console.integration.SchemaLibraries;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** The bytes and the time that one search may take, or the decoding of what it has found. */
final class Budget {
    private static final long MAX_BYTES = 64 << 20;
    private static final long MAX_MS = 4_000;
    /** The time that loads libraries does not count, but it extends no budget beyond this. */
    private static final long MAX_MS_WITH_LOADING = 15_000;

    private final Time time;
    private final long maxBytes;
    private final long maxMs;
    private final long startNs;
    private final IntSupplier loadedClasses;
    private long bytes;
    private long keptBytesLeft = Long.MAX_VALUE;
    private int classes;
    private long checkedNs;
    private long countedNs;

    Budget(Time time) {
        this(time, MAX_BYTES, MAX_MS);
    }

    Budget(Time time, long maxBytes, long maxMs) {
        this(time, maxBytes, maxMs, SchemaLibraries::loadedClasses);
    }

    Budget(Time time, long maxBytes, long maxMs, IntSupplier loadedClasses) {
        this.time = time;
        this.maxBytes = maxBytes;
        this.maxMs = maxMs;
        this.startNs = time.nanoseconds();
        this.checkedNs = startNs;
        this.loadedClasses = loadedClasses;
        this.classes = loadedClasses.getAsInt();
    }

    void onFetched(int size) {
        bytes += size;
    }

    /** Also limits the size of the messages that are found, which can be much larger than their compressed batches. */
    Budget keepingAtMost(long maxKeptBytes) {
        keptBytesLeft = maxKeptBytes;
        return this;
    }

    void onKept(long size) {
        keptBytesLeft -= size;
    }

    boolean isSpent() {
        long nowNs = time.nanoseconds();
        int loaded = loadedClasses.getAsInt();
        if (loaded == classes) {
            countedNs += nowNs - checkedNs;
        }
        classes = loaded;
        checkedNs = nowNs;
        return bytes >= maxBytes
                || keptBytesLeft <= 0
                || TimeUnit.NANOSECONDS.toMillis(countedNs) >= maxMs
                || TimeUnit.NANOSECONDS.toMillis(nowNs - startNs) >= Math.max(maxMs, MAX_MS_WITH_LOADING);
    }
}
