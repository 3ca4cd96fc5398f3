package io.barnabas.storage.manager;

import io.barnabas.storage.encryption.KeyUnavailableException;
import java.io.IOException;

/** Thrown when a log cannot be served now, although neither it nor its disk is damaged. */
final class LoadPostponedException extends IOException {
    private static final long serialVersionUID = 1L;

    LoadPostponedException(KeyUnavailableException cause) {
        super(cause.getMessage(), cause);
    }
}
