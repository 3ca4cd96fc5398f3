package io.barnabas.feature.balancer;

import io.barnabas.balancer.BalancerState;
import io.barnabas.common.NewerFormatException;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.BalancerStore;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.SessionListener;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A broker's part in the balancer. It takes part in the election, and runs an {@link ActiveBalancer} while it is the leader. */
public final class Balancer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Balancer.class);
    private static final int NO_LEADER = -1;
    private static final long RETRY_MS = 1_000;
    /** The time within which a request gets its response, even if the balancer is stuck. */
    private static final long RESPONSE_TIMEOUT_MS = 20_000;

    private final ClusterCoordination coordination;
    private final BalancerParts parts;
    private final Loop loop;
    private @Nullable BalancerStore store;
    private boolean electing;
    private boolean electAgain;

    /** The reason why no broker can be elected, or an empty string. */
    private volatile String electionError = "";

    private volatile int leader = NO_LEADER;
    private volatile @Nullable ActiveBalancer active;

    /**
     * Begins to follow which brokers restart.
     *
     * @param brokers the client for requests to brokers, which is closed with the balancer
     * @param executor one thread, on which a plan may take seconds
     */
    public Balancer(
            int brokerId,
            KafkaConfig config,
            MetadataCache metadata,
            BrokerClient brokers,
            ClusterCoordination coordination,
            ScheduledExecutorService executor,
            Time time,
            Metrics metrics) {
        this.coordination = coordination;
        this.loop = new Loop(executor, time);
        Restarts restarts = new Restarts(brokerId, config.get(BarnabasConfigs.BALANCER_RESTART_GRACE_MS), loop::nowMs);
        this.parts = new BalancerParts(
                brokerId,
                config,
                loop,
                new ClusterCalls(brokers, metadata::image, loop),
                restarts,
                coordination.configStore(),
                coordination.encryptionRules(),
                new BalancerMetrics(metrics, this::status));
        // The failure detector removes a dead leader's registration long before its session ends.
        metadata.addListener((image, delta) -> {
            if (restarts.update(image)) {
                loop.execute(this::elect);
            }
        });
    }

    /** Joins the election. Call it once, when the broker is registered. */
    public void start() {
        Runnable election = () -> loop.execute(this::elect);
        BalancerStore opened = coordination.balancerStore(parts.brokerId(), election);
        coordination.addSessionListener(new SessionListener() {
            @Override
            public void onSessionLost() {
                loop.execute(() -> follow(NO_LEADER, null));
            }

            @Override
            public void onReregistered(long brokerEpoch) {
                election.run();
            }
        });
        loop.execute(() -> {
            store = opened;
            elect();
        });
    }

    /** The broker that runs the balancer, or -1 if that is not known. */
    public int leader() {
        return leader;
    }

    /**
     * Describes the balancer's status, and a plan on request. The future fails with NOT_CONTROLLER if another broker runs the balancer,
     * with INVALID_REQUEST if a dry run is impossible, and with REQUEST_TIMED_OUT after a temporary failure.
     */
    public CompletableFuture<DescribeBalancerResponseData> describe(DescribeBalancerRequestData request) {
        return submit(balancer -> balancer.describe(request));
    }

    /**
     * Changes the balancer's orders. The future fails with NOT_CONTROLLER if another broker runs the balancer, with INVALID_REQUEST if the
     * change is impossible, and with REQUEST_TIMED_OUT after a temporary failure.
     *
     * @return sentences about the operator's rates that replace the throttle
     */
    public CompletableFuture<List<String>> alter(AlterBalancerRequestData request) {
        return submit(balancer -> balancer.alter(request));
    }

    private <T> CompletableFuture<T> submit(Function<ActiveBalancer, CompletableFuture<T>> question) {
        ActiveBalancer asked = active;
        if (asked == null) {
            return CompletableFuture.failedFuture(notLeader());
        }
        CompletableFuture<T> answer = CompletableFuture.completedFuture(asked)
                .thenComposeAsync(
                        balancer -> balancer.stored().term() == null
                                ? CompletableFuture.failedFuture(notLeader())
                                : question.apply(balancer),
                        loop);
        return loop.adopt(answer, RESPONSE_TIMEOUT_MS, "The balancer").handle((result, thrown) -> {
            if (thrown == null) {
                return result;
            }
            Throwable cause = Futures.cause(thrown);
            if (asked.stored().term() == null) {
                throw notLeader();
            }
            // NOT_CONTROLLER from the controller would send the client to another broker.
            boolean lasting = cause instanceof ApiException known
                    && (known.error() == Errors.INVALID_REQUEST
                            || known.error() == Errors.CLUSTER_AUTHORIZATION_FAILED);
            throw new ApiException(lasting ? Errors.INVALID_REQUEST : Errors.REQUEST_TIMED_OUT, cause.getMessage());
        });
    }

    private ApiException notLeader() {
        String why = electionError;
        return why.isEmpty()
                ? new ApiException(Errors.NOT_CONTROLLER, "This broker does not run the balancer.")
                : new ApiException(Errors.INVALID_REQUEST, why);
    }

    private @Nullable DescribeBalancerResponseData status() {
        ActiveBalancer current = active;
        return current == null ? null : current.published();
    }

    private void elect() {
        assert loop.inLoop();
        electAgain = electing;
        // Without metadata, a leader would take every broker for stopped.
        if (store == null || electing || parts.calls().metadata().brokers().isEmpty()) {
            return;
        }
        electing = true;
        ActiveBalancer current = active;
        loop.adopt(store.elect(current == null ? null : current.stored().term()))
                .whenComplete((election, thrown) -> {
                    if (thrown == null) {
                        electionError = "";
                        follow(election.leader(), election.term());
                    } else {
                        onFailure(Futures.cause(thrown));
                    }
                    loop.schedule(
                            () -> {
                                electing = false;
                                if (electAgain || thrown != null) {
                                    elect();
                                }
                            },
                            thrown == null ? 0 : RETRY_MS);
                });
    }

    private void onFailure(Throwable cause) {
        String why = "";
        if (cause instanceof NewerFormatException) {
            why = "The balancer cannot run on this broker: " + cause.getMessage();
        } else if (cause instanceof IllegalArgumentException) {
            why = "The balancer cannot run until its znode is repaired or deleted: " + cause.getMessage();
        }
        if (!why.isEmpty() && !why.equals(electionError)) {
            LOG.error(why);
        } else {
            LOG.debug("The election of the balancer is repeated: {}", cause.toString());
        }
        electionError = why;
        if (!why.isEmpty()) {
            follow(NO_LEADER, null);
        }
    }

    private void follow(int elected, BalancerStore.@Nullable Term term) {
        assert loop.inLoop();
        leader = elected;
        ActiveBalancer current = active;
        if (current != null && current.stored().isOf(term)) {
            return;
        }
        if (current != null) {
            current.stored().end();
            active = null;
            LOG.info("This broker no longer runs the balancer");
        }
        if (term != null) {
            LOG.info(
                    "This broker runs the balancer, in the mode {}",
                    BalancerState.nameOf(term.state().orders().mode()));
            ActiveBalancer started = new ActiveBalancer(parts, new StoredState(term, loop, this::elect));
            active = started;
            started.wake();
        }
    }

    /**
     * Stops the balancer on this broker. Running moves and their throttles stay for the successor, which is elected when this broker's
     * session ends.
     */
    @Override
    public void close() {
        loop.close();
        active = null;
        parts.calls().close();
    }
}
