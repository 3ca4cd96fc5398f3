package io.barnabas.clients;

import io.barnabas.common.protocol.ApiKeys;

/**
 * Versions of an API, both ends included.
 *
 * @param min the oldest
 * @param max the newest; less than {@code min} when there is none
 */
public record VersionRange(short min, short max) {
    private static final VersionRange NONE = new VersionRange((short) 0, (short) -1);

    /** The versions that this library can use: those that are final, without those of transaction version 2. */
    public static VersionRange of(ApiKeys api) {
        short newest =
                switch (api) {
                    case PRODUCE -> 11;
                    case END_TXN, TXN_OFFSET_COMMIT -> 4;
                    case WRITE_TXN_MARKERS -> 1;
                    default -> api.latestVersion();
                };
        return new VersionRange(
                api.oldestVersion(), api.messageType.latestVersionUnstable() ? (short) (newest - 1) : newest);
    }

    static VersionRange none() {
        return NONE;
    }

    /** Returns this range without the versions above {@code newest}. */
    public VersionRange upTo(int newest) {
        return new VersionRange(min, (short) Math.min(max, newest));
    }

    VersionRange intersect(VersionRange other) {
        return new VersionRange((short) Math.max(min, other.min), (short) Math.min(max, other.max));
    }

    /** Whether there is none. */
    public boolean isEmpty() {
        return max < min;
    }
}
