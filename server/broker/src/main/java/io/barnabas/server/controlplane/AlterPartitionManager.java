package io.barnabas.server.controlplane;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.AlterPartitionResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.server.controlplane.AlterPartitionMessages.PartitionResult;
import io.barnabas.server.link.ControllerLink;
import io.barnabas.server.replica.InSyncReplicas;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends proposed changes of the in-sync replicas (ISR) to the controller. One request is in flight at a time and contains all proposals
 * made before it left. Later proposals wait, only the newest of each partition. So there are never more than two per partition.
 */
public final class AlterPartitionManager implements InSyncReplicas {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.DefaultAlterPartitionManager");
    private static final long RETRY_BACKOFF_MS = 50;
    /** The time-out of a request. After this time the request is created again from the current proposals. */
    private static final long TIMEOUT_MS = 60_000;

    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final ControllerLink controller;
    private final InterBrokerProtocol protocol;
    private final ScheduledExecutorService executor;

    private final Map<TopicPartition, Item> unsent = new LinkedHashMap<>();
    private boolean inFlight;
    private String lastWarning;

    private record Item(Proposal proposal, Verdict verdict) {}

    /**
     * @param brokerId this broker
     * @param brokerEpoch the epoch of its registration, -1 while there is none
     * @param executor owns the state and delivers the answers: one task at a time, which must not block
     */
    public AlterPartitionManager(
            int brokerId,
            LongSupplier brokerEpoch,
            ControllerLink controller,
            InterBrokerProtocol protocol,
            ScheduledExecutorService executor) {
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.controller = controller;
        this.protocol = protocol;
        this.executor = executor;
    }

    @Override
    public void propose(Proposal proposal, Verdict verdict) {
        Loop.tryExecute(executor, () -> {
            Item replaced = unsent.put(proposal.partition(), new Item(proposal, verdict));
            if (replaced != null) {
                replaced.verdict().onVerdict(Errors.OPERATION_NOT_ATTEMPTED, null);
            }
            // Send in a later task, so that other proposals of this moment share the request.
            Loop.tryExecute(executor, this::maybeSend);
        });
    }

    private void maybeSend() {
        assert ThreadRules.isOn(executor);
        if (inFlight || unsent.isEmpty()) {
            return;
        }
        inFlight = true;
        if (brokerEpoch.getAsLong() < 0) {
            // This broker is not registered now, so the controller would not accept its request.
            again();
            return;
        }
        List<Item> items = new ArrayList<>(unsent.values());
        unsent.clear();
        AlterPartitionRequestData request = AlterPartitionMessages.request(
                brokerId,
                brokerEpoch.getAsLong(),
                items.stream().map(Item::proposal).toList(),
                protocol);
        LOG.debug("Sending AlterPartition to controller {}", request);
        controller.send(
                request,
                TIMEOUT_MS,
                response -> Loop.tryExecute(
                        executor, () -> onResponse(items, request, (AlterPartitionResponseData) response)),
                () -> Loop.tryExecute(executor, () -> retry(items)));
    }

    private void onResponse(List<Item> items, AlterPartitionRequestData request, AlterPartitionResponseData response) {
        assert ThreadRules.isOn(executor);
        Errors error = Errors.forCode(response.errorCode());
        switch (error) {
            case NONE -> {
                lastWarning = null;
                handleResponse(items, response);
            }
            case STALE_BROKER_EPOCH -> {
                warn("Broker had a stale broker epoch (" + request.brokerEpoch() + "), retrying.");
                retry(items);
            }
            case CLUSTER_AUTHORIZATION_FAILED -> {
                warn("Broker is not authorized to send AlterPartition to controller");
                retry(items);
            }
            default -> {
                warn("Controller returned an unexpected top-level error when handling AlterPartition request: "
                        + error);
                retry(items);
            }
        }
    }

    /** Logs a warning, unless it repeats the previous one. */
    private void warn(String what) {
        if (!what.equals(lastWarning)) {
            LOG.warn("{}", what);
            lastWarning = what;
        }
    }

    private void handleResponse(List<Item> items, AlterPartitionResponseData response) {
        Map<TopicPartition, PartitionResult> answers = AlterPartitionMessages.results(
                response, items.stream().map(Item::proposal).toList());
        List<Item> unanswered = new ArrayList<>();
        for (Item item : items) {
            PartitionResult result = answers.get(item.proposal().partition());
            if (result == null) {
                LOG.debug(
                        "Partition {} was sent but not included in the response",
                        item.proposal().partition());
                unanswered.add(item);
            } else {
                item.verdict().onVerdict(result.error(), result.state());
            }
        }
        if (unanswered.isEmpty()) {
            inFlight = false;
            maybeSend();
        } else {
            retry(unanswered);
        }
    }

    /** Retries the proposals after a backoff, except those that a newer proposal has replaced. */
    private void retry(List<Item> items) {
        assert ThreadRules.isOn(executor);
        for (Item item : items) {
            if (unsent.putIfAbsent(item.proposal().partition(), item) != null) {
                item.verdict().onVerdict(Errors.OPERATION_NOT_ATTEMPTED, null);
            }
        }
        again();
    }

    private void again() {
        executor.schedule(
                () -> {
                    inFlight = false;
                    maybeSend();
                },
                RETRY_BACKOFF_MS,
                TimeUnit.MILLISECONDS);
    }
}
