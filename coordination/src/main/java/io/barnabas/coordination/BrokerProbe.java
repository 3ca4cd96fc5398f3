package io.barnabas.coordination;

import io.barnabas.metadata.EndPoint;
import java.util.concurrent.CompletableFuture;

/** Checks whether a process listens at a broker's address. */
@FunctionalInterface
public interface BrokerProbe {
    /** The unanswered TCP keepalives, one a second, that end an idle connection. It outlasts a cut of five seconds. */
    int KEEPALIVES = 6;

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

    /** Receives the fate of an idle connection, on any thread. */
    @FunctionalInterface
    interface Holder {
        /** The number of earlier attempts that got no connection. It selects one of the host's addresses. */
        default int failedAttempts() {
            return 0;
        }

        default void onConnected() {}

        /**
         * Called once when the connection ends or cannot be made, but not when it is closed from here.
         *
         * @param timedOut whether it was open, and the other host has not answered the {@link #KEEPALIVES}
         */
        void onEnd(String reason, boolean timedOut);
    }

    /** Keeps an idle connection open, so that its end is noticed at once. The caller limits the time for connecting. */
    default Held hold(EndPoint endPoint, Holder holder) {
        holder.onConnected();
        return () -> {};
    }
}
