package io.barnabas.tools.transactions;

import io.barnabas.tools.TerseException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Waits for the cluster's answers. */
final class Responses {
    private Responses() {}

    /**
     * Returns the result of a request.
     *
     * @param failed the message if the response is a failure
     */
    static <T> T of(CompletableFuture<T> answer, String failed) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw failure(failed, e.getCause());
        }
    }

    /** An error in the words of Apache's command. */
    static TerseException failure(String message, Throwable cause) {
        String text = message + ": " + cause.getMessage() + ". Enable debug logging for additional detail.";
        return new TerseException(text, null, cause);
    }
}
