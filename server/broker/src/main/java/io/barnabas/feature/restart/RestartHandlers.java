package io.barnabas.feature.restart;

import io.barnabas.common.NewerFormatException;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.AlterRollRequestData;
import io.barnabas.common.message.AlterRollRequestData.AlteredLease;
import io.barnabas.common.message.AlterRollResponseData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeRestartsRequestData;
import io.barnabas.common.message.DescribeRestartsResponseData;
import io.barnabas.common.message.DescribeRestartsResponseData.RegisteredBroker;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.RestartStore;
import io.barnabas.coordination.RestartStore.Snapshot;
import io.barnabas.coordination.RestartStore.StoredLease;
import io.barnabas.diagnosis.ProblemGauge;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.restart.StopChecks.Condition;
import io.barnabas.feature.restart.StopChecks.KeyCheckResult;
import io.barnabas.metadata.RollingRestartLease;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PrivateApis;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** Handles DescribeRestarts and AlterRoll. */
final class RestartHandlers {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final byte BROKER_RESOURCE = 4;
    private static final int MAX_BROKERS = 10_000;
    private static final int MAX_HOLDER_CHARS = 100;
    private static final int MAX_CONCURRENT_CHECKS = 4;

    private final FeatureContext broker;
    private final RestartStore store;
    private final BrokerClient brokers;
    private final KeyChecks keys;
    private final Executor slowWork;
    private final Supplier<Optional<String>> ownProblem;
    /** A check reads all topics, and keeps their partitions in memory. */
    private final Semaphore checks = new Semaphore(MAX_CONCURRENT_CHECKS);

    /**
     * The means to check master keys at the time of a request.
     *
     * @param ownFails checks those of this broker
     * @param brokers asks the other brokers. It has a longer timeout than the client that finds out whether they respond
     */
    record KeyChecks(Supplier<CompletableFuture<Boolean>> ownFails, BrokerClient brokers) {}

    /** @param ownProblem see {@link Condition#problem} */
    RestartHandlers(
            FeatureContext broker,
            BrokerClient brokers,
            KeyChecks keys,
            Executor slowWork,
            Supplier<Optional<String>> ownProblem) {
        this.broker = broker;
        this.store = broker.coordination().restartStore();
        this.brokers = brokers;
        this.keys = keys;
        this.slowWork = slowWork;
        this.ownProblem = ownProblem;
    }

    List<RequestHandler<?>> all() {
        return List.of(
                new PrivateHandler<>(
                        ApiKeys.DESCRIBE_RESTARTS,
                        this::describe,
                        (error, message) -> new DescribeRestartsResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)),
                new PrivateHandler<>(ApiKeys.ALTER_ROLL, this::alter, (error, message) -> new AlterRollResponseData()
                        .setErrorCode(error.code())
                        .setErrorMessage(message)));
    }

    private CompletableFuture<DescribeRestartsResponseData> describe(
            RequestContext context, DescribeRestartsRequestData request) {
        if (request.onlyCondition()) {
            Permissions.requireCluster(context, AclOperation.CLUSTER_ACTION);
            boolean isWanted = request.brokers() != null && request.brokers().contains(broker.brokerId());
            return ownCondition(isWanted).thenApply(own -> new DescribeRestartsResponseData()
                    .setMinIsr(own.minIsr())
                    .setProblem(own.problem())
                    .setKeyCheckFailed(own.keyCheck() == KeyCheckResult.FAILED));
        }
        Permissions.requireCluster(context, AclOperation.DESCRIBE);
        throwIfDisconnected();
        List<Integer> ids = request.brokers();
        if (ids == null) {
            return check(context, id -> true);
        } else if (ids.size() > MAX_BROKERS) {
            throw Errors.INVALID_REQUEST.exception("The request names more than " + MAX_BROKERS + " brokers.");
        } else if (ids.isEmpty()) {
            return stored(store.read(null)).thenApply(this::response);
        }
        Set<Integer> wanted = new HashSet<>(ids);
        return check(context, wanted::contains);
    }

    private CompletableFuture<DescribeRestartsResponseData> check(RequestContext context, IntPredicate wanted) {
        if (!checks.tryAcquire()) {
            throw Errors.REQUEST_TIMED_OUT.exception("Broker " + broker.brokerId() + " is busy with other checks.");
        }
        return stored(store.read(replicas -> replicas.stream().anyMatch(wanted::test)))
                .thenCompose(cluster -> probe(cluster.brokers().keySet(), wanted)
                        .thenApplyAsync(
                                conditions -> response(cluster)
                                        .setChecks(new StopChecks(
                                                        cluster,
                                                        conditions,
                                                        broker.time().milliseconds())
                                                .of(wanted)),
                                slowWork))
                .whenComplete((response, thrown) -> checks.release())
                .thenApplyAsync(response -> withoutHiddenTopics(context, response), context::authorizing);
    }

    /** @param checksKey whether to check the master keys now. Otherwise the condition has the result of the last periodic check */
    private CompletableFuture<Condition> ownCondition(boolean checksKey) {
        CompletableFuture<Boolean> keyFails = checksKey
                ? keys.ownFails().get()
                : CompletableFuture.completedFuture(ProblemGauge.FAILED_KEY_CHECK.read(broker.metrics()) > 0);
        return keyFails.thenApply(fails -> new Condition(
                broker.config().minInsyncReplicas(), ownProblem.get().orElse(null), KeyCheckResult.reported(fails)));
    }

    /**
     * Returns the condition of each broker that responds. A dead one stays registered until its session expires.
     *
     * @param wanted the brokers that may be stopped next, and so check their master keys
     */
    private CompletableFuture<Map<Integer, Condition>> probe(Set<Integer> ids, IntPredicate wanted) {
        int self = broker.brokerId();
        Map<Integer, Condition> conditions = new ConcurrentHashMap<>();
        return Futures.allSettled(ids.stream()
                        .filter(id -> id != self)
                        .map(id ->
                                conditionOf(id, wanted.test(id)).thenAccept(condition -> conditions.put(id, condition)))
                        .toList())
                .thenCombine(ownCondition(wanted.test(self)), (nothing, own) -> {
                    conditions.put(self, own);
                    return conditions;
                });
    }

    /** Apache's brokers load their logs before they register. They report only the setting. */
    private CompletableFuture<Condition> conditionOf(int id, boolean checksKey) {
        int ownMinIsr = broker.config().minInsyncReplicas();
        return PrivateApis.<DescribeRestartsResponseData>sendRequest(
                        brokers, id, new DescribeRestartsRequestData().setOnlyCondition(true))
                .thenCompose(ours -> {
                    if (ours.isEmpty()) {
                        return brokers.send(
                                id,
                                minIsrRequest(id),
                                1,
                                (DescribeConfigsResponseData response) ->
                                        new Condition(minIsr(response, ownMinIsr), null, KeyCheckResult.PASSED));
                    }
                    Condition condition = condition(ours.get(), ownMinIsr);
                    return checksKey && condition.keyCheck() == KeyCheckResult.PASSED
                            ? afterKeyCheck(id, condition.minIsr())
                            : CompletableFuture.completedFuture(condition);
                });
    }

    /** Lets a broker that responds check its master keys. It is a second request, so that a slow Vault does not look like a dead broker. */
    private CompletableFuture<Condition> afterKeyCheck(int id, int minIsr) {
        var request = new DescribeRestartsRequestData().setOnlyCondition(true).setBrokers(List.of(id));
        return keys.brokers()
                .<DescribeRestartsResponseData>sendInVersion(id, request, (short) 0)
                .handle((response, thrown) -> thrown == null
                        ? condition(response, minIsr)
                        : new Condition(minIsr, "does not finish its key check", KeyCheckResult.UNKNOWN));
    }

    private static Condition condition(DescribeRestartsResponseData response, int ownMinIsr) {
        Errors error = Errors.forCode(response.errorCode());
        return error == Errors.NONE
                ? new Condition(
                        response.minIsr(), response.problem(), KeyCheckResult.reported(response.keyCheckFailed()))
                : new Condition(ownMinIsr, "responds with " + error, KeyCheckResult.UNKNOWN);
    }

    private static DescribeConfigsRequestData minIsrRequest(int brokerId) {
        return new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(BROKER_RESOURCE)
                        .setResourceName(Integer.toString(brokerId))
                        .setConfigurationKeys(List.of(MIN_ISR))));
    }

    /** @param fallback if the brokers' user may not read settings */
    private static int minIsr(DescribeConfigsResponseData response, int fallback) {
        return response.results().stream()
                .flatMap(result -> result.configs().stream())
                .mapToInt(config -> Integer.parseInt(config.value()))
                .findFirst()
                .orElse(fallback);
    }

    private DescribeRestartsResponseData response(Snapshot cluster) {
        StoredLease stored = cluster.lease();
        return new DescribeRestartsResponseData()
                .setControllerId(cluster.controllerId())
                .setRegistered(cluster.brokers().values().stream()
                        .map(each ->
                                new RegisteredBroker().setBrokerId(each.id()).setEpoch(each.epoch()))
                        .toList())
                .setLeaseStatus(stored.lease()
                        .status(broker.time().milliseconds() - stored.storedMs())
                        .name())
                .setLeaseVersion(cluster.leaseVersion())
                .setLeaseUser(stored.user())
                .setLease(stored.lease().toResponse());
    }

    private static DescribeRestartsResponseData withoutHiddenTopics(
            RequestContext context, DescribeRestartsResponseData response) {
        Map<String, Boolean> visible = new HashMap<>();
        for (StopCheck check : response.checks()) {
            check.setPartitions(check.partitions().stream()
                    .filter(partition -> visible.computeIfAbsent(
                            partition.topic(),
                            topic -> context.isAllowed(AclOperation.DESCRIBE, ResourceType.TOPIC, topic)))
                    .toList());
        }
        return response;
    }

    private CompletableFuture<AlterRollResponseData> alter(RequestContext context, AlterRollRequestData request) {
        Permissions.requireCluster(context, AclOperation.ALTER);
        AlteredLease altered = request.lease();
        if (altered.holder().length() > MAX_HOLDER_CHARS
                || altered.done().size() + altered.remaining().size() > MAX_BROKERS
                || Arrays.stream(RollingRestartLease.Step.values())
                        .noneMatch(step -> step.name().equals(altered.step()))) {
            throw Errors.INVALID_REQUEST.exception("The rolling restart is too large, or has an unknown step.");
        }
        throwIfDisconnected();
        String user = context.principal() + " at " + context.clientAddress().getHostAddress();
        StoredLease lease = new StoredLease(
                RollingRestartLease.of(altered), user, broker.time().milliseconds());
        return stored(store.write(lease, request.leaseVersion()))
                .thenApply(version -> new AlterRollResponseData().setLeaseVersion(version));
    }

    /** Without this check, requests would wait until ZooKeeper is back. */
    private void throwIfDisconnected() {
        broker.coordination().connectionProblem().ifPresent(problem -> {
            throw unavailable(problem);
        });
    }

    private <T> CompletableFuture<T> stored(CompletableFuture<T> operation) {
        return operation.exceptionally(thrown -> {
            Throwable cause = Futures.cause(thrown);
            if (cause instanceof IllegalArgumentException) {
                // The brokers may still use the last valid data, so the check must not skip it.
                String advice = cause instanceof NewerFormatException ? "" : "ZooKeeper has invalid data. Repair it: ";
                throw Errors.INVALID_CONFIG.exception(advice + cause.getMessage());
            }
            throw cause instanceof ApiException refusal ? refusal : unavailable(String.valueOf(cause.getMessage()));
        });
    }

    private ApiException unavailable(String reason) {
        return Errors.BROKER_NOT_AVAILABLE.exception(
                "Broker " + broker.brokerId() + " cannot use ZooKeeper. " + reason);
    }
}
