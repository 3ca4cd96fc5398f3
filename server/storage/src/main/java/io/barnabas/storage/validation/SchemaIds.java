package io.barnabas.storage.validation;

import java.util.concurrent.CompletableFuture;

/** Tells which schema ids exist in a schema registry. Thread-safe. */
public interface SchemaIds {
    /** The result of a question. */
    enum Answer {
        EXISTS,
        UNKNOWN,
        /** The registry did not answer, or with an error. */
        NONE
    }

    /** For brokers without a schema registry. */
    SchemaIds UNAVAILABLE = new SchemaIds() {
        @Override
        public boolean isKnown(SchemaId id) {
            return false;
        }

        @Override
        public CompletableFuture<Answer> ask(SchemaId id) {
            return CompletableFuture.completedFuture(Answer.NONE);
        }
    };

    /** Whether the id is known to exist, without a question to the registry. */
    boolean isKnown(SchemaId id);

    /**
     * Asks the registry. Never blocks.
     *
     * @return completes within some seconds, on any thread; never fails
     */
    CompletableFuture<Answer> ask(SchemaId id);
}
