package io.barnabas.feature.group.rules.classic;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The topics of a group's members. Members send their subscriptions to the leader as bytes, which the coordinator can
 * read only in a group of consumers. If it cannot read them, the topics are unknown. (Kafka 3.9 never completes the
 * rebalance of such a group.)
 *
 * @param known whether the subscriptions are readable
 * @param topics all members' together
 */
record SubscribedTopics(boolean known, Set<String> topics) {
    /** The protocol type of groups whose members are Kafka's consumers. */
    static final String CONSUMER = "consumer";

    static final SubscribedTopics UNKNOWN = new SubscribedTopics(false, Set.of());

    /**
     * Reads the members' subscriptions.
     *
     * @param protocolName the one selected, null in a group without members
     */
    static SubscribedTopics of(
            @Nullable String protocolType, @Nullable String protocolName, Collection<ClassicGroupMember> members) {
        if (!CONSUMER.equals(protocolType) || !members.isEmpty() && protocolName == null) {
            return UNKNOWN;
        }
        Set<String> topics = new HashSet<>();
        for (ClassicGroupMember member : members) {
            if (!read(member.protocols().metadata(protocolName), topics)) {
                return UNKNOWN;
            }
        }
        return new SubscribedTopics(true, topics);
    }

    /** The estimated heap. */
    long bytes() {
        return topics.stream()
                .mapToLong(topic -> MemberProtocols.TOPIC_BYTES + topic.length())
                .sum();
    }

    /** Whether a member may be subscribed to the topic, which is always so if the topics are unknown. */
    boolean mayContain(String topic) {
        return !known || topics.contains(topic);
    }

    /**
     * Reads version 0 of the consumer protocol's Subscription: int16 version, array of strings, nullable bytes. Later
     * versions only add fields at the end.
     */
    private static boolean read(byte[] subscription, Set<String> topics) {
        ByteBuffer in = ByteBuffer.wrap(subscription);
        if (in.remaining() < Short.BYTES + Integer.BYTES || in.getShort() < 0) {
            return false;
        }
        int count = in.getInt();
        if (count < 0 || count > in.remaining() / Short.BYTES) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            if (in.remaining() < Short.BYTES) {
                return false;
            }
            int length = in.getShort();
            if (length < 0 || length > in.remaining()) {
                return false;
            }
            topics.add(new String(subscription, in.position(), length, StandardCharsets.UTF_8));
            in.position(in.position() + length);
        }
        return in.remaining() >= Integer.BYTES && in.getInt() <= in.remaining();
    }
}
