package io.barnabas.coordination.controller;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.controller.ClusterCounts;
import io.barnabas.controller.ClusterState;
import io.barnabas.controller.ControllerEffect;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.controller.ControllerRecord;
import io.barnabas.controller.Decision;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.controller.KafkaController;
import io.barnabas.controller.ReportedLog;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.controller.ControllerElection.Outcome.Elected;
import io.barnabas.coordination.controller.FailedWrite.Remedy;
import io.barnabas.coordination.store.FencedStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.StoreProducerIdAllocator;
import io.barnabas.coordination.znode.FeatureZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.ProducerIdBlock;
import io.barnabas.metadata.TopicAssignment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One term of this broker as the controller. It processes one event at a time: decide, persist, replay, effects. While
 * a write is in progress, the next events wait. All methods run on the controller's thread.
 *
 * <p>If a write fails for a reason other than fencing, the term reads the znodes that it touched (see {@link FailedWrite}).
 * If that does not help, or an event fails, it reads everything again and continues as if it had just started.
 */
final class ControllerTerm {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.KafkaController");
    private static final Logger STATE_CHANGES = LoggerFactory.getLogger("state.change.logger");
    private static final String FENCED = "another controller has been elected";
    /** The most attempts to decide and write one event, before everything is read again. */
    private static final int MAX_ATTEMPTS = 5;

    private static final Backoff RELOAD_BACKOFF = new Backoff(250, 30_000);
    /** The delay of the first leader rebalance, in which brokers connect to each other. */
    private static final long FIRST_REBALANCE_MS = 5_000;
    /** The delay of the count after a change. It looks at all partitions, so changes share one. */
    private static final long COUNT_DELAY_MS = 500;

    private static final Function<KafkaController, Supplier<Void>> NO_RESPONSE = kafka -> () -> null;

    private final Dependencies dependencies;
    private final ControllerConfig config;
    private final ControllerEventManager events;
    private final Elected elected;
    private final Consumer<String> resign;
    private final FencedStore fenced;
    private final ControllerRecordWriter writer;
    private final DurabilityReader durability;
    private final InterBrokerProtocol protocol;
    private final Deque<Task> tasks = new ArrayDeque<>();
    private final Effects effects = new Effects();
    private KafkaController kafka;
    private ClusterWatcher watcher;
    private LoadedTerm term;
    private BrokerRequests requests;
    private FullStatePacer pacer;
    private LogEndQueries logEnds;
    private ElectionSettings electionSettings;
    /** The topics with which the term began, until their assignments are watched. */
    private List<String> unwatchedTopics = List.of();

    private boolean watching;
    private UncleanElectionConfig uncleanElection;
    private boolean busy = true;
    private boolean suspended;
    private boolean ended;
    private boolean countScheduled;
    /** The number of the current load of the state. Callbacks of an older load are ignored. */
    private int generation;
    /** The reloads since the last successful write, for the backoff. A znode may have invalid data. */
    private int reloads;

    private record Task(
            ControllerEvent event,
            Function<KafkaController, Supplier<?>> onDecide,
            CompletableFuture<Object> response,
            long queuedNs,
            boolean isFollowUp,
            int failures) {
        Task afterFailure(long newQueuedNs) {
            return new Task(event, onDecide, response, newQueuedNs, true, failures + 1);
        }
    }

    /** The services that a term uses. */
    record Dependencies(
            MetadataStore store,
            ConfigStore configs,
            Supplier<Uuid> uuids,
            BrokerChannel channel,
            BrokerProbe probe,
            Time time,
            ControllerMetrics metrics) {}

    @SuppressWarnings("NullAway.Init") // The parts are created by each load, and no event runs before the first.
    ControllerTerm(
            Dependencies dependencies,
            ControllerConfig config,
            ControllerEventManager events,
            Elected elected,
            Consumer<String> resign) {
        this.dependencies = dependencies;
        this.config = config;
        this.events = events;
        this.elected = elected;
        this.resign = resign;
        this.fenced = new FencedStore(dependencies.store(), elected.epochVersion());
        this.writer = new ControllerRecordWriter(dependencies.store(), fenced);
        this.durability = new DurabilityReader(dependencies.store(), fenced, events::put);
        this.protocol = InterBrokerProtocol.parse(config.interBrokerProtocolVersion());
        this.uncleanElection = new UncleanElectionConfig(
                dependencies.configs(), config.brokerId(), config.uncleanLeaderElectionEnable());
    }

    /** Reads what the mirror lacks, and begins. */
    void load(TopicsMirror mirror) {
        assert events.inLoop();
        busy = true;
        generation++;
        dropTasks();
        LoadedTerm current = new LoadedTerm(generation);
        term = current;
        OutstandingRequests unanswered = new OutstandingRequests();
        requests = new BrokerRequests(dependencies.channel(), current, unanswered);
        pacer = new FullStatePacer(current, unanswered, this::onStalled);
        ClusterReader reader = new ClusterReader(
                config.brokerId(),
                dependencies.store(),
                dependencies.time(),
                events::put,
                protocol.isTopicIdsSupported() ? this::identify : null);
        watcher = new ClusterWatcher(config, dependencies, current, reader, durability);
        logEnds = new LogEndQueries(dependencies.channel(), current, config.candidateWaitMs());
        electionSettings = new ElectionSettings(current, uncleanElection, durability, logEnds);
        watching = false;
        fenced.createMissing(FeatureZNode.PATH, FeatureZNode.encodeEmpty())
                .thenCombine(
                        reader.readState(elected.controllerEpoch(), mirror, durability, watcher::reachable),
                        (nothing, state) -> state)
                .whenComplete((state, thrown) -> current.execute(() -> begin(state, thrown)));
    }

    /**
     * Writes an id into a topic that has none. Tools that write assignments themselves remove the topic's id. A known topic gets its id
     * back, because the log directories contain it and brokers refuse to load replicas with another id.
     */
    private CompletableFuture<TopicAssignment> identify(TopicAssignment topic, int version) {
        Uuid topicId = kafka().map(known -> known.context().image().topicId(topic.topic()))
                .filter(known -> !known.equals(Uuid.ZERO_UUID))
                .orElseGet(dependencies.uuids());
        return writer.assignTopicId(topic, version, topicId);
    }

    private void begin(ClusterState state, Throwable thrown) {
        if (thrown != null && FencedStore.isFenced(thrown)) {
            resign.accept(FENCED);
            return;
        }
        if (thrown != null) {
            reloadLater("the cluster's state cannot be read: "
                    + Failures.triage(Futures.cause(thrown)).getMessage());
            return;
        }
        disconnect();
        kafka = new KafkaController(
                config.brokerId(), config.interBrokerListenerName(), protocol, config.deleteTopicEnable());
        kafka.setAssignmentLimit(writer::refusal);
        busy = false;
        unwatchedTopics = state.image().topicNames();
        // It writes nothing, and must not wait for a suspension to end: until it has run, the state is empty.
        Task startup = followUp(new ControllerEvent.Startup(state));
        guarded(startup, () -> process(startup));
        next();
        electionSettings.checkMinIsr(Optional.empty());
        new AdminNodes(dependencies.store(), term).begin();
        new DemotionWatcher(dependencies.store(), term, config.replicaLagTimeMaxMs()).begin();
        if (config.rebalance().enable()) {
            rebalanceLater(FIRST_REBALANCE_MS);
        }
    }

    private void rebalanceLater(long delayMs) {
        term.executeLater(
                () -> {
                    submit(new ControllerEvent.AutoPreferredReplicaLeaderElection(
                            config.rebalance().imbalancePercentage()));
                    rebalanceLater(TimeUnit.SECONDS.toMillis(config.rebalance().checkIntervalSeconds()));
                },
                delayMs);
    }

    void suspend() {
        suspended = true;
    }

    void resume() {
        suspended = false;
        next();
    }

    void end() {
        ended = true;
        generation++;
        dropTasks();
        disconnect();
    }

    private void disconnect() {
        if (kafka != null) {
            kafka.context().liveOrShuttingDownBrokers().keySet().forEach(dependencies.channel()::removeBroker);
        }
    }

    /**
     * Queues an event. The future fails if the event fails, or if the term reloads or ends first.
     *
     * @param onDecide called when the event is decided; returns a supplier that computes the answer after the replay
     */
    @SuppressWarnings("unchecked")
    <T> CompletableFuture<T> submit(ControllerEvent event, Function<KafkaController, Supplier<T>> onDecide) {
        assert events.inLoop();
        CompletableFuture<Object> answer = new CompletableFuture<>();
        tasks.addLast(
                new Task(event, onDecide::apply, answer, dependencies.metrics().onQueued(), false, 0));
        next();
        return (CompletableFuture<T>) answer;
    }

    /** The state after everything has been read. */
    Optional<KafkaController> kafka() {
        return Optional.ofNullable(kafka);
    }

    /** Called when the configuration of one topic has changed, or of all if it is empty. */
    void onConfigChanged(Optional<String> topic) {
        if (kafka != null) {
            electionSettings.onConfigChanged(topic, busy);
        }
    }

    /** Returns for each partition why it has not been elected, or null. Null partitions stand for all. */
    CompletableFuture<Map<TopicPartition, ApiException>> electLeaders(
            @Nullable Set<TopicPartition> partitions, boolean unclean) {
        var reports = unclean && kafka != null
                ? logEnds.forUncleanElection(
                        partitions == null ? kafka.context().partitions() : partitions)
                : CompletableFuture.completedFuture(Map.<TopicPartition, List<ReportedLog>>of());
        return reports.thenCompose(logs -> {
            var event = new ControllerEvent.ReplicaLeaderElection(partitions, unclean, logs);
            return submit(event, decided -> {
                var verdicts = decided.electionVerdicts(event);
                return () -> verdicts;
            });
        });
    }

    /** The next block of producer ids for a broker, fenced as everything else this controller writes. */
    CompletableFuture<ProducerIdBlock> allocateProducerIds(int broker) {
        return new StoreProducerIdAllocator(dependencies.store(), broker, List.of(fenced.fence())).allocateBlock();
    }

    private Task followUp(ControllerEvent event) {
        return new Task(
                event,
                NO_RESPONSE::apply,
                new CompletableFuture<>(),
                dependencies.metrics().onQueued(),
                true,
                0);
    }

    private void submit(ControllerEvent event) {
        submit(event, NO_RESPONSE);
    }

    private void dropTasks() {
        if (logEnds != null) {
            logEnds.cancel();
        }
        List<Task> dropped = new ArrayList<>(tasks);
        tasks.clear();
        dependencies.metrics().onDropped(dropped.size());
        dropped.forEach(
                t -> t.response().completeExceptionally(new CoordinationException("the controller starts over")));
    }

    private void next() {
        assert events.inLoop();
        while (!busy && !suspended && !ended) {
            if (tasks.isEmpty() || !tasks.getFirst().isFollowUp()) {
                betweenEvents();
            }
            Task task = tasks.pollFirst();
            if (task == null) {
                return;
            }
            guarded(task, () -> process(task));
        }
    }

    /** Starts the work that grows with the cluster, after the partitions of a failed broker are decided. */
    private void betweenEvents() {
        electionSettings.afterEvent();
        if (!watching) {
            watching = true;
            watcher.start(
                    List.copyOf(kafka.context().liveOrShuttingDownBrokers().values()));
        }
        if (!unwatchedTopics.isEmpty() && pacer.isQuiet()) {
            watcher.watchAssignments(unwatchedTopics);
            unwatchedTopics = List.of();
        }
        Set<Integer> wave = pacer.nextWave(kafka.context());
        if (!wave.isEmpty()) {
            tasks.addFirst(followUp(new ControllerEvent.FullStateDue(wave)));
        }
    }

    private void onStalled(int brokerId) {
        BrokerRegistration broker = kafka.context().liveOrShuttingDownBrokers().get(brokerId);
        if (broker != null && brokerId != config.brokerId()) {
            LOG.error(
                    "[Controller id={}] Broker {} has not answered for {} ms, and the requests that wait take too much memory. It is treated as offline until it answers",
                    config.brokerId(),
                    brokerId,
                    FullStatePacer.STALLED_MS);
            watcher.onUnreachable(broker);
        }
    }

    /** Runs a step of a task. After a failure the state may be half changed, so the term starts over. */
    private void guarded(Task task, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error thrown) {
            RuntimeException e = Failures.triage(thrown);
            String event = task.event().getClass().getSimpleName();
            LOG.error("[Controller id={}] Error processing the event {}", config.brokerId(), event, e);
            task.response().completeExceptionally(e);
            reloadLater("the event " + event + " failed");
        }
    }

    private void process(Task task) {
        dependencies.metrics().onBegin(task.event(), task.queuedNs());
        ControllerLogger.on(config.brokerId(), task.event(), kafka.context());
        Decision decision = kafka.decide(task.event());
        Supplier<?> answer = task.onDecide().apply(kafka);
        Set<ConfigEntity> sources = kafka.tracker().sourcesFor(decision);
        if (sources.isEmpty()) {
            write(task, decision, answer, decision.toPersist());
            return;
        }
        var settings = durability.readMinIsr(sources);
        var stops = durability.readStops(kafka.tracker().lostLeaders(decision));
        await(task, Futures.all(List.of(settings, stops)), (nothing, thrown) -> {
            if (thrown == null) {
                Decision tracked = kafka.tracker().track(decision, settings.join(), stops.join());
                write(task, tracked, answer, tracked.toPersist());
            } else {
                task.response().completeExceptionally(thrown);
                reloadLater("a read failed: " + Futures.cause(thrown).getMessage());
            }
        });
    }

    /** Writes these records of the decision, and then applies it. */
    private void write(Task task, Decision decision, Supplier<?> answer, List<ControllerRecord.Persisted> records) {
        if (records.isEmpty()) {
            apply(decision, answer, task);
            return;
        }
        await(task, writer.write(records, kafka.context().trust().tracked()), (nothing, thrown) -> {
            if (thrown == null) {
                reloads = 0;
                apply(decision, answer, task);
            } else {
                onFailedWrite(task, decision, answer, thrown);
            }
        });
    }

    /** Lets all other events wait until the store has answered. */
    private <T> void await(Task task, CompletableFuture<T> request, BiConsumer<T, Throwable> then) {
        busy = true;
        int current = generation;
        request.whenComplete((result, thrown) -> events.put(() -> {
            if (current != generation) {
                task.response().completeExceptionally(new CoordinationException("the controller starts over"));
                return;
            }
            busy = false;
            guarded(task, () -> then.accept(result, thrown));
            next();
        }));
    }

    private void onFailedWrite(Task failed, Decision decision, Supplier<?> answer, Throwable thrown) {
        String reason = "a write failed: " + Futures.cause(thrown).getMessage();
        if (FencedStore.isFenced(thrown)) {
            failed.response().completeExceptionally(thrown);
            resign.accept(FENCED);
            return;
        }
        LOG.info("[Controller id={}] Reading the affected znodes, because {}", config.brokerId(), reason);
        await(failed, FailedWrite.read(dependencies.store(), decision.toPersist(), events::put), (found, unread) -> {
            if (unread != null || failed.failures() + 1 >= MAX_ATTEMPTS || found.remedy() == Remedy.READ_EVERYTHING) {
                failed.response().completeExceptionally(thrown);
                reloadLater(reason);
            } else if (found.remedy() == Remedy.WRITE_THE_REST) {
                write(failed.afterFailure(failed.queuedNs()), decision, answer, found.unwritten());
            } else {
                tasks.addFirst(failed.afterFailure(dependencies.metrics().onQueued()));
                tasks.addFirst(followUp(new ControllerEvent.PartitionsReread(found.states())));
                dependencies.metrics().onApplied(2);
            }
        });
    }

    private void apply(Decision decision, Supplier<?> answer, Task task) {
        assert events.inLoop();
        ControllerLogger.onRefusedReassignments(config.brokerId(), task.event(), decision.records());
        ControllerLogger.onElections(config.brokerId(), task.event(), decision.records(), kafka.context());
        decision.records().forEach(dependencies.metrics()::onRecord);
        decision.records().forEach(this::replay);
        kafka.effects(decision).forEach(effect -> effect.accept(effects));
        if (decision.records().stream().anyMatch(ControllerRecord.TopicRemoved.class::isInstance)) {
            // A topic's name is free before all writes of the decision are done. If a client has used it since, the
            // watcher has mistaken the new topic for the known one.
            watcher.readTopicsAndDeletions();
        }
        List<ControllerEvent> followUps = decision.followUps();
        for (int i = followUps.size() - 1; i >= 0; i--) {
            tasks.addFirst(followUp(followUps.get(i)));
        }
        dependencies.metrics().onApplied(followUps.size());
        if (!decision.records().isEmpty()) {
            countLater();
        }
        task.response().complete(answer.get());
    }

    private void countLater() {
        if (countScheduled) {
            return;
        }
        countScheduled = true;
        events.putLater(
                () -> {
                    countScheduled = false;
                    if (!ended) {
                        dependencies.metrics().onCounts(ClusterCounts.of(kafka.context()));
                    }
                },
                COUNT_DELAY_MS);
    }

    private void replay(ControllerRecord record) {
        if (record instanceof ControllerRecord.TopicRemoved removed) {
            LOG.info(
                    "[Topic Deletion Manager {}] Deletion of topic {} successfully completed",
                    config.brokerId(),
                    removed.topic());
        }
        if (STATE_CHANGES.isDebugEnabled() && !(record instanceof ControllerRecord.StateLoaded)) {
            STATE_CHANGES.debug("[Controller id={} epoch={}] {}", config.brokerId(), elected.controllerEpoch(), record);
        }
        kafka.replay(record);
    }

    private void reloadLater(String reason) {
        LOG.warn("[Controller id={}] Reloading the cluster state from ZooKeeper: {}", config.brokerId(), reason);
        busy = true;
        generation++;
        new LoadedTerm(generation)
                .executeLater(
                        () -> load(new TopicsMirror(dependencies.store(), events::put)),
                        RELOAD_BACKOFF.afterFailures(++reloads));
    }

    /** Carries out the effects of decisions. */
    private final class Effects implements ControllerEffect.Visitor {
        @Override
        public void on(ControllerEffect.AddBroker add) {
            LoadedTerm current = term;
            dependencies
                    .channel()
                    .addBroker(add.broker(), () -> current.execute(() -> watcher.onUnreachable(add.broker())));
        }

        @Override
        public void on(ControllerEffect.RemoveBroker remove) {
            requests.removeBroker(remove.brokerId());
        }

        @Override
        public void on(ControllerEffect.SendRequest send) {
            requests.send(send);
        }

        @Override
        public void on(ControllerEffect.ReadUncleanElectionConfig read) {
            electionSettings.maybeElectUncleanly(read.topics());
        }

        @Override
        public void on(ControllerEffect.CompareLogs compare) {
            logEnds.compareCandidates(compare.partitions());
        }
    }

    /** The context of this term for one load of the cluster's state. */
    private final class LoadedTerm implements TermContext {
        private final int ofGeneration;

        LoadedTerm(int ofGeneration) {
            this.ofGeneration = ofGeneration;
        }

        private void ifCurrent(Runnable work) {
            if (ofGeneration != generation || ended) {
                return;
            }
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                // A notification is lost, and its watch may not be set again.
                LOG.error("[Controller id={}] Error processing a notification", config.brokerId(), Failures.triage(e));
                reloadLater("a notification failed");
            }
        }

        @Override
        public KafkaController kafka() {
            return kafka;
        }

        @Override
        public void execute(Runnable work) {
            events.put(() -> ifCurrent(work));
        }

        @Override
        public void executeLater(Runnable work, long delayMs) {
            events.putLater(() -> ifCurrent(work), delayMs);
        }

        @Override
        public <T> void read(CompletableFuture<T> read, Consumer<T> then) {
            read.whenComplete((value, thrown) -> execute(() -> {
                if (thrown == null) {
                    then.accept(value);
                } else {
                    reloadLater("a read failed: " + Futures.cause(thrown).getMessage());
                }
            }));
        }

        @Override
        public void submit(ControllerEvent event) {
            ControllerTerm.this.submit(event);
        }

        @Override
        public void wake() {
            next();
        }
    }
}
