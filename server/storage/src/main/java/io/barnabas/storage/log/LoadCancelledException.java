package io.barnabas.storage.log;

import java.io.IOException;

/** Thrown when the loading of a log is cancelled, because the broker stops or the partition is deleted. The disk is not at fault. */
public final class LoadCancelledException extends IOException {
    private static final long serialVersionUID = 1L;

    public LoadCancelledException(String message) {
        super(message);
    }
}
