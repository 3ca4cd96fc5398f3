package io.barnabas.feature.tier;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.LeaveTierResponseData.LeavingReplica;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.tier.ReplicaPoll.Reply;
import io.barnabas.feature.tier.metadata.TierMetadata;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.handler.ConfigCheck;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether a topic's tiered storage may be switched off, or on again (KIP-950).
 *
 * <p>Only a request gives up the records in the tier, and it does so before the setting is stored. So a failure at any step leaves a tiered
 * topic that works, and no stored setting moves a log start, not even one from a backup of ZooKeeper. {@link RemoteRetention} deletes the
 * segments afterwards.
 */
record TierSwitch(TierContext context, ReplicaPoll replicas) implements ConfigCheck {
    private static final String DELETE_THEM = " To give up these records, add " + Tiering.DELETE_ON_DISABLE
            + "=true. To keep them, wait with " + Tiering.COPY_DISABLE + "=true until their retention has ended";

    /** Any request can switch it off, because AlterConfigs removes the settings that it does not name. */
    @Override
    public boolean appliesTo(ConfigEntity entity, Set<String> keys) {
        return entity.type().equals(ConfigEntity.TOPICS);
    }

    @Override
    public CompletableFuture<Void> check(ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        boolean needsOurs = isSwitchedOff(before, after)
                || !Tiering.switchSettings(before).containsAll(Tiering.switchSettings(after));
        CompletableFuture<Void> allowed =
                needsOurs ? context.broker().coordination().tierRegistry().checkOnlyOurs() : completedFuture(null);
        if (isSwitchedOff(before, after)) {
            return allowed.thenCompose(nothing -> switchOff(entity, after, Topic::checkOff));
        }
        if (Tiering.isPurging(before) && !Tiering.isPurging(after)) {
            String refusal = "The topic " + entity.name() + " must keep its settings of tiered storage for now";
            return allowed.thenCompose(nothing -> run(entity, after, Topic::checkPurged, refusal));
        }
        return allowed;
    }

    @Override
    public CompletableFuture<Void> prepare(ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        return isSwitchedOff(before, after) ? switchOff(entity, after, Topic::leave) : completedFuture(null);
    }

    private static boolean isSwitchedOff(Map<String, String> before, Map<String, String> after) {
        return Tiering.isOn(before) && !Tiering.isOn(after);
    }

    private CompletableFuture<Void> switchOff(
            ConfigEntity entity, Map<String, String> after, Function<Topic, CompletableFuture<?>> step) {
        return run(entity, after, step, "Tiered storage cannot be turned off for the topic " + entity.name());
    }

    /** Runs a step on the loop. Any failure becomes the reason of a refusal. */
    private CompletableFuture<Void> run(
            ConfigEntity entity,
            Map<String, String> after,
            Function<Topic, CompletableFuture<?>> step,
            String refusal) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        context.finish(
                completedFuture(null)
                        .thenComposeAsync(
                                nothing -> {
                                    assert context.loop().inLoop();
                                    return step.apply(new Topic(this, entity.name(), Tiering.isPurging(after)));
                                },
                                context.loop()),
                (done, reason) -> {
                    if (reason == null) {
                        result.complete(null);
                    } else {
                        result.completeExceptionally(Errors.INVALID_CONFIG.exception(refusal + ": " + reason + "."));
                    }
                });
        return result;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw Errors.INVALID_CONFIG.exception(otherwise);
        }
    }

    /** The steps for the topic of one request. */
    private static final class Topic {
        private final TierMetadata metadata;
        private final ReplicaPoll replicas;
        private final Uuid id;
        private final List<TopicPartition> partitions;
        private final boolean deletes;

        Topic(TierSwitch owner, String name, boolean deletes) {
            TopicImage topic = owner.context.broker().metadataCache().image().topic(name);
            if (topic == null) {
                throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("it does not exist");
            }
            this.metadata = owner.context.metadata();
            this.replicas = owner.replicas;
            this.id = topic.topicId();
            this.partitions = IntStream.range(0, topic.indexLimit())
                    .mapToObj(index -> new TopicPartition(name, index))
                    .toList();
            this.deletes = deletes;
        }

        CompletableFuture<?> checkOff() {
            return replicas.read(id, partitions).thenCompose(this::plan);
        }

        /** Plans again, because only the local starts of paused replicas are final. */
        CompletableFuture<?> leave() {
            return replicas.pause(id, partitions, Map.of())
                    .thenCompose(this::plan)
                    .thenCompose(starts -> replicas.pause(id, partitions, starts))
                    .thenAccept(replies -> replies.forEach(
                            reply -> require(!reply.needsTier(), reply.name() + " has changed meanwhile. Try again")));
        }

        /**
         * A segment that is being deleted must not count as a copy again. But if a replica needs the tier, for example after a restore of
         * ZooKeeper, the deletion in its partition waits for ever, and switching on is the cure.
         */
        CompletableFuture<?> checkPurged() {
            return countSegments(partitions)
                    .thenCompose(count -> count == 0
                            ? completedFuture(0)
                            : replicas.read(id, partitions).thenCompose(replies -> countSegments(allLocal(replies))))
                    .thenAccept(count -> require(
                            count == 0,
                            "the brokers still have to delete " + Quantities.count(count, "remote segment")
                                    + ". Try again when kafka-tier.sh --status no longer lists the topic"));
        }

        /** Returns the partitions of which no replica needs the tier. */
        private List<TopicPartition> allLocal(List<Reply> replies) {
            Set<TopicPartition> local = new LinkedHashSet<>(partitions);
            replies.stream().filter(Reply::needsTier).map(Reply::partition).forEach(local::remove);
            return List.copyOf(local);
        }

        private CompletableFuture<Integer> countSegments(List<TopicPartition> of) {
            return Futures.values(of.stream()
                            .map(partition -> metadata.catchUp(id, partition.partition()))
                            .toList())
                    .thenApply(all ->
                            all.stream().mapToInt(each -> each.all().size()).sum());
        }

        /** Returns the log starts with which no replica needs the tier. */
        private CompletableFuture<Map<TopicPartition, Long>> plan(List<Reply> replies) {
            return countSegments(partitions).thenApply(count -> {
                require(
                        deletes || count == 0,
                        "it has " + Quantities.count(count, "remote segment") + "." + DELETE_THEM);
                Map<TopicPartition, Long> starts = new HashMap<>();
                replies.stream()
                        .collect(Collectors.groupingBy(Reply::partition, TreeMap::new, Collectors.toList()))
                        .forEach((partition, its) -> starts.put(partition, plan(partition, its)));
                return starts;
            });
        }

        private long plan(TopicPartition partition, List<Reply> replies) {
            String damage = metadata.damage(id, partition.partition());
            require(damage == null, "the list of its remote segments may be incomplete. " + damage);
            // The others may start later, because each applies the total retention to its own segments.
            long start = highest(replies.stream().filter(Reply::needsTier), LeavingReplica::localStartOffset);
            long copiedEnd = highest(replies.stream(), LeavingReplica::copiedEndOffset);
            require(copiedEnd >= 0, partition + " has no leader");
            require(
                    copiedEnd >= start,
                    "no remote segment is known for offset " + copiedEnd + " of " + partition
                            + ", which a replica lacks. Rebuild __remote_log_metadata with kafka-tier.sh, or give up the"
                            + " records below offset " + start + " with kafka-delete-records.sh");
            for (Reply reply : replies) {
                require(
                        reply.state().highWatermark() >= start && (deletes || !reply.needsTier()),
                        reply.name() + " has not caught up yet. Try again");
            }
            return deletes ? start : 0;
        }

        private static long highest(Stream<Reply> replies, ToLongFunction<LeavingReplica> offset) {
            return replies.map(Reply::state).mapToLong(offset).max().orElse(0);
        }
    }
}
