package io.barnabas.common.concurrent;

/** {@link Thread#sleep} for methods that cannot throw {@link InterruptedException}. */
public final class Sleep {
    private Sleep() {}

    /** Sleeps for this time. An interrupt ends the sleep at once and stays set, so that the caller or its next wait notices it. */
    public static void unlessInterrupted(long ms) {
        try {
            Thread.sleep(Math.max(0, ms));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
