package io.barnabas.clients.consumer;

/** An asynchronous commit failed for a temporary reason. A later commit includes its progress. */
public final class RetriableCommitFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RetriableCommitFailedException(Throwable cause) {
        super(
                "Offset commit failed with a retriable exception. The next successful commit makes up for it.",
                cause,
                false,
                false);
    }
}
