package io.barnabas.feature.tier;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogDir;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the deletion of topics in the metadata, which allows {@link DeletedTopics} to delete their segments, and the brokers to
 * forget them. It belongs to the loop.
 *
 * <p>Every broker learns of a deletion from UpdateMetadata. So it is also recorded if the replicas are Apache brokers, or are still loading
 * their logs. Until then an empty file {@code TOPICID-PARTITIONS.tier-deletion} in a log directory reminds the broker after a restart.
 */
final class DeletionRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(DeletionRecorder.class);
    private static final String SUFFIX = ".tier-deletion";
    private static final Pattern MARKER = Pattern.compile("([\\w-]{22})-(\\d{1,7})" + Pattern.quote(SUFFIX));

    private static final int MAX_REMEMBERED = 1_000;

    private record Deletion(Uuid topicId, int partitionCount) {
        Path markerIn(LogDir dir) {
            return dir.path().resolve(topicId + "-" + partitionCount + SUFFIX);
        }
    }

    @FunctionalInterface
    private interface DiskWork {
        void run(LogDir dir) throws IOException;
    }

    private final TierContext context;
    private final RemoteDeleter deleter;
    private final Executor disk;

    /** The deletions that are not recorded, and whether an attempt is running. */
    private final Map<Deletion, Boolean> open = new LinkedHashMap<>();

    /** The last deletions that are done. A partition that never had segments gets no record, but its first copy may be on its way. */
    private final Map<Uuid, Deletion> done = new LinkedHashMap<>();

    DeletionRecorder(TierContext context, RemoteDeleter deleter) {
        this.context = context;
        this.deleter = deleter;
        this.disk = context.broker().executors().slowWork().apply("tier-deletions");
    }

    /** Reads the deletions that the last run has left, and follows new ones. Any thread may call it. */
    void start() {
        inEachDir("read", this::load);
        context.broker().metadataCache().addListener((image, delta) -> delta.deletions()
                .forEach(this::onDeleted));
    }

    private void load(LogDir dir) throws IOException {
        try (Stream<Path> files = Files.list(dir.path())) {
            files.map(file -> MARKER.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> new Deletion(Uuid.fromString(name.group(1)), Integer.parseInt(name.group(2))))
                    .forEach(deletion -> context.loop().execute(() -> open.putIfAbsent(deletion, false)));
        }
    }

    private void onDeleted(Uuid topicId, List<TopicPartition> partitions) {
        int count =
                partitions.stream().mapToInt(TopicPartition::partition).max().orElse(0) + 1;
        var deletion = new Deletion(topicId, count);
        context.loop().execute(() -> {
            if (open.putIfAbsent(deletion, false) == null) {
                inEachDir("write", dir -> {
                    Files.write(deletion.markerIn(dir), new byte[0]);
                    PlatformFiles.flushDirectory(dir.path());
                });
            }
        });
    }

    /** Tries to record the open deletions. The rounds of the brokers differ, so most find that another one has done it. */
    void round() {
        done.keySet().removeIf(this::isBack);
        for (Deletion deletion : List.copyOf(open.keySet())) {
            if (open.replace(deletion, false, true)) {
                context.finish(record(deletion), (isDone, failure) -> {
                    if (failure == null && isDone) {
                        open.remove(deletion);
                        remember(deletion);
                        inEachDir("delete", dir -> Files.deleteIfExists(deletion.markerIn(dir)));
                    } else {
                        open.put(deletion, false);
                    }
                });
            }
        }
    }

    private void remember(Deletion deletion) {
        done.put(deletion.topicId(), deletion);
        if (done.size() > MAX_REMEMBERED) {
            done.remove(done.keySet().iterator().next());
        }
    }

    private boolean isBack(Uuid topicId) {
        return context.broker().metadataCache().image().topicName(topicId) != null;
    }

    /** Takes up a missing topic whose segments have no record of a deletion. Returns whether it was deleted, so that they will get one. */
    boolean resume(Uuid topicId) {
        Deletion recent = done.remove(topicId);
        if (recent != null) {
            open.putIfAbsent(recent, false);
        }
        return open.keySet().stream().anyMatch(deletion -> deletion.topicId().equals(topicId));
    }

    /** Returns whether nothing is left to do. */
    private CompletableFuture<Boolean> record(Deletion deletion) {
        return Futures.values(IntStream.range(0, deletion.partitionCount())
                        .mapToObj(index -> context.metadata().catchUp(deletion.topicId(), index))
                        .toList())
                .thenCompose(all -> {
                    List<PartitionSegments> unmarked = all.stream()
                            .filter(each -> each.isKnown() && !each.isDeleted())
                            .toList();
                    return unmarked.isEmpty() || isBack(deletion.topicId())
                            ? completedFuture(true)
                            : mark(deletion.topicId(), unmarked);
                });
    }

    /** Marks the partitions when ZooKeeper has forgotten the topic. Until then an operator can cancel its deletion. */
    private CompletableFuture<Boolean> mark(Uuid topicId, List<PartitionSegments> partitions) {
        return deleter.lookUp(topicId, partitions.get(0).partition()).thenCompose(stored -> {
            if (stored.isPresent()) {
                return completedFuture(false);
            }
            return Futures.all(partitions.stream()
                            .map(each -> context.metadata().markDeleted(topicId, each.partition()))
                            .toList())
                    .thenApply(nothing -> true);
        });
    }

    private void inEachDir(String verb, DiskWork work) {
        for (LogDir dir : context.logs().logDirs()) {
            Runnable task = () -> {
                try {
                    if (!dir.isOffline()) {
                        work.run(dir);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
            context.finish(completedFuture(null).thenRunAsync(task, disk), (nothing, failure) -> {
                if (failure != null) {
                    LOG.warn(
                            "Could not {} a file *{} in {}: {}. A restart may leave the remote segments of a deleted topic",
                            verb,
                            SUFFIX,
                            dir,
                            failure);
                }
            });
        }
    }
}
