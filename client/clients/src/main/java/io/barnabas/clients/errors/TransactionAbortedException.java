package io.barnabas.clients.errors;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;

/** A record failed because its transaction was aborted. If it was written, it does not count. */
public final class TransactionAbortedException extends ApiException {
    private static final long serialVersionUID = 1L;

    public TransactionAbortedException() {
        super(Errors.UNKNOWN_SERVER_ERROR, "Failing batch since transaction was aborted");
    }
}
