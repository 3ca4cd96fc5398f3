package io.barnabas.coordination.store;

import io.barnabas.common.NewerFormatException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Skips znodes with invalid data, and logs each once. The cluster continues without them until an operator repairs them. */
public final class Unreadable {
    private static final int MAX_REMEMBERED = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.KafkaController");

    /**
     * The nodes that were logged already, because every change of a neighbour leads to another read of the same nodes.
     */
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private Unreadable() {}

    /** Returns the parsed data. If it is invalid or of a newer release, logs an error and returns empty. */
    public static <T> Optional<T> skip(Supplier<T> decode) {
        try {
            return skipUnlessNewer(decode);
        } catch (NewerFormatException e) {
            return Optional.empty();
        }
    }

    /** Like {@link #skip(Supplier)}, but returns a cautious substitute for the data of a newer release. */
    public static <T> Optional<T> skip(Supplier<T> decode, Supplier<T> ifNewer) {
        try {
            return skipUnlessNewer(decode);
        } catch (NewerFormatException e) {
            return Optional.of(ifNewer.get());
        }
    }

    /**
     * Like {@link #skip(Supplier)}, for a caller that would overwrite the znode, or must not act without it.
     *
     * @throws NewerFormatException if a newer release has written the znode
     */
    public static <T> Optional<T> skipUnlessNewer(Supplier<T> decode) {
        try {
            return Optional.of(decode.get());
        } catch (NewerFormatException e) {
            logOnce("Cannot read a znode: {}", e);
            throw e;
        } catch (IllegalArgumentException e) {
            logOnce("Ignoring a znode with invalid data: {}", e);
            return Optional.empty();
        }
    }

    private static void logOnce(String format, IllegalArgumentException e) {
        if (LOGGED.size() < MAX_REMEMBERED && LOGGED.add(e.getMessage())) {
            LOG.error(format, e.getMessage());
        }
    }
}
