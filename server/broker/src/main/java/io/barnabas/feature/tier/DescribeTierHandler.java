package io.barnabas.feature.tier;

import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeTierRequestData;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTierResponseData.UnknownTieredTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestHandler;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles DescribeTier, the private API that reports this broker's {@link TierStatus}. */
final class DescribeTierHandler {
    /** The most entries of a list. With the limit of texts, it keeps a response to a few megabytes. */
    static final int MAX_ENTRIES = 10_000;

    /** The most characters of a problem. A store's message can have any length. */
    static final int MAX_TEXT_CHARS = 400;

    private static final int MAX_TEST_MS = 30_000;

    private static final Comparator<TierStatus.Partition> MOST_WANTED_FIRST = Comparator.comparing(
                    (TierStatus.Partition replica) -> !hasProblem(replica))
            .thenComparing(replica -> !replica.leads())
            .thenComparing(TierStatus.Partition::partition);

    private DescribeTierHandler() {}

    /**
     * Creates the handler.
     *
     * @param test tests the store within a time in ms, and returns the broker's problems afterwards
     * @param leftMs finds the time at which the topic with an id has last left the tier
     */
    static RequestHandler<DescribeTierRequestData> of(
            Supplier<TierStatus> status,
            IntFunction<CompletableFuture<List<String>>> test,
            Function<Uuid, CompletableFuture<OptionalLong>> leftMs) {
        return new PrivateHandler<>(
                ApiKeys.DESCRIBE_TIER,
                (context, request) -> {
                    Permissions.requireCluster(context, AclOperation.DESCRIBE);
                    if (!request.leftTopicId().equals(Uuid.ZERO_UUID)) {
                        return leftMs.apply(request.leftTopicId())
                                .thenApply(ms -> new DescribeTierResponseData().setLeftMs(ms.orElse(0)));
                    }
                    Set<String> named = request.topics() == null ? null : Set.copyOf(request.topics());
                    Map<String, Boolean> allowed = new HashMap<>();
                    Predicate<String> isShown = topic -> (named == null || named.contains(topic))
                            && allowed.computeIfAbsent(
                                    topic,
                                    first -> context.isAllowed(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
                    DescribeTierResponseData response = describe(status.get(), isShown, request.onlyProblems());
                    return request.testTimeoutMs() > 0
                            ? test.apply(Math.min(request.testTimeoutMs(), MAX_TEST_MS))
                                    .thenApply(problems -> response.setProblems(cutAll(problems)))
                            : CompletableFuture.completedFuture(response);
                },
                (error, message) -> new DescribeTierResponseData().setErrorCode(error.code()));
    }

    private static DescribeTierResponseData describe(
            TierStatus status, Predicate<String> isShown, boolean onlyProblems) {
        List<TierStatus.Partition> replicas = status.partitions().stream()
                .filter(replica -> (!onlyProblems || hasProblem(replica))
                        && isShown.test(replica.partition().topic()))
                .sorted(MOST_WANTED_FIRST)
                .toList();
        List<TierStatus.UnknownTopic> unknown = status.unknownTopics().stream()
                .filter(topic -> isShown.test(topic.name()))
                .toList();
        return new DescribeTierResponseData()
                .setProblems(cutAll(status.problems()))
                .setReplicas(replicas.stream()
                        .limit(MAX_ENTRIES)
                        .map(DescribeTierHandler::describe)
                        .toList())
                .setUnknownTopics(unknown.stream()
                        .limit(MAX_ENTRIES)
                        .map(topic -> new UnknownTieredTopic()
                                .setTopicId(topic.topicId())
                                .setTopic(topic.name())
                                .setRemoteBytes(topic.bytes())
                                .setRemoteSegments(topic.segments()))
                        .toList())
                .setIsTruncated(Math.max(replicas.size(), unknown.size()) > MAX_ENTRIES);
    }

    private static boolean hasProblem(TierStatus.Partition replica) {
        return replica.problem() != null || replica.stalledMs() > 0 || replica.foreignSegments() > 0;
    }

    private static DescribeTierResponseData.TieredReplica describe(TierStatus.Partition replica) {
        return new DescribeTierResponseData.TieredReplica()
                .setTopic(replica.partition().topic())
                .setPartition(replica.partition().partition())
                .setIsLeader(replica.leads())
                .setLogStartOffset(replica.logStartOffset())
                .setLocalStartOffset(replica.localStartOffset())
                .setCopiedEndOffset(replica.copiedEnd())
                .setLocalBytes(replica.localBytes())
                .setRemoteBytes(replica.remoteBytes())
                .setRemoteSegments(replica.remoteSegments())
                .setLagBytes(replica.lagBytes())
                .setLagSegments(replica.lagSegments())
                .setStalledMs(replica.stalledMs())
                .setForeignSegments(replica.foreignSegments())
                .setProblem(cut(replica.problem()));
    }

    private static List<String> cutAll(List<String> texts) {
        return texts.stream().limit(MAX_ENTRIES).map(DescribeTierHandler::cut).toList();
    }

    private static @Nullable String cut(@Nullable String text) {
        return text == null || text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "...";
    }
}
