package io.barnabas.feature.share.delivery;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.logging.LogText;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.rules.modern.ShareKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts failures to the few errors that share consumers know for a partition. Java's consumer fails on any other. */
final class StoreErrors {
    private static final Logger LOG = LoggerFactory.getLogger(StoreErrors.class);

    private StoreErrors() {}

    static Errors errorOf(Throwable failure) {
        return Futures.cause(failure) instanceof ApiException known ? known.error() : Errors.UNKNOWN_SERVER_ERROR;
    }

    /** Whether the same write may succeed later. */
    static boolean isTemporary(Throwable failure) {
        Errors error = errorOf(failure);
        return error.retriable() && error != Errors.FENCED_LEADER_EPOCH && error != Errors.FENCED_STATE_EPOCH;
    }

    /** Converts a failure to the error for the client. With NOT_LEADER_OR_FOLLOWER, a client looks for the leader and retries. */
    static ApiException forClient(ShareKey key, Throwable failure) {
        Errors error = errorOf(failure);
        String message = Futures.cause(failure).getMessage();
        if (error.retriable() || error == Errors.FENCED_STATE_EPOCH) {
            return new ApiException(Errors.NOT_LEADER_OR_FOLLOWER, message);
        }
        if (error == Errors.GROUP_ID_NOT_FOUND) {
            return new ApiException(
                    Errors.UNKNOWN_SERVER_ERROR, "The partition has not been assigned in this share group.");
        }
        LOG.error(
                "Could not use the state of share partition {}. The next fetch reads it again",
                LogText.escape(key.toString()),
                failure);
        return new ApiException(Errors.UNKNOWN_SERVER_ERROR);
    }
}
