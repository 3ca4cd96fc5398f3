package io.barnabas.coordination.broker;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.BrokerProbe.Finding;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStore.WriteResult;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.EndPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers this broker in {@code /brokers/ids}. If its id is already registered, there are these cases:
 *
 * <ul>
 *   <li>The registration belongs to this session: the reply was lost. Nothing to do.
 *   <li>This process made it in a session that it has lost. Replace it, and remove its controllership in the same
 *       transaction.
 *   <li>One of its addresses is not ours and accepts connections: another broker is alive. Refuse to start.
 *   <li>Its epoch equals the one in our log directory: it belongs to our crashed predecessor. Replace it. The previous
 *       check protects a live broker whose disk was copied.
 *   <li>No process answers, but the network may be partitioned. Wait until its session ends, at most for a session
 *       timeout, then give up.
 * </ul>
 */
final class BrokerRegistry {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.zk.KafkaZkClient");
    private static final int MAX_ATTEMPTS = 20;
    /** The extra wait for the expiry of a session. ZooKeeper expires sessions on whole ticks, so a little after the session time-out. */
    private static final long EXPIRY_SLACK_MS = 6_000;

    private final MetadataStore store;
    private final CoordinationEnvironment environment;
    private final ScheduledExecutorService timer;
    private final RestoreDetector restoreDetector;
    private volatile long brokerEpoch = BrokerRegistration.NO_EPOCH;
    private volatile long lastOwnEpoch = BrokerRegistration.NO_EPOCH;
    private volatile @Nullable BrokerStart start;
    private volatile boolean waitedForExpiry;
    private volatile LongConsumer onVanished = epoch -> {};

    BrokerRegistry(MetadataStore store, CoordinationEnvironment environment, ScheduledExecutorService timer) {
        this.store = store;
        this.environment = environment;
        this.timer = timer;
        this.restoreDetector = new RestoreDetector(store, environment);
    }

    RestoreDetector restoreDetector() {
        return restoreDetector;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    long lastBrokerEpoch() {
        return lastOwnEpoch;
    }

    /**
     * Sets the listener for the loss of this broker's registration.
     *
     * @param listener called on the store's thread with the epoch of a registration that disappeared before its session ended
     */
    void setVanishedListener(LongConsumer listener) {
        onVanished = listener;
    }

    private void watch(int brokerId, long epoch) {
        store.exists(BrokerIdZNode.path(brokerId), path -> watch(brokerId, epoch))
                .whenComplete((stat, thrown) -> {
                    if (thrown != null) {
                        LOG.debug("The registration cannot be watched: the store is closed", thrown);
                    } else if (brokerEpoch == epoch
                            && (stat.isEmpty() || stat.get().czxid() != epoch)) {
                        onVanished.accept(epoch);
                    }
                });
    }

    void unregistered() {
        brokerEpoch = BrokerRegistration.NO_EPOCH;
    }

    /** Fails if the id is registered with an address that is not one of these, and accepts connections. */
    CompletableFuture<Void> checkId(int brokerId, List<EndPoint> own) {
        return StoreFutures.optional(store.get(BrokerIdZNode.path(brokerId)))
                .thenCompose(found -> found.map(node -> failIfAnyResponds(own, decode(brokerId, node)))
                        .orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    private static BrokerRegistration decode(int brokerId, Node node) {
        return BrokerIdZNode.decode(brokerId, node.data(), node.stat().czxid());
    }

    /** Registers this process for the first time. */
    CompletableFuture<Long> register(BrokerRegistration registration, BrokerStart ofThisProcess) {
        start = ofThisProcess;
        return register(registration);
    }

    CompletableFuture<Long> register(BrokerRegistration registration) {
        waitedForExpiry = false;
        return attempt(registration, List.of(), 1).thenApply(epoch -> {
            brokerEpoch = epoch;
            boolean isFirst = lastOwnEpoch == BrokerRegistration.NO_EPOCH;
            lastOwnEpoch = epoch;
            watch(registration.id(), epoch);
            // The disk of a running broker may hang, and must not hold up the thread of the store.
            Loop.tryExecute(
                    isFirst ? Runnable::run : restoreDetector.disk(),
                    () -> environment.memory().remember(epoch));
            LOG.info(
                    "Registered broker {} at path {} with addresses: {}, czxid (broker epoch): {}",
                    registration.id(),
                    BrokerIdZNode.path(registration.id()),
                    addresses(registration),
                    epoch);
            return epoch;
        });
    }

    /** Replaces the data of the present registration. Without one, it does nothing. */
    CompletableFuture<?> update(BrokerRegistration registration) {
        String path = BrokerIdZNode.path(registration.id());
        long epoch = brokerEpoch;
        BrokerRegistration changed =
                registration.withTimestampMs(environment.time().milliseconds());
        return StoreFutures.orElse(store.get(path), Code.NO_NODE, null).thenCompose(node -> {
            if (node == null || node.stat().czxid() != epoch) {
                return CompletableFuture.completedFuture(null);
            }
            Write write = Write.setData(
                    path, BrokerIdZNode.encode(changed), node.stat().version());
            return store.multi(List.of(write))
                    .thenAccept(done -> LOG.info(
                            "Updated broker {} at path {} with addresses: {}",
                            registration.id(),
                            path,
                            addresses(registration)));
        });
    }

    private CompletableFuture<Long> attempt(BrokerRegistration registration, List<Write> before, int attempt) {
        if (attempt > MAX_ATTEMPTS) {
            return CompletableFuture.failedFuture(new CoordinationException("Broker " + registration.id()
                    + " could not be registered in ZooKeeper in " + MAX_ATTEMPTS + " attempts; see the log above."));
        }
        String path = BrokerIdZNode.path(registration.id());
        // The time of this attempt, because a new controller concludes from it whether an earlier one has informed this
        // broker.
        byte[] data = BrokerIdZNode.encode(
                registration.withTimestampMs(environment.time().milliseconds()));
        boolean first = lastOwnEpoch == BrokerRegistration.NO_EPOCH;
        return StoreFutures.createMissing(store, StartZNodes.FOLDERS)
                .thenCompose(nothing -> StartZNodes.writes(store, registration.id(), requireNonNull(start), first))
                .thenCompose(published -> first
                        ? restoreDetector.writesAtStart(registration.id(), published)
                        : CompletableFuture.completedFuture(published))
                .thenCompose(published -> {
                    List<Write> writes = new ArrayList<>(before);
                    writes.addAll(published);
                    writes.add(Write.createEphemeral(path, data));
                    // Setting the data again in the same transaction returns the czxid. Apache's brokers do the same.
                    writes.add(Write.setData(path, data, 0));
                    return store.multi(writes);
                })
                .handle((results, thrown) -> thrown == null
                        ? CompletableFuture.completedFuture(epoch(results))
                        : afterFailure(registration, attempt, MetadataStoreException.codeOf(thrown), thrown))
                .thenCompose(next -> next);
    }

    private static long epoch(List<WriteResult> results) {
        return results.get(results.size() - 1).stat().orElseThrow().czxid();
    }

    private CompletableFuture<Long> afterFailure(
            BrokerRegistration registration, int attempt, Code code, Throwable thrown) {
        if (code == Code.NO_AUTH || code == Code.OTHER) {
            return CompletableFuture.failedFuture(new CoordinationException(
                    "Broker " + registration.id() + " may not register in ZooKeeper: " + thrown.getMessage(), thrown));
        }
        // The read waits for a connection, so a lost one bounds how fast attempts follow each other.
        return store.get(BrokerIdZNode.path(registration.id()))
                .handle((node, missing) -> missing == null
                        ? resolve(registration, node, attempt)
                        : attempt(registration, List.of(), attempt + 1))
                .thenCompose(next -> next);
    }

    private CompletableFuture<Long> resolve(BrokerRegistration ours, Node node, int attempt) {
        if (node.stat().ephemeralOwner() == store.sessionId()) {
            return CompletableFuture.completedFuture(node.stat().czxid());
        }
        BrokerRegistration theirs = decode(ours.id(), node);
        boolean ownOfOldSession = lastOwnEpoch == theirs.epoch();
        if (ownOfOldSession) {
            return takeOver(ours, node, theirs.epoch(), "has lost its session", attempt);
        }
        var remembered = environment.memory().lastBrokerEpoch();
        boolean ofPredecessor = remembered.isPresent() && remembered.getAsLong() == theirs.epoch();
        return failIfAnyResponds(ours.endPoints(), theirs).thenCompose(nothing -> {
            if (ofPredecessor) {
                return takeOver(ours, node, theirs.epoch(), "was not shut down cleanly", attempt);
            }
            return awaitExpiry(ours, theirs, attempt);
        });
    }

    /** Removes the nodes of the old session and registers the broker, in one transaction. */
    private CompletableFuture<Long> takeOver(BrokerRegistration ours, Node dead, long epoch, String why, int attempt) {
        LOG.info("Broker {} {}. Replacing its old registration (epoch {}).", ours.id(), why, epoch);
        Write delete = Write.delete(BrokerIdZNode.path(ours.id()), dead.stat().version());
        return store.get(ControllerZNode.PATH)
                .handle((controller, missing) -> {
                    boolean heldByDead = missing == null
                            && controller.stat().ephemeralOwner() == dead.stat().ephemeralOwner();
                    return heldByDead
                            ? List.of(
                                    delete,
                                    Write.delete(
                                            ControllerZNode.PATH,
                                            controller.stat().version()))
                            : List.of(delete);
                })
                .thenCompose(before -> attempt(ours, before, attempt + 1));
    }

    private CompletableFuture<Void> failIfAnyResponds(List<EndPoint> ours, BrokerRegistration theirs) {
        // Skip this broker's own addresses. This process would answer there, which proves nothing.
        List<String> own = ours.stream().map(EndPoint::address).toList();
        List<EndPoint> others = theirs.endPoints().stream()
                .filter(endPoint -> !own.contains(endPoint.address()))
                .toList();
        List<CompletableFuture<Finding>> findings =
                others.stream().map(environment.probe()::probe).toList();
        return Futures.all(findings).thenRun(() -> {
            for (int i = 0; i < findings.size(); i++) {
                if (findings.get(i).join() == Finding.RESPONDS) {
                    throw taken(theirs, others.get(i).address());
                }
            }
        });
    }

    private CompletableFuture<Long> awaitExpiry(BrokerRegistration ours, BrokerRegistration theirs, int attempt) {
        if (waitedForExpiry) {
            return CompletableFuture.failedFuture(taken(theirs, addresses(theirs)));
        }
        waitedForExpiry = true;
        long boundMs = store.sessionTimeoutMs() + EXPIRY_SLACK_MS;
        LOG.info(
                "Broker id {} is still registered at {}, where no broker answers. Waiting up to {} s "
                        + "until ZooKeeper expires that registration.",
                ours.id(),
                addresses(theirs),
                TimeUnit.MILLISECONDS.toSeconds(boundMs));
        CompletableFuture<Void> gone = new CompletableFuture<>();
        CompletableFuture<Void> late = new CompletableFuture<>();
        ScheduledFuture<?> alarm = timer.schedule(
                () -> late.completeExceptionally(new TimeoutException()), boundMs, TimeUnit.MILLISECONDS);
        return CompletableFuture.anyOf(
                        late,
                        store.exists(BrokerIdZNode.path(ours.id()), path -> gone.complete(null))
                                .thenCompose(stat -> stat.isEmpty() ? CompletableFuture.completedFuture(null) : gone))
                .handle((nothing, thrown) -> {
                    alarm.cancel(false);
                    return Futures.cause(thrown) instanceof TimeoutException
                            ? CompletableFuture.<Long>failedFuture(taken(theirs, addresses(theirs)))
                            : attempt(ours, List.of(), attempt + 1);
                })
                .thenCompose(next -> next);
    }

    private static CoordinationException taken(BrokerRegistration theirs, String address) {
        return new CoordinationException("broker.id " + theirs.id() + " is already taken by a running broker at "
                + address
                + " (registered in ZooKeeper with epoch " + theirs.epoch()
                + "). Give this broker a broker.id of its own, or stop the other one first.");
    }

    private static String addresses(BrokerRegistration registration) {
        return String.join(
                ",",
                registration.endPoints().stream().map(e -> e.connectionString()).toList());
    }
}
