package io.barnabas.server.fetch;

import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.server.config.HeapBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * The fetch sessions of this broker, at most max.incremental.fetch.session.cache.slots. When all slots are taken, a new session
 * evicts the least recently used one if that has been idle for more than two minutes. Otherwise a follower's session evicts a
 * consumer's. Otherwise it evicts one of its own kind that is two minutes old and has fewer partitions. If there is none, the
 * fetcher continues without a session.
 *
 * <p>Clients choose the number and the names of their partitions, also without any permission. So the sessions of consumers
 * together have a limit in bytes, and those of followers have another one. Beyond it the idle sessions are evicted, then the largest.
 *
 * <p>A new session also ends the abandoned ones. They refer to the logs of their partitions even after these are deleted, which that
 * limit does not count.
 */
public final class FetchSessionCache {
    /** The minimum age or idle time of a session before a session of the same kind can evict it. */
    static final long MIN_EVICTION_MS = 120_000;

    private final int slots;
    private final long maxIdleMs;
    private final long maxBytes;
    private final IntSupplier randomIds;
    /** The sessions by id. They change under the lock, and metrics read them without it. */
    private final Map<Integer, FetchSession> sessions = new ConcurrentHashMap<>();

    private final Meter evictions = new Meter("evictions");

    /**
     * @param slots how many sessions there may be; 0 for none at all
     * @param maxIdleMs the time without a request after which a session counts as abandoned; negative for never
     * @param randomIds random session ids, so that no client uses another one's session by chance
     */
    public FetchSessionCache(int slots, long maxIdleMs, IntSupplier randomIds) {
        this(slots, maxIdleMs, HeapBudget.FETCH_SESSIONS.bytes(), randomIds);
    }

    FetchSessionCache(int slots, long maxIdleMs, long maxBytes, IntSupplier randomIds) {
        this.slots = slots;
        this.maxIdleMs = maxIdleMs;
        this.maxBytes = maxBytes;
        this.randomIds = randomIds;
    }

    /** The session, or null. */
    synchronized FetchSession get(int id) {
        return sessions.get(id);
    }

    public int size() {
        return sessions.size();
    }

    /** The number of evicted sessions. */
    public long evictions() {
        return evictions.count();
    }

    /** Publishes how many sessions and partitions there are. */
    public void register(Metrics metrics) {
        metrics.gauge(name("NumIncrementalFetchSessions"), sessions::size);
        metrics.gauge(
                name("NumIncrementalFetchPartitionsCached"),
                () -> sessions.values().stream().mapToLong(FetchSession::size).sum());
        metrics.register(name("IncrementalFetchSessionEvictionsPerSec"), evictions);
    }

    private static MetricName name(String name) {
        return MetricName.of("kafka.server", "FetchSessionCache", name);
    }

    synchronized void remove(int id) {
        FetchSession session = sessions.remove(id);
        if (session != null) {
            session.subscription().close();
        }
    }

    /**
     * Makes a session if there is room for one.
     *
     * @return the session, or null
     */
    synchronized FetchSession maybeCreate(boolean privileged, boolean usesTopicIds, long nowMs, FetchContext request) {
        for (FetchSession each : sessions.values()) {
            if (maxIdleMs >= 0 && nowMs - each.lastUsedMs() > maxIdleMs) {
                remove(each.id());
            }
        }
        if (slots <= 0
                || (sessions.size() >= slots
                        && !maybeEvict(privileged, request.wanted().size(), nowMs))) {
            return null;
        }
        FetchSession session = new FetchSession(newId(), privileged, usesTopicIds, nowMs, request.subscription());
        session.subscription().keep();
        sessions.put(session.id(), session);
        return makeRoom(session, nowMs) ? session : null;
    }

    /** Evicts sessions until the bytes of a new or grown one fit. Returns false if it was evicted itself. */
    synchronized boolean makeRoom(FetchSession grown, long nowMs) {
        List<FetchSession> sameKind = sessions.values().stream()
                .filter(session -> session.isPrivileged() == grown.isPrivileged())
                .collect(Collectors.toCollection(ArrayList::new));
        Comparator<FetchSession> dispensable = Comparator.comparing(
                        (FetchSession session) -> nowMs - session.lastUsedMs() > MIN_EVICTION_MS)
                .thenComparingLong(FetchSession::bytes);
        while (sameKind.stream().mapToLong(FetchSession::bytes).sum() > maxBytes) {
            FetchSession victim = Collections.max(sameKind, dispensable);
            sameKind.remove(victim);
            remove(victim.id());
            evictions.mark();
        }
        return sameKind.contains(grown);
    }

    private int newId() {
        int id;
        do {
            id = randomIds.getAsInt() & Integer.MAX_VALUE;
        } while (id == FetchSession.INVALID_SESSION_ID || sessions.containsKey(id));
        return id;
    }

    private boolean maybeEvict(boolean privileged, int size, long nowMs) {
        FetchSession stalest = null;
        FetchSession weakest = null;
        for (FetchSession session : sessions.values()) {
            if (stalest == null || session.lastUsedMs() < stalest.lastUsedMs()) {
                stalest = session;
            }
            if (mayPushOut(privileged, session, nowMs) && (weakest == null || isWeaker(session, weakest))) {
                weakest = session;
            }
        }
        FetchSession victim = null;
        if (stalest != null && nowMs - stalest.lastUsedMs() > MIN_EVICTION_MS) {
            victim = stalest;
        } else if (weakest != null
                && ((privileged && !weakest.isPrivileged())
                        || (privileged == weakest.isPrivileged() && weakest.size() < size))) {
            victim = weakest;
        }
        if (victim == null) {
            return false;
        }
        remove(victim.id());
        evictions.mark();
        return true;
    }

    private static boolean mayPushOut(boolean privileged, FetchSession session, long nowMs) {
        boolean old = nowMs - session.creationMs() > MIN_EVICTION_MS;
        return privileged ? old || !session.isPrivileged() : old && !session.isPrivileged();
    }

    private static boolean isWeaker(FetchSession one, FetchSession other) {
        if (one.isPrivileged() != other.isPrivileged()) {
            return other.isPrivileged();
        }
        return one.size() < other.size();
    }
}
