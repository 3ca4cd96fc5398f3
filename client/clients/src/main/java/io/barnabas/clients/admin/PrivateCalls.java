package io.barnabas.clients.admin;

import io.barnabas.clients.admin.AdminCall.RequestSpec;
import io.barnabas.common.Node;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.AlterRollRequestData;
import io.barnabas.common.message.AlterRollResponseData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeClientsRequestData;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.message.DescribeEncryptionRequestData;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeErasuresRequestData;
import io.barnabas.common.message.DescribeErasuresResponseData;
import io.barnabas.common.message.DescribeRestartsRequestData;
import io.barnabas.common.message.DescribeRestartsResponseData;
import io.barnabas.common.message.DescribeTierRequestData;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTransactionVersionsRequestData;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData;
import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.message.EraseRecordsResponseData;
import io.barnabas.common.message.PreviewErasureRequestData;
import io.barnabas.common.message.PreviewErasureResponseData;
import io.barnabas.common.message.RewrapKeysRequestData;
import io.barnabas.common.message.RewrapKeysResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The calls of the APIs that only Barnabas has. Thread-safe. A call with a broker's id goes to that broker, and fails with
 * UNSUPPORTED_VERSION if it is one of Apache's. The others look for a broker that can answer, and fail with UNSUPPORTED_VERSION if no
 * Barnabas broker runs. They are idempotent, so they are repeated after a lost connection.
 */
public final class PrivateCalls {
    private final Submission submission;
    private final DescribeCalls descriptions;
    private final Backoff retryBackoff;
    private final int apiTimeoutMs;

    /** The broker that answered the last search. */
    private volatile Target known = Target.ANY;

    /** The fields that all responses have. Those of the balancer also name its broker. */
    private record Response(short errorCode, String errorMessage, int balancerId) {
        Response(short errorCode, String errorMessage) {
            this(errorCode, errorMessage, -1);
        }
    }

    PrivateCalls(Submission submission, DescribeCalls descriptions, Backoff retryBackoff, int apiTimeoutMs) {
        this.submission = submission;
        this.descriptions = descriptions;
        this.retryBackoff = retryBackoff;
        this.apiTimeoutMs = apiTimeoutMs;
    }

    /** Describes the balancer, and plans if {@code maxMoves} is above 0. */
    public CompletableFuture<DescribeBalancerResponseData> describeBalancer(int maxMoves, CallOptions options) {
        return describeBalancer(
                new DescribeBalancerRequestData().setPlan(maxMoves > 0).setMaxMoves(maxMoves), options);
    }

    /** Describes the balancer, or what a change would do. INVALID_REQUEST refuses that change. */
    public CompletableFuture<DescribeBalancerResponseData> describeBalancer(
            DescribeBalancerRequestData request, CallOptions options) {
        return new Search<DescribeBalancerResponseData>(
                        "The balancer",
                        new RequestSpec(
                                ApiKeys.DESCRIBE_BALANCER, version -> request, DescribeBalancerResponseData::new),
                        response -> new Response(response.errorCode(), response.errorMessage(), response.balancerId()),
                        options)
                .start();
    }

    /** Changes the balancer. INVALID_REQUEST refuses the change. */
    public CompletableFuture<AlterBalancerResponseData> alterBalancer(AlterBalancerRequestData request) {
        return new Search<AlterBalancerResponseData>(
                        "The balancer",
                        new RequestSpec(ApiKeys.ALTER_BALANCER, version -> request, AlterBalancerResponseData::new),
                        response -> new Response(response.errorCode(), response.errorMessage(), response.balancerId()),
                        CallOptions.DEFAULT)
                .start();
    }

    /** Describes the rolling restart, and checks whether each of these brokers may be stopped; null for all brokers. */
    public CompletableFuture<DescribeRestartsResponseData> describeRestarts(
            List<Integer> brokers, CallOptions options) {
        ApiMessage request = new DescribeRestartsRequestData().setBrokers(brokers);
        return new Search<DescribeRestartsResponseData>(
                        "This check",
                        new RequestSpec(
                                ApiKeys.DESCRIBE_RESTARTS, version -> request, DescribeRestartsResponseData::new),
                        response -> new Response(response.errorCode(), response.errorMessage()),
                        options)
                .start();
    }

    /** Stores the progress of a rolling restart. INVALID_UPDATE_VERSION may also mean that an earlier attempt of this call has succeeded. */
    public CompletableFuture<AlterRollResponseData> alterRoll(AlterRollRequestData request, CallOptions options) {
        return new Search<AlterRollResponseData>(
                        "A rolling restart",
                        new RequestSpec(ApiKeys.ALTER_ROLL, version -> request, AlterRollResponseData::new),
                        response -> new Response(response.errorCode(), response.errorMessage()),
                        options)
                .start();
    }

    /** Stores or abandons a request to erase records. */
    public CompletableFuture<Void> eraseRecords(EraseRecordsRequestData request) {
        return new Search<EraseRecordsResponseData>(
                        "Erasure",
                        new RequestSpec(ApiKeys.ERASE_RECORDS, version -> request, EraseRecordsResponseData::new),
                        response -> new Response(response.errorCode(), response.errorMessage()),
                        CallOptions.DEFAULT)
                .start()
                .thenApply(response -> null);
    }

    /** Has the broker serve the partitions that it leads with logs older than an erasure. Returns their names. */
    public CompletableFuture<List<String>> acceptRestored(int brokerId, List<String> topics) {
        ApiMessage request =
                new EraseRecordsRequestData().setAcceptRestored(true).setTopics(topics);
        return this.<EraseRecordsResponseData>sendOnce(
                        brokerId,
                        new RequestSpec(ApiKeys.ERASE_RECORDS, version -> request, EraseRecordsResponseData::new),
                        response -> new Response(response.errorCode(), response.errorMessage()),
                        CallOptions.DEFAULT)
                .thenApply(EraseRecordsResponseData::accepted);
    }

    /** Describes one request to erase records with its replicas, or all without theirs if the id is zero. */
    public CompletableFuture<DescribeErasuresResponseData> describeErasures(Uuid id, CallOptions options) {
        ApiMessage request = new DescribeErasuresRequestData().setId(id);
        return new Search<DescribeErasuresResponseData>(
                        "Erasure",
                        new RequestSpec(
                                ApiKeys.DESCRIBE_ERASURES, version -> request, DescribeErasuresResponseData::new),
                        response -> new Response(response.errorCode(), response.errorMessage()),
                        options)
                .start();
    }

    /** Counts the records with certain keys in a part of the broker's replica. */
    public CompletableFuture<PreviewErasureResponseData> previewErasure(
            int brokerId, PreviewErasureRequestData request) {
        return sendOnce(
                brokerId,
                new RequestSpec(ApiKeys.PREVIEW_ERASURE, version -> request, PreviewErasureResponseData::new),
                response -> new Response(response.errorCode(), response.errorMessage()),
                CallOptions.DEFAULT);
    }

    /** Describes how the broker stores its replicas of the topics; null for all topics. */
    public CompletableFuture<DescribeEncryptionResponseData> describeEncryption(
            int brokerId, List<String> topics, CallOptions options) {
        ApiMessage request = new DescribeEncryptionRequestData().setTopics(topics);
        return sendOnce(
                brokerId,
                new RequestSpec(ApiKeys.DESCRIBE_ENCRYPTION, version -> request, DescribeEncryptionResponseData::new),
                response -> new Response(response.errorCode(), response.errorMessage()),
                options);
    }

    /** Describes the load that each client causes on the broker, or only the requests that Kafka 4 would refuse. */
    public CompletableFuture<DescribeClientsResponseData> describeClients(
            int brokerId, boolean outdated, CallOptions options) {
        ApiMessage request = new DescribeClientsRequestData().setOutdated(outdated);
        return sendOnce(
                brokerId,
                new RequestSpec(ApiKeys.DESCRIBE_CLIENTS, version -> request, DescribeClientsResponseData::new),
                response -> new Response(response.errorCode(), null),
                options);
    }

    /**
     * Describes the tiered replicas of all live brokers. Apache's brokers, and ours without tiered storage, are unsupported.
     *
     * @param topics null for all
     */
    public CompletableFuture<BrokerResponses<DescribeTierResponseData>> describeTier(
            List<String> topics, CallOptions options) {
        return describeTier(new DescribeTierRequestData().setTopics(topics), options);
    }

    /** Asks all live brokers when a topic's tiering was last switched off. Only {@code leftMs} of the responses is set. */
    public CompletableFuture<BrokerResponses<DescribeTierResponseData>> describeTierLeft(
            Uuid topicId, CallOptions options) {
        return describeTier(new DescribeTierRequestData().setLeftTopicId(topicId), options);
    }

    private CompletableFuture<BrokerResponses<DescribeTierResponseData>> describeTier(
            ApiMessage request, CallOptions options) {
        RequestSpec spec = new RequestSpec(ApiKeys.DESCRIBE_TIER, version -> request, DescribeTierResponseData::new);
        return sendToAll(spec, DescribeTierResponseData::errorCode, options);
    }

    /** Asks all live brokers for the producers that may use transactions of version 2. */
    public CompletableFuture<BrokerResponses<DescribeTransactionVersionsResponseData>> describeTransactionVersions(
            CallOptions options) {
        RequestSpec spec = new RequestSpec(
                ApiKeys.DESCRIBE_TRANSACTION_VERSIONS,
                version -> new DescribeTransactionVersionsRequestData(),
                DescribeTransactionVersionsResponseData::new);
        return sendToAll(spec, DescribeTransactionVersionsResponseData::errorCode, options);
    }

    private <R extends ApiMessage> CompletableFuture<BrokerResponses<R>> sendToAll(
            RequestSpec spec, Function<R, Short> errorCode, CallOptions options) {
        return descriptions
                .describeCluster(Objects.requireNonNullElse(options.timeoutMs(), apiTimeoutMs))
                .thenCompose(cluster -> BrokerResponses.collect(
                        cluster.nodes().stream().map(Node::id).toList(),
                        id -> this.<R>sendOnce(
                                id, spec, response -> new Response(errorCode.apply(response), null), options)));
    }

    /** Has the broker wrap its keys with its newest master key. It answers before it has finished. */
    public CompletableFuture<RewrapKeysResponseData> rewrapKeys(int brokerId) {
        return sendOnce(
                brokerId,
                new RequestSpec(
                        ApiKeys.REWRAP_KEYS, version -> new RewrapKeysRequestData(), RewrapKeysResponseData::new),
                response -> new Response(response.errorCode(), response.errorMessage()),
                CallOptions.DEFAULT);
    }

    /** {@link Admin#describeConfigs} at one broker, because Apache's brokers leave out the settings of Barnabas. */
    public Map<ConfigResource, CompletableFuture<Config>> describeConfigs(
            int brokerId, Collection<ConfigResource> resources) {
        return configsAt(brokerId).describe(resources, DescribeConfigsOptions.DEFAULT);
    }

    /** {@link Admin#incrementalAlterConfigs} at one broker, because Apache's brokers cannot check the settings of Barnabas. */
    public Map<ConfigResource, CompletableFuture<Void>> incrementalAlterConfigs(
            int brokerId, Map<ConfigResource, List<AlterConfigOp>> changes) {
        return configsAt(brokerId).incrementalAlter(changes, AlterConfigsOptions.DEFAULT);
    }

    private ConfigCalls configsAt(int brokerId) {
        return new ConfigCalls(
                call -> submission.submit(call, deadlineMs(CallOptions.DEFAULT)), new Target.Broker(brokerId));
    }

    private long deadlineMs(CallOptions options) {
        return submission.nowMs() + Objects.requireNonNullElse(options.timeoutMs(), apiTimeoutMs);
    }

    /** An error in the response or a lost connection fails the call at once, so that the caller can use another broker. */
    @SuppressWarnings("unchecked") // The question makes responses of this type.
    private <R extends ApiMessage> CompletableFuture<R> sendOnce(
            int brokerId, RequestSpec request, Function<R, Response> reading, CallOptions options) {
        CompletableFuture<R> result = new CompletableFuture<>();
        Consumer<ApiMessage> onResponse = response -> {
            Response answer = reading.apply((R) response);
            if (answer.errorCode() == Errors.NONE.code()) {
                result.complete((R) response);
            } else {
                result.completeExceptionally(Errors.forCode(answer.errorCode()).exception(answer.errorMessage()));
            }
        };
        submission.submit(
                new AdminCall(
                                request.api().name(),
                                new Target.Broker(brokerId),
                                request,
                                onResponse,
                                result::completeExceptionally)
                        .setLostHandler(result::completeExceptionally),
                deadlineMs(options));
        return result;
    }

    /** One call, which goes from broker to broker until the right one answers or the time is over. */
    private final class Search<R extends ApiMessage> {
        private final CompletableFuture<R> result = new CompletableFuture<>();
        private final String feature;
        private final RequestSpec spec;
        private final Function<R, Response> reading;
        private final long deadlineMs;
        private int tries;

        /** The brokers that may have the API. Null until a broker without it was asked. */
        private Deque<Node> untried;

        Search(String feature, RequestSpec spec, Function<R, Response> reading, CallOptions options) {
            this.feature = feature;
            this.spec = spec;
            this.reading = reading;
            this.deadlineMs = deadlineMs(options);
        }

        CompletableFuture<R> start() {
            submission.submit(call(known), deadlineMs);
            return result;
        }

        private AdminCall call(Target target) {
            return new AdminCall(
                            spec.api().name(), target, spec, response -> onResponse(target, response), this::onFailure)
                    .setLostHandler(failure -> retry(Target.ANY, failure));
        }

        @SuppressWarnings("unchecked") // The question makes responses of this type.
        private void onResponse(Target target, ApiMessage response) {
            Response answer = reading.apply((R) response);
            Errors error = Errors.forCode(answer.errorCode());
            if (error == Errors.NONE) {
                known = answer.balancerId() < 0 ? target : new Target.Broker(answer.balancerId());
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
            submission.submit(call(target).withRetryState(tries, why, nextAttemptMs), deadlineMs);
        }

        private void onFailure(ApiException failure) {
            known = Target.ANY;
            if (failure.error() != Errors.UNSUPPORTED_VERSION) {
                result.completeExceptionally(failure);
            } else if (untried != null) {
                sendToNext();
            } else {
                descriptions
                        .describeCluster((int) Math.max(0, deadlineMs - submission.nowMs()))
                        .whenComplete((cluster, thrown) -> {
                            if (thrown != null) {
                                result.completeExceptionally(thrown);
                            } else {
                                untried = new ArrayDeque<>(cluster.nodes());
                                sendToNext();
                            }
                        });
            }
        }

        private void sendToNext() {
            if (untried.isEmpty()) {
                result.completeExceptionally(Errors.UNSUPPORTED_VERSION.exception(
                        feature + " needs at least one Barnabas broker, and none is running."));
            } else {
                submission.submit(call(new Target.Broker(untried.remove().id())), deadlineMs);
            }
        }
    }
}
