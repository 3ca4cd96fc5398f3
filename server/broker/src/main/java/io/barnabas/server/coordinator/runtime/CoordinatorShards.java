package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorPartition;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.CoordinatorShard;
import io.barnabas.coordinator.common.CoordinatorTimer;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.coordinator.common.TransactionalProducer;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.hosted.OwnedPartition;
import io.barnabas.server.replica.hosted.PartitionListener;
import io.barnabas.storage.producer.VerificationGuard;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The shards of one coordinator on this broker: one for each partition of its topic that this broker leads. The owner
 * of the partition runs the shard's events in sequence with its other events. Any thread may call this class. No call
 * blocks.
 */
public final class CoordinatorShards<S extends CoordinatorShard> implements PartitionListener {
    private static final Backoff BACKOFF = new Backoff(1_000, 60_000);

    /** Creates an empty shard of a partition for a term. */
    @FunctionalInterface
    public interface Factory<S extends CoordinatorShard> {
        /**
         * Creates the shard.
         *
         * @param epoch the first leader epoch of the term: the coordinator's epoch
         */
        S newShard(TopicPartition partition, int epoch, CoordinatorTimer timer);
    }

    private record Hosted<S extends CoordinatorShard>(OwnedPartition owned, CoordinatorPartition<S> machine) {}

    /**
     * An attempt to load a partition.
     *
     * @param attempt counts from 1
     */
    private record Load<S extends CoordinatorShard>(Hosted<S> target, S shard, int epoch, int attempt, long orderedNs) {
        TopicPartition topicPartition() {
            return target.owned().partition().topicPartition();
        }

        boolean isWanted() {
            return target.machine().isLoading(epoch);
        }
    }

    private final Factory<S> factory;
    private final RecordSerde serde;
    private final ShardSettings<S> settings;
    private final ShardThreads threads;
    private final Map<Integer, Hosted<S>> hosted = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** @param serde the records of the coordinator's topic */
    public CoordinatorShards(Factory<S> factory, RecordSerde serde, ShardSettings<S> settings, ShardThreads threads) {
        this.factory = factory;
        this.serde = serde;
        this.settings = settings;
        this.threads = threads;
    }

    /**
     * Runs an event of this partition's shard as an event of the partition's owner.
     *
     * @param event returns the records to write and the response
     * @param refused called instead: NOT_COORDINATOR when this broker does not lead the partition, COORDINATOR_LOAD_IN_PROGRESS
     *     while the partition is loading or too many events wait
     */
    public void run(int partition, Function<S, CoordinatorResult> event, Consumer<Errors> refused) {
        Hosted<S> target = hosted.get(partition);
        if (target == null) {
            refused.accept(Errors.NOT_COORDINATOR);
            return;
        }
        CoordinatorPartition<S> machine = target.machine();
        if (!target.owned().execute(() -> machine.run(event, refused))) {
            refused.accept(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        }
    }

    /** Like {@link #run}, for an event that only reads; see {@link CoordinatorPartition#read}. */
    public void read(int partition, Function<S, CoordinatorResult> event, Consumer<Errors> refused) {
        Hosted<S> target = hosted.get(partition);
        if (target == null) {
            refused.accept(Errors.NOT_COORDINATOR);
        } else if (!target.owned().execute(() -> target.machine().read(event, refused))) {
            refused.accept(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        }
    }

    /** Like {@link #run}, but without a limit on waiting events. For rare events that must not be lost. */
    public void runAlways(int partition, Function<S, CoordinatorResult> event, Consumer<Errors> refused) {
        Hosted<S> target = hosted.get(partition);
        if (target == null) {
            refused.accept(Errors.NOT_COORDINATOR);
            return;
        }
        target.owned().executeAlways(() -> target.machine().run(event, refused));
    }

    /**
     * Like {@link #run}, for an event that writes in a producer's transaction. The transaction's first write to this partition
     * waits until the transaction coordinator has verified it (KIP-890 part 1).
     *
     * @param refused also called with the transaction coordinator's error
     */
    public void runInTransaction(
            int partition,
            VerificationRequest request,
            BiFunction<S, TransactionalProducer, CoordinatorResult> event,
            Consumer<Errors> refused) {
        runInTransaction(partition, request, null, event, refused);
    }

    /** @param confirmed the guard of the request's last successful verification, or null */
    private void runInTransaction(
            int partition,
            VerificationRequest request,
            VerificationGuard confirmed,
            BiFunction<S, TransactionalProducer, CoordinatorResult> event,
            Consumer<Errors> refused) {
        Hosted<S> target = hosted.get(partition);
        Function<S, CoordinatorResult> asking = shard -> {
            Partition here = target.owned().partition();
            VerificationGuard guard = request.begin(here.log());
            TransactionalProducer producer = request.producer(guard);
            if (guard == null || guard == confirmed) {
                return event.apply(shard, producer);
            }
            request.send(here.topicPartition(), outcome -> {
                if (outcome != Errors.NONE) {
                    refused.accept(outcome);
                } else if (request.version() == TransactionVersion.V2) {
                    // Asks again if a marker has come in between, which may be that of the previous transaction.
                    runInTransaction(partition, request, guard, event, refused);
                } else {
                    run(partition, later -> event.apply(later, producer), refused);
                }
            });
            return CoordinatorResult.nothing();
        };
        run(partition, asking, refused);
    }

    /** The partitions that are led here. */
    public Iterable<Integer> partitions() {
        return hosted.keySet();
    }

    /** Whether one of the partitions is being loaded. */
    public boolean isLoading() {
        for (Hosted<S> each : hosted.values()) {
            if (each.machine().isLoading()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void onLeader(OwnedPartition partition, int sinceEpoch) {
        if (closed) {
            return;
        }
        Hosted<S> target = machineOf(partition);
        S shard = target.machine().beginLoad(sinceEpoch);
        if (shard == null) {
            return;
        }
        settings.reporter().onScheduled(partition.partition().topicPartition(), sinceEpoch);
        scheduleLoad(target, shard, sinceEpoch, 1);
    }

    private void scheduleLoad(Hosted<S> target, S shard, int epoch, int attempt) {
        Load<S> load = new Load<>(target, shard, epoch, attempt, threads.time().nanoseconds());
        Loop.tryExecute(threads.loader(), () -> load(load));
    }

    /**
     * Returns the partition's state machine, and creates it for a new partition. A topic that was deleted and created again has new
     * partitions with the same numbers, and its epochs start again.
     */
    private Hosted<S> machineOf(OwnedPartition partition) {
        int index = partition.partition().topicPartition().partition();
        Hosted<S> known = hosted.get(index);
        if (known != null && known.owned() == partition) {
            return known;
        }
        Hosted<S> made = newHosted(partition);
        hosted.put(index, made);
        return made;
    }

    private Hosted<S> newHosted(OwnedPartition partition) {
        Alarm alarm = new Alarm();
        TopicPartition topicPartition = partition.partition().topicPartition();
        CoordinatorPartition<S> machine = new CoordinatorPartition<>(
                new TopicPartitionLog(
                        partition,
                        serde,
                        settings.compression(),
                        settings.requiredAcks(),
                        settings.meters().onAppended()),
                new ShardAlarm(threads.time(), threads.timers(), alarm),
                (epoch, timer) -> factory.newShard(topicPartition, epoch, timer),
                settings.commitTimeoutMs(),
                bug -> settings.reporter().onBug(topicPartition, bug));
        alarm.event = () -> partition.executeAlways(machine::onAlarm);
        return new Hosted<>(partition, machine);
    }

    /** An alarm callback whose event is set later, because the alarm is created before its state machine. */
    private static final class Alarm implements Runnable {
        private volatile Runnable event;

        @Override
        public void run() {
            event.run();
        }
    }

    @Override
    public void onResigned(OwnedPartition partition) {
        int index = partition.partition().topicPartition().partition();
        Hosted<S> known = hosted.get(index);
        if (known != null && known.owned() == partition) {
            // After a fence, the next term can have the same epoch. It gets a new state machine, which ignores old
            // loads.
            hosted.remove(index, known);
            known.machine().resign(Errors.NOT_COORDINATOR);
        }
    }

    @Override
    public void onHighWatermark(OwnedPartition partition) {
        Hosted<S> known = hosted.get(partition.partition().topicPartition().partition());
        if (known != null && known.owned() == partition) {
            known.machine().onHighWatermark();
        }
    }

    @Override
    public void onTransactionMarker(
            OwnedPartition partition, long producerId, short producerEpoch, boolean committed, long endOffset) {
        Hosted<S> known = hosted.get(partition.partition().topicPartition().partition());
        if (known != null && known.owned() == partition) {
            known.machine().onTransactionMarker(producerId, committed, endOffset);
        }
    }

    /**
     * Replays the partition into the shard, on the loader's thread. No other thread uses the shard until the partition's owner takes it
     * over.
     */
    private void load(Load<S> load) {
        long schedulerMs = msSince(load.orderedNs());
        try {
            CoordinatorLoader loader = new CoordinatorLoader(
                    load.topicPartition(),
                    load.target().owned().partition()::log,
                    load.shard(),
                    serde,
                    settings.reporter());
            if (loader.load(settings.loadBufferBytes(), () -> !closed && load.isWanted()) != null) {
                OwnedPartition owned = load.target().owned();
                Runnable finish = () -> finish(load, loader, schedulerMs);
                owned.executeAlways(() -> {
                    if (loader.isAtEnd()) {
                        finish.run();
                    } else {
                        // This event may run on an event loop, which must not read the rest.
                        owned.executeOnDiskThread(finish);
                    }
                });
            }
        } catch (Exception e) {
            onLoadFailed(load, e);
        }
    }

    /**
     * Completes a load, as an event of the partition's owner. Reads the records that were appended after the loader finished. They can only
     * be transaction markers, and usually there are none.
     */
    private void finish(Load<S> load, CoordinatorLoader loader, long schedulerMs) {
        CoordinatorLoader.Summary summary;
        try {
            summary = loader.load(settings.loadBufferBytes(), load::isWanted);
        } catch (Exception e) {
            onLoadFailed(load, e);
            return;
        }
        if (summary != null && load.target().machine().onLoaded(load.epoch())) {
            load.target().owned().partition().log().setLoadFailure(null);
            settings.meters().loadTimesMs().update(msSince(load.orderedNs()));
            settings.reporter()
                    .onLoaded(
                            load.shard(),
                            new LoadReporter.Loaded(
                                    load.topicPartition(),
                                    load.epoch(),
                                    msSince(load.orderedNs()),
                                    schedulerMs,
                                    summary.records(),
                                    summary.bytes()));
        }
    }

    /**
     * Schedules another attempt after a backoff. The disk may be full or slow only for a moment, so the load is retried as long as this
     * broker leads.
     */
    private void onLoadFailed(Load<S> load, Exception why) {
        long backoffMs = BACKOFF.afterFailures(load.attempt());
        settings.reporter().onFailed(load.topicPartition(), backoffMs, why);
        OwnedPartition owned = load.target().owned();
        owned.executeAlways(() -> {
            // After its term, a load may have read a log that was being truncated.
            if (load.isWanted()) {
                owned.partition().log().setLoadFailure(why);
                load.target().machine().onLoadFailed(load.epoch());
            }
        });
        Loop.trySchedule(threads.timers(), () -> owned.executeAlways(() -> loadAgain(load)), backoffMs);
    }

    private void loadAgain(Load<S> failed) {
        S shard = failed.target().machine().beginLoadAgain(failed.epoch());
        if (shard != null) {
            scheduleLoad(failed.target(), shard, failed.epoch(), failed.attempt() + 1);
        }
    }

    private long msSince(long startNs) {
        return (threads.time().nanoseconds() - startNs) / 1_000_000;
    }

    /** Fails all waiting requests and accepts no new ones. The partitions stay. */
    public void close() {
        closed = true;
        hosted.values()
                .forEach(each -> each.owned().executeAlways(() -> each.machine().resign(Errors.NOT_COORDINATOR)));
    }
}
