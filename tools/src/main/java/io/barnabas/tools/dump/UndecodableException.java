package io.barnabas.tools.dump;

import io.barnabas.tools.ToolException;

/** The chosen decoder cannot read an intact record. The exception has the failure as Apache names it, and a hint. */
final class UndecodableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ToolException failure;

    UndecodableException(ToolException failure, String cure) {
        super(cure, failure);
        this.failure = failure;
    }

    ToolException failure() {
        return failure;
    }
}
