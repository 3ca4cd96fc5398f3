package io.barnabas.coordination.failure;

import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.BrokerProbe.Finding;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.FailureDetectionConfig;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.coordination.failure.FailureRules.Situation;
import io.barnabas.coordination.failure.FailureRules.Verdict;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects dead broker processes long before their ZooKeeper sessions end. Only a refused connection counts, because
 * then the host itself says that no process listens. A broker that suspects another one checks several times and
 * reports it in the store. The other brokers check too. The reported broker objects if it is alive. {@link
 * FailureRules} decides which broker may remove the registration, and {@link BrokerRemoval} removes it.
 *
 * <pre>
 *   (registered) -- answers once --> known -- hint --> looked at -- refused n times --> reported -- judged --> removed
 *                                      ^                   |                               |
 *                                      +------ answers, or is merely not reached ----------+
 * </pre>
 *
 * <p>A broker is reported only if it has accepted a connection from this broker since its registration. If the address
 * never worked from here, a refused connection proves nothing about the process.
 *
 * <p>The {@link LinkMonitor} finds the brokers that cannot be reached at all.
 *
 * <p>Only the loop's thread uses the state. Each registration of this broker is one generation of the loop.
 */
public final class FailureDetector {
    private static final Logger LOG = LoggerFactory.getLogger(FailureDetector.class);
    /** How often a reported broker is checked until it is removed. */
    private static final long REPEAT_MS = 500;
    /** The number of accepted connections that ends a suspicion. A dying process closes its listener last, so one is too few. */
    private static final int RESPONSES = 2;
    /** The number of checks of a reported broker after which other brokers may remove it too. */
    private static final int REMOVAL_TIMEOUT_CHECKS = 4;

    private static final Backoff FIRST_CONTACT_BACKOFF = new Backoff(100, 5_000);

    private final CoordinationEnvironment environment;
    private final Loop loop;
    private final FailureMarkZNodes markZNodes;
    private final RegisteredBrokers brokers;
    private final FailureDetectionConfig config;
    private final BrokerRemoval removal;
    private final LinkMonitor links;
    private final Set<Integer> hints = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Peer> peers = new TreeMap<>();

    private int self = -1;

    /** Another broker with its registration epoch. */
    private static final class Peer {
        private final BrokerRegistration broker;
        private final EndPoint endPoint;
        private boolean responded;
        private boolean looking;
        private int refusals;
        private int responses;
        private boolean reported;
        private boolean judging;
        private boolean judgeAgain;
        private @Nullable Verdict notified;

        Peer(BrokerRegistration broker, EndPoint endPoint) {
            this.broker = broker;
            this.endPoint = endPoint;
        }
    }

    public FailureDetector(
            MetadataStore store,
            CoordinationEnvironment environment,
            ScheduledExecutorService loop,
            FailureDetectionConfig config) {
        this.environment = environment;
        this.loop = new Loop(loop, environment.time());
        this.markZNodes = new FailureMarkZNodes(store, environment, this.loop, this::onMarks);
        this.config = config;
        this.brokers = new RegisteredBrokers(store, this.loop, this::onBrokers);
        this.removal = new BrokerRemoval(store);
        this.links = new LinkMonitor(environment, this.loop);
    }

    /** Starts to check the other brokers, after this one has registered. */
    public void onRegistered(BrokerRegistration own) {
        loop.execute(() -> {
            forget();
            self = own.id();
            markZNodes.begin(
                    own.id(), own.epoch(), endPoint(own).map(EndPoint::address).orElse(""));
            brokers.begin();
        });
    }

    /** Stops checking the other brokers, after this one's registration has ended. */
    public void onUnregistered() {
        loop.execute(this::forget);
    }

    /** Stops objecting to reports about this broker, which is shutting down. */
    public void leave() {
        loop.execute(markZNodes::leave);
    }

    /** Checks a broker after a connection to it was refused or broke. See {@link ClusterCoordination#suspect}. */
    public void suspect(int brokerId) {
        if (hints.add(brokerId)) {
            loop.execute(() -> {
                hints.remove(brokerId);
                onHint(brokerId);
            });
        }
    }

    /** Closes the connections to the others. From any thread, after the loop has ended or is about to. */
    public void close() {
        links.close();
    }

    /** See {@link ClusterCoordination#silentLinks}. */
    public List<LinkFailure> silentLinks() {
        return links.failures();
    }

    private void forget() {
        loop.nextGeneration();
        close();
        peers.clear();
        brokers.end();
        markZNodes.end();
    }

    private void onMarks() {
        assert loop.inLoop();
        checkReports();
        judgeAll();
    }

    private void onBrokers() {
        assert loop.inLoop();
        Map<Integer, BrokerRegistration> live = new TreeMap<>();
        brokers.live().forEach(broker -> live.put(broker.id(), broker));
        for (Peer peer : List.copyOf(peers.values())) {
            BrokerRegistration now = live.get(peer.broker.id());
            if (now == null || now.epoch() != peer.broker.epoch() || hasMoved(peer, now)) {
                peers.remove(peer.broker.id());
                links.remove(peer.broker.id());
                if (peer.reported) {
                    withdraw(peer);
                }
            }
        }
        live.remove(self);
        for (BrokerRegistration broker : live.values()) {
            if (!peers.containsKey(broker.id())) {
                endPoint(broker).ifPresent(endPoint -> {
                    Peer peer = new Peer(broker, endPoint);
                    peers.put(broker.id(), peer);
                    awaitFirstContact(peer, 1);
                    links.add(broker, endPoint, () -> onHint(broker.id()));
                });
            }
        }
        judgeAll();
    }

    /** Whether the broker's address has changed. Brokers can change their listeners while they run. */
    private boolean hasMoved(Peer peer, BrokerRegistration now) {
        return !endPoint(now).equals(Optional.of(peer.endPoint));
    }

    private void awaitFirstContact(Peer peer, int attempt) {
        probe(peer, finding -> {
            if (finding == Finding.RESPONDS) {
                peer.responded = true;
                checkReports();
            } else {
                loop.schedule(
                        () -> {
                            if (isCurrent(peer)) {
                                awaitFirstContact(peer, attempt + 1);
                            }
                        },
                        FIRST_CONTACT_BACKOFF.afterFailures(attempt));
            }
        });
    }

    /** Treats the reports of other brokers as hints to check the reported broker. */
    private void checkReports() {
        for (Peer peer : List.copyOf(peers.values())) {
            if (markZNodes.isReported(peer.broker.id(), peer.broker.epoch())) {
                onHint(peer.broker.id());
            }
        }
    }

    private void onHint(int brokerId) {
        assert loop.inLoop();
        Peer peer = peers.get(brokerId);
        if (peer != null && peer.responded && !peer.looking) {
            peer.looking = true;
            peer.refusals = 0;
            peer.responses = 0;
            look(peer);
        }
    }

    private void look(Peer peer) {
        probe(peer, finding -> {
            if (finding == Finding.REFUSED) {
                onRefused(peer);
            } else if (!peer.reported) {
                onResponse(peer);
            } else {
                LOG.info(
                        "Broker {} at {} {}. Withdrawing the report that it refuses connections",
                        peer.broker.id(),
                        peer.endPoint.address(),
                        finding == Finding.RESPONDS ? "accepts connections again" : "is not reachable any more");
                withdraw(peer);
            }
        });
    }

    private void onResponse(Peer peer) {
        peer.refusals = 0;
        peer.responses++;
        if (peer.responses < RESPONSES) {
            loop.schedule(() -> lookAgain(peer), config.probeIntervalMs());
        } else {
            peer.looking = false;
        }
    }

    private void onRefused(Peer peer) {
        peer.responses = 0;
        peer.refusals++;
        if (peer.refusals < config.probes()) {
            loop.schedule(() -> lookAgain(peer), config.probeIntervalMs());
            return;
        }
        loop.schedule(() -> lookAgain(peer), REPEAT_MS);
        if (peer.reported) {
            judge(peer);
        } else {
            report(peer);
        }
    }

    private void lookAgain(Peer peer) {
        if (isCurrent(peer) && peer.looking) {
            look(peer);
        }
    }

    private void report(Peer peer) {
        if (peer.refusals == config.probes()) {
            LOG.warn(
                    "Broker {} (epoch {}) at {} refused {} connections in a row. Reporting it as failed",
                    peer.broker.id(),
                    peer.broker.epoch(),
                    peer.endPoint.address(),
                    peer.refusals);
        }
        markZNodes.report(peer.broker, peer.endPoint.address()).whenComplete(loop.callback((nothing, thrown) -> {
            if (thrown == null) {
                peer.reported = true;
                judge(peer);
            }
        }));
    }

    private void withdraw(Peer peer) {
        markZNodes.withdraw(peer.broker).whenComplete(loop.callback((nothing, thrown) -> {
            if (thrown == null) {
                peer.reported = false;
                peer.looking = false;
            } else {
                loop.schedule(() -> withdraw(peer), REPEAT_MS);
            }
        }));
    }

    private void judgeAll() {
        List.copyOf(peers.values()).forEach(this::judge);
    }

    private void judge(Peer peer) {
        assert loop.inLoop();
        if (!peer.reported || peer.judging || !isCurrent(peer)) {
            peer.judgeAgain = peer.judging;
            return;
        }
        peer.judging = true;
        peer.judgeAgain = false;
        boolean waited = peer.refusals >= config.probes() + REMOVAL_TIMEOUT_CHECKS;
        removal.controller().whenComplete(loop.callback((controller, thrown) -> {
            // Uses the local state. Only the broker that removes a registration reads everything again.
            Verdict verdict = thrown == null
                    ? FailureRules.on(peer.broker.id(), situation(controller), waited)
                    : Verdict.NOT_SUSPECTED;
            if (verdict == Verdict.REMOVE) {
                // The pause is the suspect's time to object.
                loop.schedule(() -> verify(peer, waited), config.probeIntervalMs());
            } else {
                judged(peer, verdict);
            }
        }));
    }

    private Situation situation(OptionalInt controller) {
        return new Situation(self, BrokerRemoval.epochs(brokers.live()), controller, markZNodes.all());
    }

    /** Called when the broker was not removed. Decides again if the state has changed meanwhile. */
    private void judged(Peer peer, Verdict verdict) {
        peer.judging = false;
        notifyListener(peer, verdict);
        if (peer.judgeAgain) {
            judge(peer);
        }
    }

    private void verify(Peer peer, boolean waited) {
        probe(peer, finding -> {
            if (finding != Finding.REFUSED) {
                peer.judging = false;
                return;
            }
            int brokerId = peer.broker.id();
            removal.remove(self, brokerId, peer.broker.epoch(), waited)
                    .whenComplete(loop.callback((verdict, thrown) -> {
                        if (thrown != null) {
                            peer.judging = false;
                            // Another broker was faster, or a reply was lost.
                            // The next check or the notification of the removal will show which.
                            LOG.info(
                                    "Could not remove the registration of broker {}, retrying: {}",
                                    brokerId,
                                    Futures.cause(thrown).getMessage());
                        } else if (verdict == Verdict.REMOVE) {
                            peer.judging = false;
                            LOG.warn(
                                    "Removed the registration of broker {} (epoch {}) because no process listens at {}",
                                    brokerId,
                                    peer.broker.epoch(),
                                    peer.endPoint.address());
                        } else {
                            judged(peer, verdict);
                        }
                    }));
        });
    }

    private void notifyListener(Peer peer, Verdict verdict) {
        if (peer.notified == verdict) {
            return;
        }
        peer.notified = verdict;
        switch (verdict) {
            case CANNOT_OBJECT ->
                LOG.info(
                        "Broker {} refuses connections at {}. It runs no failure detector, so its registration "
                                + "stays until its ZooKeeper session ends",
                        peer.broker.id(),
                        peer.endPoint.address());
            case SPARED ->
                LOG.warn(
                        "Broker {} refuses connections. It was alive when it was removed for this reason before, "
                                + "so its registration stays until its ZooKeeper session ends",
                        peer.broker.id());
            case OBJECTED ->
                LOG.warn(
                        "Broker {} refuses connections at {}, but reports that it is alive. Its registration "
                                + "stays",
                        peer.broker.id(),
                        peer.endPoint.address());
            case TOO_FEW_WITNESSES ->
                LOG.info("Broker {} is reported as failed. Waiting for a second broker to confirm", peer.broker.id());
            case ANOTHER_JUDGES ->
                LOG.info("Broker {} is reported as failed. Another broker removes its registration", peer.broker.id());
            default -> LOG.debug("Broker {} is gone already", peer.broker.id());
        }
    }

    private boolean isCurrent(Peer peer) {
        return peers.get(peer.broker.id()) == peer;
    }

    private Optional<EndPoint> endPoint(BrokerRegistration broker) {
        return broker.endPoint(config.interBrokerListenerName());
    }

    /** Probes a broker's address, and continues on the loop if that broker still has the same registration. */
    private void probe(Peer peer, Consumer<Finding> then) {
        environment.probe().probe(peer.endPoint).whenComplete(loop.callback((finding, thrown) -> {
            if (isCurrent(peer)) {
                then.accept(thrown == null ? finding : Finding.UNREACHABLE);
            }
        }));
    }
}
