package io.barnabas.simulation;

import io.barnabas.common.files.SimVolume;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.SimDiskThreads;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.storage.log.LogDir;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** The faults of a volume. They strike between any two file operations, also those of a roll, a cleaning or a recovery. */
final class DiskFaults {
    private static final int MAX_OPERATIONS = 60;
    /** Less than the reserve of a log directory, so that only coordinators may write. */
    private static final int WITHIN_RESERVE_BYTES = 32 << 20;

    private final EventQueue queue;
    private final Random random;

    DiskFaults(EventQueue queue) {
        this.queue = queue;
        this.random = queue.random();
    }

    /** Fills a volume for a time. */
    void fill(SimBroker broker, long durationMs) {
        int index = random.nextInt(2);
        SimVolume volume = broker.disk().volumes().get(index);
        int leftBytes = random.nextInt(4) == 0 ? WITHIN_RESERVE_BYTES : random.nextInt(2_000);
        queue.note("volume " + index + " of broker " + broker.id() + " has only " + leftBytes + " bytes left");
        volume.fill(leftBytes);
        queue.afterMs(durationMs, "room again", volume::makeRoom);
    }

    /** Makes one directory of a broker hang for a time, or all directories of all brokers. */
    void hang(SimBroker broker, List<SimBroker> all) {
        boolean isShared = random.nextInt(4) == 0;
        int durationMs = 2_000 + random.nextInt(8_000);
        for (SimBroker each : isShared ? all : List.of(broker)) {
            if (each.isServing()) {
                List<LogDir> dirs =
                        isShared ? each.logDirs() : List.of(each.logDirs().get(random.nextInt(2)));
                queue.note("directories " + dirs + " of " + each.process() + " hang");
                SimDiskThreads threads = each.diskThreads();
                dirs.forEach(threads::hang);
                queue.afterMs(durationMs + random.nextInt(1_000), "the disks respond again", threads::resume);
            }
        }
    }

    /** Makes a volume fail soon. The process goes on, and is replaced after a time. */
    void fail(SimBroker broker, long durationMs) {
        if (!broker.isAlive()) {
            return;
        }
        failSoon(broker, () -> {});
        SimProcess process = broker.process();
        queue.afterMs(durationMs, "a new process on a mended disk", () -> {
            if (process.isAlive()) {
                broker.kill();
            }
            broker.start();
        });
    }

    /**
     * Ends a process in the middle of its work on files: they do not change any more after a random operation. A broker
     * that is down is started, so that its recovery is hit.
     *
     * @param crash ends the process
     */
    void interrupt(SimBroker broker, Consumer<SimBroker> crash) {
        broker.start();
        if (broker.isAlive()) {
            SimProcess process = broker.process();
            failSoon(
                    broker,
                    () -> queue.afterMs(0, "crash", () -> {
                        if (process.isAlive()) {
                            crash.accept(broker);
                        }
                    }));
        }
    }

    private void failSoon(SimBroker broker, Runnable onFailure) {
        int index = random.nextInt(2);
        int operations = 1 + random.nextInt(MAX_OPERATIONS);
        queue.note("volume " + index + " of " + broker.process() + " fails after " + operations + " operations");
        broker.disk().volumes().get(index).failAfter(operations, onFailure);
    }
}
