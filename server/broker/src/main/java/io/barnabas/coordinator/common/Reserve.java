package io.barnabas.coordinator.common;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;

/** The heap that requests may take beyond a limit. Each user gets a quarter, so one user cannot lock the others out. Thread-safe. */
public final class Reserve {
    private static final int SHARES = 4;

    /** The heap of a user's entry in the map. Counting it bounds the map. */
    private static final long USER_BYTES = 200;

    private final long capacityBytes;

    @GuardedBy("this")
    private final Map<Object, Long> takenByUser = new HashMap<>();

    private volatile long takenBytes;

    public Reserve(long capacityBytes) {
        this.capacityBytes = capacityBytes;
    }

    /** Takes bytes from the user's share, or returns false. Only {@link #renew} gives them back. */
    public synchronized boolean take(Object user, long bytes) {
        long ofUser = takenByUser.getOrDefault(user, 0L) + bytes;
        long ofAll = takenBytes + bytes + (takenByUser.containsKey(user) ? 0 : USER_BYTES);
        if (ofUser > capacityBytes / SHARES || ofAll > capacityBytes) {
            return false;
        }
        takenByUser.put(user, ofUser);
        takenBytes = ofAll;
        return true;
    }

    /** Gives each user a whole share again. It costs one volatile read if nothing was taken. */
    public void renew() {
        if (takenBytes > 0) {
            synchronized (this) {
                takenByUser.clear();
                takenBytes = 0;
            }
        }
    }
}
