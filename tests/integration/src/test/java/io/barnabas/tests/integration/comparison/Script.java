package io.barnabas.tests.integration.comparison;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DeleteGroupsRequestData;
import io.barnabas.common.message.DeleteGroupsResponseData;
import io.barnabas.common.message.DescribeGroupsRequestData;
import io.barnabas.common.message.DescribeGroupsResponseData;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.message.OffsetDeleteRequestData;
import io.barnabas.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import io.barnabas.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.barnabas.common.message.OffsetDeleteResponseData;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.Message;
import io.barnabas.tests.integration.Unordered;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Plays the clients of one group after another against one broker. Two correct brokers may need different numbers of heartbeats and
 * fetches, so a step is a whole conversation, and only its notes are compared.
 *
 * <p>Each broker has its own script with the same seed. So a script must not make a random choice while it waits for its broker.
 */
abstract class Script {
    static final Duration LIMIT = Duration.ofSeconds(30);
    /** The connection for requests that belong to no member. */
    private static final String SHARED = "everybody";

    final Side side;
    final Choices choices;
    /** The id of the current group. */
    String group;

    private final List<String> notes = new ArrayList<>();
    private final Map<Uuid, String> topicNames = new HashMap<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private Throwable failure;

    Script(Side side, Choices choices) {
        this.side = side;
        this.choices = choices;
    }

    /** Makes the next random step, and notes what both brokers must agree on. */
    abstract void step();

    static Area area(World world, BiFunction<Side, Choices, Script> create) {
        long seed = world.choices().between(0, Integer.MAX_VALUE - 1);
        Map<Side, Script> scripts = new ConcurrentHashMap<>();
        Step step = new Step() {
            @Override
            public Exchange play(Side side) {
                return scripts.computeIfAbsent(side, missing -> create.apply(side, new Choices(seed)))
                        .play();
            }

            @Override
            public void agreed(Exchange exchange) {
                for (Script script : scripts.values()) {
                    if (script.failure != null) {
                        throw new AssertionError("both brokers fail alike: " + exchange.answer(), script.failure);
                    }
                }
            }
        };
        return () -> step;
    }

    private Exchange play() {
        notes.clear();
        try {
            step();
        } catch (AssertionError | UncheckedIOException e) {
            // As an answer, the failure is reported with the steps that led to it.
            failure = e;
            note("failed", e.getMessage());
        }
        return new Exchange(group, String.join("\n            ", notes), null);
    }

    void note(String what, Object answer) {
        notes.add(what + ": " + answer);
    }

    <T extends ApiMessage> T send(ApiMessage request, int version, T response) {
        return side.connection(SHARED).sendRequest(request, version, response);
    }

    /** Sends a request, and notes the error codes of its response. */
    <T extends ApiMessage> T check(String what, ApiMessage request, int version, T response) {
        noteErrors(what, send(request, version, response));
        return response;
    }

    void noteErrors(String what, ApiMessage response) {
        List<Errors> errors = new ArrayList<>();
        response.errorCodes(response.highestSupportedVersion(), code -> errors.add(Errors.forCode((short) code)));
        note(what, errors);
    }

    /** Notes all fields of a message, with sorted lists. Its error texts must have been removed. */
    void noteWhole(String what, Message message) {
        note(what, Unordered.of(message.toString()));
    }

    static void requireNoError(short code, Object request) {
        if (code != Errors.NONE.code()) {
            throw new AssertionError(Errors.forCode(code) + " for " + request);
        }
    }

    void createTopic(String name, int partitions) {
        World.create(name, partitions, Map.of()).play(side);
        side.awaitLeader(List.of(name));
        Uuid id = Uuid.fromString(side.topicId(name).toString());
        topicIds.put(name, id);
        topicNames.put(id, name);
        partitionCounts.put(name, partitions);
    }

    Uuid topicId(String name) {
        return topicIds.get(name);
    }

    /** Returns all partitions of the topics. */
    Set<TopicPartition> partitionsOf(Collection<String> topics) {
        return topics.stream()
                .flatMap(topic ->
                        IntStream.range(0, partitionCounts.get(topic)).mapToObj(i -> new TopicPartition(topic, i)))
                .collect(Collectors.toSet());
    }

    List<TopicPartition> partitionsOf(Uuid topicId, List<Integer> indexes) {
        return indexes.stream()
                .map(index -> new TopicPartition(topicNames.get(topicId), index))
                .toList();
    }

    void listGroups() {
        int version = choices.between(0, 5);
        ListGroupsRequestData request = new ListGroupsRequestData();
        if (version == 5) {
            request.setStatesFilter(choices.oneOf(List.of(), List.of("stable"), List.of("Empty", "none")))
                    .setTypesFilter(choices.oneOf(List.of(), List.of("Consumer"), List.of("classic", "SHARE")));
        }
        ListGroupsResponseData response = send(request, version, new ListGroupsResponseData());
        response.groups().removeIf(listed -> !listed.groupId().equals(group));
        noteWhole("version " + version + " of " + request, response);
    }

    void describeAsClassicGroup() {
        DescribeGroupsRequestData request = new DescribeGroupsRequestData().setGroups(List.of(group));
        var described = check("DescribeGroups", request, choices.between(0, 5), new DescribeGroupsResponseData())
                .groups()
                .get(0);
        note(
                "state, type, members",
                List.of(
                        described.groupState(),
                        described.protocolType(),
                        described.members().size()));
    }

    void deleteGroup() {
        check(
                "DeleteGroups",
                new DeleteGroupsRequestData().setGroupsNames(List.of(group)),
                choices.between(0, 2),
                new DeleteGroupsResponseData());
    }

    void commit(String what, String memberId, int epoch, TopicPartition partition, int version) {
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId(group)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName(partition.topic())
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setPartitionIndex(partition.partition())
                                .setCommittedOffset(choices.between(0, 100))))));
        check("OffsetCommit " + version + " " + what, request, version, new OffsetCommitResponseData());
    }

    /** @param memberId null for a client that is no member */
    void fetchOffsets(String what, String memberId, int epoch) {
        OffsetFetchRequestGroup asked = new OffsetFetchRequestGroup()
                .setGroupId(group)
                .setMemberId(memberId)
                .setMemberEpoch(epoch)
                .setTopics(null);
        noteWhole(
                "OffsetFetch " + what,
                send(new OffsetFetchRequestData().setGroups(List.of(asked)), 9, new OffsetFetchResponseData()));
    }

    void deleteOffset(TopicPartition partition) {
        OffsetDeleteRequestData request = new OffsetDeleteRequestData()
                .setGroupId(group)
                .setTopics(List.of(new OffsetDeleteRequestTopic()
                        .setName(partition.topic())
                        .setPartitions(
                                List.of(new OffsetDeleteRequestPartition().setPartitionIndex(partition.partition())))));
        check("OffsetDelete " + partition, request, 0, new OffsetDeleteResponseData());
    }
}
