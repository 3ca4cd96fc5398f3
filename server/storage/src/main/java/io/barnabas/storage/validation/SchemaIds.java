package io.barnabas.storage.validation;

import io.barnabas.common.record.SchemaId;
import java.util.concurrent.CompletableFuture;

/** Looks up which schema ids exist in a schema registry. Thread-safe. */
public interface SchemaIds {
    /** The result of a lookup. */
    enum Result {
        EXISTS,
        UNKNOWN,
        /** The registry did not respond, or responded with an error. */
        NONE
    }

    /** The implementation for brokers without a schema registry, whose lookups have no result. */
    SchemaIds UNAVAILABLE = new SchemaIds() {
        @Override
        public boolean isKnown(SchemaId id) {
            return false;
        }

        @Override
        public CompletableFuture<Result> query(SchemaId id) {
            return CompletableFuture.completedFuture(Result.NONE);
        }
    };

    /** Whether the id is known to exist, without a request to the registry. */
    boolean isKnown(SchemaId id);

    /**
     * Looks the id up in the registry. Never blocks.
     *
     * @return completes within some seconds, on any thread; never fails
     */
    CompletableFuture<Result> query(SchemaId id);
}
