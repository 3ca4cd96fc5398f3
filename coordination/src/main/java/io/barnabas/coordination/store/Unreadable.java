package io.barnabas.coordination.store;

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

    /** Returns the parsed data. If it is invalid, logs an error and returns empty. */
    public static <T> Optional<T> skip(Supplier<T> decode) {
        try {
            return Optional.of(decode.get());
        } catch (IllegalArgumentException e) {
            if (LOGGED.size() < MAX_REMEMBERED && LOGGED.add(e.getMessage())) {
                LOG.error("Ignoring a znode with invalid data: {}", e.getMessage());
            }
            return Optional.empty();
        }
    }
}
