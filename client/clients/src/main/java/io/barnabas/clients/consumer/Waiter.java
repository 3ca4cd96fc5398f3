package io.barnabas.clients.consumer;

import io.barnabas.clients.ClusterMetadata;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.TopicMetadata;
import io.barnabas.clients.errors.InterruptException;
import io.barnabas.clients.errors.InvalidTopicException;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.clients.errors.TopicAuthorizationException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/**
 * Waits for responses inside a call and keeps the group membership alive meanwhile. Wakeups, interrupts and fatal errors end the
 * wait early.
 */
final class Waiter {
    /** Caps an unlimited wait, so that its deadline does not overflow. */
    private static final long LONGEST_MS = Long.MAX_VALUE / 4;

    /** A condition that is checked after each round of the network. */
    @FunctionalInterface
    interface Condition {
        boolean isMet();
    }

    private final NetworkClient client;
    private final Metadata metadata;
    private final long roundMs;
    private ConsumerCoordinator coordinator;
    private ClusterMetadata checked;
    private RuntimeException badTopics;
    private volatile boolean wakeup;

    /**
     * @param roundMs how long one round lasts when nothing happens
     */
    Waiter(NetworkClient client, Metadata metadata, long roundMs) {
        this.client = client;
        this.metadata = metadata;
        this.roundMs = Math.max(1, roundMs);
    }

    /** Sends this member's heartbeats during all later waits. */
    void keepAlive(ConsumerCoordinator member) {
        coordinator = member;
    }

    static long millis(Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("Timeout must not be negative");
        }
        try {
            return Math.min(timeout.toMillis(), LONGEST_MS);
        } catch (ArithmeticException e) {
            return LONGEST_MS;
        }
    }

    long deadlineMs(long timeoutMs) {
        return client.nowMs() + Math.min(timeoutMs, LONGEST_MS);
    }

    long roundMs() {
        return roundMs;
    }

    /** Ends the current or the next wait. Any thread may call it. */
    void wakeup() {
        wakeup = true;
        client.wakeup();
    }

    /**
     * Throws after a wakeup or an interrupt, and for an unreachable cluster, a refused login or an unreadable topic. A refused
     * login is thrown once. The next call tries again.
     */
    void throwIfWaitMustEnd() {
        if (wakeup) {
            wakeup = false;
            throw new WakeupException();
        }
        if (Thread.interrupted()) {
            throw new InterruptException("Interrupted while waiting for a broker");
        }
        metadata.throwIfFatal();
        ApiException refusal = client.takeRefusal();
        if (refusal != null) {
            throw refusal;
        }
        ClusterMetadata cluster = metadata.cluster();
        if (cluster != checked) {
            checked = cluster;
            badTopics = badTopics(cluster);
        }
        if (badTopics != null) {
            // Thrown once per metadata response, so that the errors stop when the topics are no longer needed.
            RuntimeException thrown = badTopics;
            badTopics = null;
            throw thrown;
        }
    }

    private static RuntimeException badTopics(ClusterMetadata cluster) {
        Set<String> invalid = new TreeSet<>();
        Set<String> unauthorized = new TreeSet<>();
        for (TopicMetadata topic : cluster.topics().values()) {
            if (topic.error() == Errors.INVALID_TOPIC_EXCEPTION) {
                invalid.add(topic.name());
            } else if (topic.error() == Errors.TOPIC_AUTHORIZATION_FAILED) {
                unauthorized.add(topic.name());
            }
        }
        if (!invalid.isEmpty()) {
            return new InvalidTopicException("Invalid topics: " + invalid);
        }
        return unauthorized.isEmpty() ? null : new TopicAuthorizationException(unauthorized);
    }

    /**
     * Waits until the condition is met.
     *
     * @param what completes the message "Timeout of 5ms expired before "
     * @throws TimeoutException if the time is up
     */
    void await(String what, long timeoutMs, Condition condition) {
        long deadlineMs = deadlineMs(timeoutMs);
        while (true) {
            if (condition.isMet()) {
                return;
            }
            throwIfWaitMustEnd();
            long leftMs = deadlineMs - client.nowMs();
            if (leftMs <= 0) {
                throw new TimeoutException("Timeout of " + timeoutMs + "ms expired before " + what);
            }
            round(leftMs);
        }
    }

    /** Waits like {@link #await}, but only the condition or the deadline ends the wait. Returns whether the condition was met. */
    boolean awaitQuietly(long deadlineMs, Condition condition) {
        while (!condition.isMet()) {
            long leftMs = deadlineMs - client.nowMs();
            if (leftMs <= 0
                    || metadata.fatal() != null
                    || client.takeRefusal() != null
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
            round(leftMs);
        }
        return true;
    }

    private void round(long leftMs) {
        if (coordinator != null) {
            coordinator.tick();
        }
        client.poll(Math.min(roundMs, leftMs));
    }
}
