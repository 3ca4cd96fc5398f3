package io.barnabas.feature.group.rules.modern;

import io.barnabas.feature.group.rules.common.GroupRequest;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's subscription, with the other metadata that it has sent.
 *
 * @param instanceId null for a dynamic member
 * @param topics the sorted topics, without duplicates
 * @param regex subscribes to further topics; empty if there is none
 * @param rebalanceTimeoutMs how long the member may take to give up a partition
 * @param assignor null if the member leaves the choice to the broker
 * @param classic null unless the member speaks the classic protocol
 */
public record Subscription(
        @Nullable String instanceId,
        Client client,
        List<String> topics,
        String regex,
        int rebalanceTimeoutMs,
        @Nullable String assignor,
        @Nullable Classic classic) {
    /** The subscription of a member that has sent nothing yet. */
    public static final Subscription NONE =
            new Subscription(null, new Client("", "", null), List.of(), "", -1, null, null);

    /**
     * The client of a member.
     *
     * @param host the client's address as Kafka shows it: {@code /127.0.0.1}
     */
    public record Client(String id, String host, @Nullable String rack) {
        /** The client after a heartbeat, in which the rack is null if it has not changed. */
        public Client update(GroupRequest from, @Nullable String newRack) {
            return new Client(from.clientId(), from.clientHost(), newRack == null ? rack : newRack);
        }
    }

    /**
     * The metadata that is needed to serve a classic member, and to make its group a classic one again.
     *
     * @param protocols one or more protocols, the preferred one first
     */
    public record Classic(int sessionTimeoutMs, List<Protocol> protocols) {}

    /** A client-side assignor, with the subscription in the consumer protocol's format. */
    public record Protocol(String name, ByteBuffer metadata) {
        /** Creates a protocol. It wraps the bytes in a buffer only so that they are compared by their content. */
        public static Protocol of(String name, byte[] metadata) {
            return new Protocol(name, ByteBuffer.wrap(metadata));
        }

        @SuppressWarnings("ByteBufferBackingArray") // It wraps a whole array.
        public byte[] bytes() {
            return metadata.array();
        }
    }

    /** Whether it may subscribe to more than the other one. */
    public boolean isLargerThan(Subscription other) {
        return (!topics.equals(other.topics) && topics.size() >= other.topics.size())
                || (!regex.equals(other.regex) && !regex.isEmpty());
    }

    /** The size of all that the client chooses, except the topics. */
    long textBytes() {
        long texts = Stream.of(instanceId, client.id, client.rack, regex)
                .mapToLong(text -> text == null ? 0 : text.length())
                .sum();
        return texts
                + (classic == null
                        ? 0
                        : classic.protocols.stream()
                                .mapToLong(each -> 100L + each.name.length() + each.metadata.remaining())
                                .sum());
    }

    /** Creates the subscription of a member of a share group. */
    public static Subscription ofShare(Client client, List<String> topics) {
        return new Subscription(null, client, topics, "", -1, null, null);
    }

    /** Returns names in the form that {@link #topics} has. */
    public static List<String> sorted(Collection<String> topics) {
        return List.copyOf(new TreeSet<>(topics));
    }
}
