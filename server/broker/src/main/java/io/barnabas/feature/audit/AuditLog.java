package io.barnabas.feature.audit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.metrics.Metrics;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of the audit log. Each has its own queue and its own space on the disk, so a flood in one displaces nothing in another.
 * Thread-safe, and only {@link #open}, {@link #search} and {@link #close} wait for the disk.
 *
 * <ul>
 *   <li>{@code changes.log} has the changes that may have taken effect.
 *   <li>{@code overflow.log} has those beyond a daily quota for each user and operation. Some changes need no permission or have no
 *       effect, so any user could otherwise rotate all earlier changes away. {@code changes.log} keeps their {@link Summaries}.
 *   <li>{@code refusals.log} has denials, failed logins and failed changes.
 * </ul>
 */
final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

    private static final int CHANGES_QUEUE_BYTES = 8 * 1024 * 1024;

    /** Refusals are written only once a second. So this also limits the writes that a client without permissions can cause. */
    private static final int REFUSALS_QUEUE_BYTES = 1024 * 1024;

    /** The daily quota of one user and operation is this fraction of the space of a file. */
    private static final int QUOTAS_PER_FILE = 100;

    private static final int MAX_QUOTAS = 10_000;
    private static final long QUOTA_PERIOD_NS = TimeUnit.DAYS.toNanos(1);
    private static final long CLOSE_TIMEOUT_S = 10;

    /** @param maxBytes the limit for each file together with its predecessors */
    record Settings(Path dir, long maxBytes, int brokerId) {}

    private final Time time;
    private final ScheduledExecutorService writer;
    private final FileChannel lock;
    private final AuditFile changes;
    private final AuditFile overflow;
    private final AuditFile refusals;
    private final List<AuditFile> files;
    private final Repeats repeatedChanges = new Repeats(this::addChange);
    private final Repeats repeatedRefusals;
    private final AtomicBoolean isWriteScheduled = new AtomicBoolean();
    private final long quotaBytes;

    @GuardedBy("this")
    private final Map<String, Long> usedBytes = new HashMap<>();

    @GuardedBy("this")
    private final Summaries summaries;

    @GuardedBy("this")
    private long quotaPeriodStartNs;

    private AuditLog(Settings settings, FileChannel lock, ScheduledExecutorService writer, Time time, Metrics metrics)
            throws IOException {
        this.time = time;
        this.writer = writer;
        this.lock = lock;
        this.changes = file(settings, "changes.log", CHANGES_QUEUE_BYTES, time, metrics);
        this.overflow = file(settings, "overflow.log", CHANGES_QUEUE_BYTES, time, metrics);
        this.refusals = file(settings, "refusals.log", REFUSALS_QUEUE_BYTES, time, metrics);
        this.files = List.of(changes, overflow, refusals);
        this.repeatedRefusals = new Repeats(refusals::add);
        this.quotaBytes = settings.maxBytes() / QUOTAS_PER_FILE;
        this.summaries = new Summaries(changes, quotaBytes / 4);
        this.quotaPeriodStartNs = time.nanoseconds();
    }

    private static AuditFile file(Settings settings, String name, int queueBytes, Time time, Metrics metrics)
            throws IOException {
        RollingFile file = new RollingFile(settings.dir().resolve(name), settings.maxBytes());
        return new AuditFile(file, queueBytes, settings.brokerId(), time, metrics);
    }

    /**
     * Creates the directory and the files, and starts to write.
     *
     * @param writer one thread that may wait for the disk. {@link #close} stops it
     * @throws IOException if the files cannot be written, or another broker uses them
     */
    static AuditLog open(Settings settings, ScheduledExecutorService writer, Time time, Metrics metrics)
            throws IOException {
        if (!Files.isDirectory(settings.dir())) {
            Files.createDirectory(settings.dir(), RollingFile.permissions(settings.dir(), "rwx------"));
        }
        FileChannel lock = RollingFile.open(settings.dir().resolve(".lock"));
        try {
            if (!tryLock(lock)) {
                throw new IOException("Another broker uses this directory, or this one has not stopped yet");
            }
            AuditLog log = new AuditLog(settings, lock, writer, time, metrics);
            log.notice("Start");
            writer.scheduleWithFixedDelay(log::writeAll, 0, 1, TimeUnit.SECONDS);
            writer.scheduleWithFixedDelay(log::flushRepeats, 1, 1, TimeUnit.MINUTES);
            return log;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    private static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** Adds an entry, which is folded with the equal ones of this minute. Another change of its resource ends the folding of a change. */
    void add(Entry entry) {
        if (Entry.mayHaveChanged(entry.result())) {
            String resource =
                    entry.subject().resourceType() + "\0" + entry.subject().resource();
            repeatedChanges.add(entry, resource, Map.of(), time.milliseconds());
        } else {
            addRoutine(entry, Map.of());
        }
    }

    /** Adds an entry that is folded with the equal ones of this minute, whatever happens in between. A commit has offsets. */
    void addRoutine(Entry entry, Map<String, Long> offsets) {
        (Entry.mayHaveChanged(entry.result()) ? repeatedChanges : repeatedRefusals)
                .add(entry, null, offsets, time.milliseconds());
    }

    /** Counts a change for which no entry could be made. */
    void loseChange() {
        changes.lose();
    }

    private synchronized void addChange(Entry entry, long timeMs, long count) {
        renewQuotasIfDue();
        String operation = entry.subject().operation();
        String own = operation + " " + entry.actor().user();
        // Further users share one quota for each operation.
        String key = usedBytes.size() < MAX_QUOTAS || usedBytes.containsKey(own) ? own : operation;
        if (usedBytes.getOrDefault(key, 0L) >= quotaBytes) {
            overflow.add(entry, timeMs, count);
            summaries.add(key, entry, timeMs, count);
        } else if (usedBytes.merge(key, (long) changes.add(entry, timeMs, count), Long::sum) >= quotaBytes) {
            changes.add(
                    Entry.notice(entry.actor(), "Overflow", overflow.name(), Map.of("operation", operation)),
                    timeMs,
                    1);
        }
        if (isWriteScheduled.compareAndSet(false, true)) {
            Loop.tryExecute(writer, this::writeChanges);
        }
    }

    private synchronized void renewQuotasIfDue() {
        if (time.nanoseconds() - quotaPeriodStartNs >= QUOTA_PERIOD_NS) {
            endQuotaPeriod();
        }
    }

    private synchronized void endQuotaPeriod() {
        summaries.flush();
        usedBytes.clear();
        quotaPeriodStartNs = time.nanoseconds();
    }

    /** A Start without a Stop before it shows that a crash may have lost lines. */
    private void notice(String operation) {
        changes.add(Entry.notice(Actor.BROKER, operation, changes.name(), Map.of()), time.milliseconds(), 1);
    }

    private void writeChanges() {
        isWriteScheduled.set(false);
        changes.write();
        overflow.write();
    }

    private void writeAll() {
        files.forEach(AuditFile::write);
    }

    private void flushRepeats() {
        // First, because the folded entries need room in the queues.
        writeAll();
        repeatedChanges.flush();
        repeatedRefusals.flush();
        renewQuotasIfDue();
    }

    DescribeAuditLogResponseData describe() {
        return new DescribeAuditLogResponseData()
                .setFiles(files.stream().map(AuditFile::describe).toList());
    }

    /** @param names the files to search; empty for all */
    DescribeAuditLogResponseData search(AuditQuery query, List<String> names) {
        return new DescribeAuditLogResponseData()
                .setFiles(files.stream()
                        .map(file ->
                                names.isEmpty() || names.contains(file.name()) ? file.search(query) : file.describe())
                        .toList());
    }

    /** Writes all that waits, and stops the writer. It gives up on a disk that hangs. */
    void close() {
        Loop.tryExecute(writer, () -> {
            try (lock) {
                flushRepeats();
                endQuotaPeriod();
                notice("Stop");
                writeAll();
            } catch (IOException e) {
                LOG.warn("Could not release the lock of the audit log", e);
            } finally {
                writer.shutdown();
            }
        });
        try {
            if (!writer.awaitTermination(CLOSE_TIMEOUT_S, TimeUnit.SECONDS)) {
                LOG.error(
                        "The disk of the audit log has not responded for {} s. Continuing the shutdown",
                        CLOSE_TIMEOUT_S);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        files.stream()
                .filter(file -> file.queuedLines() > 0)
                .forEach(file -> LOG.error("{} lines of the audit log {} are lost", file.queuedLines(), file.name()));
    }
}
