package io.barnabas.coordination;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Carries requests through the store to brokers that this one cannot connect to. Thread-safe. */
public interface BrokerRelay {
    /** Handles one relayed request. It must not block. */
    @FunctionalInterface
    interface Handler {
        /** Returns the response. After a failure, the caller's call fails too. */
        CompletableFuture<byte[]> handle(byte[] request);
    }

    /** Whether the link to that broker is cut, or an earlier request to it is still in the store. */
    boolean isNeeded(int brokerId);

    /**
     * Sends a request. The caller must limit its wait, by completing the result.
     *
     * @param request called on another thread
     * @return the response. After a failure, the request may have been handled
     */
    CompletableFuture<byte[]> call(int brokerId, Supplier<byte[]> request);

    /**
     * Sets the receiver of other brokers' requests. Call before the failure detection starts.
     *
     * @param acceptor called for each request. Its result gets the request only if the sender has still {@link #isNeeded needed} the
     *     relay afterwards. So a request that arrives late can be told from those that were sent directly since
     */
    void setAcceptor(Supplier<Handler> acceptor);
}
