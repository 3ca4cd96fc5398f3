package io.barnabas.storage.space;

import io.barnabas.common.Time;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file descriptors of a process. New logs and connections leave a reserve for the logs that exist, which open
 * segments, indexes and checkpoints without asking.
 *
 * <p>{@link #tryTake} and {@link #release} only change an estimate, so event loops can call them. {@link #count} corrects
 * the estimate, and must be called periodically. Thread-safe.
 */
public final class FileDescriptors {
    /**
     * The file descriptors of this process. All of its brokers share the limit. It is only known on Linux: elsewhere nothing is refused.
     */
    public static final FileDescriptors PROCESS = new FileDescriptors(FileDescriptors::readUsage);

    public static final String ADVICE = "Raise the limit of open files to 100000 or more (ulimit -n, LimitNOFILE)";

    private static final Logger LOG = LoggerFactory.getLogger(FileDescriptors.class);
    private static final long LOW_LIMIT = 10_000;
    private static final long MIN_RESERVE = 32;
    /** The reserve at the recommended limit. A higher limit does not make the logs open more files. */
    private static final long MAX_RESERVE = 10_000;

    /** The uses that can be refused, in the order in which they are. */
    public enum Use {
        /** A new log, which is refused first. Otherwise one large topic would lock out all clients, also the one that deletes it. */
        LOG(2),
        CLIENT_CONNECTION(1),
        /** A connection on a listener that only brokers use. */
        BROKER_CONNECTION(0.5);

        private final double reserves;

        Use(double reserves) {
            this.reserves = reserves;
        }
    }

    record Usage(long open, long limit) {}

    @FunctionalInterface
    interface Source {
        Usage read() throws IOException;
    }

    private final Source source;
    private final AtomicLong open = new AtomicLong();
    private final Meter[] refusals =
            Stream.of(Use.values()).map(use -> new Meter("refusals")).toArray(Meter[]::new);
    private final LogLimit warnings = new LogLimit(Time.SYSTEM);
    private volatile long limit = Long.MAX_VALUE;

    FileDescriptors(Source source) {
        this.source = source;
    }

    /** Returns an instance that refuses nothing, for logs whose files need no descriptors. */
    public static FileDescriptors unlimited() {
        return new FileDescriptors(() -> new Usage(0, Long.MAX_VALUE));
    }

    /** Whether one more descriptor may be used. If so, it counts as open. If not, the refusal is counted and logged. */
    public boolean tryTake(Use use) {
        if (freeWith(open.incrementAndGet()) >= reserve() * use.reserves) {
            return true;
        }
        release();
        refusals[use.ordinal()].mark();
        warn("Refusing a new " + nameOf(use).replace('_', ' '));
        return false;
    }

    /** Reports that a descriptor of {@link #tryTake} is closed. Without this call, the next {@link #count} notices it. */
    public void release() {
        open.decrementAndGet();
    }

    /** The estimated number of descriptors that can still be opened, including the reserve. */
    public long free() {
        return freeWith(open.get());
    }

    private long freeWith(long openNow) {
        // Where nothing can be counted, the estimate falls below 0 and would overflow the limit.
        return limit - Math.max(0, openNow);
    }

    /** Whether refused logs are worth another attempt. That takes more than one free descriptor, so that it is rare. */
    public boolean hasRoomForLogs() {
        return free() >= reserve() * (Use.LOG.reserves + 0.25);
    }

    /** Whether this many more descriptors can be open before logs are refused. */
    public boolean hasRoomFor(long files) {
        return free() - files >= reserve() * Use.LOG.reserves;
    }

    /** Whether the limit at the last {@link #count} was too low for a broker in production. */
    public boolean isLimitLow() {
        return limit < LOW_LIMIT;
    }

    /** Reads the limit and the number of open descriptors from the operating system. Not for event loops: it may list a directory. */
    public synchronized void count() {
        long before = open.get();
        try {
            Usage usage = source.read();
            limit = usage.limit();
            // Keeps what other threads have taken meanwhile.
            open.addAndGet(usage.open() - before);
        } catch (IOException e) {
            LOG.debug("Could not count the file descriptors", e);
            if (NoSpace.lacksDescriptors(e) && limit != Long.MAX_VALUE) {
                open.set(limit);
            }
        }
    }

    /** Counts for the first time, and warns if the limit is low for a broker. */
    public void checkLimit() {
        count();
        if (isLimitLow()) {
            LOG.warn(
                    "This process may have only {} file descriptors. Each connection and each log segment needs one. {}",
                    limit,
                    ADVICE);
        }
    }

    /** Logs a consequence of the shortage. The number of lines is limited. */
    public void warn(String consequence) {
        String end = warnings.admit();
        if (end != null) {
            LOG.warn("{}: {} of {} file descriptors are in use. {}{}", consequence, open.get(), limit, ADVICE, end);
        }
    }

    /** Publishes the refusals of each use. */
    public void register(Metrics metrics) {
        MetricName name = MetricName.of("kafka.server", "FileDescriptors", "RefusalsPerSec");
        for (Use use : Use.values()) {
            metrics.register(name.with("use", nameOf(use)), refusals[use.ordinal()]);
        }
    }

    private long reserve() {
        return Math.max(MIN_RESERVE, Math.min(limit / 10, MAX_RESERVE));
    }

    private static String nameOf(Use use) {
        return use.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Reads the open descriptors and their limit from {@code /proc}. The JDK's MXBean has both numbers too, but it always lists the
     * directory, and its classes slow down the start.
     */
    private static Usage readUsage() throws IOException {
        Path directory = Path.of("/proc/self/fd");
        if (!Files.isDirectory(directory)) {
            return new Usage(0, Long.MAX_VALUE);
        }
        String limitName = "Max open files";
        long limit = Long.MAX_VALUE;
        for (String line : Files.readAllLines(Path.of("/proc/self/limits"))) {
            if (line.startsWith(limitName)) {
                String soft = line.substring(limitName.length()).trim().split(" ", 2)[0];
                limit = soft.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(soft);
            }
        }
        // From Linux 6.2 on, the size of the directory is the number of its entries. Before that it is 0.
        long size = Files.size(directory);
        if (size > 0) {
            return new Usage(size, limit);
        }
        String[] entries = directory.toFile().list();
        return new Usage(entries == null ? limit : entries.length, limit);
    }
}
