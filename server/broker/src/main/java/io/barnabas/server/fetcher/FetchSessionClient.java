package io.barnabas.server.fetcher;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchRequestData.ForgottenTopic;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.FollowerFetch;
import io.barnabas.server.fetcher.LogUpdater.Position;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of a fetch session (KIP-227). It tracks the partitions to fetch and sends only changes to the
 * leader. An unchanged partition costs nothing.
 */
final class FetchSessionClient {
    private static final int NO_SESSION = 0;
    private static final int INITIAL_EPOCH = 0;

    /** The place of one partition in the session. */
    static final class Entry {
        /** Whether the partition is fetched. */
        private boolean wanted;

        /** Whether the leader has it in the session. */
        private boolean inSession;

        /** Whether the next request must contain it. */
        private boolean changed;

        /** Whether the leader has last been told that its disk is full. */
        private boolean reportedFull;

        boolean isWanted() {
            return wanted;
        }

        /** Whether the last request has fetched the partition at its present position. */
        boolean wasRequested() {
            return wanted && !changed;
        }
    }

    private final FetcherConfig config;
    private final Map<TopicPartition, FollowedPartition> wanted = new LinkedHashMap<>();
    /** The partitions that the next request removes from the leader's session. */
    private final Map<TopicPartition, FollowedPartition> forgotten = new LinkedHashMap<>();

    private List<FollowedPartition> changes = new ArrayList<>();
    private List<FollowedPartition> sent = new ArrayList<>();
    private int withoutTopicId;
    private int sessionId = NO_SESSION;
    private int epoch = INITIAL_EPOCH;
    private short version;
    private boolean isSpaceCheckDue;

    FetchSessionClient(FetcherConfig config) {
        this.config = config;
        this.version = config.versions().fetch();
    }

    boolean isEmpty() {
        return wanted.isEmpty();
    }

    /** The version of the last request. */
    short version() {
        return version;
    }

    /** Fetches the partition from the next request on. Replaces its previous position. */
    void add(FollowedPartition partition) {
        FollowedPartition before = wanted.put(partition.topicPartition(), partition);
        if (before == null) {
            // The leader keeps a removed partition in the session until the next request.
            before = forgotten.get(partition.topicPartition());
        } else {
            withoutTopicId -= countWithoutId(before);
        }
        withoutTopicId += countWithoutId(partition);
        partition.sessionEntry.wanted = true;
        if (before != null && before != partition) {
            replace(before, partition);
        }
        if (partition.sessionEntry.inSession) {
            // The leader applies a request's removals last, so this one would undo the addition.
            forgotten.remove(partition.topicPartition());
        }
        markChanged(partition);
    }

    /** Replaces a partition's former role. The new one inherits its entry in the leader's session if that has the same key. */
    private void replace(FollowedPartition before, FollowedPartition partition) {
        before.sessionEntry.wanted = false;
        if (!before.sessionEntry.inSession) {
            return;
        }
        // A session by name has one entry for both ids. Removing the old one would remove the new one too.
        if (!FetcherVersions.isByTopicId(version) || before.topicId().equals(partition.topicId())) {
            partition.sessionEntry.inSession = true;
            before.sessionEntry.inSession = false;
        } else {
            // Another topic of the same name: the request also removes the old one.
            forgotten.put(partition.topicPartition(), before);
        }
    }

    private static int countWithoutId(FollowedPartition partition) {
        return partition.topicId().equals(Uuid.ZERO_UUID) ? 1 : 0;
    }

    /** Does not fetch the partition from the next request on. */
    void remove(FollowedPartition partition) {
        if (wanted.remove(partition.topicPartition(), partition)) {
            withoutTopicId -= countWithoutId(partition);
            partition.sessionEntry.wanted = false;
            if (partition.sessionEntry.inSession) {
                forgotten.put(partition.topicPartition(), partition);
            }
        }
    }

    /** Puts the partition's current position into the next request. */
    void markChanged(FollowedPartition partition) {
        if (!partition.sessionEntry.changed) {
            partition.sessionEntry.changed = true;
            changes.add(partition);
        }
    }

    /** Makes the next request tell the leader of each partition whose disk has become full, or has room again, even if it is idle. */
    void checkSpace() {
        isSpaceCheckDue = true;
    }

    /** Returns the next request. There must be a partition to fetch or to remove. */
    FetchRequestData next() {
        chooseVersion();
        if (isSpaceCheckDue) {
            isSpaceCheckDue = false;
            wanted.values().stream()
                    .filter(partition -> partition.isDiskFull() != partition.sessionEntry.reportedFull)
                    .forEach(this::markChanged);
        }
        FetchRequestData request = new FetchRequestData();
        request.setSessionId(sessionId).setSessionEpoch(epoch);
        if (epoch == INITIAL_EPOCH) {
            wanted.values().forEach(partition -> partition.sessionEntry.inSession = true);
            forgotten.values().forEach(partition -> partition.sessionEntry.inSession = false);
            forgotten.clear();
            request.setTopics(topicsOf(wanted.values()));
            forgetChanges();
        } else {
            request.setTopics(topicsOfChanges());
            if (!forgotten.isEmpty()) {
                request.setForgottenTopicsData(forgottenTopics());
                forgotten.clear();
            }
        }
        return request;
    }

    /** Chooses the version of the next request. All partitions of a session are named in one way: by id when all have one. */
    private void chooseVersion() {
        short next = withoutTopicId > 0
                ? config.versions().fetchByName()
                : config.versions().fetch();
        if (FetcherVersions.isByTopicId(next) != FetcherVersions.isByTopicId(version)) {
            epoch = INITIAL_EPOCH;
        }
        version = next;
    }

    /**
     * Updates the session from the top-level fields of the leader's response.
     *
     * @return whether the response is valid and its partitions can be processed
     */
    boolean onResponse(Errors error, int responseSessionId) {
        if (error != Errors.NONE) {
            // After other errors the id stays, so that the next full request closes the old session on the leader.
            if (error == Errors.FETCH_SESSION_ID_NOT_FOUND) {
                sessionId = NO_SESSION;
            }
            epoch = INITIAL_EPOCH;
            return false;
        }
        if (responseSessionId == NO_SESSION) {
            // The leader has no room for a session, or gave it up.
            sessionId = NO_SESSION;
            epoch = INITIAL_EPOCH;
        } else {
            sessionId = responseSessionId;
            epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        }
        return true;
    }

    /** Handles a request without a response. The leader's state is unknown, so the next request closes the session and opens a new one. */
    void onFailure() {
        epoch = INITIAL_EPOCH;
    }

    /** The number of fetched partitions. */
    int size() {
        return wanted.size();
    }

    private void forgetChanges() {
        for (FollowedPartition partition : changes) {
            partition.sessionEntry.changed = false;
        }
        changes.clear();
    }

    /**
     * Returns the changed partitions for an incremental request, in the order of the last response. A new topic entry starts whenever the
     * topic changes.
     */
    private List<FetchTopic> topicsOfChanges() {
        // The two lists take turns, so that no request allocates one.
        List<FollowedPartition> now = changes;
        changes = sent;
        sent = now;
        List<FetchTopic> topics = new ArrayList<>(1);
        FetchTopic topic = null;
        for (int i = 0; i < now.size(); i++) {
            FollowedPartition partition = now.get(i);
            partition.sessionEntry.changed = false;
            if (partition.sessionEntry.wanted) {
                partition.sessionEntry.inSession = true;
                topic = topicFor(partition, topic, topics);
                topic.partitions().add(positionOf(partition));
            }
        }
        now.clear();
        return topics;
    }

    private static FetchTopic topicFor(
            FollowedPartition partition, @Nullable FetchTopic last, List<FetchTopic> topics) {
        String name = partition.topicPartition().topic();
        if (last != null && last.topic().equals(name) && last.topicId().equals(partition.topicId())) {
            return last;
        }
        FetchTopic topic = new FetchTopic().setTopic(name).setTopicId(partition.topicId());
        topics.add(topic);
        return topic;
    }

    private List<FetchTopic> topicsOf(Iterable<FollowedPartition> partitions) {
        record Topic(String name, Uuid id) {}
        Map<Topic, FetchTopic> topics = new LinkedHashMap<>();
        for (FollowedPartition partition : partitions) {
            Topic key = new Topic(partition.topicPartition().topic(), partition.topicId());
            topics.computeIfAbsent(
                            key,
                            topic -> new FetchTopic().setTopic(topic.name()).setTopicId(topic.id()))
                    .partitions()
                    .add(positionOf(partition));
        }
        return new ArrayList<>(topics.values());
    }

    private FetchPartition positionOf(FollowedPartition partition) {
        Position position = partition.position();
        boolean isFull = partition.isDiskFull();
        partition.sessionEntry.reportedFull = isFull;
        return new FetchPartition()
                .setPartition(partition.topicPartition().partition())
                .setCurrentLeaderEpoch(partition.leaderEpoch())
                .setFetchOffset(position.fetchOffset())
                .setLastFetchedEpoch(config.versions().reportsDivergence() ? position.lastFetchedEpoch() : -1)
                .setLogStartOffset(position.firstReadableOffset())
                .setPartitionMaxBytes(
                        isFull
                                ? FollowerFetch.MAX_BYTES_IF_FULL
                                : Math.max(
                                        FollowerFetch.MAX_BYTES_IF_FULL + 1,
                                        config.replication().fetchMaxBytes()));
    }

    private List<ForgottenTopic> forgottenTopics() {
        List<ForgottenTopic> topics = new ArrayList<>();
        ForgottenTopic last = null;
        for (FollowedPartition partition : forgotten.values()) {
            partition.sessionEntry.inSession = false;
            String name = partition.topicPartition().topic();
            if (last == null
                    || !Objects.equals(last.topic(), name)
                    || !last.topicId().equals(partition.topicId())) {
                last = new ForgottenTopic().setTopic(name).setTopicId(partition.topicId());
                topics.add(last);
            }
            last.partitions().add(partition.topicPartition().partition());
        }
        return topics;
    }
}
