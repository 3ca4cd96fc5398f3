package io.barnabas.server.fetcher;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.fetcher.LogUpdater.Result;
import io.barnabas.server.fetcher.OldLogCheck.Verdict;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.server.replica.hosted.OwnedPartition;
import io.barnabas.storage.log.DiskFullException;
import io.barnabas.storage.log.PartitionLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Replicates partitions from one leader: it sends a request, applies the response, and sends the next one. It runs on
 * its link's loop. The appends run there too unless another thread is running the partition's events, so that a
 * response is normally processed without a hand-off. {@link #add}, {@link #remove}, {@link #wake} and {@link #close}
 * may be called from any thread.
 *
 * <pre>
 *   IDLE -- something is wanted --&gt; IN_FLIGHT (Fetch, or a request before it) -- response --&gt; APPLYING -- all applied --&gt; IDLE
 *                                     +-- no response --&gt; BACKING_OFF -- some time, or a new role --&gt; IDLE
 * </pre>
 */
final class ReplicaFetcher {
    /** The first backoff, which doubles with each failure. It is short, because a leader that has just moved is often ready in a moment. */
    static final int FIRST_BACKOFF_MS = 20;

    /** The failures in a row at which a partition is reported. They take 25 s by default, which is longer than a change of leader. */
    static final int FAILURES_UNTIL_STUCK = 30;

    private enum Activity {
        IDLE,
        IN_FLIGHT,
        APPLYING,
        BACKING_OFF,
        CLOSED
    }

    /** The part of a response that one partition applies to its log. */
    private record Update(FollowedPartition partition, CompletableFuture<Result> result) {}

    private final FetcherConfig config;
    private final LongSupplier brokerEpoch;
    private final FollowerThrottle throttle;
    private final BrokerLink link;
    private final @Nullable Executor diskThreads;
    private final Runnable regroup;
    private final FetcherLogger log;
    private final FetcherMeters meters;
    private final FetchSessionClient session;
    private final LeaderOffsetRequests offsetRequests;
    private final ThrottledPartitions<FollowedPartition> throttled;

    /** All partitions of this fetcher, fetched or not; by topic id or name, then index. */
    private final Map<Object, Map<Integer, FollowedPartition>> byTopic = new LinkedHashMap<>();

    private final Queue<Runnable> commands = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicInteger unapplied = new AtomicInteger();
    private final List<Update> updates = new ArrayList<>();
    private final ResponseHandler onFetched = new FetchHandler();
    private final ResponseHandler responseHandler = new LeaderResponseHandler();
    private Activity activity = Activity.IDLE;
    private @Nullable Runnable releaseResponse;
    private int failures;
    private int backoffs;

    /**
     * @param diskThreads where the appends of its partitions wait for the disk; null if they do not wait
     * @param regroup moves partitions to other fetchers when that has changed
     */
    ReplicaFetcher(
            FetcherConfig config,
            LeaderFetchers.Ports ports,
            FetcherLogger log,
            FetcherMeters meters,
            BrokerLink link,
            @Nullable Executor diskThreads,
            Runnable regroup) {
        this.diskThreads = diskThreads;
        this.regroup = regroup;
        this.meters = meters;
        this.config = config;
        this.brokerEpoch = ports.brokerEpoch();
        this.throttle = ports.throttle();
        this.link = link;
        this.log = log;
        this.session = new FetchSessionClient(config);
        this.offsetRequests = new LeaderOffsetRequests(config);
        this.throttled =
                new ThrottledPartitions<>(throttle, config.replication().fetchMaxBytes(), link.loop(), this::resume);
        link.setReceiveBufferBytes(config.replication().socketReceiveBufferBytes());
    }

    FetcherVersions versions() {
        return config.versions();
    }

    boolean holdsTombstones() {
        return config.holdsTombstones().getAsBoolean();
    }

    // ---------------------------------------------------------------- from any thread

    /** The threads on which the partition's appends wait for the disk now, or null if they do not wait. */
    static @Nullable Executor diskThreadsOf(OwnedPartition partition) {
        PartitionLog log = partition.partition().log();
        return log.appendsMayBlock() ? log.diskThreads() : null;
    }

    /**
     * Whether the partition belongs on this fetcher. A fetcher waits for all appends of a response, so its partitions must wait for the
     * same disk, or for none.
     */
    boolean suits(OwnedPartition partition) {
        return diskThreadsOf(partition) == diskThreads;
    }

    /** Whether the caller runs on this fetcher's loop. For assertions. */
    boolean inLoop() {
        return link.inLoop();
    }

    /** Its name in metrics. */
    String name() {
        return meters.clientId();
    }

    /** Fetches per second in the last minute. */
    double rate() {
        return meters.rate();
    }

    /** Adds a new partition, as soon as its owner has read the log's position. */
    void add(FollowedPartition partition) {
        var unused = partition.begin().thenAccept(result -> command(() -> onAdded(partition, result)));
    }

    void remove(FollowedPartition partition) {
        partition.release();
        command(() -> onRemoved(partition));
    }

    /**
     * Reacts to a role that the controller has repeated. The backoff ends, because the leader may be back. The disk space is checked,
     * because a disk that becomes full or has room again requests its roles.
     */
    void wake() {
        command(() -> {
            session.checkSpace();
            if (activity == Activity.BACKING_OFF) {
                backoffs++;
                activity = Activity.IDLE;
            }
        });
    }

    void close() {
        meters.close();
        command(() -> {
            activity = Activity.CLOSED;
            link.close();
            log.shuttingDown();
        });
    }

    private void command(Runnable command) {
        commands.add(command);
        if (scheduled.compareAndSet(false, true)) {
            Loop.tryExecute(link.loop(), this::runCommands);
        }
    }

    // ---------------------------------------------------------------- on the loop

    private void runCommands() {
        // Before the queue is emptied. Otherwise a command that arrives between the two would not be run.
        scheduled.set(false);
        Runnable command;
        while ((command = commands.poll()) != null) {
            command.run();
        }
        log.logChanges();
        proceed();
    }

    private void onAdded(FollowedPartition partition, Result begun) {
        if (activity == Activity.CLOSED || partition.isReleased()) {
            return;
        }
        FollowedPartition before = byTopic.computeIfAbsent(keyOf(partition), key -> new LinkedHashMap<>())
                .put(partition.topicPartition().partition(), partition);
        if (before != null && before != partition) {
            offsetRequests.remove(before);
        }
        if (activity == Activity.BACKING_OFF) {
            // A new role arrived. The controller may know that the leader is back, so the pause ends.
            backoffs++;
            activity = Activity.IDLE;
        }
        settle(partition, begun);
        log.added(partition);
    }

    private void onRemoved(FollowedPartition partition) {
        Map<Integer, FollowedPartition> partitions = byTopic.get(keyOf(partition));
        if (partitions != null
                && partitions.remove(partition.topicPartition().partition(), partition)
                && partitions.isEmpty()) {
            byTopic.remove(keyOf(partition));
        }
        session.remove(partition);
        offsetRequests.remove(partition);
        log.removed(partition);
    }

    private static Object keyOf(FollowedPartition partition) {
        Uuid id = partition.topicId();
        return id.equals(Uuid.ZERO_UUID) ? partition.topicPartition().topic() : id;
    }

    /** Sends the next request to the leader if it is due. */
    private void proceed() {
        assert inLoop();
        if (activity != Activity.IDLE) {
            return;
        }
        if (!offsetRequests.isEmpty()) {
            activity = Activity.IN_FLIGHT;
            ApiMessage request = offsetRequests.next();
            link.send(request, offsetRequests.version(), config.replication().socketTimeoutMs(), responseHandler);
        } else if (!session.isEmpty()) {
            activity = Activity.IN_FLIGHT;
            link.send(nextFetch(), session.version(), config.replication().socketTimeoutMs(), onFetched);
        }
    }

    private FetchRequestData nextFetch() {
        FetchRequestData request = session.next()
                .setMaxWaitMs(throttled.limitWaitMs(config.replication().fetchWaitMaxMs()))
                .setMinBytes(config.replication().fetchMinBytes())
                .setMaxBytes(config.replication().fetchResponseMaxBytes());
        if (FetcherVersions.hasReplicaState(session.version())) {
            request.replicaState().setReplicaId(config.brokerId()).setReplicaEpoch(brokerEpoch.getAsLong());
        } else {
            request.setReplicaId(config.brokerId());
        }
        return request;
    }

    /** Handles the response to a Fetch. */
    private final class FetchHandler implements ResponseHandler {
        @Override
        public void onResponse(ApiMessage response, Runnable release) {
            FetchResponseData answer = (FetchResponseData) response;
            beginApplying(release);
            Errors error = Errors.forCode(answer.errorCode());
            boolean usable = session.onResponse(error, answer.sessionId());
            if (usable) {
                meters.handleResponse();
                onLeaderResponded();
                for (FetchableTopicResponse topic : answer.responses()) {
                    apply(topic);
                }
            } else {
                log.sessionRefused(error);
                failures++;
            }
            // No backoff after the first refusal: the leader may only have evicted the session.
            endApplying(!usable && failures > 1);
        }

        @Override
        public void onFailure(LinkException failure) {
            session.onFailure();
            backOffAfter(failure);
        }
    }

    /** Handles the response to OffsetForLeaderEpoch or ListOffsets. */
    private final class LeaderResponseHandler implements ResponseHandler, LeaderOffsetRequests.Listener {
        @Override
        public void onResponse(ApiMessage response, Runnable release) {
            beginApplying(release);
            onLeaderResponded();
            offsetRequests.onResponse(response, this);
            endApplying(false);
        }

        @Override
        public void onFailure(LinkException failure) {
            session.onFailure();
            backOffAfter(failure);
        }

        @Override
        public void onError(FollowedPartition partition, Errors error) {
            ReplicaFetcher.this.onError(partition, error);
        }

        @Override
        public void handleResponse(FollowedPartition partition, int epoch, long offset) {
            if (partition.state() == FetchState.SEEKING_END) {
                log.resetToLeaderEnd(partition, offset);
            } else if (partition.state() == FetchState.SEEKING_START) {
                log.resetToLeaderStart(partition, offset);
            }
            await(partition, partition.onLeaderOffset(epoch, offset));
        }
    }

    /**
     * Begins to apply a response. The response itself counts as one unapplied part besides its partitions, so the fetcher waits until all
     * of it is processed.
     */
    private void beginApplying(Runnable release) {
        assert inLoop();
        if (activity == Activity.IN_FLIGHT) {
            activity = Activity.APPLYING;
        }
        releaseResponse = release;
        unapplied.set(1);
    }

    /** Makes the next request wait for the update of a partition. */
    private void await(FollowedPartition partition, CompletableFuture<Result> result) {
        updates.add(new Update(partition, result));
        unapplied.incrementAndGet();
        var unused = result.thenRun(this::onApplied);
    }

    private void apply(FetchableTopicResponse topic) {
        Map<Integer, FollowedPartition> partitions =
                byTopic.get(FetcherVersions.isByTopicId(session.version()) ? topic.topicId() : keyOf(topic.topic()));
        if (partitions == null) {
            return;
        }
        List<PartitionData> answers = topic.partitions();
        for (int i = 0; i < answers.size(); i++) {
            PartitionData response = answers.get(i);
            FollowedPartition partition = partitions.get(response.partitionIndex());
            // If the partition was not in the request, the response belongs to its former role.
            if (partition != null && partition.sessionEntry.wasRequested() && !partition.isReleased()) {
                apply(partition, response);
            }
        }
    }

    /** Finds a topic that the response names but that is stored here by id. This is rare, and happens during an upgrade. */
    private Object keyOf(String topic) {
        if (byTopic.containsKey(topic)) {
            return topic;
        }
        for (Map.Entry<Object, Map<Integer, FollowedPartition>> entry : byTopic.entrySet()) {
            TopicPartition any = entry.getValue().values().iterator().next().topicPartition();
            if (any.topic().equals(topic)) {
                return entry.getKey();
            }
        }
        return topic;
    }

    private void apply(FollowedPartition partition, PartitionData response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.OFFSET_OUT_OF_RANGE) {
            onOutOfRange(partition);
            return;
        }
        partition.outOfRange = 0;
        if (error == Errors.OFFSET_MOVED_TO_TIERED_STORAGE) {
            restore(partition, response.logStartOffset());
        } else if (error != Errors.NONE) {
            onError(partition, error);
        } else if (!suits(partition.owned())) {
            // Its next fetcher asks for the same records again.
            regroup.run();
        } else if (partition.isNews(response)) {
            int bytes = response.records() == null ? 0 : response.records().sizeInBytes();
            meters.onRecords(bytes);
            if (bytes > 0 && throttle.isThrottled(partition.topicPartition())) {
                throttle.record(bytes);
            }
            Verdict verdict = partition.checkOldLog(response);
            switch (verdict) {
                case CONTINUE -> await(partition, partition.onNews(response));
                case WAIT -> delay(partition, Errors.LEADER_NOT_AVAILABLE);
                case LEADER_IS_WHOLE, LEADER_IS_SILENT -> copyAnew(partition, verdict == Verdict.LEADER_IS_WHOLE);
            }
        } else {
            partition.onNoNews(response);
        }
    }

    private void onOutOfRange(FollowedPartition partition) {
        boolean asksForEpoch = partition.outOfRange == 1 && partition.mayLeaderLackEpochs();
        partition.transitionTo(asksForEpoch ? FetchState.TRUNCATING : FetchState.SEEKING_END);
        if (partition.outOfRange == 0) {
            session.remove(partition);
            offsetRequests.add(partition);
        } else {
            // Seeking has not helped, for example because this log has a leader epoch that the leader does not know.
            delay(partition, partition.outOfRange, Errors.OFFSET_OUT_OF_RANGE);
        }
        partition.outOfRange++;
    }

    /** Lets a reassignment empty the log. Setting it aside can copy a whole segment, so the other partitions do not wait for that. */
    private void copyAnew(FollowedPartition partition, boolean leaderIsWhole) {
        session.remove(partition);
        var unused = partition.copyAnew(leaderIsWhole).thenAccept(result -> command(() -> settle(partition, result)));
    }

    /** Lets the partition start from tiered storage. The other partitions do not wait for the store. */
    private void restore(FollowedPartition partition, long leaderLogStartOffset) {
        session.remove(partition);
        var unused = partition
                .restore(leaderLogStartOffset)
                .whenComplete((result, failure) -> command(() -> {
                    if (failure == null) {
                        settle(partition, result);
                    } else if (!partition.isReleased()) {
                        log.restoreFailed(partition, Futures.cause(failure));
                        partition.abortRestore();
                        delay(partition, Errors.OFFSET_MOVED_TO_TIERED_STORAGE);
                    }
                }));
    }

    private void endApplying(boolean pause) {
        if (unapplied.decrementAndGet() == 0) {
            onAllApplied();
        }
        if (pause && activity == Activity.IDLE) {
            backOff();
        } else {
            proceed();
        }
    }

    /** Notes that a partition has applied its part of the response. Called on any thread. */
    private void onApplied() {
        if (unapplied.decrementAndGet() == 0) {
            Loop.tryExecute(link.loop(), () -> {
                onAllApplied();
                proceed();
            });
        }
    }

    private void onAllApplied() {
        Runnable release = requireNonNull(releaseResponse);
        releaseResponse = null;
        release.run();
        if (activity == Activity.APPLYING) {
            activity = Activity.IDLE;
        }
        for (Update update : updates) {
            settle(update.partition(), update.result().join());
        }
        updates.clear();
    }

    /** Decides the partition's next step after an update of its log. */
    private void settle(FollowedPartition partition, Result result) {
        partition.endUpdate(result);
        if (result.truncation() != null) {
            log.truncated(partition, result.truncation());
        }
        if (partition.isReleased() || activity == Activity.CLOSED) {
            return;
        }
        RuntimeException failure = result.failure();
        if (failure != null) {
            Errors error = failure instanceof ApiException known ? known.error() : Errors.UNKNOWN_SERVER_ERROR;
            log.applyFailed(partition, error, failure);
            // A full disk can get room again without a new role, so its partitions keep trying.
            if (error == Errors.KAFKA_STORAGE_ERROR && !(failure instanceof DiskFullException)) {
                stop(partition);
            } else {
                delay(partition, error);
            }
            return;
        }
        partition.failures = 0;
        schedule(partition);
    }

    private void schedule(FollowedPartition partition) {
        switch (partition.state()) {
            case FETCHING -> {
                if (throttled.mustWait(partition)) {
                    session.remove(partition);
                    throttled.add(partition);
                } else if (partition.sessionEntry.isWanted()) {
                    session.markChanged(partition);
                } else {
                    session.add(partition);
                }
            }
            case TRUNCATING, SEEKING_END, SEEKING_START -> offsetRequests.add(partition);
            case UPDATING -> {}
            case STOPPED -> stop(partition);
        }
    }

    private void resume(List<FollowedPartition> partitions) {
        partitions.forEach(session::add);
        proceed();
    }

    private void onError(FollowedPartition partition, Errors error) {
        log.refused(partition, error);
        if (error == Errors.FENCED_LEADER_EPOCH) {
            // There is a newer leader epoch. The controller's request with it will follow.
            stop(partition);
        } else {
            delay(partition, error);
        }
    }

    /** Stops fetching the partition until there is a new role. */
    private void stop(FollowedPartition partition) {
        partition.transitionTo(FetchState.STOPPED);
        session.remove(partition);
        offsetRequests.remove(partition);
    }

    /** Backs off for this partition. The others continue. */
    private void delay(FollowedPartition partition, Errors error) {
        delay(partition, ++partition.failures, error);
    }

    private void delay(FollowedPartition partition, int failuresInARow, Errors error) {
        // A full disk is reported by itself.
        if (failuresInARow >= FAILURES_UNTIL_STUCK && !partition.isDiskFull()) {
            partition.progress().onStuck(error);
        }
        session.remove(partition);
        offsetRequests.remove(partition);
        afterBackoff(failuresInARow, () -> {
            if (!partition.isReleased() && activity != Activity.CLOSED) {
                schedule(partition);
                proceed();
            }
        });
    }

    private void onLeaderResponded() {
        if (failures > 0) {
            failures = 0;
            log.reachable();
        }
    }

    private void backOffAfter(LinkException failure) {
        assert inLoop();
        if (activity == Activity.CLOSED) {
            return;
        }
        failures++;
        log.unreachable(failure, failures == 1, session.size());
        backOff();
    }

    private void backOff() {
        activity = Activity.BACKING_OFF;
        int pause = ++backoffs;
        afterBackoff(failures, () -> {
            // The timer of a backoff that was ended early must not end a later one.
            if (activity == Activity.BACKING_OFF && pause == backoffs) {
                activity = Activity.IDLE;
                proceed();
            }
        });
    }

    private void afterBackoff(int failuresInARow, Runnable task) {
        long maxMs = config.replication().fetchBackoffMs();
        Backoff backoff = new Backoff(Math.min(FIRST_BACKOFF_MS, maxMs), maxMs);
        Loop.trySchedule(link.loop(), task, backoff.afterFailures(failuresInARow));
    }
}
