package io.barnabas.server.request;

import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestObserver;

/**
 * Counts requests and their times for each API, under Apache Kafka's names. Fetch requests are also counted separately for
 * consumers and followers. Requests that verify transactions are only counted separately (KIP-890).
 */
public final class RequestMetrics implements RequestObserver {
    private static final int APIS = ApiKeys.values().length;
    private static final int FETCH_CONSUMER = APIS;
    private static final int FETCH_FOLLOWER = APIS + 1;
    private static final int VERIFICATION = APIS + 2;

    private final Metrics metrics;
    /**
     * The metrics by the ordinal of the API, then those of the special kinds. Created with the first request, because most APIs are rarely
     * used.
     */
    private final ApiMetrics[] kinds = new ApiMetrics[APIS + 3];

    public RequestMetrics(Metrics metrics) {
        this.metrics = metrics;
    }

    /** Registers the values of all APIs, as Apache does, for readers that expect them before the first request. */
    public void registerAll() {
        ApiKeys.zkBrokerApis().forEach(api -> kind(api.ordinal()));
        for (int special = APIS; special < kinds.length; special++) {
            kind(special);
        }
    }

    @Override
    public void onEnd(ObservedRequest request) {
        ApiMetrics api = kind(request.context().apiKey().ordinal());
        if (request.response() != null) {
            request.response().errorCodes(request.context().apiVersion(), api);
        }
        ApiMessage message = request.request();
        if (message instanceof AddPartitionsToTxnRequestData verification && isVerification(verification)) {
            kind(VERIFICATION).record(request);
            return;
        }
        if (message instanceof FetchRequestData fetch) {
            kind(isFromFollower(fetch) ? FETCH_FOLLOWER : FETCH_CONSUMER).record(request);
        }
        api.record(request);
    }

    private static boolean isVerification(AddPartitionsToTxnRequestData request) {
        return !request.transactions().isEmpty()
                && request.transactions().stream().allMatch(AddPartitionsToTxnTransaction::verifyOnly);
    }

    private static boolean isFromFollower(FetchRequestData request) {
        return request.replicaId() >= 0 || request.replicaState().replicaId() >= 0;
    }

    private ApiMetrics kind(int index) {
        ApiMetrics known = kinds[index];
        return known == null ? create(index) : known;
    }

    /** Creates the metrics of one kind. Two threads may do this at the same time. Both get the same values from the registry. */
    private ApiMetrics create(int index) {
        ApiMetrics created;
        if (index == FETCH_CONSUMER) {
            created = new ApiMetrics(metrics, ApiKeys.FETCH, "FetchConsumer");
        } else if (index == FETCH_FOLLOWER) {
            created = new ApiMetrics(metrics, ApiKeys.FETCH, "FetchFollower");
        } else if (index == VERIFICATION) {
            created = new ApiMetrics(metrics, ApiKeys.ADD_PARTITIONS_TO_TXN, "AddPartitionsToTxnVerification");
        } else {
            ApiKeys api = ApiKeys.values()[index];
            created = new ApiMetrics(metrics, api, api.name);
        }
        kinds[index] = created;
        return created;
    }
}
