package io.barnabas.feature.share.coordinator;

import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.share.rules.state.ShareOperation;
import io.barnabas.feature.share.rules.state.ShareOutcome;
import io.barnabas.server.link.BatchingSender;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Batches the operations for the share coordinators of other brokers. The groups take turns. */
final class StateBatcher implements BatchingSender.Batcher<StateBatcher.Lane, StateBatcher.Attempt> {
    /**
     * The settings of the sender. The caller limits the waiting operations. After a failure they may have another coordinator, so they fail
     * too.
     */
    static final BatchingSender.Settings SETTINGS = new BatchingSender.Settings(
            8, Integer.MAX_VALUE, Map.of(StateApi.WRITE.apiKey(), StateApi.WRITE.version()), true);

    private static final Logger LOG = LoggerFactory.getLogger(StateBatcher.class);
    private static final int MAX_OPERATIONS_IN_REQUEST = 200;

    /** An operation that receives its outcome once. */
    interface Attempt extends Consumer<ShareOutcome> {
        ShareOperation operation();

        /** Whether it is too late to send it. */
        boolean isExpired();
    }

    /** The operations that can be in one request. */
    record Lane(StateApi api, String groupId) {
        static Lane of(Attempt attempt) {
            return new Lane(
                    StateApi.of(attempt.operation().kind()),
                    attempt.operation().key().groupId());
        }
    }

    @Override
    public List<Attempt> take(Map<Lane, Queue<Attempt>> lanes) {
        Lane lane = lanes.keySet().iterator().next();
        Queue<Attempt> attempts = lanes.remove(lane);
        List<Attempt> batch = new ArrayList<>();
        int batches = 0;
        while (!attempts.isEmpty()
                && batch.size() < MAX_OPERATIONS_IN_REQUEST
                && batches < ShareOperation.MAX_BATCHES) {
            Attempt attempt = attempts.remove();
            batch.add(attempt);
            batches += attempt.operation().argument().batches().size();
        }
        if (!attempts.isEmpty()) {
            lanes.put(lane, attempts);
        }
        return batch;
    }

    @Override
    public boolean isExpired(Attempt attempt) {
        return attempt.isExpired();
    }

    @Override
    public ApiMessage request(List<Attempt> batch) {
        Lane lane = Lane.of(batch.get(0));
        return lane.api()
                .request(lane.groupId(), batch.stream().map(Attempt::operation).toList());
    }

    @Override
    public short version(List<Attempt> batch) {
        return Lane.of(batch.get(0)).api().version();
    }

    @Override
    public void onResponse(int coordinator, List<Attempt> batch, ApiMessage response) {
        List<ShareOutcome> outcomes = Lane.of(batch.get(0)).api().outcomes(response);
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i).accept(i < outcomes.size() ? outcomes.get(i) : new ShareOutcome(Errors.NETWORK_EXCEPTION));
        }
    }

    @Override
    public void onFailure(int coordinator, List<Attempt> attempts, Errors error, String reason) {
        LOG.debug("The share coordinator on broker {} has not answered: {}", coordinator, reason);
        ShareOutcome outcome =
                new ShareOutcome(error == Errors.BROKER_NOT_AVAILABLE ? Errors.NETWORK_EXCEPTION : error);
        attempts.forEach(attempt -> attempt.accept(outcome));
    }
}
