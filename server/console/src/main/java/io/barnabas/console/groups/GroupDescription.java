package io.barnabas.console.groups;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData;
import io.barnabas.common.message.DescribeGroupsResponseData;
import io.barnabas.common.message.ShareGroupDescribeResponseData;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The state and the members of a group of any type.
 *
 * @param type {@code classic}, {@code consumer} (KIP-848) or {@code share} (KIP-932)
 */
public record GroupDescription(String id, String type, String state, List<Member> members) {
    static final String CLASSIC = "classic";
    static final String CONSUMER = "consumer";
    static final String SHARE = "share";

    /**
     * A member. Its partitions are converted on demand, because a list of groups does not need them.
     *
     * @param id the id that the member keeps after a restart (static membership), otherwise the one from the
     *     coordinator
     * @param target the partitions that it will have after the rebalance; empty unless the type is {@code consumer}
     */
    public record Member(
            String id,
            String clientId,
            String host,
            Supplier<List<TopicPartition>> partitions,
            Supplier<List<TopicPartition>> target) {}

    public boolean exists() {
        return !state.equals("Dead");
    }

    public boolean isShareGroup() {
        return type.equals(SHARE);
    }

    /** The topics that are assigned to its members. */
    Stream<String> topics() {
        return members.stream()
                .flatMap(member -> member.partitions().get().stream())
                .map(TopicPartition::topic)
                .distinct();
    }

    /** Whether the user may see the members. As in ConsumerGroupDescribe and ShareGroupDescribe, one hidden topic hides all members. */
    public boolean showsMembers(Predicate<TopicPartition> visible) {
        return type.equals(CLASSIC)
                || members.stream()
                        .flatMap(member ->
                                Stream.concat(member.partitions().get().stream(), member.target().get().stream()))
                        .allMatch(visible);
    }

    static GroupDescription of(DescribeGroupsResponseData.DescribedGroup group) {
        List<Member> members = group.members().stream()
                .map(member -> new Member(
                        member.groupInstanceId() == null ? member.memberId() : member.groupInstanceId(),
                        member.clientId(),
                        member.clientHost(),
                        () -> MemberAssignment.read(member.memberAssignment()),
                        List::of))
                .toList();
        return new GroupDescription(group.groupId(), CLASSIC, group.groupState(), members);
    }

    static GroupDescription of(ConsumerGroupDescribeResponseData.DescribedGroup group) {
        List<Member> members = group.members().stream()
                .map(member -> new Member(
                        member.instanceId() == null ? member.memberId() : member.instanceId(),
                        member.clientId(),
                        member.clientHost(),
                        () -> partitions(member.assignment()),
                        () -> partitions(member.targetAssignment())))
                .toList();
        return new GroupDescription(group.groupId(), CONSUMER, group.groupState(), members);
    }

    static GroupDescription of(ShareGroupDescribeResponseData.DescribedGroup group) {
        List<Member> members = group.members().stream()
                .map(member -> new Member(
                        member.memberId(),
                        member.clientId(),
                        member.clientHost(),
                        () -> member.assignment().topicPartitions().stream()
                                .flatMap(topic -> partitions(topic.topicName(), topic.partitions()))
                                .toList(),
                        List::of))
                .toList();
        return new GroupDescription(group.groupId(), SHARE, group.groupState(), members);
    }

    private static List<TopicPartition> partitions(ConsumerGroupDescribeResponseData.Assignment assignment) {
        return assignment.topicPartitions().stream()
                .flatMap(topic -> partitions(topic.topicName(), topic.partitions()))
                .toList();
    }

    private static Stream<TopicPartition> partitions(String topic, List<Integer> indexes) {
        return indexes.stream().map(index -> new TopicPartition(topic, index));
    }
}
