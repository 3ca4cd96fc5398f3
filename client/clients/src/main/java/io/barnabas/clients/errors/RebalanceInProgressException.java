package io.barnabas.clients.errors;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;

/** The group is rebalancing. The operation is possible again after a call of poll() has completed the rebalance. */
public final class RebalanceInProgressException extends ApiException {
    private static final long serialVersionUID = 1L;

    public RebalanceInProgressException(String message) {
        super(Errors.REBALANCE_IN_PROGRESS, message);
    }
}
