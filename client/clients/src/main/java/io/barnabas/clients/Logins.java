package io.barnabas.clients;

import io.barnabas.common.Durations;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.sasl.LoginUnavailableException;
import io.barnabas.common.security.sasl.SaslClientAuthenticator;
import io.barnabas.common.security.sasl.SaslLogin;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import javax.security.sasl.SaslException;

/** Authenticates connections with SASL, and re-authenticates them before their sessions end (KIP-368). It runs on the client's thread. */
final class Logins implements AutoCloseable {
    /** Share of a session's life after which the client re-authenticates. Jitter spreads the clients. */
    private static final double RENEWAL_FACTOR = 0.85;

    private static final double RENEWAL_JITTER = 0.1;
    /** Apache's brokers refuse another login of a connection earlier than this. */
    private static final long MIN_PERIOD_MS = 1000;

    private static final long IDLE_THREAD_SECONDS = 1;
    /** Several, so that a login that waits for its service ticket does not hold up those to other brokers. */
    private static final int THREADS = 4;

    /** Carries out the results of a login's steps. */
    interface Connector {
        void send(Connection connection, ApiMessage request);

        void onLoggedIn(Connection connection);

        void onRefused(Connection connection, ApiException failure);

        /** The KDC or the OAuth provider cannot be reached, so that a later connection should try again. */
        void onUnavailable(Connection connection, String reason);
    }

    /**
     * The result of one step.
     *
     * @param request the next request; null after the last one
     * @param failure null if the step succeeded
     */
    private record Step(SaslClientAuthenticator authenticator, ApiMessage request, ApiException failure) {}

    /** The computation of a step. */
    private interface Work {
        Step run() throws SaslException;
    }

    private final SaslLogin login;
    private final Connector connector;
    private final LongSupplier clockMs;
    private final Runnable wakeup;
    private final Queue<Runnable> finished = new ConcurrentLinkedQueue<>();
    /** Runs steps that can wait for other servers. Null if there are none. */
    private final ExecutorService executor;

    /** @param wakeup ends the wait of the client's thread, which then calls {@link #runFinished} */
    Logins(SaslLogin login, Connector connector, LongSupplier clockMs, Runnable wakeup) {
        this.login = login;
        this.connector = connector;
        this.clockMs = clockMs;
        this.wakeup = wakeup;
        this.executor = login.canBlock()
                ? DaemonThreads.pool("kafka-sasl-login", THREADS, Integer.MAX_VALUE, IDLE_THREAD_SECONDS)
                : null;
    }

    /** Starts the first or another login of a connection. Requests wait until it ends. */
    void start(Connection connection, long deadlineMs) {
        connection.authenticating(deadlineMs);
        String host = connection.node().host();
        run(connection, () -> {
            SaslClientAuthenticator authenticator = new SaslClientAuthenticator(login.newClient(host));
            return new Step(authenticator, authenticator.handshake(), null);
        });
    }

    void onResponse(Connection connection, ApiMessage response) {
        SaslClientAuthenticator authenticator = connection.authenticator();
        run(connection, () -> new Step(authenticator, authenticator.next(response), null));
    }

    private void run(Connection connection, Work work) {
        if (executor == null) {
            finish(connection, outcome(work));
            return;
        }
        executor.execute(() -> {
            // A connection that has timed out is opened again. Its old steps would otherwise pile up behind a silent
            // server.
            if (connection.state() == Connection.State.CLOSED) {
                return;
            }
            Step step = outcome(work);
            finished.add(() -> finish(connection, step));
            wakeup.run();
        });
    }

    private static Step outcome(Work work) {
        try {
            return work.run();
        } catch (ApiException e) {
            return new Step(null, null, e);
        } catch (SaslException e) {
            return new Step(null, null, new ApiException(Errors.SASL_AUTHENTICATION_FAILED, e.getMessage(), e));
        }
    }

    /** Continues logins whose steps have ended on the other thread. */
    void runFinished() {
        for (Runnable each = finished.poll(); each != null; each = finished.poll()) {
            each.run();
        }
    }

    private void finish(Connection connection, Step step) {
        if (step.failure() != null && step.failure().getCause() instanceof LoginUnavailableException) {
            // Also if the connection has timed out meanwhile, because this is the reason.
            connector.onUnavailable(connection, step.failure().getMessage());
        } else if (connection.state() == Connection.State.CLOSED) {
            return;
        } else if (step.failure() != null) {
            connector.onRefused(connection, step.failure());
        } else if (step.request() != null) {
            connection.authenticator(step.authenticator());
            connector.send(connection, step.request());
        } else {
            connection.ready(dueMs(step.authenticator().sessionLifetimeMs()));
            connector.onLoggedIn(connection);
        }
    }

    private long dueMs(long lifetimeMs) {
        if (lifetimeMs <= 0) {
            return Long.MAX_VALUE;
        }
        double share =
                RENEWAL_FACTOR + RENEWAL_JITTER * ThreadLocalRandom.current().nextDouble();
        return clockMs.getAsLong() + Math.max(MIN_PERIOD_MS, (long) (Durations.bounded(lifetimeMs) * share));
    }

    @Override
    public void close() {
        login.stopRenewal();
        if (executor != null) {
            executor.shutdownNow();
        }
    }
}
