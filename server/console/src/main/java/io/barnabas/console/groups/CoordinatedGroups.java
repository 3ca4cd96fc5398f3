package io.barnabas.console.groups;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.share.coordinator.ShareProgress;
import io.barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads all groups that this broker coordinates. Those that are not available are left out. */
public final class CoordinatedGroups implements Supplier<List<ConsumerGroup>> {
    /** The most offsets that are read. They take about 20 MB of memory, and 30 MB of text in each scrape. */
    static final int MAX_OFFSETS = 200_000;

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatedGroups.class);
    /** The number of groups that are read concurrently. More would delay the requests of consumers. */
    private static final int BATCH = 50;

    /** For all groups together. */
    private static final long TIMEOUT_MS = 5_000;

    private final GroupCoordinator coordinator;
    private final ShareProgress shares;
    private final Supplier<MetadataImage> metadata;
    private boolean exceeded;

    private record Group(GroupDescription description, List<GroupOffset> offsets) {}

    public CoordinatedGroups(GroupCoordinator coordinator, ShareProgress shares, Supplier<MetadataImage> metadata) {
        this.coordinator = coordinator;
        this.shares = shares;
        this.metadata = metadata;
    }

    @Override
    public List<ConsumerGroup> get() {
        long deadlineMs = coordinator.nowMs() + TIMEOUT_MS;
        List<ListedGroup> listed = list();
        List<ConsumerGroup> groups = new ArrayList<>();
        MissingCommits missing = new MissingCommits(metadata.get());
        int offsets = 0;
        for (int from = 0; from < listed.size(); from += BATCH) {
            for (Group group : read(listed.subList(from, Math.min(listed.size(), from + BATCH)), deadlineMs)) {
                offsets += group.offsets().size();
                if (offsets > MAX_OFFSETS) {
                    warnOnce();
                    return groups;
                }
                GroupDescription described = group.description();
                groups.add(new ConsumerGroup(
                        described.id(),
                        described.members().size(),
                        missing.addTo(group.offsets(), described.topics())));
            }
        }
        return groups;
    }

    private void warnOnce() {
        if (!exceeded) {
            exceeded = true;
            LOG.warn("Consumer groups have more than {} offsets here. The others have no metrics", MAX_OFFSETS);
        }
    }

    private GroupRequest request() {
        return new GroupRequest(coordinator.nowMs(), (short) 0, "", "");
    }

    private List<ListedGroup> list() {
        CompletableFuture<List<ListedGroup>> listed = new CompletableFuture<>();
        coordinator.<List<ListedGroup>>runAll(
                (shard, reply) -> shard.listGroups(request(), new ListGroupsRequestData(), reply),
                (error, answers) -> listed.complete(answers.stream()
                        .filter(answer -> answer != null)
                        .flatMap(List::stream)
                        .toList()));
        await(listed, coordinator.nowMs() + TIMEOUT_MS);
        return listed.getNow(List.of());
    }

    private List<Group> read(List<ListedGroup> listed, long deadlineMs) {
        List<CompletableFuture<Group>> answers = listed.stream().map(this::read).toList();
        await(Futures.all(answers), deadlineMs);
        return answers.stream()
                .map(answer -> answer.getNow(null))
                .filter(group -> group != null)
                .toList();
    }

    /** The result is null if the group is not available. */
    private CompletableFuture<Group> read(ListedGroup group) {
        String id = group.groupId();
        return describe(id, group.groupType())
                .thenCombine(
                        group.groupType().equals(GroupDescription.SHARE) ? startOffsets(id) : committed(id),
                        (described, offsets) ->
                                described == null || offsets == null ? null : new Group(described, offsets));
    }

    private CompletableFuture<GroupDescription> describe(String id, String type) {
        CompletableFuture<GroupDescription> described = new CompletableFuture<>();
        coordinator.read(
                id,
                shard -> {
                    if (type.equals(GroupDescription.CLASSIC)) {
                        return shard.describeGroup(
                                request(), id, group -> described.complete(GroupDescription.of(group)));
                    }
                    described.complete(
                            type.equals(GroupDescription.SHARE)
                                    ? GroupDescription.of(shard.shares().describe(id))
                                    : GroupDescription.of(shard.consumers().describe(id)));
                    return CoordinatorResult.nothing();
                },
                error -> described.complete(null));
        return described;
    }

    private CompletableFuture<List<GroupOffset>> startOffsets(String id) {
        return shares.of(id)
                .thenApply(positions -> positions.entrySet().stream()
                        .filter(each -> each.getValue().startOffset() >= 0
                                || each.getValue().error() != Errors.NONE)
                        .map(each -> new GroupOffset(
                                each.getKey(),
                                each.getValue().startOffset(),
                                each.getValue().lag(),
                                true))
                        .toList())
                .exceptionally(unavailable -> null);
    }

    private CompletableFuture<List<GroupOffset>> committed(String id) {
        CompletableFuture<OffsetFetchResponseGroup> offsets = new CompletableFuture<>();
        OffsetFetchRequestGroup all =
                new OffsetFetchRequestGroup().setGroupId(id).setTopics(null);
        coordinator.read(
                id,
                shard -> shard.fetchOffsets(request(), all, false, offsets::complete),
                error -> offsets.complete(null));
        return offsets.thenApply(fetched -> fetched == null ? null : offsets(fetched));
    }

    private void await(CompletableFuture<?> answer, long deadlineMs) {
        try {
            answer.get(Math.max(0, deadlineMs - coordinator.nowMs()), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("Some consumer groups do not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<GroupOffset> offsets(OffsetFetchResponseGroup fetched) {
        List<GroupOffset> offsets = new ArrayList<>();
        fetched.topics().forEach(topic -> topic.partitions().forEach(partition -> {
            if (partition.committedOffset() >= 0) {
                offsets.add(new GroupOffset(
                        new TopicPartition(topic.name(), partition.partitionIndex()),
                        partition.committedOffset(),
                        GroupOffset.UNKNOWN));
            }
        }));
        return offsets;
    }
}
