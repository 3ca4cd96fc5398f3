package io.barnabas.storage.log;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the volume of a log directory is full, the process lacks file descriptors, or a log waits for its key, for the repair
 * of a missing file, or for its stray directory. Nothing was appended, and the disk has not failed. Clients get KAFKA_STORAGE_ERROR and
 * retry. The broker must not treat it as a failure of the directory.
 */
public final class DiskFullException extends ApiException {
    private static final long serialVersionUID = 1L;

    DiskFullException(String message, @Nullable Throwable cause) {
        super(Errors.KAFKA_STORAGE_ERROR, message, cause);
    }
}
