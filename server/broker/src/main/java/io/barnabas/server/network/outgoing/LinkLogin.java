package io.barnabas.server.network.outgoing;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.sasl.SaslClientAuthenticator;
import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * Logs a connection in to another broker. Steps that can wait for other servers run on a thread for blocking work. Everything
 * else happens on the link's event loop.
 */
final class LinkLogin {
    /** Receives the result on the event loop. */
    interface Listener {
        /**
         * Reports a successful login.
         *
         * @param lifetimeMs how long the login is valid, 0 for ever
         */
        void onLoggedIn(long lifetimeMs);

        void onRefused(@Nullable String reason);
    }

    private final SaslLogin login;
    private final LinkConnection connection;
    /** The executors on which requests are computed, and on which they are sent. */
    private final Executor computing;

    private final Executor sending;
    private final long deadlineNs;
    private final Listener listener;

    @SuppressWarnings("NullAway.Init") // Set by the first step, because creating it may block.
    private SaslClientAuthenticator authenticator;

    /** @param deadlineNs when an unanswered request counts as lost */
    LinkLogin(
            SaslLogin login,
            LinkConnection connection,
            Executor eventLoop,
            Executor blocking,
            long deadlineNs,
            Listener listener) {
        this.login = login;
        this.connection = connection;
        this.computing = blocking;
        this.sending = login.canBlock() ? eventLoop : Runnable::run;
        this.deadlineNs = deadlineNs;
        this.listener = listener;
    }

    /**
     * Starts the login with the SASL handshake.
     *
     * @param host the name of the other broker, as it is advertised
     */
    void start(String host) {
        step(() -> {
            authenticator = new SaslClientAuthenticator(login.newClient(host));
            return authenticator.handshake();
        });
    }

    /** Computes the next request, which is null after the last one. */
    private interface Step {
        @Nullable
        ApiMessage next() throws SaslException;
    }

    private void step(Step step) {
        try {
            login.compute(() -> compute(step), computing)
                    .whenCompleteAsync(
                            (request, failure) -> {
                                if (failure != null) {
                                    listener.onRefused(Futures.cause(failure).getMessage());
                                } else if (request == null) {
                                    listener.onLoggedIn(authenticator.sessionLifetimeMs());
                                } else {
                                    send(request);
                                }
                            },
                            sending);
        } catch (RejectedExecutionException e) {
            listener.onRefused("too many logins wait");
        }
    }

    private @Nullable ApiMessage compute(Step step) {
        // A link that has timed out connects again. Its old steps would otherwise pile up behind a silent server.
        if (!connection.isSocketOpen()) {
            throw new ApiException(Errors.NETWORK_EXCEPTION, "the connection was closed");
        }
        try {
            return step.next();
        } catch (SaslException e) {
            throw new ApiException(Errors.SASL_AUTHENTICATION_FAILED, e.getMessage(), e);
        }
    }

    private void send(ApiMessage request) {
        // SaslHandshake and SaslAuthenticate have the same version here.
        short version = SaslClientAuthenticator.AUTHENTICATE_VERSION;
        connection.sendNow(new PendingRequest(request, version, deadlineNs, new ResponseHandler() {
            @Override
            public void onResponse(ApiMessage response, Runnable release) {
                release.run();
                step(() -> authenticator.next(response));
            }

            @Override
            public void onFailure(LinkException failure) {
                listener.onRefused(failure.getMessage());
            }
        }));
    }
}
