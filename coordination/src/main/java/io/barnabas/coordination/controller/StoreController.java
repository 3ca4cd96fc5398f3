package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.AllocateProducerIdsRequestData;
import io.barnabas.common.message.AllocateProducerIdsResponseData;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData;
import io.barnabas.common.message.AlterPartitionReassignmentsResponseData;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.AlterPartitionResponseData;
import io.barnabas.common.message.ControlledShutdownRequestData;
import io.barnabas.common.message.ControlledShutdownResponseData;
import io.barnabas.common.message.ListPartitionReassignmentsRequestData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.controller.ControllerElection.Outcome;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Watch;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.MetadataImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker's part in controller elections. It takes part in them, runs a {@link ControllerTerm} for each term, and
 * ends the term when the session is lost, the controller epoch has changed, or another broker is the controller.
 *
 * <pre>
 *   waiting -- elected --> loading -- state read --> active -- fenced, session lost, other controller --> waiting
 *                             ^                        |
 *                             +------- an error -------+
 * </pre>
 *
 * <p>While it waits, it may be a {@link Standby}, which has most of the state already.
 */
public final class StoreController implements Controller {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.KafkaController");
    private static final long RETRY_MS = 100;
    private static final long REFUSED_RETRY_MS = 5_000;
    /** How long a standby has for the election before the other brokers take part. */
    private static final long YIELD_MS = 250;

    private final MetadataStore store;
    private final EncryptionRules encryption;
    private final ControllerConfig config;
    private final ControllerTerm.Dependencies dependencies;
    private final ControllerElection election;
    private final ControllerEventManager events;
    private final Standby standby;
    private volatile @Nullable ControllerTerm term;
    private volatile boolean active;
    private volatile int activeControllerId = -1;
    private String lastRefusal = "";
    /**
     * Whether an election is running. Only one read and one watch of the controller's node may exist at a time, or each would cause several
     * others.
     */
    private boolean electing;

    private boolean changedMeanwhile;
    private boolean watched;
    private volatile boolean suspended;
    private volatile boolean closed;

    public StoreController(
            MetadataStore store,
            CoordinationEnvironment environment,
            ConfigStore configs,
            EncryptionRules encryption,
            ControllerConfig config,
            BrokerChannel channel) {
        this.store = store;
        this.encryption = encryption;
        this.config = config;
        this.dependencies = new ControllerTerm.Dependencies(
                store,
                configs,
                environment.uuids(),
                channel,
                environment.probe(),
                environment.time(),
                new ControllerMetrics(environment.metrics(), environment.time(), this::isActive));
        this.election = new ControllerElection(store, environment, config.brokerId());
        this.events =
                new ControllerEventManager(environment.threads().loop("controller-event-thread-" + config.brokerId()));
        this.standby = new Standby(config.brokerId(), store, events);
    }

    public void start() {
        events.put(this::elect);
    }

    @Override
    public boolean isActive() {
        return active;
    }

    @Override
    public int activeControllerId() {
        return activeControllerId;
    }

    /**
     * The image of the active controller, or of a standby that has read every change of which it has heard. For the
     * simulation's checks: call it only on the controller's thread.
     */
    public Optional<MetadataImage> image() {
        return term == null
                ? standby.image()
                : term.kafka().map(kafka -> kafka.context().image());
    }

    public void onSuspended() {
        suspended = true;
        events.put(() -> {
            standby.stop();
            inTerm(r -> r.suspend());
        });
    }

    public void onReconnected() {
        suspended = false;
        events.put(() -> {
            inTerm(r -> r.resume());
            elect();
        });
    }

    /** Resigns because the session is lost. The controller is inactive when this returns. */
    public void onSessionLost() {
        active = false;
        events.put(() -> {
            // Watches end with the session.
            watched = false;
            standby.onSessionLost();
            resign("the session is lost");
        });
    }

    /** Takes part in elections again, after the broker has registered again. */
    public void onNewSession() {
        suspended = false;
        events.put(this::elect);
    }

    @Override
    public CompletableFuture<ControlledShutdownResponseData> controlledShutdown(ControlledShutdownRequestData request) {
        var event = new ControllerEvent.ControlledShutdown(request.brokerId(), request.brokerEpoch());
        ControlledShutdownResponseData refused =
                new ControlledShutdownResponseData().setErrorCode(Errors.NOT_CONTROLLER.code());
        return request(
                refused,
                r -> r.submit(
                        event,
                        kafka -> () -> kafka.controlledShutdownResponse(request.brokerId(), request.brokerEpoch())));
    }

    @Override
    public CompletableFuture<AlterPartitionResponseData> alterPartition(
            AlterPartitionRequestData request, short version) {
        var event = new ControllerEvent.AlterPartitionReceived(request, version);
        AlterPartitionResponseData refused =
                new AlterPartitionResponseData().setErrorCode(Errors.NOT_CONTROLLER.code());
        return request(
                refused,
                r -> r.submit(event, kafka -> {
                    var verdicts = kafka.alterPartitionVerdicts(request, version);
                    return () -> kafka.alterPartitionResponse(request, version, verdicts);
                }));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, ApiException>> electLeaders(
            @Nullable Set<TopicPartition> partitions, boolean unclean) {
        CompletableFuture<Optional<Map<TopicPartition, ApiException>>> answer = request(
                Optional.empty(), r -> r.electLeaders(partitions, unclean).thenApply(Optional::of));
        return answer.thenApply(verdicts -> verdicts.orElseThrow(() -> new ApiException(Errors.NOT_CONTROLLER)));
    }

    @Override
    public CompletableFuture<AlterPartitionReassignmentsResponseData> alterPartitionReassignments(
            AlterPartitionReassignmentsRequestData request) {
        var targets = ReassignmentMessages.targets(request);
        Map<TopicPartition, List<Integer>> moves = new TreeMap<>();
        targets.forEach((partition, target) -> target.ifPresent(replicas -> moves.put(partition, replicas)));
        return encryption.checkReassignments(moves).thenCompose(refusals -> {
            targets.keySet().removeAll(refusals.keySet());
            return request(
                    ReassignmentMessages.notController(),
                    r -> r.submit(new ControllerEvent.ReassignmentsRequested(targets), kafka -> {
                        var verdicts = new HashMap<>(kafka.reassignmentVerdicts(targets));
                        refusals.forEach((partition, refusal) -> verdicts.put(partition, Optional.of(refusal)));
                        return () -> ReassignmentMessages.response(request, verdicts);
                    }));
        });
    }

    @Override
    public CompletableFuture<ListPartitionReassignmentsResponseData> listPartitionReassignments(
            ListPartitionReassignmentsRequestData request) {
        return request(
                ReassignmentMessages.notControllerToList(),
                r -> CompletableFuture.completedFuture(r.kafka()
                        .map(kafka -> ReassignmentMessages.list(request, kafka.context()))
                        .orElseGet(ReassignmentMessages::notControllerToList)));
    }

    @Override
    public CompletableFuture<AllocateProducerIdsResponseData> allocateProducerIds(
            AllocateProducerIdsRequestData request) {
        return request(producerIdsRefused(Errors.NOT_CONTROLLER), r -> {
            BrokerRegistration broker = r.kafka()
                    .map(kafka -> kafka.context().liveOrShuttingDownBrokers().get(request.brokerId()))
                    .orElse(null);
            if (broker == null || broker.epoch() != request.brokerEpoch()) {
                Errors refusal = broker == null ? Errors.BROKER_ID_NOT_REGISTERED : Errors.STALE_BROKER_EPOCH;
                return CompletableFuture.completedFuture(producerIdsRefused(refusal));
            }
            return r.allocateProducerIds(request.brokerId()).thenApply(block -> new AllocateProducerIdsResponseData()
                    .setProducerIdStart(block.firstProducerId())
                    .setProducerIdLen((int) block.size()));
        });
    }

    private static AllocateProducerIdsResponseData producerIdsRefused(Errors error) {
        return new AllocateProducerIdsResponseData().setErrorCode(error.code());
    }

    /** Checks whether a changed configuration allows elections that were not allowed before. */
    public void onConfigChange(ConfigEntity entity) {
        boolean topic = entity.type().equals("topics");
        if (topic || entity.type().equals("brokers")) {
            Optional<String> name = topic ? Optional.of(entity.name()) : Optional.empty();
            events.put(() -> inTerm(r -> r.onConfigChanged(name)));
        }
    }

    @Override
    public void close() {
        closed = true;
        active = false;
        events.put(() -> resign("the broker is shutting down"));
        events.close();
    }

    /** Runs a request in the current term. Returns the refusal if there is no term, or if it ends first. */
    private <T> CompletableFuture<T> request(T refused, Function<ControllerTerm, CompletableFuture<T>> work) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        boolean taken = active
                && events.offer(() -> {
                    ControllerTerm current = term;
                    if (current == null) {
                        answer.complete(refused);
                        return;
                    }
                    try {
                        work.apply(current)
                                .whenComplete((value, thrown) -> answer.complete(thrown == null ? value : refused));
                    } catch (RuntimeException | Error e) {
                        answer.complete(refused);
                        throw e;
                    }
                });
        if (!taken) {
            answer.complete(refused);
        }
        return answer;
    }

    private void elect() {
        assert events.inLoop();
        if (closed || term != null) {
            return;
        }
        if (electing) {
            changedMeanwhile = true;
            return;
        }
        electing = true;
        changedMeanwhile = false;
        long session = store.sessionId();
        election.elect(watch())
                .whenComplete((outcome, thrown) -> events.put(() -> {
                    electing = false;
                    if (thrown != null) {
                        watched = false;
                        LOG.error(
                                "[Controller id={}] Election failed: {}",
                                config.brokerId(),
                                Futures.cause(thrown).getMessage());
                        again();
                    } else if (session == store.sessionId()) {
                        onOutcome(outcome);
                    }
                    if (changedMeanwhile) {
                        onControllerChange();
                    }
                }));
    }

    /** Returns a new watch on the controller's znode, or null if one is already set. */
    private @Nullable Watch watch() {
        if (watched) {
            return null;
        }
        watched = true;
        return path -> events.put(() -> {
            watched = false;
            onControllerChange();
        });
    }

    private void onOutcome(Outcome outcome) {
        if (closed || term != null) {
            return;
        }
        if (outcome instanceof Outcome.Elected elected) {
            takeOffice(elected);
        } else if (outcome instanceof Outcome.Lost lost) {
            activeControllerId = lost.controllerId();
            standby.start();
            LOG.debug(
                    "[Controller id={}] Broker {} has been elected as the controller.",
                    config.brokerId(),
                    lost.controllerId());
        } else if (outcome instanceof Outcome.Refused refused) {
            refuse(refused.reason());
        } else {
            again();
        }
    }

    /**
     * Logs, once, why this broker does not become the controller. The election is retried, so no restart is needed after the cause is
     * fixed.
     */
    private void refuse(String reason) {
        if (!reason.equals(lastRefusal)) {
            LOG.error("[Controller id={}] Will not become the controller: {}.", config.brokerId(), reason);
        }
        lastRefusal = reason;
        events.putLater(this::elect, REFUSED_RETRY_MS);
    }

    private void again() {
        if (!closed && !suspended) {
            events.putLater(this::elect, RETRY_MS);
        }
    }

    private void takeOffice(Outcome.Elected elected) {
        int id = config.brokerId();
        LOG.info(
                "[Controller id={}] {} successfully elected as the controller. Epoch incremented to {} and epoch zk"
                        + " version is now {}",
                id,
                id,
                elected.controllerEpoch(),
                elected.epochVersion());
        activeControllerId = id;
        term = new ControllerTerm(dependencies, config, events, elected, this::resignAndElect);
        active = true;
        term.load(standby.promote());
        if (suspended) {
            term.suspend();
        }
    }

    /** Called when the controller's znode was created, changed or deleted. Operators delete it to force an election. */
    private void onControllerChange() {
        if (term == null && !electing && standby.shouldYield()) {
            activeControllerId = -1;
            events.putLater(this::checkController, YIELD_MS);
        } else {
            checkController();
        }
    }

    /** Reads the controller's znode and watches it again, whether or not this broker has been elected meanwhile. */
    private void checkController() {
        ControllerTerm current = term;
        if (current == null) {
            elect();
            return;
        }
        election.isStillOurs(watch())
                .whenComplete((ours, thrown) -> events.put(() -> {
                    if (thrown != null) {
                        watched = false;
                        events.putLater(this::onControllerChange, RETRY_MS);
                    } else if (!ours && term == current) {
                        resignAndElect(ControllerZNode.PATH + " is not this broker's any more");
                    }
                }));
    }

    private void resignAndElect(String reason) {
        resign(reason);
        onControllerChange();
    }

    private void resign(String reason) {
        assert events.inLoop();
        active = false;
        ControllerTerm current = term;
        term = null;
        activeControllerId = -1;
        if (current != null) {
            current.end();
            LOG.info("[Controller id={}] Resigned: {}.", config.brokerId(), reason);
        }
    }

    private void inTerm(java.util.function.Consumer<ControllerTerm> work) {
        if (term != null) {
            work.accept(term);
        }
    }
}
