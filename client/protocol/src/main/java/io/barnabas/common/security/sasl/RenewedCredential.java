package io.barnabas.common.security.sasl;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.DaemonThreads;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import javax.security.sasl.SaslException;
import org.slf4j.LoggerFactory;

/**
 * A Kerberos ticket or an OAuth token that a background thread renews before it expires. So a connection that logs in waits for the KDC or
 * the provider only if there is no valid credential at all. Thread-safe.
 *
 * <p>The thread begins with {@link #start} or the first login. Each credential has its own, so that a renewal that hangs delays no other one. After a failure,
 * the old credential stays in use, and the thread tries again until it is closed.
 *
 * @param <T> the ticket or the token
 */
public final class RenewedCredential<T> implements AutoCloseable {
    private static final Backoff RETRIES = new Backoff(1_000, 60_000);
    /** How long a login waits for a missing credential. */
    private static final long MAX_WAIT_S = 30;
    /** The longest sleep of the thread. It then reads the clock again, which may have jumped, for example while a laptop slept. */
    private static final long MAX_SLEEP_MS = 10_000;
    /** From this duration on, a successful renewal is reported, because one of several servers is probably silent. */
    private static final long SLOW_S = 10;

    private static final long WARNING_INTERVAL_MS = 60_000;

    /** A credential with the times at which it is due for renewal and expires, in milliseconds since 1970. */
    public record Issued<T>(T value, long renewalMs, long expiryMs) {}

    /** Obtains credentials. Only the renewing thread calls it, so its methods may block. */
    public interface Source<T> {
        /**
         * Returns a credential. It may be the same as before, if another process provides it and has not replaced it yet.
         *
         * @throws SaslException with a message for the operator, without secrets. A {@link LoginUnavailableException} lets clients retry
         */
        Issued<T> obtain() throws SaslException;

        /** Prepares a new credential for the next logins. They can already use it meanwhile. */
        default void onRenewed(T credential) {}
    }

    private final String name;
    private final String issuer;
    private final Source<T> source;
    private final Time time;

    @GuardedBy("this")
    private Thread thread;

    /** Null until the first success. */
    @GuardedBy("this")
    private Issued<T> current;

    /** Why the last attempt has failed; null if it has succeeded. */
    @GuardedBy("this")
    private SaslException failure;

    @GuardedBy("this")
    private long finishedAttempts;

    /** When the last attempt has ended. */
    @GuardedBy("this")
    private long finishedMs;

    @GuardedBy("this")
    private long nextAttemptMs = Long.MAX_VALUE;

    /** Whether a credential is wanted although no login has asked for one. */
    @GuardedBy("this")
    private boolean isWantedAhead;

    @GuardedBy("this")
    private boolean isClosed;

    // Only the renewing thread uses these two.
    private int failuresInARow;
    private long lastWarningMs;

    /**
     * @param name what the credential is, for messages, such as "Kerberos ticket"
     * @param issuer the server that it comes from, such as "KDC"
     */
    public RenewedCredential(String name, String issuer, Source<T> source, Time time) {
        this.name = name;
        this.issuer = issuer;
        this.source = source;
        this.time = time;
    }

    /** Gets the first credential ahead of the first login, and never gives up. It does not wait. */
    public synchronized void start() {
        isWantedAhead = true;
        if (current == null) {
            attemptNow();
        }
    }

    /**
     * Returns a valid credential at once. If there is none, it starts a renewal and waits for it, for 30 s at most.
     *
     * @throws SaslException the failure of that renewal, or a {@link LoginUnavailableException} if it has not ended in time
     */
    public synchronized T get() throws SaslException {
        long nowMs = time.milliseconds();
        if (current == null || nowMs >= current.expiryMs()) {
            if (isRefused() && nowMs >= finishedMs && nowMs - finishedMs < RETRIES.initialMs()) {
                // Otherwise each reconnect would send the wrong secret again, many times a second.
                throw failure;
            }
            return awaitAttempt();
        }
        if (nowMs >= nextAttemptMs) {
            notifyAll();
        }
        return current.value();
    }

    /** Whether the last attempt has failed for another reason than a server that could not be reached. */
    @GuardedBy("this")
    private boolean isRefused() {
        return failure != null && !(failure instanceof LoginUnavailableException);
    }

    @GuardedBy("this")
    private void attemptNow() {
        if (thread == null && !isClosed) {
            thread = DaemonThreads.named("credential-renewal").newThread(this::renewUntilClosed);
            thread.start();
        }
        nextAttemptMs = Long.MIN_VALUE;
        notifyAll();
    }

    /** Returns the result of the next attempt even if it seems to have expired, because the broker's clock decides that. */
    @GuardedBy("this")
    private T awaitAttempt() throws SaslException {
        attemptNow();
        long attempts = finishedAttempts;
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_WAIT_S);
        try {
            while (finishedAttempts == attempts) {
                long leftNs = endNs - System.nanoTime();
                if (isClosed) {
                    throw new LoginUnavailableException("The client is closed", null);
                } else if (leftNs <= 0) {
                    throw new LoginUnavailableException(
                            "No " + name + ": the " + issuer + " has not answered within " + MAX_WAIT_S + " s", null);
                }
                TimeUnit.NANOSECONDS.timedWait(this, leftNs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoginUnavailableException("The wait for the " + name + " was interrupted", e);
        }
        if (failure != null) {
            throw failure;
        }
        return current.value();
    }

    private void renewUntilClosed() {
        while (awaitDueTime()) {
            long beginNs = time.nanoseconds();
            Issued<T> issued = null;
            SaslException failed = null;
            try {
                issued = source.obtain();
            } catch (SaslException e) {
                failed = e;
            } catch (RuntimeException | Error e) {
                failed = new SaslException("No " + name + ": " + Failures.triage(e), e);
            }
            if (finish(issued, failed, TimeUnit.NANOSECONDS.toSeconds(time.nanoseconds() - beginNs))) {
                T renewed = issued.value();
                Failures.guarded(() -> source.onRenewed(renewed)).run();
            }
        }
    }

    /** Returns false when the credential is closed. */
    private synchronized boolean awaitDueTime() {
        try {
            for (long nowMs = time.milliseconds(); !isClosed && nowMs < nextAttemptMs; nowMs = time.milliseconds()) {
                wait(Math.min(nextAttemptMs - nowMs, MAX_SLEEP_MS));
            }
        } catch (InterruptedException e) {
            // Only close() interrupts this thread.
            return false;
        }
        return !isClosed;
    }

    /** Publishes the result of an attempt, and plans the next one. Returns whether it has replaced a credential by a fresh one. */
    private synchronized boolean finish(Issued<T> issued, SaslException failed, long seconds) {
        if (isClosed) {
            return false;
        }
        boolean hadOne = current != null;
        long nowMs = time.milliseconds();
        failure = failed;
        current = issued == null ? current : issued;
        finishedAttempts++;
        finishedMs = nowMs;
        notifyAll();
        if (issued != null && issued.renewalMs() > nowMs) {
            report(seconds);
            failuresInARow = 0;
            nextAttemptMs = issued.renewalMs();
            return hadOne;
        }
        failuresInARow++;
        long pauseMs = RETRIES.afterFailures(failuresInARow);
        String reason = failed == null ? "There is no newer one yet" : failed.getMessage();
        boolean hasNone = current == null || nowMs >= current.expiryMs();
        if (!isWantedAhead && (current == null || (hasNone && isRefused()))) {
            // The login that has asked reports the failure, and the next one asks again. Retrying a wrong password
            // could lock the account.
            nextAttemptMs = Long.MAX_VALUE;
        } else if (hasNone) {
            nextAttemptMs = nowMs + pauseMs;
            warn(nowMs, "There is no valid " + name, reason);
        } else {
            // The pauses shrink again towards the expiry, so that a server that returns just before it is still asked.
            nextAttemptMs = nowMs + Math.min(pauseMs, Math.max(RETRIES.initialMs(), (current.expiryMs() - nowMs) / 2));
            if (hadOne) {
                Instant expiry = Instant.ofEpochMilli(current.expiryMs());
                warn(
                        nowMs,
                        "Could not renew the " + name + ", which stays in use until it expires at " + expiry,
                        reason);
            }
        }
        return false;
    }

    private void warn(long nowMs, String problem, String reason) {
        if (nowMs - lastWarningMs >= WARNING_INTERVAL_MS) {
            lastWarningMs = nowMs;
            LoggerFactory.getLogger(RenewedCredential.class).warn("{}. Trying again. {}", problem, reason);
        }
    }

    /** Logs a success only if it is news. Commands start faster without the logging framework. */
    private void report(long seconds) {
        if (seconds >= SLOW_S) {
            LoggerFactory.getLogger(RenewedCredential.class)
                    .warn("Getting the {} took {} s. Check whether every {} answers", name, seconds, issuer);
        } else if (lastWarningMs != 0) {
            LoggerFactory.getLogger(RenewedCredential.class).info("The {} is renewed", name);
        }
        lastWarningMs = 0;
    }

    /** Ends the thread, and the waits of logins. */
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
        if (thread != null) {
            thread.interrupt();
        }
    }
}
