package io.barnabas.server.replica.reads;

import io.barnabas.storage.log.FetchIsolation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a Fetch request that apply to all its partitions.
 *
 * @param replicaId the follower's broker id, -1 for a consumer
 * @param replicaEpoch epoch of the follower's registration, -1 if the request does not contain it
 * @param maxWaitMs how long the answer may wait for {@code minBytes}, milliseconds
 * @param minBytes bytes of records worth answering for
 * @param maxBytes bytes of records to answer with at most; one batch may exceed it
 * @param isolation how far the fetcher may see
 * @param leaderOnly whether only the leader may answer (KIP-392)
 * @param client the consumer's rack and address; null for followers and old consumers
 */
public record FetchParams(
        int replicaId,
        long replicaEpoch,
        int maxWaitMs,
        int minBytes,
        int maxBytes,
        FetchIsolation isolation,
        boolean leaderOnly,
        @Nullable ClientMetadata client) {
    public boolean isFromFollower() {
        return replicaId >= 0;
    }

    /** Whether both get the same response for a partition without new records. */
    boolean readsLike(FetchParams other) {
        return replicaId == other.replicaId
                && replicaEpoch == other.replicaEpoch
                && isolation == other.isolation
                && leaderOnly == other.leaderOnly
                && Objects.equals(client, other.client);
    }
}
