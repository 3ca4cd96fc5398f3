package io.barnabas.server.fetch;

import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.reads.FetchPartition;
import io.barnabas.server.replica.reads.FetchSubscription;
import java.util.List;

/**
 * The relation of a Fetch request to a fetch session (KIP-227).
 *
 * @param kind what sort of request it is
 * @param error why it is refused as a whole, else NONE
 * @param session the session it belongs to; null unless incremental
 * @param subscription the partitions to read
 * @param wanted the partitions among them that are active when the request arrives, in order
 */
public record FetchContext(
        Kind kind, Errors error, FetchSession session, FetchSubscription subscription, List<FetchPartition> wanted) {
    /** The type of the request. */
    public enum Kind {
        /** A request without a session. The response contains all partitions. */
        SESSIONLESS,
        /** A request that names all its partitions and opens a session, if the cache has room. */
        FULL,
        /** Names only changed partitions. The response contains only partitions with changes. */
        INCREMENTAL,
        /** Refused as a whole. */
        ERROR
    }

    static FetchContext refused(Errors error) {
        return new FetchContext(Kind.ERROR, error, null, null, List.of());
    }

    /** A request that names all its partitions. */
    static FetchContext of(Kind kind, List<FetchPartition> wanted) {
        return new FetchContext(kind, Errors.NONE, null, new FetchSubscription(wanted), wanted);
    }
}
