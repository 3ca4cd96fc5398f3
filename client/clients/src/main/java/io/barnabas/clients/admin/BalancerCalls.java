package io.barnabas.clients.admin;

import io.barnabas.clients.Backoff;
import io.barnabas.clients.admin.AdminCall.Question;
import io.barnabas.common.Node;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Calls that go to the broker that runs the balancer. Every Barnabas broker names that broker, and Apache's brokers do not have
 * the APIs. Both calls are idempotent, so they are repeated after a lost connection.
 */
final class BalancerCalls {
    private static final String NO_BALANCER = "The balancer needs at least one Barnabas broker, and none is running.";

    private final Submission submission;
    private final DescribeCalls descriptions;
    private final Backoff retryBackoff;

    /** The broker that answered the last call. */
    private volatile Target known = Target.ANY;

    /** The fields that both responses have. */
    private record Answer(short errorCode, String errorMessage, int balancerId) {}

    BalancerCalls(Submission submission, DescribeCalls descriptions, Backoff retryBackoff) {
        this.submission = submission;
        this.descriptions = descriptions;
        this.retryBackoff = retryBackoff;
    }

    CompletableFuture<DescribeBalancerResponseData> describe(int maxMoves, int timeoutMs) {
        ApiMessage request =
                new DescribeBalancerRequestData().setPlan(maxMoves > 0).setMaxMoves(maxMoves);
        return new Search<DescribeBalancerResponseData>(
                        new Question(ApiKeys.DESCRIBE_BALANCER, version -> request, DescribeBalancerResponseData::new),
                        response -> new Answer(response.errorCode(), response.errorMessage(), response.balancerId()),
                        timeoutMs)
                .start();
    }

    CompletableFuture<Void> alter(AlterBalancerRequestData request, int timeoutMs) {
        return new Search<AlterBalancerResponseData>(
                        new Question(ApiKeys.ALTER_BALANCER, version -> request, AlterBalancerResponseData::new),
                        response -> new Answer(response.errorCode(), response.errorMessage(), response.balancerId()),
                        timeoutMs)
                .start()
                .thenApply(response -> null);
    }

    /** One call, which goes from broker to broker until the balancer answers or the time is over. */
    private final class Search<R extends ApiMessage> {
        private final CompletableFuture<R> result = new CompletableFuture<>();
        private final Question question;
        private final Function<R, Answer> reading;
        private final long deadlineMs;
        private int tries;

        /** The brokers that may have the API. Null until a broker without it was asked. */
        private Deque<Node> untried;

        Search(Question question, Function<R, Answer> reading, int timeoutMs) {
            this.question = question;
            this.reading = reading;
            this.deadlineMs = submission.nowMs() + timeoutMs;
        }

        CompletableFuture<R> start() {
            submission.submit(call(known), deadlineMs);
            return result;
        }

        private AdminCall call(Target target) {
            return new AdminCall(question.api().name(), target, question, this::onResponse, this::onFailure)
                    .setLostHandler(failure -> retry(Target.ANY, failure));
        }

        @SuppressWarnings("unchecked") // The question makes responses of this type.
        private void onResponse(ApiMessage response) {
            Answer answer = reading.apply((R) response);
            Errors error = Errors.forCode(answer.errorCode());
            if (error == Errors.NONE) {
                known = new Target.Broker(answer.balancerId());
                result.complete((R) response);
            } else if (error == Errors.NOT_CONTROLLER && answer.balancerId() >= 0) {
                retry(new Target.Broker(answer.balancerId()), error.exception(answer.errorMessage()));
            } else {
                // During an election, the loop asks the same broker again.
                throw error.exception(answer.errorMessage());
            }
        }

        private void retry(Target target, ApiException why) {
            untried = null;
            long nowMs = submission.nowMs();
            long nextAttemptMs = nowMs + retryBackoff.afterFailures(++tries, nowMs);
            submission.submit(call(target).goingOn(tries, why, nextAttemptMs), deadlineMs);
        }

        private void onFailure(ApiException failure) {
            known = Target.ANY;
            if (failure.error() != Errors.UNSUPPORTED_VERSION) {
                result.completeExceptionally(failure);
            } else if (untried != null) {
                askNext();
            } else {
                descriptions
                        .describeCluster((int) Math.max(0, deadlineMs - submission.nowMs()))
                        .whenComplete((cluster, thrown) -> {
                            if (thrown != null) {
                                result.completeExceptionally(thrown);
                            } else {
                                untried = new ArrayDeque<>(cluster.nodes());
                                askNext();
                            }
                        });
            }
        }

        private void askNext() {
            if (untried.isEmpty()) {
                result.completeExceptionally(Errors.UNSUPPORTED_VERSION.exception(NO_BALANCER));
            } else {
                submission.submit(call(new Target.Broker(untried.remove().id())), deadlineMs);
            }
        }
    }
}
