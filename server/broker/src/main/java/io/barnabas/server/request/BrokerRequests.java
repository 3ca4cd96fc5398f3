package io.barnabas.server.request;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.handler.RequestContext;

/** Distinguishes requests between brokers from those of clients. */
public final class BrokerRequests {
    /** The first version of AddPartitionsToTxn with which brokers verify transactions for others (KIP-890). */
    private static final short FIRST_VERSION_OF_VERIFICATION = 4;

    private BrokerRequests() {}

    /** Whether a broker has sent the request. A replica id proves nothing without the permission ClusterAction. */
    public static boolean isFromBroker(RequestContext context, ApiMessage request) {
        return claims(context, request)
                && context.isAllowed(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** Whether only a broker should send such a request. */
    public static boolean claims(RequestContext context, ApiMessage request) {
        ApiKeys api = context.apiKey();
        short version = context.apiVersion();
        if (request instanceof FetchRequestData fetch) {
            return fetch.replicaId() >= 0 || fetch.replicaState().replicaId() >= 0;
        }
        if (request instanceof OffsetForLeaderEpochRequestData epochs) {
            return epochs.replicaId() >= 0;
        }
        return api.clusterAction || api == ApiKeys.ADD_PARTITIONS_TO_TXN && version >= FIRST_VERSION_OF_VERIFICATION;
    }
}
