package io.barnabas.clients.admin;

import java.util.Optional;

/**
 * A group that exists.
 *
 * @param groupId its name
 * @param protocol the protocol type, such as {@code consumer}, {@code share} or {@code connect}; empty if it only
 *     stores offsets and never had members
 * @param state empty if the broker is too old to send it (before 2.6)
 * @param type empty if the broker is too old to send it (before 3.8)
 */
public record ConsumerGroupListing(
        String groupId, String protocol, Optional<ConsumerGroupState> state, Optional<GroupType> type) {
    /** Whether it is a group of consumers, of either protocol, or only stores their offsets. */
    public boolean isConsumerGroup() {
        return protocol.isEmpty() || protocol.equals("consumer");
    }
}
