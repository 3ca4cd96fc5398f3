package io.barnabas.storage.log.index;

/** An index file is corrupt. It must be rebuilt from its segment. */
public final class CorruptIndexException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CorruptIndexException(String message) {
        super(message);
    }
}
