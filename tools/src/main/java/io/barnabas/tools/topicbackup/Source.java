package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.ListConsumerGroupOffsetsSpec;
import io.barnabas.clients.admin.ListConsumerGroupsResult;
import io.barnabas.clients.admin.ListOffsetsOptions;
import io.barnabas.clients.admin.OffsetInfo;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.tools.Report;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Reads everything but the records from the cluster that is saved. A topic that cannot be read is skipped, so that the others are saved. */
final class Source {
    private final Admin admin;
    private final SortedMap<String, String> skipped;

    /**
     * A topic at the beginning of its copy.
     *
     * @param topic its settings, without partitions
     * @param starts the log start offset of each partition
     * @param ends the last stable offset of each partition
     * @param highWatermarks above the ends where a transaction is open
     */
    record LiveTopic(SavedTopic topic, List<Long> starts, List<Long> ends, List<Long> highWatermarks) {}

    /** @param skipped receives the topics that cannot be read, each with the reason */
    Source(Admin admin, SortedMap<String, String> skipped) {
        this.admin = admin;
        this.skipped = skipped;
    }

    String clusterId() throws ExecutionException, InterruptedException {
        return admin.describeCluster().get().clusterId();
    }

    /** Lists the topics that this user may see, without those of the brokers. */
    SortedSet<String> topicNames() throws ExecutionException, InterruptedException {
        SortedSet<String> names = new TreeSet<>(admin.listTopics(false).get().keySet());
        names.removeIf(Source::isInternal);
        return names;
    }

    static boolean isInternal(String topic) {
        return InternalTopics.contains(topic) || topic.equals(MetadataRecords.TOPIC);
    }

    /**
     * The erasures of a cluster, by topic.
     *
     * @param endedMs the end of the last erasure that has ended
     * @param requiredMs the same, or a later time while an erasure is open. A copy whose {@code endedMs} was lower may have erased records
     */
    record Erasures(Map<String, Long> endedMs, Map<String, Long> requiredMs) {}

    static Erasures erasures(Admin admin) throws ExecutionException, InterruptedException {
        List<DescribedErasure> all = List.of();
        try {
            all = admin.privateCalls()
                    .describeErasures(Uuid.ZERO_UUID, CallOptions.DEFAULT)
                    .get()
                    .erasures();
        } catch (ExecutionException e) {
            // Apache Kafka has no erasures.
            if (errorOf(e) != Errors.UNSUPPORTED_VERSION) {
                throw e;
            }
        }
        Map<String, Long> ended = new TreeMap<>();
        all.forEach(each -> each.topics().forEach(topic -> ended.merge(topic, Math.max(0, each.endedMs()), Math::max)));
        Map<String, Long> required = new TreeMap<>(ended);
        all.stream().filter(each -> each.endedMs() < 0).forEach(open -> open.topics()
                .forEach(topic -> required.put(topic, ended.get(topic) + 1)));
        return new Erasures(ended, required);
    }

    static Errors errorOf(ExecutionException failure) {
        return failure.getCause() instanceof ApiException api ? api.error() : Errors.UNKNOWN_SERVER_ERROR;
    }

    /**
     * Reads the committed offsets by partition and group.
     *
     * @param earlier the offsets of earlier runs. A group that this user may no longer describe keeps them, so that
     *     later runs ask for it too
     * @param onFailure gets a sentence for each group or broker that fails
     */
    Map<TopicPartition, Map<String, SavedPartition.Commit>> groupOffsets(
            Map<TopicPartition, Map<String, SavedPartition.Commit>> earlier, Consumer<String> onFailure)
            throws ExecutionException, InterruptedException {
        ListConsumerGroupsResult listed = admin.listGroups();
        if (!listed.errors().get().isEmpty()) {
            // If a broker has died, others have its groups by now.
            listed = admin.listGroups();
        }
        listed.errors().get().forEach(e -> onFailure.accept("A broker did not list its groups: " + e.getMessage()));
        Map<String, ListConsumerGroupOffsetsSpec> specs = new TreeMap<>();
        if (hasOfflineGroups()) {
            onFailure.accept(
                    "A partition of " + InternalTopics.GROUP_METADATA + " is offline, so no broker lists its groups.");
        } else {
            // A listing silently leaves out the groups that this user may not describe. Only a request by name fails.
            earlier.values()
                    .forEach(groups -> groups.keySet().forEach(id -> specs.put(id, ListConsumerGroupOffsetsSpec.ALL)));
        }
        listed.valid().get().stream()
                .filter(group -> !group.protocol().equals("share"))
                .forEach(group -> specs.put(group.groupId(), ListConsumerGroupOffsetsSpec.ALL));
        Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets = new HashMap<>();
        Set<String> denied = new TreeSet<>();
        for (var group : admin.listConsumerGroupOffsets(specs, false).entrySet()) {
            try {
                group.getValue().get().forEach((partition, commit) -> {
                    if (commit != null) {
                        offsets.computeIfAbsent(partition, first -> new TreeMap<>())
                                .put(group.getKey(), new SavedPartition.Commit(commit.offset(), commit.metadata()));
                    }
                });
            } catch (ExecutionException e) {
                if (errorOf(e) == Errors.GROUP_AUTHORIZATION_FAILED) {
                    denied.add(group.getKey());
                } else if (errorOf(e) != Errors.GROUP_ID_NOT_FOUND) {
                    onFailure.accept("The offsets of the group " + group.getKey() + ": "
                            + e.getCause().getMessage());
                }
            }
        }
        if (!denied.isEmpty()) {
            onFailure.accept("This user needs the permission Describe on " + Report.some(List.copyOf(denied))
                    + ". Until then, runs keep the offsets that were saved last. A run with --full forgets them.");
            earlier.forEach((partition, groups) -> groups.forEach((id, commit) -> {
                if (denied.contains(id)) {
                    offsets.computeIfAbsent(partition, first -> new TreeMap<>()).put(id, commit);
                }
            }));
        }
        return offsets;
    }

    private boolean hasOfflineGroups() throws InterruptedException {
        String name = InternalTopics.GROUP_METADATA;
        try {
            return admin.describeTopics(List.of(name)).get(name).get().partitions().stream()
                    .anyMatch(partition -> partition.leader() == null);
        } catch (ExecutionException e) {
            // No group has created the topic yet, or this user may not describe it.
            return false;
        }
    }

    SortedMap<String, TopicDescription> describe(Collection<String> names) throws InterruptedException {
        SortedMap<String, TopicDescription> topics = new TreeMap<>();
        for (var topic : admin.describeTopics(names).entrySet()) {
            valueOf(topic.getKey(), topic.getValue()).ifPresent(found -> topics.put(topic.getKey(), found));
        }
        return topics;
    }

    /** Reads the settings and offsets of topics that were described before. */
    List<LiveTopic> survey(SortedMap<String, TopicDescription> topics) throws InterruptedException {
        var starts = offsets(topics.values(), OffsetSpec.EARLIEST, true);
        var highWatermarks = offsets(topics.values(), OffsetSpec.LATEST, false);
        var ends = offsets(topics.values(), OffsetSpec.LATEST, true);
        Map<String, List<Long>> startsByTopic = await(starts);
        Map<String, List<Long>> endsByTopic = await(ends);
        Map<String, List<Long>> highWatermarksByTopic = await(highWatermarks);
        Map<String, Config> settings = settings(topics.keySet());
        // Offsets and settings are requested by name. They belong to the described topic only if it still has that
        // name.
        SortedMap<String, TopicDescription> after = describe(settings.keySet());
        List<LiveTopic> live = new ArrayList<>();
        topics.forEach((name, topic) -> {
            if (after.containsKey(name) && !after.get(name).topicId().equals(topic.topicId())) {
                skipped.put(name, "It was deleted and created again during this run.");
            }
            if (!skipped.containsKey(name)) {
                live.add(new LiveTopic(
                        saved(topic, settings.get(name)),
                        startsByTopic.get(name),
                        endsByTopic.get(name),
                        highWatermarksByTopic.get(name)));
            } else {
                // The admin client reports only a timeout.
                topic.partitions().stream()
                        .filter(partition -> partition.leader() == null)
                        .findFirst()
                        .ifPresent(
                                offline -> skipped.put(name, "Its partition " + offline.partition() + " is offline."));
            }
        });
        // The half-filled topic would become the newest copy, and the restore that continues would choose that one.
        live.stream()
                .map(LiveTopic::topic)
                .filter(SavedTopic::hasRestoreMark)
                .forEach(topic -> skipped.put(
                        topic.name(), "Its restore is unfinished. Repeat that --restore, or delete the topic."));
        live.removeIf(each -> skipped.containsKey(each.topic().name()));
        return live;
    }

    private Map<TopicPartition, CompletableFuture<OffsetInfo>> offsets(
            Collection<TopicDescription> topics, OffsetSpec spec, boolean readCommitted) {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        topics.forEach(topic -> topic.partitions()
                .forEach(partition -> specs.put(new TopicPartition(topic.name(), partition.partition()), spec)));
        return new TreeMap<>(admin.listOffsets(specs, ListOffsetsOptions.DEFAULT.readCommitted(readCommitted)));
    }

    private Map<String, List<Long>> await(Map<TopicPartition, CompletableFuture<OffsetInfo>> ordered)
            throws InterruptedException {
        Map<String, List<Long>> offsets = new HashMap<>();
        for (var partition : ordered.entrySet()) {
            String topic = partition.getKey().topic();
            valueOf(topic, partition.getValue())
                    .ifPresent(found -> offsets.computeIfAbsent(topic, first -> new ArrayList<>())
                            .add(found.offset()));
        }
        return offsets;
    }

    /**
     * Asks a leader of each topic for its settings. In a mixed cluster, any other broker could be Apache's, which does not show that a topic
     * is encrypted. If the leader fails meanwhile, its successor is asked.
     */
    private Map<String, Config> settings(Set<String> topics) throws InterruptedException {
        Map<String, Config> settings = new HashMap<>();
        for (int attemptsLeft = 1; attemptsLeft >= 0; attemptsLeft--) {
            Map<Integer, List<ConfigResource>> byLeader = new HashMap<>();
            List<String> open = topics.stream()
                    .filter(name -> !settings.containsKey(name) && !skipped.containsKey(name))
                    .toList();
            for (TopicDescription topic : describe(open).values()) {
                TopicPartitionInfo first = topic.partitions().get(0);
                Node broker = Objects.requireNonNullElse(
                        first.leader(), first.replicas().get(0));
                byLeader.computeIfAbsent(broker.id(), id -> new ArrayList<>())
                        .add(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()));
            }
            Map<ConfigResource, CompletableFuture<Config>> responses = new HashMap<>();
            byLeader.forEach(
                    (id, wanted) -> responses.putAll(admin.privateCalls().describeConfigs(id, wanted)));
            for (var response : responses.entrySet()) {
                String name = response.getKey().name();
                valueOf(name, response.getValue()).ifPresent(config -> settings.put(name, config));
                if (attemptsLeft > 0) {
                    skipped.remove(name);
                }
            }
        }
        return settings;
    }

    /** Returns those of the topics whose settings can be read, and say that they are encrypted. */
    static Set<String> encrypted(Admin admin, Set<String> topics) throws InterruptedException {
        Map<String, Config> settings = new Source(admin, new TreeMap<>()).settings(topics);
        settings.values().removeIf(config -> config.entries().stream()
                .noneMatch(entry -> entry.name().equals(LogConfigKeys.ENCRYPTION) && "true".equals(entry.value())));
        return settings.keySet();
    }

    private static SavedTopic saved(TopicDescription topic, Config config) {
        Map<String, String> settings = new TreeMap<>();
        Set<String> chosen = new TreeSet<>();
        for (ConfigEntry entry : config.entries()) {
            if (entry.value() != null) {
                settings.put(entry.name(), entry.value());
                if (!entry.isDefault()) {
                    chosen.add(entry.name());
                }
            }
        }
        // A partition that is being moved has more replicas than the topic should get.
        int replicas = topic.partitions().stream()
                .mapToInt(partition -> partition.replicas().size())
                .reduce(Integer.MAX_VALUE, Math::min);
        return new SavedTopic(topic.name(), topic.topicId().toString(), replicas, settings, chosen, List.of());
    }

    private <T> Optional<T> valueOf(String topic, CompletableFuture<T> response) throws InterruptedException {
        try {
            return Optional.of(response.get());
        } catch (ExecutionException e) {
            skipped.putIfAbsent(topic, reasonOf(e.getCause()));
            return Optional.empty();
        }
    }

    static String reasonOf(Throwable failure) {
        Errors error = failure instanceof ApiException api ? api.error() : Errors.UNKNOWN_SERVER_ERROR;
        return switch (error) {
            case TOPIC_AUTHORIZATION_FAILED -> "This user needs the permissions Read and DescribeConfigs on it.";
            case UNKNOWN_TOPIC_OR_PARTITION -> Run.NONEXISTENT;
            default -> failure.getMessage();
        };
    }
}
