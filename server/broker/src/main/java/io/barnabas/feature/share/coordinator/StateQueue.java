package io.barnabas.feature.share.coordinator;

import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.share.rules.state.ShareOperation;
import io.barnabas.feature.share.rules.state.ShareOutcome;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations for the share coordinator of one other broker. A few requests are in flight. The operations that wait meanwhile
 * are sent together, and the groups take turns. The caller limits their number.
 */
final class StateQueue {
    static final int MAX_IN_FLIGHT = 8;

    private static final Logger LOG = LoggerFactory.getLogger(StateQueue.class);
    private static final int MAX_OPERATIONS_IN_REQUEST = 200;

    /** An operation that receives its outcome once. */
    interface Attempt extends Consumer<ShareOutcome> {
        ShareOperation operation();

        /** Whether it is too late to send it. */
        boolean isExpired();
    }

    /** The operations that can be in one request. */
    private record Lane(StateApi api, String groupId) {}

    private final int coordinator;
    private final BrokerLink link;
    private final int timeoutMs;
    private final Map<Lane, Queue<Attempt>> waiting = new LinkedHashMap<>();
    private boolean sendScheduled;

    // The other fields are used on the link's loop.
    private int inFlight;

    /** Whether the broker is known to have a share coordinator. Apache's would close the connection without a reason. */
    private boolean supported;

    StateQueue(int coordinator, BrokerLink link, int timeoutMs) {
        this.coordinator = coordinator;
        this.link = link;
        this.timeoutMs = timeoutMs;
    }

    void add(Attempt attempt) {
        ShareOperation operation = attempt.operation();
        Lane lane = new Lane(StateApi.of(operation.kind()), operation.key().groupId());
        synchronized (this) {
            waiting.computeIfAbsent(lane, key -> new ArrayDeque<>()).add(attempt);
            if (sendScheduled) {
                return;
            }
            sendScheduled = true;
        }
        try {
            link.loop().execute(this::send);
        } catch (RejectedExecutionException e) {
            failWaiting(Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }

    private void send() {
        if (!supported) {
            if (inFlight == 0 && hasWaiting()) {
                request(new ApiVersionsRequestData(), (short) 0, List.of(), this::onVersions);
            }
            return;
        }
        while (supported && inFlight < MAX_IN_FLIGHT) {
            List<Attempt> batch = new ArrayList<>();
            List<Attempt> expired = new ArrayList<>(0);
            Lane lane = take(batch, expired);
            if (lane == null) {
                return;
            }
            fail(expired, Errors.REQUEST_TIMED_OUT);
            if (!batch.isEmpty()) {
                send(lane, batch);
            }
        }
    }

    /** If none wait, the next operation schedules the sending again. */
    private synchronized boolean hasWaiting() {
        sendScheduled = !waiting.isEmpty();
        return sendScheduled;
    }

    /** Takes the operations of the next request; null if none wait. */
    private synchronized Lane take(List<Attempt> batch, List<Attempt> expired) {
        if (!hasWaiting()) {
            return null;
        }
        Lane lane = waiting.keySet().iterator().next();
        Queue<Attempt> attempts = waiting.remove(lane);
        int batches = 0;
        while (!attempts.isEmpty()
                && batch.size() < MAX_OPERATIONS_IN_REQUEST
                && batches < ShareOperation.MAX_BATCHES) {
            Attempt attempt = attempts.remove();
            (attempt.isExpired() ? expired : batch).add(attempt);
            batches += attempt.operation().argument().batches().size();
        }
        if (!attempts.isEmpty()) {
            waiting.put(lane, attempts);
        }
        return lane;
    }

    private void send(Lane lane, List<Attempt> batch) {
        List<ShareOperation> operations = batch.stream().map(Attempt::operation).toList();
        request(lane.api().request(lane.groupId(), operations), lane.api().version(), batch, response -> {
            List<ShareOutcome> outcomes = lane.api().outcomes(response);
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).accept(i < outcomes.size() ? outcomes.get(i) : new ShareOutcome(Errors.NETWORK_EXCEPTION));
            }
        });
    }

    private void onVersions(ApiMessage response) {
        supported = ((ApiVersionsResponseData) response)
                .apiKeys().stream()
                        .anyMatch(api -> api.apiKey() == StateApi.WRITE.apiKey().id
                                && api.maxVersion() >= StateApi.WRITE.version());
        if (!supported) {
            failWaiting(Errors.UNSUPPORTED_VERSION);
        }
    }

    private void request(ApiMessage request, short version, List<Attempt> batch, Consumer<ApiMessage> onResponse) {
        inFlight++;
        link.send(request, version, timeoutMs, new ResponseHandler() {
            @Override
            public void onResponse(ApiMessage response, Runnable release) {
                inFlight--;
                release.run();
                onResponse.accept(response);
                send();
            }

            @Override
            public void onFailure(LinkException failure) {
                LOG.debug("The share coordinator on broker {} has not answered: {}", coordinator, failure.getMessage());
                inFlight--;
                // Another version may run there now, and the waiting operations may have another coordinator.
                supported = false;
                fail(batch, Errors.NETWORK_EXCEPTION);
                failWaiting(Errors.NETWORK_EXCEPTION);
            }
        });
    }

    private void failWaiting(Errors error) {
        List<Attempt> all = new ArrayList<>();
        synchronized (this) {
            waiting.values().forEach(all::addAll);
            waiting.clear();
            sendScheduled = false;
        }
        fail(all, error);
    }

    private static void fail(List<Attempt> attempts, Errors error) {
        attempts.forEach(attempt -> attempt.accept(new ShareOutcome(error)));
    }

    /** All operations fail, also later ones, because the link fails their requests. */
    void close() {
        link.close();
    }
}
