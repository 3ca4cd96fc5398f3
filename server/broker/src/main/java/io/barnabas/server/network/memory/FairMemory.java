package io.barnabas.server.network.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Memory that users share, and that none of them can use up. A user gets more only if it then has at most what was free before.
 * So a single user has about half of it. Two users can take all of it, so each may have a small part even then. Thread-safe.
 *
 * <p>A claim that fits overtakes those that wait. The requests that hold the memory may be waiting for it, as the members of a
 * group wait for the last one.
 */
public final class FairMemory {
    /**
     * A user's small part is the capacity divided by this. The small parts of all users may exceed the capacity by an eighth, which is
     * enough for 8 of them.
     */
    private static final int SMALL_PARTS = 64;

    private final HeapShare heap;
    private final long capacity;

    @GuardedBy("this")
    private final Map<KafkaPrincipal, Long> held = new HashMap<>();

    @GuardedBy("this")
    private final Map<KafkaPrincipal, Set<Claim>> waiting = new LinkedHashMap<>();

    private volatile long usedBytes;

    FairMemory(long capacity) {
        this(HeapShare.fixed(capacity));
    }

    /** Memory whose limit can be below its capacity. Claims that wait for it need {@link Claim#recheck}. */
    FairMemory(HeapShare heap) {
        this.heap = heap;
        this.capacity = heap.maxBytes();
        heap.measureWith(() -> usedBytes);
    }

    /** The bytes that a single user can count on. */
    public long share() {
        return capacity / 2;
    }

    /** The most that a single user can hold. It gets that much only while the others hold little. */
    public long maxShare() {
        return capacity / 4 * 3;
    }

    /** Like {@link #maxShare}, but under the limit of this moment. */
    public long currentMaxShare() {
        return heap.limitBytes() / 4 * 3;
    }

    /** A claim that holds nothing yet. */
    public Claim claim(KafkaPrincipal user, long bytes) {
        return new Claim(user, bytes);
    }

    /** Whether the user has used more than half of what it can get. */
    public synchronized boolean isTight(KafkaPrincipal user) {
        return !fits(user, held.getOrDefault(user, 0L) * 2);
    }

    /** Whether the user can get no more. */
    public synchronized boolean isUsedUp(KafkaPrincipal user) {
        return !fits(user, 1);
    }

    /** The number of claims that wait. */
    synchronized int waiting() {
        return waiting.values().stream().mapToInt(Set::size).sum();
    }

    @GuardedBy("this")
    private boolean fits(KafkaPrincipal user, long bytes) {
        long freeBytes = heap.limitBytes() - usedBytes;
        long smallPartBytes = Math.min(capacity / SMALL_PARTS, freeBytes + capacity / 8);
        return held.getOrDefault(user, 0L) + bytes <= Math.max(freeBytes, smallPartBytes);
    }

    private synchronized void count(KafkaPrincipal user, long bytes) {
        usedBytes += bytes;
        held.merge(user, bytes, (before, more) -> before + more == 0 ? null : before + more);
    }

    @GuardedBy("this")
    private void grantWaiting() {
        for (Iterator<Set<Claim>> users = waiting.values().iterator(); users.hasNext(); ) {
            Set<Claim> claims = users.next();
            for (Iterator<Claim> oldest = claims.iterator(); oldest.hasNext(); ) {
                Claim claim = oldest.next();
                if (!claim.tryTake()) {
                    break;
                }
                oldest.remove();
                claim.wakeUp.run();
            }
            if (claims.isEmpty()) {
                users.remove();
            }
        }
    }

    /** Some bytes for one user. It is taken once. */
    public final class Claim {
        private final KafkaPrincipal user;
        private final long bytes;
        private Runnable wakeUp = () -> {};
        private volatile boolean granted;

        private Claim(KafkaPrincipal user, long bytes) {
            this.user = user;
            this.bytes = bytes;
        }

        boolean isGranted() {
            return granted;
        }

        /** Takes the bytes even if they do not fit. */
        public void take() {
            synchronized (FairMemory.this) {
                count(user, bytes);
                granted = true;
            }
        }

        public boolean tryTake() {
            synchronized (FairMemory.this) {
                if (fits(user, bytes)) {
                    take();
                }
                return granted;
            }
        }

        /**
         * Takes the bytes and returns true, or queues the claim and returns false.
         *
         * @param onGranted called on any thread if the bytes are granted later; it must not block
         */
        boolean takeOrWait(Runnable onGranted) {
            synchronized (FairMemory.this) {
                if (!tryTake()) {
                    wakeUp = onGranted;
                    waiting.computeIfAbsent(user, first -> new LinkedHashSet<>())
                            .add(this);
                }
                return granted;
            }
        }

        /** Grants what fits since the limit has risen. Returns false if the limit is so low that this claim may wait for ever. */
        boolean recheck() {
            synchronized (FairMemory.this) {
                grantWaiting();
                return granted || bytes <= currentMaxShare();
            }
        }

        /** Gives the bytes back, or ends the wait for them. */
        public void release() {
            synchronized (FairMemory.this) {
                if (granted) {
                    granted = false;
                    count(user, -bytes);
                } else if (waiting.containsKey(user)) {
                    waiting.get(user).remove(this);
                }
                grantWaiting();
            }
        }
    }
}
