package io.barnabas.server.link;

import java.util.concurrent.atomic.AtomicLong;

/** The order in which connections are accepted. Only the order matters, so the brokers of a JVM share it. */
public final class ConnectionNumbers {
    private static final AtomicLong ACCEPTED = new AtomicLong();

    private ConnectionNumbers() {}

    public static long next() {
        return ACCEPTED.incrementAndGet();
    }
}
