package io.barnabas.tools.doctor.lag;

import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The state of a group and of all partitions of its topics at one time.
 *
 * @param atMs the time since the first sample
 * @param positions the partitions whose leader has answered
 * @param unseen the other partitions
 * @param throttles the members that a broker has just delayed because of a quota, by their id
 */
record Sample(
        long atMs,
        ConsumerGroupDescription group,
        SortedMap<TopicPartition, Position> positions,
        SortedMap<TopicPartition, Unseen> unseen,
        Map<String, Throttle> throttles) {

    enum Unseen {
        NO_LEADER,
        NO_ANSWER,
        FORBIDDEN
    }

    record Throttle(String user, String clientId, int delayMs) {}

    boolean isRebalancing() {
        return switch (group.state()) {
            case PREPARING_REBALANCE, COMPLETING_REBALANCE, ASSIGNING, RECONCILING -> true;
            default -> false;
        };
    }

    Set<String> memberIds() {
        return group.members().stream().map(MemberDescription::consumerId).collect(Collectors.toSet());
    }

    Map<TopicPartition, MemberDescription> owners() {
        Map<TopicPartition, MemberDescription> owners = new HashMap<>();
        group.members()
                .forEach(member -> member.assignment().topicPartitions().forEach(each -> owners.put(each, member)));
        return owners;
    }

    /** The sum of the lags that are known, or null if none is. */
    Long lag() {
        return positions.values().stream()
                .filter(Position::isLagKnown)
                .map(Position::lag)
                .reduce(Long::sum)
                .orElse(null);
    }
}
