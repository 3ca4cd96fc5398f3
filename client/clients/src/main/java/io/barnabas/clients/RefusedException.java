package io.barnabas.clients;

import io.barnabas.common.protocol.ApiException;
import java.io.IOException;

/** The peer refused the login, or one side rejected the other's certificate. */
final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final ApiException failure;

    RefusedException(ApiException failure) {
        super(failure.getMessage(), failure);
        this.failure = failure;
    }

    /** The exception with which requests fail. */
    ApiException failure() {
        return failure;
    }
}
