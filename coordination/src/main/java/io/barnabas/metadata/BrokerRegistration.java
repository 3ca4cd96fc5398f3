package io.barnabas.metadata;

import io.barnabas.common.Node;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A broker as it announces itself in {@code /brokers/ids/N}.
 *
 * @param id broker.id, 0 or more
 * @param endPoints advertised listeners, at least one
 * @param rack broker.rack
 * @param jmxPort port of the JMX agent, -1 for none
 * @param timestampMs wall-clock time of the registration, milliseconds since 1970
 * @param epoch broker epoch, the zxid that created the znode (KIP-380); {@link #NO_EPOCH} before it is registered
 */
public record BrokerRegistration(
        int id, List<EndPoint> endPoints, Optional<String> rack, int jmxPort, long timestampMs, long epoch) {
    public static final long NO_EPOCH = -1;

    public BrokerRegistration {
        endPoints = List.copyOf(endPoints);
        Objects.requireNonNull(rack, "rack");
    }

    /** The endpoint of that listener name, when this broker has it. */
    public Optional<EndPoint> endPoint(String listenerName) {
        for (EndPoint endPoint : endPoints) {
            if (endPoint.listenerName().equalsIgnoreCase(listenerName)) {
                return Optional.of(endPoint);
            }
        }
        return Optional.empty();
    }

    /** The address at which clients of that listener reach the broker, or null if it has no such listener. */
    public @Nullable Node node(String listenerName) {
        EndPoint endPoint = endPoint(listenerName).orElse(null);
        return endPoint == null ? null : new Node(id, endPoint.host(), endPoint.port(), rack.orElse(null));
    }

    public BrokerRegistration withEpoch(long newEpoch) {
        return new BrokerRegistration(id, endPoints, rack, jmxPort, timestampMs, newEpoch);
    }

    public BrokerRegistration withEndPoints(List<EndPoint> newEndPoints) {
        return new BrokerRegistration(id, newEndPoints, rack, jmxPort, timestampMs, epoch);
    }

    public BrokerRegistration withTimestampMs(long newTimestampMs) {
        return new BrokerRegistration(id, endPoints, rack, jmxPort, newTimestampMs, epoch);
    }
}
