package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The protocols (assignors) of a member in its order of preference, each with the member's metadata. */
record MemberProtocols(List<Protocol> all) {
    /** The heap of a protocol and of its votes, without name and metadata. */
    private static final long PROTOCOL_BYTES = 150;

    /** The heap of a topic that the group has read, without its name. A subscription needs only two bytes for it. */
    static final long TOPIC_BYTES = 80;

    record Protocol(String name, byte[] metadata) {}

    MemberProtocols {
        all = List.copyOf(all);
    }

    static MemberProtocols of(List<JoinGroupRequestProtocol> requested) {
        List<Protocol> all = new ArrayList<>(requested.size());
        for (JoinGroupRequestProtocol protocol : requested) {
            all.add(new Protocol(protocol.name(), protocol.metadata()));
        }
        return new MemberProtocols(all);
    }

    static MemberProtocols only(String name, byte[] metadata) {
        return new MemberProtocols(List.of(new Protocol(name, metadata)));
    }

    /** Returns the member's metadata for a protocol that it supports. */
    byte[] metadata(@Nullable String name) {
        for (Protocol protocol : all) {
            if (protocol.name.equals(name)) {
                return protocol.metadata;
            }
        }
        throw new IllegalArgumentException("The member does not support " + name);
    }

    /** The first of the candidates that the member names. */
    String vote(Set<String> candidates) {
        for (Protocol protocol : all) {
            if (candidates.contains(protocol.name)) {
                return protocol.name;
            }
        }
        throw new IllegalArgumentException("The member supports none of " + candidates);
    }

    /** Whether both have the same protocols and metadata in the same order. */
    boolean matches(MemberProtocols other) {
        if (all.size() != other.all.size()) {
            return false;
        }
        for (int i = 0; i < all.size(); i++) {
            Protocol mine = all.get(i);
            Protocol theirs = other.all.get(i);
            if (!mine.name.equals(theirs.name) || !Arrays.equals(mine.metadata, theirs.metadata)) {
                return false;
            }
        }
        return true;
    }

    /** The estimated heap, with the topics that the group will read from one of the protocols. */
    long bytes() {
        long bytes = 0;
        long ofTopics = 0;
        for (Protocol protocol : all) {
            bytes += PROTOCOL_BYTES + 2L * protocol.name.length() + protocol.metadata.length;
            ofTopics = Math.max(ofTopics, bytesOfTopics(protocol.metadata));
        }
        return bytes + ofTopics;
    }

    /** The heap that the topics of a subscription will take once they are read, without their names. */
    private static long bytesOfTopics(byte[] subscription) {
        int count = subscription.length < Short.BYTES + Integer.BYTES
                ? 0
                : ByteBuffer.wrap(subscription).getInt(Short.BYTES);
        // Other protocols have other data here.
        return count < 0 || count > subscription.length / Short.BYTES ? 0 : TOPIC_BYTES * count;
    }

    /** The total size of the metadata in bytes. */
    long metadataBytes() {
        long bytes = 0;
        for (Protocol protocol : all) {
            bytes += protocol.metadata.length;
        }
        return bytes;
    }
}
