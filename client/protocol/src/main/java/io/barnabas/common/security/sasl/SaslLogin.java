package io.barnabas.common.security.sasl;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** The credentials with which a client logs in to brokers. All its connections use them. Thread-safe. */
public interface SaslLogin {
    /**
     * Whether {@link #newClient} and the client it returns can wait for other servers, such as a Kerberos server. They
     * must not run on an event loop then.
     */
    default boolean canBlock() {
        return false;
    }

    /** Runs a step that uses {@link #newClient} or its client for an event loop: on the executor if it can block. */
    default <T> CompletableFuture<T> compute(Supplier<T> step, Executor blocking) {
        return CompletableFuture.supplyAsync(step, canBlock() ? blocking : Runnable::run);
    }

    /**
     * The client's side of a new login.
     *
     * @param serverHost the name to which the client connects
     * @throws SaslException if there are no valid credentials. Here and from the client, a {@link LoginUnavailableException} means that a
     *     later attempt can succeed
     */
    SaslClient newClient(String serverHost) throws SaslException;

    /** Gets expiring credentials now, in the background, so that the first login need not wait for them. */
    default void startRenewal() {}

    /** Stops renewing the credentials. */
    default void stopRenewal() {}
}
