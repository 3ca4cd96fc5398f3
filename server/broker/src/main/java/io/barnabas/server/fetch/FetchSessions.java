package io.barnabas.server.fetch;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchRequestData.ForgottenTopic;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.reads.FetchPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Finds the partitions of a Fetch request, from the request alone or together with its session (KIP-227). */
public final class FetchSessions {
    private static final short FIRST_VERSION_WITH_SESSIONS = 7;
    private static final short FIRST_VERSION_WITH_TOPIC_IDS = 13;

    private final FetchSessionCache cache;
    private final Function<Uuid, String> topicNames;
    private final LongSupplier nowMs;

    /**
     * @param topicNames the name of a topic by its id, null if unknown
     * @param nowMs milliseconds of a clock that does not go back
     */
    public FetchSessions(FetchSessionCache cache, Function<Uuid, String> topicNames, LongSupplier nowMs) {
        this.cache = cache;
        this.topicNames = topicNames;
        this.nowMs = nowMs;
    }

    /** Returns the partitions of a request. An incremental request updates the session and its epoch. */
    public FetchContext contextOf(FetchRequestData request, short version) {
        boolean full = version < FIRST_VERSION_WITH_SESSIONS
                || request.sessionEpoch() == FetchSession.INITIAL_EPOCH
                || request.sessionEpoch() == FetchSession.FINAL_EPOCH;
        if (!full) {
            return incremental(request, version);
        }
        if (request.sessionId() != FetchSession.INVALID_SESSION_ID) {
            cache.remove(request.sessionId());
        }
        boolean sessionless =
                version < FIRST_VERSION_WITH_SESSIONS || request.sessionEpoch() == FetchSession.FINAL_EPOCH;
        FetchContext.Kind kind = sessionless ? FetchContext.Kind.SESSIONLESS : FetchContext.Kind.FULL;
        return FetchContext.of(kind, partitionsOf(request, version));
    }

    /**
     * Makes a session out of a full request, when there is room.
     *
     * @param follower whether a follower asks
     * @return its id, {@link FetchSession#INVALID_SESSION_ID} when there is no room
     */
    public int maybeCreateSession(FetchContext context, boolean follower, short version) {
        FetchSession session =
                cache.maybeCreate(follower, version >= FIRST_VERSION_WITH_TOPIC_IDS, nowMs.getAsLong(), context);
        return session == null ? FetchSession.INVALID_SESSION_ID : session.id();
    }

    private FetchContext incremental(FetchRequestData request, short version) {
        FetchSession session = cache.get(request.sessionId());
        if (session == null) {
            return FetchContext.refused(Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (session.usesTopicIds() != version >= FIRST_VERSION_WITH_TOPIC_IDS) {
            return FetchContext.refused(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
        }
        if (!session.advance(request.sessionEpoch(), nowMs.getAsLong())) {
            return FetchContext.refused(Errors.INVALID_FETCH_SESSION_EPOCH);
        }
        long bytesBefore = session.bytes();
        for (FetchTopic topic : request.topics()) {
            String name = nameOf(topic.topic(), topic.topicId(), version);
            for (FetchRequestData.FetchPartition partition : topic.partitions()) {
                session.update(name, topic.topicId(), partition);
            }
        }
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                session.forget(topic.topic(), topic.topicId(), partition);
            }
        }
        if (session.bytes() > bytesBefore && !cache.makeRoom(session, nowMs.getAsLong())) {
            return FetchContext.refused(Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (session.size() == 0) {
            cache.remove(session.id());
            return FetchContext.of(FetchContext.Kind.SESSIONLESS, List.of());
        }
        List<FetchPartition> active = session.subscription().active();
        for (FetchPartition partition : active) {
            // A partition of an unknown topic has an error, so it is never idle.
            if (partition.topic() == null) {
                partition.resolve(topicNames.apply(partition.topicId()));
            }
        }
        return new FetchContext(FetchContext.Kind.INCREMENTAL, Errors.NONE, session, session.subscription(), active);
    }

    /**
     * Returns the partitions of a full request. A partition that is named twice keeps its first place and gets its last position, as in
     * Apache Kafka.
     */
    private List<FetchPartition> partitionsOf(FetchRequestData request, short version) {
        Map<FetchSession.Key, FetchPartition> partitions = new LinkedHashMap<>();
        for (FetchTopic topic : request.topics()) {
            String name = nameOf(topic.topic(), topic.topicId(), version);
            Object topicKey = version < FIRST_VERSION_WITH_TOPIC_IDS ? name : topic.topicId();
            for (FetchRequestData.FetchPartition partition : topic.partitions()) {
                FetchPartition wanted = new FetchPartition(name, topic.topicId(), partition.partition());
                wanted.update(partition);
                partitions.put(new FetchSession.Key(topicKey, partition.partition()), wanted);
            }
        }
        return new ArrayList<>(partitions.values());
    }

    private String nameOf(String name, Uuid topicId, short version) {
        return version < FIRST_VERSION_WITH_TOPIC_IDS ? name : topicNames.apply(topicId);
    }
}
