package io.barnabas.coordination;

import io.barnabas.metadata.EndPoint;
import java.util.concurrent.CompletableFuture;

/** Checks whether a process listens at a broker's address. */
@FunctionalInterface
public interface BrokerProbe {
    /** The result of a check. */
    enum Finding {
        /**
         * A connection was accepted. This does not prove that the process runs: the kernel also accepts connections for
         * a paused process.
         */
        RESPONDS,
        /** The host refuses the connection: no process listens at the address. */
        REFUSED,
        /**
         * There was no answer in time, no route, or no such host. This proves nothing, because the network can be the
         * cause.
         */
        UNREACHABLE
    }

    /** Checks the address without blocking. The future completes within about two seconds, on any thread, and never exceptionally. */
    CompletableFuture<Finding> probe(EndPoint endPoint);

    /** A connection that is kept; closing it twice does nothing. */
    interface Held extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Keeps an idle connection open, so that its end is noticed at once. Not needed where the network reports broken
     * connections.
     *
     * @param onEnd called once, on any thread, when the connection ends or cannot be made; not when it is closed from here
     */
    default Held hold(EndPoint endPoint, Runnable onEnd) {
        return () -> {};
    }
}
