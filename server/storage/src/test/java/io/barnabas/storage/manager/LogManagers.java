package io.barnabas.storage.manager;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Sets up log managers for tests. */
public final class LogManagers {
    public static final LogDirLimits LIMITS = new LogDirLimits(64L * 1024 * 1024, 64L * 1024 * 1024, 30_000);

    private LogManagers() {}

    /** Kafka 3.9's defaults. */
    public static LogManagerSettings settings(List<Path> logDirs) {
        return new LogManagerSettings(
                List.copyOf(logDirs),
                1,
                30_000L,
                300_000L,
                Long.MAX_VALUE,
                60_000L,
                60_000L,
                86_400_000,
                600_000,
                LIMITS);
    }

    /** Starts to load the logs, and returns when all are loaded. */
    public static void start(LogManager manager, Function<String, Map<String, String>> overrides) throws IOException {
        manager.startLoading(overrides);
        manager.loading().done().join();
        if (manager.areAllOffline()) {
            throw new IOException("Error while loading the logs of " + manager.logDirs() + ": all have failed");
        }
    }
}
