package io.barnabas.server.link;

import io.barnabas.coordination.LinkFailure;
import io.barnabas.metadata.EndPoint;
import java.util.List;

/** Opens links to brokers. */
@FunctionalInterface
public interface BrokerLinks {
    /**
     * Returns a link that is not connected yet.
     *
     * @param brokerId the broker that is expected at this address
     * @param endPoint the broker's listener for brokers
     * @param clientId how this broker names itself in the requests' headers, e.g. {@code broker-1-fetcher-0}
     */
    BrokerLink open(int brokerId, EndPoint endPoint, String clientId);

    /** As {@link #open}, for a link whose loop appends to logs. A disk that hangs can block that loop, but not those of other links. */
    default BrokerLink openForFetcher(int brokerId, EndPoint endPoint, String clientId) {
        return open(brokerId, endPoint, clientId);
    }

    /** The other brokers to which all attempts to connect have failed for some seconds, once for each listener. */
    default List<LinkFailure> failures() {
        return List.of();
    }
}
