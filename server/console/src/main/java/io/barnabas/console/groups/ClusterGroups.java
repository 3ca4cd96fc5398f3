package io.barnabas.console.groups;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupDescribeRequestData;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData;
import io.barnabas.common.message.DescribeGroupsRequestData;
import io.barnabas.common.message.DescribeGroupsResponseData;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.message.ShareGroupDescribeRequestData;
import io.barnabas.common.message.ShareGroupDescribeResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.link.BrokerClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Asks the coordinators of the whole cluster for their consumer groups and share groups. Groups whose coordinator does not answer are left out.
 * Methods block for some seconds then. Thread-safe.
 */
public final class ClusterGroups {
    /** The coordinator of a group that has none now. */
    public static final int NO_BROKER = -1;

    /** The most offsets that one call returns. They take about 20 MB of memory. */
    static final int MAX_OFFSETS = 200_000;

    /** The most requests in flight. All pages share a link, which fails if more than 1,000 requests wait. */
    private static final int MAX_WAITING = 100;

    /** The version of ListGroups that has the states and types of groups. */
    private static final int LIST_VERSION = 5;
    /** The version of DescribeGroups that has static members. */
    private static final int DESCRIBE_VERSION = 4;
    /** The last version of OffsetFetch for a single group. Apache's brokers before 3.0 know no later one. */
    private static final int FETCH_VERSION = 7;

    /** Of ConsumerGroupDescribe, ShareGroupDescribe and DescribeShareGroupOffsets. */
    private static final int KAFKA_4_VERSION = 1;

    /**
     * The protocol types of the groups that are shown. A group that only commits offsets has an empty one. Kafka Connect's groups are left
     * out.
     */
    private static final Set<String> PROTOCOLS = Set.of("", "consumer", "share");

    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;
    private final ToIntFunction<String> partitionOf;
    private final Time time;

    /** @param partitionOf returns the partition of {@code __consumer_offsets} that keeps a group */
    public ClusterGroups(
            BrokerClient brokers, Supplier<MetadataImage> metadata, ToIntFunction<String> partitionOf, Time time) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.partitionOf = partitionOf;
        this.time = time;
    }

    /**
     * The groups of the cluster.
     *
     * @param groups the groups, sorted by name
     * @param silentBrokers the brokers that have not listed all their groups
     * @param stoppedBrokers the stopped brokers that keep groups which no live broker has. Groups are missing if there
     *     are any
     */
    public record Listing(
            List<ListedGroup> groups, Collection<Integer> silentBrokers, Collection<Integer> stoppedBrokers) {}

    /** Lists all groups, without their members and offsets. */
    public Listing list() {
        MetadataImage image = metadata.get();
        Map<Integer, CompletableFuture<ListGroupsResponseData>> responses = new TreeMap<>();
        image.brokers()
                .keySet()
                .forEach(id -> responses.put(
                        id,
                        brokers.send(
                                id, new ListGroupsRequestData(), LIST_VERSION, (ListGroupsResponseData read) -> read)));
        Map<String, ListedGroup> groups = new TreeMap<>();
        List<Integer> silent = new ArrayList<>();
        responses.forEach((id, answer) -> {
            ListGroupsResponseData response = BrokerClient.await(answer);
            if (response == null || response.errorCode() != Errors.NONE.code()) {
                silent.add(id);
            }
            if (response != null) {
                response.groups().stream()
                        .filter(group -> PROTOCOLS.contains(group.protocolType()))
                        .forEach(group -> groups.put(group.groupId(), group));
            }
        });
        return new Listing(List.copyOf(groups.values()), silent, stoppedBrokers(image));
    }

    private static Collection<Integer> stoppedBrokers(MetadataImage image) {
        Collection<Integer> stopped = new TreeSet<>();
        TopicImage topic = image.topic(InternalTopics.GROUP_METADATA);
        if (topic != null) {
            for (PartitionImage partition : topic.partitions()) {
                if (!image.brokers().containsKey(partition.leader())) {
                    stopped.addAll(partition.replicas());
                }
            }
            stopped.removeAll(image.brokers().keySet());
        }
        return stopped;
    }

    /** The broker that coordinates a group, or {@link #NO_BROKER}. */
    public int coordinator(String id) {
        MetadataImage image = metadata.get();
        PartitionImage partition = image.partition(InternalTopics.GROUP_METADATA, partitionOf.applyAsInt(id));
        return partition != null && image.brokers().containsKey(partition.leader()) ? partition.leader() : NO_BROKER;
    }

    /** Whether the partition still exists. Groups can have offsets in topics that are gone. */
    public boolean exists(TopicPartition tp) {
        return metadata.get().partition(tp.topic(), tp.partition()) != null;
    }

    /** The number of a topic's partitions; 0 if it is gone. */
    public int partitionCount(String topic) {
        TopicImage image = metadata.get().topic(topic);
        return image == null ? 0 : image.partitionCount();
    }

    MissingCommits missingCommits() {
        return new MissingCommits(metadata.get());
    }

    /** The states and members of groups of all types. A group that does not exist is {@code Dead}. */
    public Map<String, GroupDescription> describe(Collection<String> ids) {
        Map<String, GroupDescription> described = new HashMap<>();
        if (metadata.get().topic(InternalTopics.GROUP_METADATA) == null) {
            // The first group creates the topic. Until then there is no coordinator to ask.
            ids.forEach(id -> described.put(id, new GroupDescription(id, GroupDescription.CLASSIC, "Dead", List.of())));
            return described;
        }
        List<DescribeGroupsResponseData> classic = sendRequest(
                ids, groups -> new DescribeGroupsRequestData().setGroups(groups), DESCRIBE_VERSION, described);
        classic.forEach(response ->
                response.groups().forEach(group -> note(group.errorCode(), GroupDescription.of(group), described)));
        // DescribeGroups calls the groups of the other types Dead.
        List<ConsumerGroupDescribeResponseData> consumer = sendRequest(
                dead(described),
                groups -> new ConsumerGroupDescribeRequestData().setGroupIds(groups),
                KAFKA_4_VERSION,
                described);
        consumer.forEach(response ->
                response.groups().forEach(group -> note(group.errorCode(), GroupDescription.of(group), described)));
        List<ShareGroupDescribeResponseData> share = sendRequest(
                dead(described),
                groups -> new ShareGroupDescribeRequestData().setGroupIds(groups),
                KAFKA_4_VERSION,
                described);
        share.forEach(response ->
                response.groups().forEach(group -> note(group.errorCode(), GroupDescription.of(group), described)));
        return described;
    }

    private static List<String> dead(Map<String, GroupDescription> described) {
        return described.values().stream()
                .filter(group -> !group.exists())
                .map(GroupDescription::id)
                .toList();
    }

    private static void note(short errorCode, GroupDescription group, Map<String, GroupDescription> described) {
        switch (Errors.forCode(errorCode)) {
            case NONE -> described.put(group.id(), group);
            case GROUP_ID_NOT_FOUND, INVALID_GROUP_ID, UNSUPPORTED_VERSION -> {}
            default -> described.remove(group.id());
        }
    }

    /**
     * Sends one request to each coordinator of the groups that serves the API, and returns the responses.
     *
     * @param results loses the groups whose coordinator does not answer
     */
    private <T extends ApiMessage> List<T> sendRequest(
            Collection<String> ids, Function<List<String>, ApiMessage> requests, int version, Map<String, ?> results) {
        Map<List<String>, CompletableFuture<T>> answers = new HashMap<>();
        ids.stream().collect(Collectors.groupingBy(this::coordinator)).forEach((broker, groups) -> {
            ApiMessage request = requests.apply(groups);
            if (broker == NO_BROKER) {
                groups.forEach(results::remove);
            } else if (!brokers.lacks(broker, request.apiKey())) {
                answers.put(groups, brokers.send(broker, request, version, (T read) -> read));
            }
        });
        List<T> responses = new ArrayList<>();
        answers.forEach((groups, answer) -> {
            T response = BrokerClient.await(answer);
            if (response == null) {
                groups.forEach(results::remove);
            } else {
                responses.add(response);
            }
        });
        return responses;
    }

    /** All settings of a group of Kafka 4; empty if there is no answer. */
    List<TopicSettings.Setting> settings(String id) {
        return new TopicSettings(brokers, coordinator(id)).requestForGroup(id).join();
    }

    /**
     * The offsets that groups have committed, by group, without their lag, and the start offsets of share groups with their lag.
     * The map can be changed. Groups are also left out if the others have too many offsets already.
     */
    public Map<String, List<GroupOffset>> committed(Collection<String> ids) {
        AtomicInteger left = new AtomicInteger(MAX_OFFSETS);
        Map<String, List<GroupOffset>> committed = new HashMap<>();
        List<String> all = List.copyOf(ids);
        for (int first = 0; first < all.size(); first += MAX_WAITING) {
            addCommitted(all.subList(first, Math.min(all.size(), first + MAX_WAITING)), committed, left);
        }
        addShareGroups(committed, left);
        return committed;
    }

    private void addCommitted(List<String> ids, Map<String, List<GroupOffset>> committed, AtomicInteger left) {
        Map<String, CompletableFuture<List<GroupOffset>>> answers = new LinkedHashMap<>();
        for (String id : ids) {
            int broker = coordinator(id);
            if (broker != NO_BROKER) {
                answers.put(
                        id,
                        brokers.send(
                                broker,
                                new OffsetFetchRequestData().setGroupId(id).setTopics(null),
                                FETCH_VERSION,
                                (OffsetFetchResponseData response) -> offsets(response, left)));
            }
        }
        answers.forEach((id, answer) -> {
            List<GroupOffset> offsets = BrokerClient.await(answer);
            if (offsets != null) {
                committed.put(id, offsets);
            }
        });
    }

    /** Adds the start offsets of share groups. Only groups without committed offsets can be share groups. */
    private void addShareGroups(Map<String, List<GroupOffset>> committed, AtomicInteger left) {
        List<DescribeShareGroupOffsetsResponseData> responses = sendRequest(
                committed.keySet().stream()
                        .filter(id -> committed.get(id).isEmpty())
                        .toList(),
                ids -> new DescribeShareGroupOffsetsRequestData()
                        .setGroups(ids.stream()
                                .map(id -> new DescribeShareGroupOffsetsRequestGroup()
                                        .setGroupId(id)
                                        .setTopics(null))
                                .toList()),
                KAFKA_4_VERSION,
                committed);
        responses.forEach(response -> response.groups().forEach(group -> {
            List<GroupOffset> offsets = group.topics().stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .filter(each -> each.startOffset() >= 0 || each.errorCode() != Errors.NONE.code())
                            .map(each -> new GroupOffset(
                                    new TopicPartition(topic.topicName(), each.partitionIndex()),
                                    each.startOffset(),
                                    each.lag(),
                                    true)))
                    .toList();
            if (group.errorCode() == Errors.NONE.code() && left.addAndGet(-offsets.size()) >= 0) {
                committed.put(group.groupId(), offsets);
            } else {
                committed.remove(group.groupId());
            }
        }));
    }

    /**
     * The age of the oldest unread message at each offset, or 0 if there is none. Offsets are missing if their lag is unknown, or
     * the budget of one call was spent before their turn.
     *
     * @param groups the offsets of each group, with their lag
     */
    public Map<GroupOffset, Long> timeLagsMs(Collection<List<GroupOffset>> groups) {
        return new TimeLags(brokers, metadata.get(), time).measure(groups);
    }

    private static List<GroupOffset> offsets(OffsetFetchResponseData response, AtomicInteger left) {
        if (response.errorCode() != Errors.NONE.code()) {
            return null;
        }
        List<GroupOffset> offsets = new ArrayList<>();
        response.topics().forEach(topic -> topic.partitions().forEach(partition -> {
            if (partition.committedOffset() >= 0) {
                offsets.add(new GroupOffset(
                        new TopicPartition(topic.name(), partition.partitionIndex()),
                        partition.committedOffset(),
                        GroupOffset.UNKNOWN));
            }
        }));
        return left.addAndGet(-offsets.size()) < 0 ? null : offsets;
    }
}
