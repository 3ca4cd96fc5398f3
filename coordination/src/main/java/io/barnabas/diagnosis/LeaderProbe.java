package io.barnabas.diagnosis;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the ListOffsets requests that show whether leaders really serve their partitions, and evaluates the responses. The metadata cannot
 * show it: it stays as it was when a broker is fenced, or when a leader cannot open its log. The console and the doctor send the requests.
 * Not thread-safe.
 */
public final class LeaderProbe {
    /** The most partitions in one request. A larger request would hold up a network thread of the leader. */
    private static final int MAX_IN_REQUEST = 10_000;

    private static final int CONSUMER = -1;
    /**
     * The timestamp that requests the log start offset. Leaders know that without a read, and unlike the end also return it right after an
     * election.
     */
    private static final long EARLIEST = -2;

    private final Map<Integer, List<ListOffsetsRequestData>> requests = new TreeMap<>();
    private final Map<Integer, Integer> counts = new TreeMap<>();
    private final Map<Integer, Map<Errors, List<TopicPartition>>> failed = new TreeMap<>();

    /**
     * Partitions that their leader does not serve.
     *
     * @param error REQUEST_TIMED_OUT if the leader has not answered
     */
    public record Failure(int leader, Errors error, List<TopicPartition> partitions) {
        /** The likely causes, and the way out. */
        public String advice() {
            return switch (error) {
                case REQUEST_TIMED_OUT -> "It does not answer. If it hangs, stop it, so that other replicas take over.";
                case KAFKA_STORAGE_ERROR ->
                    "It answers KAFKA_STORAGE_ERROR: the logs are offline. Its logs/server.log and"
                            + " logs/state-change.log say why.";
                default ->
                    "It answers " + error.name() + ". That is normal for a moment after its start, and after"
                            + " an election. Otherwise it cannot open the logs, has lost its ZooKeeper session, or has"
                            + " not heard from the controller. Its logs/server.log says which.";
            };
        }
    }

    /** Adds a partition. Those of one topic must be added one after the other. */
    public void add(String topic, int partition, int leader, int leaderEpoch) {
        List<ListOffsetsRequestData> own = requests.computeIfAbsent(leader, id -> new ArrayList<>());
        if ((counts.merge(leader, 1, Integer::sum) - 1) % MAX_IN_REQUEST == 0) {
            own.add(new ListOffsetsRequestData().setReplicaId(CONSUMER));
        }
        List<ListOffsetsTopic> topics = own.get(own.size() - 1).topics();
        if (topics.isEmpty() || !topics.get(topics.size() - 1).name().equals(topic)) {
            topics.add(new ListOffsetsTopic().setName(topic));
        }
        topics.get(topics.size() - 1)
                .partitions()
                .add(new ListOffsetsPartition()
                        .setPartitionIndex(partition)
                        .setCurrentLeaderEpoch(leaderEpoch)
                        .setTimestamp(EARLIEST));
    }

    /** The requests by leader: one for up to 10,000 partitions. */
    public Map<Integer, List<ListOffsetsRequestData>> requests() {
        return requests;
    }

    /** Records the errors in a response. A missing permission is no failure of the partition. */
    public void onResponse(int leader, ListOffsetsResponseData response) {
        response.topics().forEach(topic -> topic.partitions().forEach(partition -> {
            Errors error = Errors.forCode(partition.errorCode());
            if (error != Errors.NONE && error != Errors.TOPIC_AUTHORIZATION_FAILED) {
                fail(leader, error, topic.name(), partition.partitionIndex());
            }
        }));
    }

    /** Records that a request got no response. */
    public void onSilence(int leader, ListOffsetsRequestData request) {
        request.topics().forEach(topic -> topic.partitions()
                .forEach(each -> fail(leader, Errors.REQUEST_TIMED_OUT, topic.name(), each.partitionIndex())));
    }

    private void fail(int leader, Errors error, String topic, int partition) {
        failed.computeIfAbsent(leader, id -> new EnumMap<>(Errors.class))
                .computeIfAbsent(error, first -> new ArrayList<>())
                .add(new TopicPartition(topic, partition));
    }

    /** The failures so far, by leader and error. */
    public List<Failure> failures() {
        List<Failure> failures = new ArrayList<>();
        failed.forEach((leader, byError) ->
                byError.forEach((error, partitions) -> failures.add(new Failure(leader, error, partitions))));
        return failures;
    }
}
