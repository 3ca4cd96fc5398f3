package io.barnabas.server.link;

import io.barnabas.metadata.EndPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * One link to each broker that is needed, with the object that uses it. Any thread may call it.
 *
 * @param <T> the user of a link, such as a queue of requests
 */
public final class LinksByBroker<T> implements AutoCloseable {
    private record Open<T>(int broker, EndPoint endPoint, T user) {}

    private final BrokerLinks links;
    private final IntFunction<EndPoint> endPoints;
    private final String clientId;
    private final BiFunction<Integer, BrokerLink, T> newUser;
    private final Consumer<T> closeUser;
    private final Map<Integer, Open<T>> open = new TreeMap<>();
    private boolean closed;

    /**
     * @param endPoints the address of a broker's inter-broker listener, null if the broker is not known to be alive
     * @param newUser gets the broker's id and the new link
     * @param closeUser must close the link. It is called without a lock
     */
    public LinksByBroker(
            BrokerLinks links,
            IntFunction<EndPoint> endPoints,
            String clientId,
            BiFunction<Integer, BrokerLink, T> newUser,
            Consumer<T> closeUser) {
        this.links = links;
        this.endPoints = endPoints;
        this.clientId = clientId;
        this.newUser = newUser;
        this.closeUser = closeUser;
    }

    /** The user of the link to the broker's present address; null if it has none, or after {@link #close}. */
    public T get(int broker) {
        EndPoint endPoint = endPoints.apply(broker);
        Open<T> moved;
        T user;
        synchronized (this) {
            if (closed || endPoint == null) {
                return null;
            }
            Open<T> known = open.get(broker);
            if (known != null && known.endPoint().equals(endPoint)) {
                return known.user();
            }
            user = newUser.apply(broker, links.open(broker, endPoint, clientId));
            moved = open.put(broker, new Open<>(broker, endPoint, user));
        }
        if (moved != null) {
            closeUser.accept(moved.user());
        }
        return user;
    }

    /** Closes the links to brokers that have died or moved, so that their requests need not wait for a time-out. */
    public void closeOutdated() {
        closeIf(link -> !link.endPoint().equals(endPoints.apply(link.broker())));
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        closeIf(link -> true);
    }

    private void closeIf(Predicate<Open<T>> condition) {
        List<Open<T>> ended;
        synchronized (this) {
            ended = new ArrayList<>(open.values());
            ended.removeIf(condition.negate());
            ended.forEach(link -> open.remove(link.broker()));
        }
        ended.forEach(link -> closeUser.accept(link.user()));
    }
}
