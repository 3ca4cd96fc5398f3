package io.barnabas.storage.manager;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.DiskWatch;
import io.barnabas.storage.log.LogDir;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates the {@link DiskState} of all log directories, and reports its changes. No method waits for a disk. */
public final class LogDirWatcher {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    /** Receives the results on the thread that watches the directories. It must not block. */
    public interface Listener {
        /** Reports the new state of a directory. A hang is reported again after each further time-out. */
        default void onStateChange(DiskState state) {}

        /**
         * Called every {@link DiskWatch#TICK_MS}.
         *
         * @param mayBlock whether any directory may be blocking a thread
         * @param hangs whether any directory hangs
         */
        default void onTick(boolean mayBlock, boolean hangs) {}
    }

    private final LogDirs dirs;
    private final long timeoutMs;
    private final Function<TopicPartition, Stream<LogDir>> dirsOf;
    private final Map<LogDir, ExecutorService> probers = new HashMap<>();
    private final Map<LogDir, Long> hangingMs = new HashMap<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final Set<LogDir> givenUp = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;

    /** @param dirsOf the directories in which a partition has logs, or is getting one */
    LogDirWatcher(
            LogDirs dirs, long timeoutMs, LogEnvironment.Pools pools, Function<TopicPartition, Stream<LogDir>> dirsOf) {
        this.dirs = dirs;
        this.timeoutMs = timeoutMs;
        this.dirsOf = dirsOf;
        dirs.all().forEach(dir -> probers.put(dir, pools.create("log-probe-" + dir, 1)));
    }

    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    /** The worst state of the directories that a partition uses. Without a log, it is the best state of those that could take one. */
    public DiskState state(TopicPartition tp) {
        if (!isAnyStalled()) {
            return DiskState.RESPONSIVE;
        }
        return dirsOf.apply(tp)
                .map(dir -> dir.watch().state())
                .max(Comparator.naturalOrder())
                .or(() -> dirs.online().stream().map(dir -> dir.watch().state()).min(Comparator.naturalOrder()))
                .orElse(DiskState.RESPONSIVE);
    }

    public boolean isAnyStalled() {
        return dirs.all().stream().anyMatch(dir -> dir.watch().state().isStalled());
    }

    /** Notes that the broker's stop begins. A directory that hangs from now on does not count as cleanly shut down. */
    public void onStopping() {
        stopping = true;
        dirs.all().stream()
                .filter(dir -> dir.watch().state() == DiskState.HANGING)
                .forEach(givenUp::add);
    }

    /** Whether the stop does not wait for this directory. */
    boolean isGivenUp(LogDir dir) {
        return givenUp.contains(dir);
    }

    void giveUp(LogDir dir) {
        givenUp.add(dir);
    }

    long timeoutMs() {
        return timeoutMs;
    }

    /** Checks all directories. Call it every {@link DiskWatch#TICK_MS}. */
    synchronized void tick() {
        dirs.all().forEach(this::tick);
        boolean mayBlock = dirs.all().stream().anyMatch(dir -> dir.watch().mayBlock());
        boolean hangs = dirs.all().stream().anyMatch(dir -> dir.watch().state() == DiskState.HANGING);
        listeners.forEach(listener -> listener.onTick(mayBlock, hangs));
    }

    private void tick(LogDir dir) {
        DiskWatch watch = dir.watch();
        DiskState before = watch.state();
        if (dir.isOffline() && !stopping) {
            // A failed disk is probed only while an operation or the stop waits for it.
            watch.onProgress();
        }
        watch.tick(timeoutMs, requireNonNull(probers.get(dir)), dir::probe);
        DiskState state = watch.state();
        if (state == DiskState.HANGING && stopping) {
            givenUp.add(dir);
        }
        boolean isRepeated =
                state == DiskState.HANGING && hangingMs.merge(dir, DiskWatch.TICK_MS, Long::sum) >= timeoutMs;
        if (state != before) {
            log(dir, state);
        }
        if (state != before || isRepeated) {
            hangingMs.remove(dir);
            listeners.forEach(listener -> listener.onStateChange(state));
        }
    }

    private void log(LogDir dir, DiskState state) {
        switch (state) {
            case RESPONSIVE -> LOG.info("Log directory {} responds again. Its partitions resume", dir);
            case STALLED ->
                LOG.warn(
                        "Log directory {} is stalled: its disk has not responded for some seconds. Its writes wait",
                        dir);
            case HANGING ->
                LOG.error(
                        "Log directory {} hangs: its disk has made no progress for {} ms (barnabas.log.dir.timeout.ms)."
                                + " Its leaders move where another in-sync replica exists. Check the device and the"
                                + " kernel's log. The directory resumes without a restart when the disk responds",
                        dir,
                        timeoutMs);
        }
    }

    /** Drops the listeners, because the rest of the broker has stopped. */
    void removeListeners() {
        listeners.clear();
    }

    void stop() {
        probers.values().forEach(ExecutorService::shutdown);
    }
}
