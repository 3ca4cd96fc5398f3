package io.barnabas.coordination.controller;

import io.barnabas.common.Failures;
import io.barnabas.common.Uuid;
import io.barnabas.controller.ClusterCounts;
import io.barnabas.controller.ClusterState;
import io.barnabas.controller.ControllerEffect;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.controller.ControllerRecord;
import io.barnabas.controller.Decision;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.controller.KafkaController;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.controller.ControllerElection.Outcome.Elected;
import io.barnabas.coordination.store.FencedStore;
import io.barnabas.coordination.store.Futures;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreProducerIdAllocator;
import io.barnabas.coordination.znode.FeatureZNode;
import io.barnabas.metadata.ProducerIdBlock;
import io.barnabas.metadata.TopicAssignment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One term of this broker as the controller. It processes one event at a time: decide, persist, replay, effects. While
 * a write is in progress, the next events wait. All methods run on the controller's thread.
 *
 * <p>If a write fails for a reason other than fencing, the content of the store is unknown. Then the term reads
 * everything again and continues as if it had just started.
 */
final class ControllerTerm {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.KafkaController");
    private static final Logger STATE_CHANGES = LoggerFactory.getLogger("state.change.logger");
    private static final long MIN_RELOAD_PAUSE_MS = 250;
    private static final long MAX_RELOAD_PAUSE_MS = 30_000;
    /** A new controller gives brokers time to connect to each other before it rebalances leaders. */
    private static final long FIRST_REBALANCE_MS = 5_000;
    /** Counting looks at all partitions, so it follows a change after this time, and then only once. */
    private static final long COUNT_DELAY_MS = 500;

    private final Outside outside;
    private final ControllerConfig config;
    private final ControllerEventManager events;
    private final Elected elected;
    private final Consumer<String> resign;
    private final FencedStore fenced;
    private final ControllerRecordWriter writer;
    private final InterBrokerProtocol protocol;
    private final Deque<Task> tasks = new ArrayDeque<>();
    private final Effects effects = new Effects();
    private KafkaController kafka;
    private ClusterNews news;
    private LoadedTerm term;
    private BrokerRequests requests;
    private UncleanElectionConfig uncleanElection;
    private boolean busy = true;
    private boolean suspended;
    private boolean ended;
    private boolean countScheduled;
    /** Incremented with every load of the cluster's state. Callbacks of an older load are ignored. */
    private int generation;
    /** Doubles while reading everything again does not help, for example because a znode has invalid data. */
    private long reloadPauseMs = MIN_RELOAD_PAUSE_MS;

    private record Task(
            ControllerEvent event,
            Function<KafkaController, Supplier<?>> onDecide,
            CompletableFuture<Object> answer,
            long queuedNs) {}

    /** The services that a term uses. */
    record Outside(
            MetadataStore store,
            ConfigStore configs,
            Supplier<Uuid> uuids,
            BrokerChannel channel,
            BrokerProbe probe,
            ControllerMetrics metrics) {}

    ControllerTerm(
            Outside outside,
            ControllerConfig config,
            ControllerEventManager events,
            Elected elected,
            Consumer<String> resign) {
        this.outside = outside;
        this.config = config;
        this.events = events;
        this.elected = elected;
        this.resign = resign;
        this.fenced = new FencedStore(outside.store(), elected.epochVersion());
        this.writer = new ControllerRecordWriter(outside.store(), fenced);
        this.protocol = InterBrokerProtocol.parse(config.interBrokerProtocolVersion());
        this.uncleanElection =
                new UncleanElectionConfig(outside.configs(), config.brokerId(), config.uncleanLeaderElectionEnable());
    }

    /** Reads everything and begins. */
    void load() {
        busy = true;
        generation++;
        dropTasks();
        LoadedTerm current = new LoadedTerm(generation);
        term = current;
        requests = new BrokerRequests(outside.channel(), current);
        news = new ClusterNews(config, outside, current, this::identify);
        fenced.createMissing(FeatureZNode.PATH, FeatureZNode.encodeEmpty())
                .thenCombine(news.readAll(elected.controllerEpoch()), (nothing, state) -> state)
                .whenComplete((state, thrown) -> current.execute(() -> begin(state, thrown)));
    }

    /**
     * Tools that write assignments themselves remove the topic's id. A known topic gets its id back, because the log
     * directories contain it and brokers refuse to load replicas with another id.
     */
    private CompletableFuture<TopicAssignment> identify(TopicAssignment topic, int version) {
        if (!protocol.isTopicIdsSupported()) {
            return CompletableFuture.completedFuture(topic);
        }
        CompletableFuture<TopicAssignment> identified = new CompletableFuture<>();
        events.put(() -> writer.assignTopicId(
                        topic,
                        version,
                        kafka().map(known -> known.context().topics().get(topic.topic()))
                                .flatMap(TopicAssignment::topicId)
                                .orElseGet(outside.uuids()))
                .whenComplete((result, thrown) -> {
                    if (thrown == null) {
                        identified.complete(result);
                    } else {
                        identified.completeExceptionally(thrown);
                    }
                }));
        return identified;
    }

    private void begin(ClusterState state, Throwable thrown) {
        if (thrown != null && FencedStore.isFenced(thrown)) {
            onFailedWrite(thrown);
            return;
        }
        if (thrown != null) {
            reloadLater("the cluster's state cannot be read: "
                    + Futures.cause(thrown).getMessage());
            return;
        }
        disconnect();
        kafka = new KafkaController(
                config.brokerId(), config.interBrokerListenerName(), protocol, config.deleteTopicEnable());
        busy = false;
        tasks.addFirst(task(new ControllerEvent.Startup(state)));
        next();
        news.loaded(state.liveBrokers());
        new AdminNodes(outside.store(), term).begin();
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
            kafka.context().liveOrShuttingDownBrokers().keySet().forEach(outside.channel()::removeBroker);
        }
    }

    /** @param onDecide called when the event is decided; returns a supplier that computes the answer after the replay */
    @SuppressWarnings("unchecked")
    <T> CompletableFuture<T> submit(ControllerEvent event, Function<KafkaController, Supplier<T>> onDecide) {
        CompletableFuture<Object> answer = new CompletableFuture<>();
        tasks.addLast(new Task(event, onDecide::apply, answer, outside.metrics().onQueued()));
        next();
        return (CompletableFuture<T>) answer;
    }

    /** The state after everything has been read. */
    Optional<KafkaController> kafka() {
        return Optional.ofNullable(kafka);
    }

    /** Called when unclean elections may have been enabled for one topic, or for all if it is empty. */
    void onUncleanElectionConfigChanged(Optional<String> topic) {
        if (kafka != null) {
            maybeElectUncleanly(kafka.uncleanElectionCandidates(topic));
        }
    }

    private void maybeElectUncleanly(Collection<String> topics) {
        if (topics.isEmpty()) {
            return;
        }
        term.read(uncleanElection.enabled(topics), enabled -> {
            if (!enabled.isEmpty()) {
                submit(new ControllerEvent.UncleanLeaderElectionEnabled(enabled));
            }
        });
    }

    /** The next block of producer ids for a broker, fenced as everything else this controller writes. */
    CompletableFuture<ProducerIdBlock> allocateProducerIds(int broker) {
        return new StoreProducerIdAllocator(outside.store(), broker, List.of(fenced.fence())).allocateBlock();
    }

    private Task task(ControllerEvent event) {
        return new Task(
                event,
                kafka -> () -> null,
                new CompletableFuture<>(),
                outside.metrics().onQueued());
    }

    private void submit(ControllerEvent event) {
        tasks.addLast(task(event));
        next();
    }

    private void dropTasks() {
        List<Task> dropped = new ArrayList<>(tasks);
        tasks.clear();
        outside.metrics().onDropped(dropped.size());
        dropped.forEach(t -> t.answer().completeExceptionally(new CoordinationException("the controller starts over")));
    }

    private void next() {
        while (!busy && !suspended && !ended && !tasks.isEmpty()) {
            Task task = tasks.removeFirst();
            guarded(task, () -> process(task));
        }
    }

    /** After a failure the event is lost and the state may be half changed, so the term starts over. */
    private void guarded(Task task, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error thrown) {
            RuntimeException e = Failures.triage(thrown);
            String event = task.event().getClass().getSimpleName();
            LOG.error("[Controller id={}] Error processing the event {}", config.brokerId(), event, e);
            task.answer().completeExceptionally(e);
            reloadLater("the event " + event + " failed");
        }
    }

    private void process(Task task) {
        outside.metrics().onBegin(task.event(), task.queuedNs());
        ControllerLogger.on(config.brokerId(), task.event(), kafka.context());
        Decision decision = kafka.decide(task.event());
        Supplier<?> answer = task.onDecide().apply(kafka);
        List<ControllerRecord.Persisted> toPersist = decision.toPersist();
        if (toPersist.isEmpty()) {
            apply(decision, answer, task);
            return;
        }
        busy = true;
        int current = generation;
        writer.write(toPersist)
                .whenComplete((nothing, thrown) -> events.put(() -> {
                    if (current != generation) {
                        task.answer().completeExceptionally(new CoordinationException("the controller starts over"));
                        return;
                    }
                    busy = false;
                    if (thrown == null) {
                        reloadPauseMs = MIN_RELOAD_PAUSE_MS;
                        guarded(task, () -> apply(decision, answer, task));
                        next();
                    } else {
                        task.answer().completeExceptionally(thrown);
                        onFailedWrite(thrown);
                    }
                }));
    }

    private void apply(Decision decision, Supplier<?> answer, Task task) {
        decision.records().forEach(this::replay);
        kafka.effects(decision).forEach(effect -> effect.accept(effects));
        List<ControllerEvent> followUps = decision.followUps();
        for (int i = followUps.size() - 1; i >= 0; i--) {
            tasks.addFirst(task(followUps.get(i)));
        }
        outside.metrics().onApplied(followUps.size());
        if (!decision.records().isEmpty()) {
            countLater();
        }
        task.answer().complete(answer.get());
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
                        outside.metrics().onCounts(ClusterCounts.of(kafka.context()));
                    }
                },
                COUNT_DELAY_MS);
    }

    private void replay(ControllerRecord record) {
        outside.metrics().onRecord(kafka.context(), record);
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

    private void onFailedWrite(Throwable thrown) {
        if (FencedStore.isFenced(thrown)) {
            resign.accept("another controller has been elected");
        } else if (!MetadataStoreException.codeOf(thrown).equals(Code.SESSION_EXPIRED)) {
            reloadLater("a write failed: " + Futures.cause(thrown).getMessage());
        }
    }

    private void reloadLater(String reason) {
        LOG.warn("[Controller id={}] Reloading the cluster state from ZooKeeper: {}", config.brokerId(), reason);
        busy = true;
        generation++;
        new LoadedTerm(generation).executeLater(this::load, reloadPauseMs);
        reloadPauseMs = Math.min(2 * reloadPauseMs, MAX_RELOAD_PAUSE_MS);
    }

    /** Carries out the effects of decisions. */
    private final class Effects implements ControllerEffect.Visitor {
        @Override
        public void on(ControllerEffect.AddBroker add) {
            LoadedTerm current = term;
            outside.channel().addBroker(add.broker(), () -> current.execute(() -> news.onUnreachable(add.broker())));
        }

        @Override
        public void on(ControllerEffect.RemoveBroker remove) {
            outside.channel().removeBroker(remove.brokerId());
        }

        @Override
        public void on(ControllerEffect.SendRequest send) {
            requests.send(send);
        }

        @Override
        public void on(ControllerEffect.ReadUncleanElectionConfig read) {
            maybeElectUncleanly(read.topics());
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
    }
}
