package io.barnabas.console.cluster;

import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.link.BrokerClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;

/**
 * Sends requests to the balancer, on whichever broker it runs. The methods that describe it block. They never return null: without
 * an answer, the response has an error, a sentence for the user, and empty lists. Thread-safe.
 */
public final class BalancerClient implements AutoCloseable {
    /** The time without progress after which a move counts as stalled. Shorter pauses are normal for a throttled copy. */
    private static final long STALLED_MS = 60_000;
    /** The balancer answers within 20 s. */
    private static final int PLAN_TIMEOUT_MS = 25_000;

    // A link delivers its responses in order, and pauses after a time-out. So a slow plan must not share one.
    private final BrokerClient forStatus;
    private final BrokerClient forPlans;
    private final BrokerClient forChanges;
    private final int self;
    /** Limits the concurrent plans, so that other pages still get threads while the balancer is slow. */
    private final Semaphore plans = new Semaphore(2);

    /**
     * @param clients creates a client with that time-out
     * @param self this broker. It knows where the balancer runs, and Apache's brokers do not
     */
    public BalancerClient(IntFunction<BrokerClient> clients, int self) {
        this.forStatus = clients.apply(BrokerClient.DEFAULT_TIMEOUT_MS);
        this.forPlans = clients.apply(PLAN_TIMEOUT_MS);
        this.forChanges = clients.apply(PLAN_TIMEOUT_MS);
        this.self = self;
    }

    /** Whether a running move has made no progress for so long that an operator should look at it. */
    public static boolean isStalled(BalancerMove move) {
        return move.stalledMs() >= STALLED_MS;
    }

    /** The state and the running moves. The balancer measures nothing for it. */
    public DescribeBalancerResponseData status() {
        return sendRequest(new DescribeBalancerRequestData());
    }

    /** Makes the balancer measure the cluster and plan, which can take 20 s. */
    public DescribeBalancerResponseData plan(int maxMoves) {
        return plan(new DescribeBalancerRequestData().setMaxMoves(maxMoves));
    }

    /** The plan that a change would start, or its refusal. It ignores a change of the mode or the throttle, and a pause. */
    public DescribeBalancerResponseData dryRun(AlterBalancerRequestData change, int maxMoves) {
        return plan(new DescribeBalancerRequestData()
                .setMaxMoves(maxMoves)
                .setDryRun(true)
                .setExecute(change.execute())
                .setResume(change.resume())
                .setDrain(change.drain())
                .setUndrain(change.undrain())
                .setDemote(change.demote())
                .setUndemote(change.undemote()));
    }

    private DescribeBalancerResponseData plan(DescribeBalancerRequestData request) {
        if (!plans.tryAcquire()) {
            return new DescribeBalancerResponseData()
                    .setErrorCode(Errors.THROTTLING_QUOTA_EXCEEDED.code())
                    .setErrorMessage("Two other pages are waiting for a plan. Try again in some seconds.");
        }
        try {
            return sendRequest(request.setPlan(true));
        } finally {
            plans.release();
        }
    }

    /** Changes the balancer. The result fails if a broker does not respond. */
    public CompletableFuture<AlterBalancerResponseData> alter(AlterBalancerRequestData request) {
        IntFunction<CompletableFuture<AlterBalancerResponseData>> send =
                id -> forChanges.send(id, request, 0, (AlterBalancerResponseData read) -> read);
        return send.apply(self)
                .thenCompose(
                        response -> response.errorCode() == Errors.NOT_CONTROLLER.code() && response.balancerId() >= 0
                                ? send.apply(response.balancerId())
                                : CompletableFuture.completedFuture(response));
    }

    private DescribeBalancerResponseData sendRequest(DescribeBalancerRequestData request) {
        DescribeBalancerResponseData response = send(self, request);
        if (response.errorCode() == Errors.NOT_CONTROLLER.code() && response.balancerId() >= 0) {
            response = send(response.balancerId(), request);
        }
        if (response.errorCode() == Errors.NOT_CONTROLLER.code()) {
            response.setErrorMessage("No broker runs the balancer at the moment. The brokers elect one in ZooKeeper.");
        } else if (response.errorCode() != Errors.NONE.code() && response.errorMessage() == null) {
            response.setErrorMessage("The balancer answers with " + Errors.forCode(response.errorCode()) + ".");
        }
        return response;
    }

    private DescribeBalancerResponseData send(int brokerId, DescribeBalancerRequestData request) {
        BrokerClient brokers = request.plan() ? forPlans : forStatus;
        DescribeBalancerResponseData response =
                BrokerClient.await(brokers.send(brokerId, request, 0, (DescribeBalancerResponseData read) -> read));
        return response != null
                ? response
                : new DescribeBalancerResponseData()
                        .setErrorCode(Errors.BROKER_NOT_AVAILABLE.code())
                        .setErrorMessage("The balancer's state is not known: broker " + brokerId + " does not answer.");
    }

    @Override
    public void close() {
        forStatus.close();
        forPlans.close();
        forChanges.close();
    }
}
