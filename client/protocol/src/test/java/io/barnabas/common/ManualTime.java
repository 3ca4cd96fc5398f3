package io.barnabas.common;

import java.util.concurrent.TimeUnit;

/** A clock that the test moves. */
public final class ManualTime implements Time {
    private long nanoseconds = 1_000;
    private long aheadMs;

    /** Lets time pass. */
    public void pass(long duration, TimeUnit unit) {
        nanoseconds += unit.toNanos(duration);
    }

    /** Sets the wall clock ahead of the time by which data expires. */
    public void setAhead(long duration, TimeUnit unit) {
        aheadMs = unit.toMillis(duration);
    }

    @Override
    public long milliseconds() {
        return expiryTimeMs() + aheadMs;
    }

    @Override
    public long expiryTimeMs() {
        return TimeUnit.NANOSECONDS.toMillis(nanoseconds);
    }

    @Override
    public long nanoseconds() {
        return nanoseconds;
    }
}
