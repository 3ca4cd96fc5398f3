package io.barnabas.storage.manager;

import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.storage.log.LogDir;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the background work of each log directory on a thread of that directory, so that a disk that hangs delays only its own work.
 * Without {@link #useThreads}, periodic work runs on the calling thread, and delayed work on the shared scheduler.
 */
final class LogDirWork {
    private record Task(LogDir dir, String kind) {}

    private final LogDirs dirs;
    private final ScheduledExecutorService shared;
    private final Map<LogDir, ScheduledExecutorService> threads = new ConcurrentHashMap<>();
    private final Set<Task> waiting = ConcurrentHashMap.newKeySet();

    LogDirWork(LogDirs dirs, ScheduledExecutorService shared) {
        this.dirs = dirs;
        this.shared = shared;
    }

    void useThreads(Function<String, ScheduledExecutorService> byName) {
        dirs.all().forEach(dir -> threads.put(dir, byName.apply("log-scheduler-" + dir)));
    }

    /** The scheduler for work that waits for this directory. */
    ScheduledExecutorService scheduler(LogDir dir) {
        return threads.getOrDefault(dir, shared);
    }

    /** Starts work in each online directory, unless work of this kind is waiting there already. */
    void inEach(String kind, Consumer<LogDir> work) {
        for (LogDir dir : dirs.online()) {
            Task task = new Task(dir, kind);
            Executor thread = threads.get(dir);
            if (thread == null) {
                // Only the simulation, tests and tools have no threads.
                ThreadRules.runBlocking(() -> work.accept(dir));
            } else if (waiting.add(task)) {
                Loop.tryExecute(thread, () -> {
                    waiting.remove(task);
                    work.accept(dir);
                });
            }
        }
    }

    /** Drops the directory's delayed work, and waits for the rest. */
    void stop(LogDir dir) {
        ScheduledExecutorService thread = threads.get(dir);
        if (thread != null) {
            LogEnvironment.finish(thread);
        }
    }
}
