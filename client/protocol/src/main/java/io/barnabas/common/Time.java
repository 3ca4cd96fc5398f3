package io.barnabas.common;

/** A clock that is passed to code, so that tests and the simulator can replace it. */
public interface Time {
    /** The machine's clocks. */
    Time SYSTEM = new Time() {
        @Override
        public long milliseconds() {
            return System.currentTimeMillis();
        }

        @Override
        public long nanoseconds() {
            return System.nanoTime();
        }
    };

    /** Wall-clock time in milliseconds since the Unix epoch; it can step back. */
    long milliseconds();

    /** Monotonic time in nanoseconds from an arbitrary origin, for durations only. */
    long nanoseconds();

    /**
     * The wall-clock time by which stored data expires. In a broker it is earlier than {@link #milliseconds} while that may be far ahead,
     * and 0 while nothing is known. So never store it.
     */
    default long expiryTimeMs() {
        return milliseconds();
    }

    /** The total time for which a disk has kept a broker from reading some of its connections. It is 0 outside a broker. */
    default long blockedMs() {
        return 0;
    }
}
