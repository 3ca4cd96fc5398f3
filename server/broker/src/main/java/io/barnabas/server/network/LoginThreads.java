package io.barnabas.server.network;

import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.MeasuredPool;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Threads for logins, so that many of them do not delay the requests of others. They end when they have nothing to do.
 * Beyond their queues, logins fail.
 */
final class LoginThreads implements AutoCloseable {
    private static final int MAX_WAITING = 10_000;
    private static final int BLOCKING_THREADS = 4;
    private static final long IDLE_S = 10;

    private final MeasuredPool handshakes;
    private final ThreadPoolExecutor blocking = DaemonThreads.pool("sasl-login", BLOCKING_THREADS, MAX_WAITING, IDLE_S);

    LoginThreads(int handshakeThreads) {
        handshakes = DaemonThreads.pool("tls-handshake", handshakeThreads, MAX_WAITING, IDLE_S);
    }

    /** The executor for the cryptography of TLS handshakes. */
    MeasuredPool handshakes() {
        return handshakes;
    }

    /** The executor for steps of a login that wait for other servers or compute for milliseconds. */
    Executor blocking() {
        return blocking;
    }

    @Override
    public void close() {
        handshakes.shutdownNow();
        blocking.shutdownNow();
    }
}
