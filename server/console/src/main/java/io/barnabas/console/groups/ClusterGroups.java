package io.barnabas.console.groups;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeGroupsRequestData;
import io.barnabas.common.message.DescribeGroupsResponseData;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroup;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.cluster.BrokerClient;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Asks the coordinators of the whole cluster for their consumer groups. Groups whose coordinator does not answer are left out.
 * Methods block for some seconds then. Thread-safe.
 */
public final class ClusterGroups {
    /** The coordinator of a group that has none now. */
    public static final int NO_BROKER = -1;

    /** About 20 MB of memory for one call. */
    static final int MAX_OFFSETS = 200_000;

    /** With the states of groups. */
    private static final int LIST_VERSION = 4;
    /** With static members. */
    private static final int DESCRIBE_VERSION = 4;
    /** For one group. Apache's brokers before 3.0 do not know the next version, which is for several. */
    private static final int FETCH_VERSION = 7;

    private static final String CONSUMER_PROTOCOL = "consumer";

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
     * @param groups by name
     * @param silentBrokers that have not told all their groups
     * @param stoppedBrokers that keep groups which no live broker has. Groups are missing if there are any
     */
    public record Listing(
            List<ListedGroup> groups, Collection<Integer> silentBrokers, Collection<Integer> stoppedBrokers) {}

    /** Lists all groups, without their members and offsets. */
    public Listing list() {
        MetadataImage image = metadata.get();
        Map<Integer, CompletableFuture<ListGroupsResponseData>> answers = new TreeMap<>();
        image.brokers()
                .keySet()
                .forEach(id -> answers.put(
                        id,
                        brokers.send(
                                id, new ListGroupsRequestData(), LIST_VERSION, (ListGroupsResponseData read) -> read)));
        Map<String, ListedGroup> groups = new TreeMap<>();
        List<Integer> silent = new ArrayList<>();
        answers.forEach((id, answer) -> {
            ListGroupsResponseData response = BrokerClient.await(answer);
            if (response == null || response.errorCode() != Errors.NONE.code()) {
                silent.add(id);
            }
            if (response != null) {
                response.groups().stream()
                        .filter(ClusterGroups::isOfConsumers)
                        .forEach(group -> groups.put(group.groupId(), group));
            }
        });
        return new Listing(List.copyOf(groups.values()), silent, stoppedBrokers(image));
    }

    /** A group that only has committed offsets has no protocol. Workers of Kafka Connect have another one. */
    private static boolean isOfConsumers(ListedGroup group) {
        return group.protocolType().isEmpty() || group.protocolType().equals(CONSUMER_PROTOCOL);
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

    /** The states and members of groups. A group that does not exist is {@code Dead}. */
    public Map<String, DescribedGroup> describe(Collection<String> ids) {
        Map<Integer, List<String>> byCoordinator = new HashMap<>();
        ids.forEach(id -> byCoordinator
                .computeIfAbsent(coordinator(id), broker -> new ArrayList<>())
                .add(id));
        byCoordinator.remove(NO_BROKER);
        List<CompletableFuture<DescribeGroupsResponseData>> answers = new ArrayList<>();
        byCoordinator.forEach((broker, groups) -> answers.add(brokers.send(
                broker,
                new DescribeGroupsRequestData().setGroups(groups),
                DESCRIBE_VERSION,
                (DescribeGroupsResponseData read) -> read)));
        Map<String, DescribedGroup> described = new HashMap<>();
        for (CompletableFuture<DescribeGroupsResponseData> answer : answers) {
            DescribeGroupsResponseData response = BrokerClient.await(answer);
            if (response != null) {
                response.groups().stream()
                        .filter(group -> group.errorCode() == Errors.NONE.code())
                        .forEach(group -> described.put(group.groupId(), group));
            }
        }
        return described;
    }

    /**
     * The offsets that groups have committed, by group, without their lag. The map can be changed. Groups are also left out if the others have too many offsets
     * already.
     */
    public Map<String, List<GroupOffset>> committed(Collection<String> ids) {
        AtomicInteger left = new AtomicInteger(MAX_OFFSETS);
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
        Map<String, List<GroupOffset>> committed = new HashMap<>();
        answers.forEach((id, answer) -> {
            List<GroupOffset> offsets = BrokerClient.await(answer);
            if (offsets != null) {
                committed.put(id, offsets);
            }
        });
        return committed;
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
