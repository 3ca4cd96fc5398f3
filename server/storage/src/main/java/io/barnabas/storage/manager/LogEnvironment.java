package io.barnabas.storage.manager;

import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.storage.file.MountIdentity;
import io.barnabas.storage.space.FileDescriptors;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The parts of its process that a {@link LogManager} uses, so that the simulation can replace them. The file system
 * comes with the paths of the log directories.
 *
 * @param pools threads that load, flush and close logs
 * @param descriptors decides whether a log may be created
 * @param ids make the names of deleted directories unique
 * @param mounts gives the {@link MountIdentity} of a file
 */
public record LogEnvironment(
        Pools pools, FileDescriptors descriptors, Supplier<Uuid> ids, Function<Path, Optional<String>> mounts) {
    /** The environment of a real broker. */
    public static final LogEnvironment SYSTEM = new LogEnvironment(
            (name, threads) -> DaemonThreads.pool(name, threads, Integer.MAX_VALUE, 1),
            FileDescriptors.PROCESS,
            Uuid::randomUuid,
            MountIdentity::of);

    /** Creates an environment that cannot tell a kill from a power cut. */
    public LogEnvironment(Pools pools, FileDescriptors descriptors, Supplier<Uuid> ids) {
        this(pools, descriptors, ids, file -> Optional.empty());
    }

    /** Creates thread pools. */
    @FunctionalInterface
    public interface Pools {
        /** A pool of at most this many threads, which exist only while they have work. The caller shuts it down. */
        ExecutorService create(String name, int threads);
    }

    /** Refuses new tasks, and waits for the accepted ones unless this thread is interrupted. */
    static void finish(ExecutorService pool) {
        pool.shutdown();
        try {
            pool.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
