package io.barnabas.server.network;

import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.levels.FeatureLevels;
import java.util.function.Supplier;

/**
 * Notices when the producer of a connection has missed a change of {@code transaction.version}. Clients read the levels only when they
 * connect, and one new connection is enough. So only those to a transaction coordinator are watched. Used on the event loop.
 */
final class LevelWatch {
    // The versions that Kafka 3.8 has added. A client that sends older ones cannot use the feature.
    private static final short FIRST_INIT_PRODUCER_ID = 5;
    private static final short FIRST_END_TXN = 4;

    private final Supplier<FeatureLevels> levels;
    /** The epoch that the client has seen at least. A client that never asks misses nothing. */
    private long knownEpoch = Long.MAX_VALUE;

    private boolean isTransactional;

    LevelWatch(Supplier<FeatureLevels> levels) {
        this.levels = levels;
    }

    /** Call before the request is handled. */
    void onRequest(ApiKeys api, short version, ApiMessage request) {
        if (api == ApiKeys.API_VERSIONS) {
            knownEpoch = levels.get().epoch();
        } else if (api == ApiKeys.END_TXN) {
            isTransactional |= version >= FIRST_END_TXN;
        } else if (request instanceof InitProducerIdRequestData init) {
            isTransactional |= version >= FIRST_INIT_PRODUCER_ID && init.transactionalId() != null;
        }
    }

    boolean needsReconnect() {
        return isTransactional && knownEpoch < levels.get().transactionsEpoch();
    }
}
