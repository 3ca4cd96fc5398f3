package io.barnabas.feature.audit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One file of the audit log, with its own queue. Only {@link #write} and {@link #search} touch the disk. Thread-safe, but only one thread may write. */
final class AuditFile {
    private static final Logger LOG = LoggerFactory.getLogger(AuditFile.class);

    private static final int MAX_BATCH_BYTES = 256 * 1024;
    private static final long HANGING_NS = TimeUnit.SECONDS.toNanos(10);

    private final RollingFile file;
    private final int maxQueuedBytes;
    private final int brokerId;
    private final Time time;
    private final Meter lost;

    /** A line stays here until it is written. */
    @GuardedBy("this")
    private final Deque<byte[]> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private int queuedBytes;

    @GuardedBy("this")
    private long progressNs;

    @GuardedBy("this")
    private @Nullable String failure;

    /** The lost lines that the file mentions. Only {@link #write} uses it. */
    private long reportedLost;

    AuditFile(RollingFile file, int maxQueuedBytes, int brokerId, Time time, Metrics metrics) {
        this.file = file;
        this.maxQueuedBytes = maxQueuedBytes;
        this.brokerId = brokerId;
        this.time = time;
        this.lost = metrics.meter(
                MetricName.of("kafka.server", "AuditLog", "LostLinesPerSec").with("file", file.name()), "lines");
    }

    String name() {
        return file.name();
    }

    /**
     * Queues the entry, or counts it as lost.
     *
     * @param count the number of events that it stands for
     * @return the size of its line; 0 if it is lost
     */
    synchronized int add(Entry entry, long timeMs, long count) {
        if (queuedBytes >= maxQueuedBytes) {
            lose();
            return 0;
        }
        if (queue.isEmpty()) {
            progressNs = time.nanoseconds();
        }
        byte[] line = entry.toJson(timeMs, brokerId, count);
        queue.add(line);
        queuedBytes += line.length;
        return line.length;
    }

    /** Counts a lost line. */
    void lose() {
        lost.mark();
    }

    /** Writes the lines that are queued now, and then the number of lost ones. After a failure, the next call tries again. */
    void write() {
        try {
            for (int left = queuedLines(); left > 0; ) {
                List<byte[]> batch = nextBatch();
                file.append(batch);
                onWritten(batch.size());
                left -= batch.size();
            }
            long unreported = lost.count() - reportedLost;
            if (unreported > 0) {
                Entry notice = Entry.notice(Actor.BROKER, "LostLines", name(), Map.of());
                file.append(List.of(notice.toJson(time.milliseconds(), brokerId, unreported)));
                reportedLost += unreported;
            }
            if (replaceFailure(null) != null) {
                LOG.info("The audit log {} is written again", name());
            }
        } catch (IOException e) {
            if (replaceFailure(e.toString()) == null) {
                LOG.error(
                        "Could not write the audit log {}. Lines wait in memory, and are lost when {} bytes wait: {}",
                        name(),
                        maxQueuedBytes,
                        e.toString());
            }
        }
    }

    synchronized int queuedLines() {
        return queue.size();
    }

    private synchronized List<byte[]> nextBatch() {
        List<byte[]> batch = new ArrayList<>();
        int bytes = 0;
        for (var lines = queue.iterator(); lines.hasNext() && bytes < MAX_BATCH_BYTES; ) {
            byte[] line = lines.next();
            batch.add(line);
            bytes += line.length;
        }
        return batch;
    }

    private synchronized void onWritten(int lines) {
        for (int i = 0; i < lines; i++) {
            queuedBytes -= queue.remove().length;
        }
        progressNs = time.nanoseconds();
    }

    private synchronized @Nullable String replaceFailure(@Nullable String next) {
        String previous = failure;
        failure = next;
        return previous;
    }

    synchronized DescribedAuditFile describe() {
        boolean hangs = failure == null && !queue.isEmpty() && time.nanoseconds() - progressNs > HANGING_NS;
        return new DescribedAuditFile()
                .setName(name())
                .setLostLines(lost.count())
                .setProblem(hangs ? "The disk does not respond" : failure);
    }

    /** The description with the newest lines that match. */
    DescribedAuditFile search(AuditQuery query) {
        List<byte[]> queued;
        synchronized (this) {
            queued = List.copyOf(queue);
        }
        return new FileSearch(query, time).run(queued, file.parts(), describe());
    }
}
