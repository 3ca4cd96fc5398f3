package io.barnabas.common.record.compression;

/** Thrown when the native library of a codec cannot be loaded. It says nothing about the records. */
public final class CodecUnavailableException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    CodecUnavailableException(String message, Error cause) {
        super(message, cause);
    }
}
