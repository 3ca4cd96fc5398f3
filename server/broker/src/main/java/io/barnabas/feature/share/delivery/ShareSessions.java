package io.barnabas.feature.share.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.server.handler.RequestContext;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The share sessions of this broker. A session ends with the connection that has opened it. None is evicted for that of another
 * connection, because that would count as a failed delivery of its records. Thread-safe.
 */
public final class ShareSessions {
    /** The epoch of a request that opens a session. */
    public static final int OPEN = 0;

    /** The epoch of a request that closes its session. */
    public static final int CLOSE = -1;

    /** The most partitions in all sessions together. Each takes about 100 bytes. */
    static final int MAX_PARTITIONS = 500_000;

    private static final int MAX_PARTITIONS_PER_CONNECTION = MAX_PARTITIONS / 10;

    /**
     * The most sessions of one connection. A client needs one, but leaves it behind when it takes a new member id. A refusal would then
     * lock it out, so the oldest session ends instead.
     */
    private static final int MAX_SESSIONS_PER_CONNECTION = 4;

    /** Identifies a session. As in Apache Kafka, the group need not know the member. */
    public record Member(String groupId, String memberId) {}

    private final int maxSessions;
    private final DeliveryMetrics metrics;

    @GuardedBy("this")
    private final Map<Member, ShareSession> sessions = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Set<Long> watchedConnections = new HashSet<>();

    @GuardedBy("this")
    private int partitionCount;

    @GuardedBy("this")
    private boolean hasMetrics;

    public ShareSessions(int maxSessions, DeliveryMetrics metrics) {
        this.maxSessions = maxSessions;
        this.metrics = metrics;
    }

    /**
     * Opens a session with these partitions. If the member has one, it keeps its locks.
     *
     * @return null if the member has a session on a newer connection. This request is late then, and the end of its abandoned
     *     connection would release the records that the member is working on
     * @throws ApiException SHARE_SESSION_LIMIT_REACHED
     */
    public ShareSession open(Member member, Set<PartitionId> partitions, RequestContext context) {
        long connection = context.connectionNumber();
        ShareSession session;
        boolean isNewConnection;
        List<Map.Entry<Member, ShareSession>> surplus;
        synchronized (this) {
            ShareSession known = sessions.get(member);
            if (known != null && known.connectionNumber > connection) {
                return null;
            }
            session = open(member, partitions, connection);
            isNewConnection = watchedConnections.add(connection);
            surplus = surplusOf(connection);
        }
        surplus.forEach(each -> close(each.getKey(), each.getValue()));
        if (isNewConnection) {
            context.addCloseListener(() -> removeAllOf(connection).forEach(ShareSession::close));
        }
        return session;
    }

    @GuardedBy("this")
    private ShareSession open(Member member, Set<PartitionId> partitions, long connection) {
        if (!hasMetrics) {
            hasMetrics = true;
            metrics.register(this::size, this::partitionCount);
        }
        ShareSession session = sessions.get(member);
        if (session == null && sessions.size() >= maxSessions) {
            throw new ApiException(
                    Errors.SHARE_SESSION_LIMIT_REACHED,
                    "This broker has " + maxSessions + " share sessions, which is group.share.max.share.sessions.");
        }
        session = session == null ? new ShareSession() : session;
        throwIfNoRoom(session, connection, partitions.size());
        update(session, true, partitions, Set.of());
        session.epoch = 1;
        session.connectionNumber = connection;
        // The map keeps the order in which the sessions were last opened.
        sessions.remove(member);
        sessions.put(member, session);
        return session;
    }

    @GuardedBy("this")
    private List<Map.Entry<Member, ShareSession>> surplusOf(long connection) {
        List<Map.Entry<Member, ShareSession>> all = sessions.entrySet().stream()
                .filter(each -> each.getValue().connectionNumber == connection)
                .map(Map.Entry::copyOf)
                .toList();
        return all.subList(0, Math.max(0, all.size() - MAX_SESSIONS_PER_CONNECTION));
    }

    /**
     * Admits the next request of a session, and changes its partitions.
     *
     * @param epoch the request's session epoch. With {@link #CLOSE}, the caller must {@link #close} the session
     * @throws ApiException SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH or SHARE_SESSION_LIMIT_REACHED
     */
    public synchronized ShareSession next(
            Member member, int epoch, Set<PartitionId> added, Set<PartitionId> forgotten) {
        ShareSession session = sessions.get(member);
        if (session == null && epoch != OPEN) {
            throw new ApiException(Errors.SHARE_SESSION_NOT_FOUND);
        }
        if (session == null || (epoch != session.epoch && epoch != CLOSE)) {
            throw new ApiException(Errors.INVALID_SHARE_SESSION_EPOCH);
        }
        if (epoch != CLOSE) {
            long more = session.countNew(added);
            if (more > 0) {
                throwIfNoRoom(session, session.connectionNumber, session.size() + more);
            }
            update(session, false, added, forgotten);
            session.epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        }
        return session;
    }

    /**
     * Checks the limits for the partitions of a connection and of the broker.
     *
     * @param size the number of partitions that the session would have
     */
    @GuardedBy("this")
    private void throwIfNoRoom(ShareSession session, long connection, long size) {
        long ofOthers = sessions.values().stream()
                .filter(other -> other.connectionNumber == connection && !other.equals(session))
                .mapToLong(ShareSession::size)
                .sum();
        if (ofOthers + size > MAX_PARTITIONS_PER_CONNECTION) {
            throw new ApiException(
                    Errors.SHARE_SESSION_LIMIT_REACHED,
                    "The share sessions of this connection would have more than " + MAX_PARTITIONS_PER_CONNECTION
                            + " partitions.");
        }
        if (partitionCount - session.size() + size > MAX_PARTITIONS) {
            throw new ApiException(
                    Errors.SHARE_SESSION_LIMIT_REACHED,
                    "The share sessions of this broker would have more than " + MAX_PARTITIONS + " partitions.");
        }
    }

    @GuardedBy("this")
    private void update(ShareSession session, boolean isNew, Set<PartitionId> added, Set<PartitionId> forgotten) {
        partitionCount -= session.size();
        session.update(isNew, added, forgotten);
        partitionCount += session.size();
    }

    /** Ends a session and releases its records. */
    public void close(Member member, ShareSession session) {
        synchronized (this) {
            partitionCount -= sessions.remove(member, session) ? session.size() : 0;
        }
        session.close();
    }

    private synchronized List<ShareSession> removeAllOf(long connection) {
        watchedConnections.remove(connection);
        Predicate<ShareSession> isEnded = session -> session.connectionNumber == connection;
        List<ShareSession> ended = sessions.values().stream().filter(isEnded).toList();
        sessions.values().removeIf(isEnded);
        ended.forEach(session -> partitionCount -= session.size());
        return ended;
    }

    private synchronized int size() {
        return sessions.size();
    }

    private synchronized int partitionCount() {
        return partitionCount;
    }
}
