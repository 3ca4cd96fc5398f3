package io.barnabas.coordination.broker;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.ProducerIdBlockZNode;
import io.barnabas.coordination.znode.ProgressZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.metadata.ProducerIdBlock;
import io.barnabas.metadata.UncleanStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices at the start that ZooKeeper was restored from a backup. The broker counts the changes of the cluster that it sees,
 * first in a znode and then on its disk. So only a restore leaves the disk ahead. Epochs and zxids cannot show that, because
 * the restored cluster reaches them again.
 */
final class RestoreDetector {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.KafkaServer");

    /**
     * The shortest interval between writes. Every broker sees every change, so without it each change would cost ZooKeeper one write per
     * broker.
     */
    private static final long MIN_WRITE_INTERVAL_MS = 1_000;

    /**
     * The limit of the disk's lead over the znode that still counts as a restore. Each counter begins at a random number. So a disk that is
     * further ahead has another counter: it was copied from another broker, or the znode was deleted and made again.
     */
    private static final long MAX_LEAD = 1L << 32;

    private final MetadataStore store;
    private final CoordinationEnvironment environment;
    private final ScheduledExecutorService disk;
    private final AtomicLong count = new AtomicLong();
    private final AtomicInteger unwritten = new AtomicInteger();
    private volatile int brokerId;
    private volatile boolean restored;

    RestoreDetector(MetadataStore store, CoordinationEnvironment environment) {
        this.store = store;
        this.environment = environment;
        this.disk = environment.threads().loop("progress-writer");
    }

    /**
     * Returns the writes for the transaction of this process's first registration: the given ones, the counter, and the marks of a restore.
     */
    CompletableFuture<List<Write>> writesAtStart(int id, List<Write> others) {
        brokerId = id;
        List<String> paths = List.of(
                ProgressZNode.path(id),
                ProgressZNode.RESTORE,
                UncleanStartZNode.path(UncleanStart.RESTORE),
                ProducerIdBlockZNode.PATH);
        long remembered = environment.memory().progress();
        return store.getAll(paths).thenApply(nodes -> {
            Optional<Node> own = nodes.get(0);
            long stored = own.flatMap(node -> Unreadable.skip(() -> ProgressZNode.decode(id, node.data())))
                    .orElseGet(() -> environment.uuids().get().leastSignificantBits() >>> 2);
            boolean diskIsAhead = own.isPresent() && remembered > stored && remembered - stored < MAX_LEAD;
            count.set(diskIsAhead ? remembered : stored);
            List<Write> writes = new ArrayList<>(others);
            writes.add(put(paths.get(0), own, ProgressZNode.encode(count.get())));
            if (!diskIsAhead) {
                return writes;
            }
            restored = true;
            LOG.warn(
                    "ZooKeeper is older than the logs of broker {}, so it was restored from a backup. Leaders are elected"
                            + " by comparing logs, and records that a leader lacks are set aside. That needs a Barnabas"
                            + " controller, and partitions with a replica on Apache Kafka are not repaired. Retention"
                            + " and compaction wait until the next start. First check the settings: see docs/operate/backup-zookeeper.md",
                    id);
            long lastWritten = own.orElseThrow().stat().mzxid();
            // Only the first broker reports it: a late one must not depose the leaders again.
            if (nodes.get(1).filter(node -> node.stat().mzxid() > lastWritten).isEmpty()) {
                writes.add(put(paths.get(1), nodes.get(1), new byte[0]));
                nodes.get(2).ifPresent(mark -> writes.add(Write.delete(paths.get(2), MetadataStore.ANY_VERSION)));
                writes.add(Write.create(paths.get(2), null));
                writes.add(put(paths.get(3), nodes.get(3), ProducerIdBlockZNode.encode(skippedIds(nodes.get(3)))));
            }
            return writes;
        });
    }

    private ProducerIdBlock skippedIds(Optional<Node> node) {
        long last = node.flatMap(found -> ProducerIdBlockZNode.decode(found.data()))
                .map(ProducerIdBlock::lastProducerId)
                .orElse(-1L);
        return ProducerIdBlock.afterRestore(brokerId, last, environment.time().milliseconds());
    }

    private static Write put(String path, Optional<Node> present, byte[] data) {
        return present.map(node -> Write.setData(path, data, node.stat().version()))
                .orElseGet(() -> Write.create(path, data));
    }

    /** The thread that may wait for the disk of the memory. */
    Executor disk() {
        return disk;
    }

    boolean isRestored() {
        return restored;
    }

    /** Counts a change. The first is written at once, and one write after the pause stands for all changes since. */
    void advance() {
        if (unwritten.getAndIncrement() == 0) {
            write();
        }
    }

    /**
     * Counts the changes that wait for the end of the pause, or whose write has failed. The broker is stopping, so it would otherwise not
     * notice a restore of a backup from just before them. The result never fails.
     */
    CompletableFuture<?> flush() {
        return unwritten.get() == 0 ? CompletableFuture.completedFuture(null) : storeNextCount();
    }

    private void write() {
        int covered = unwritten.get();
        storeNextCount()
                .thenRun(() ->
                        disk.schedule(() -> afterInterval(covered), MIN_WRITE_INTERVAL_MS, TimeUnit.MILLISECONDS));
    }

    /** Synchronized, because a lower count that overtook a higher one would leave the disk ahead, which looks like a restore. */
    private synchronized CompletableFuture<?> storeNextCount() {
        long next = count.incrementAndGet();
        Write write =
                Write.setData(ProgressZNode.path(brokerId), ProgressZNode.encode(next), MetadataStore.ANY_VERSION);
        return store.multi(List.of(write))
                .thenRunAsync(() -> environment.memory().rememberProgress(next), disk)
                .exceptionally(thrown -> {
                    LOG.debug("Could not count a change. The next one makes up for it", Futures.cause(thrown));
                    return null;
                });
    }

    private void afterInterval(int covered) {
        if (unwritten.addAndGet(-covered) > 0) {
            write();
        }
    }

    void close() {
        disk.shutdown();
    }
}
