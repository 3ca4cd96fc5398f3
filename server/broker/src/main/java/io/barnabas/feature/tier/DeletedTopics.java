package io.barnabas.feature.tier;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.Expiry;
import io.barnabas.feature.tier.rules.Inventory;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the remote segments of deleted topics. Each replica records the deletion in the metadata. Until that has succeeded, it keeps an
 * empty file in its log directory, so that a restart does not forget it. Any broker can then delete the segments. It belongs to the loop,
 * apart from {@link #onDeleted} and the accessors.
 */
final class DeletedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);
    private static final long DISK_TIMEOUT_MS = 5_000;
    private static final String SUFFIX = ".tier-deletion";
    private static final Pattern MARKER = Pattern.compile("([\\w-]{22})-(\\d{1,9})" + Pattern.quote(SUFFIX));

    private record Key(Uuid topicId, int partition) {}

    private record Marker(Key key, LogDir dir) {
        Path file() {
            return dir.path().resolve(key.topicId() + "-" + key.partition() + SUFFIX);
        }
    }

    /** The deletion of the segments of one partition. */
    private static final class Purge {
        int segments;
        int idleRounds;
        boolean isRunning;

        @Nullable
        String problem;
    }

    private final TierContext context;
    private final RemoteDeleter deleter;
    private final List<Marker> unrecorded = new ArrayList<>();
    private Map<Key, Purge> purges = new HashMap<>();
    private volatile List<TierStatus.UnknownTopic> unknownTopics = List.of();
    private volatile List<String> problems = List.of();

    DeletedTopics(TierContext context, RemoteDeleter deleter) {
        this.context = context;
        this.deleter = deleter;
    }

    List<TierStatus.UnknownTopic> unknownTopics() {
        return unknownTopics;
    }

    List<String> problems() {
        return problems;
    }

    /** Continues with the deletions that the broker had not recorded when it stopped. */
    void start() {
        for (LogDir dir : context.logs().logDirs()) {
            var unused = onDisk(dir, "read", () -> {
                try (Stream<Path> files = Files.list(dir.path())) {
                    files.map(file -> MARKER.matcher(file.getFileName().toString()))
                            .filter(Matcher::matches)
                            .map(name -> new Key(Uuid.fromString(name.group(1)), Integer.parseInt(name.group(2))))
                            .forEach(key -> context.loop().execute(() -> record(new Marker(key, dir))));
                }
            });
        }
    }

    /** Notes that the controller has deleted a partition with its topic. The result completes when a restart would remember that. */
    CompletableFuture<Void> onDeleted(Uuid topicId, int partition, LogDir dir) {
        var marker = new Marker(new Key(topicId, partition), dir);
        CompletableFuture<Void> written = onDisk(dir, "write", () -> {
            Files.write(marker.file(), new byte[0]);
            PlatformFiles.flushDirectory(dir.path());
        });
        context.finish(
                context.loop().adopt(written, DISK_TIMEOUT_MS, "The disk"), (nothing, failure) -> record(marker));
        return written;
    }

    private void record(Marker marker) {
        TierMetadata metadata = context.metadata();
        CompletableFuture<Void> recorded = metadata.catchUp(
                        marker.key().topicId(), marker.key().partition())
                .thenCompose(segments -> segments.isDeleted() || segments.all().isEmpty()
                        ? completedFuture(null)
                        : metadata.markDeleted(segments.topicId(), segments.partition()));
        context.finish(recorded, (nothing, failure) -> {
            if (failure == null) {
                var unused = onDisk(marker.dir(), "delete", () -> Files.deleteIfExists(marker.file()));
            } else {
                LOG.debug("Could not record the deletion of {}: {}. Retrying", marker.key(), failure);
                unrecorded.add(marker);
            }
        });
    }

    private static CompletableFuture<Void> onDisk(LogDir dir, String verb, PlatformFiles.Change work) {
        return completedFuture(null)
                .thenRunAsync(
                        () -> {
                            try {
                                work.run();
                            } catch (IOException e) {
                                LOG.warn("Could not {} a file *{} in {}: {}", verb, SUFFIX, dir, e.toString());
                            }
                        },
                        dir.executor());
    }

    /** Retries what has failed, and looks for the segments of topics that the cluster does not have. */
    void round() {
        List<Marker> retries = List.copyOf(unrecorded);
        unrecorded.clear();
        retries.forEach(this::record);
        MetadataImage image = context.broker().metadataCache().image();
        if (image.brokers().isEmpty()) {
            return;
        }
        Map<Key, Purge> current = new HashMap<>();
        Map<Uuid, TierStatus.UnknownTopic> unknown = new LinkedHashMap<>();
        Map<Uuid, String> failures = new LinkedHashMap<>();
        for (PartitionSegments segments : context.metadata().all()) {
            if (image.topicName(segments.topicId()) != null) {
                continue;
            }
            if (segments.isDeleted()) {
                Key key = new Key(segments.topicId(), segments.partition().partition());
                Purge purge = current.computeIfAbsent(key, absent -> purges.getOrDefault(key, new Purge()));
                advance(purge, segments, image);
                if (purge.problem != null) {
                    failures.put(segments.topicId(), purge.problem);
                }
            } else {
                unknown.compute(segments.topicId(), (id, sum) -> add(sum, segments));
            }
        }
        purges = current;
        unknownTopics = List.copyOf(unknown.values());
        problems = List.copyOf(failures.values());
    }

    private static TierStatus.UnknownTopic add(TierStatus.@Nullable UnknownTopic sum, PartitionSegments segments) {
        return new TierStatus.UnknownTopic(
                segments.topicId(),
                segments.partition().topic(),
                segments.all().size() + (sum == null ? 0 : sum.segments()),
                Inventory.bytes(segments.all()) + (sum == null ? 0 : sum.bytes()));
    }

    /**
     * Deletes the segments if it is this broker's turn. That is at once for the leader of their metadata. It may be an Apache broker, or
     * lack access to the store. So the others take over one by one while nothing happens.
     */
    private void advance(Purge purge, PartitionSegments segments, MetadataImage image) {
        purge.idleRounds = segments.all().size() == purge.segments ? purge.idleRounds + 1 : 0;
        purge.segments = segments.all().size();
        long rank = image.brokers().keySet().stream()
                .filter(id -> id < context.broker().brokerId())
                .count();
        boolean isTurn = purge.idleRounds > rank + 1
                || context.metadata()
                        .leadsMetadataOf(
                                segments.topicId(), segments.partition().partition());
        long nowMs = context.broker().time().milliseconds();
        List<RemoteSegment> due = purge.isRunning || !isTurn
                ? List.of()
                : segments.all().stream()
                        .filter(each ->
                                each.state() != State.COPY_STARTED || Expiry.hasFailed(each, context.copyMs(), nowMs))
                        .toList();
        if (!due.isEmpty()) {
            purge(purge, segments, due);
        }
    }

    private void purge(Purge purge, PartitionSegments segments, List<RemoteSegment> due) {
        purge.isRunning = true;
        Uuid topicId = segments.topicId();
        // A backup of ZooKeeper may have brought the topic back.
        CompletableFuture<Void> deleted = deleter.lookUp(topicId, segments.partition())
                .thenCompose(stored -> deleter.delete(
                        due,
                        () -> stored.isEmpty()
                                && context.broker().metadataCache().image().topicName(topicId) == null));
        context.finish(deleted, (nothing, failure) -> {
            purge.isRunning = false;
            if (failure != null && purge.problem == null) {
                LOG.warn(
                        "Could not delete a remote segment of the deleted partition {}: {}. Retrying",
                        segments.partition(),
                        failure);
            }
            purge.problem = failure == null
                    ? null
                    : "Could not delete the remote segments of the deleted topic "
                            + segments.partition().topic() + ": " + failure + ".";
        });
    }
}
