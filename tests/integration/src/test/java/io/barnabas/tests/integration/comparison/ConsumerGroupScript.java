package io.barnabas.tests.integration.comparison;

import io.barnabas.common.Await;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupDescribeRequestData;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData.Member;
import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.message.HeartbeatResponseData;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.LeaveGroupResponseData;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tests.integration.Unordered;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Steps for consumer groups of KIP-848. The group has settled after each step. */
final class ConsumerGroupScript extends Script {
    private static final int MOST_MEMBERS = 3;
    /** The smallest topic has a partition for each member, the classic one included. */
    private static final int FEWEST_PARTITIONS = MOST_MEMBERS + 1;

    private static final List<String> TOPICS = List.of("topic-consumer-0", "topic-consumer-1", "topic-consumer-2");

    private final List<ConsumerMember> members = new ArrayList<>();
    private ClassicMember classic;
    /** A group has one expression, because Apache resolves a further one only after 10 seconds. */
    private String regex;
    /** Members name this assignor or none, because the winner of a tie is not defined. */
    private String assignor;

    private int groups;
    private int memberIds;

    ConsumerGroupScript(Side side, Choices choices) {
        super(side, choices);
    }

    @Override
    void step() {
        if (group == null || choices.percent(3)) {
            nextGroup();
            return;
        }
        switch (choices.between(0, 9)) {
            case 0, 1, 2, 3 -> change();
            case 4 -> invalidJoin();
            case 5 -> oddHeartbeat();
            case 6, 7 -> offsets();
            case 8 -> classicRequest();
            default -> administer();
        }
    }

    private void nextGroup() {
        if (group == null) {
            group = "group-consumer";
            TOPICS.forEach(topic -> createTopic(topic, FEWEST_PARTITIONS + TOPICS.indexOf(topic)));
            Await.until(
                    "consumer groups are switched on",
                    LIMIT,
                    () -> describe().errorCode() == Errors.GROUP_ID_NOT_FOUND.code());
        }
        members.clear();
        classic = null;
        group = "group-consumer-" + groups++;
        regex = choices.oneOf("topic-consumer-[01]", ".*consumer-2", "consumer-0|topic-consumer-1");
        assignor = choices.oneOf("uniform", "range");
        if (choices.percent(50)) {
            handOver();
        } else {
            summarize();
        }
    }

    private void change() {
        int kind = choices.between(0, 9);
        if (kind == 0) {
            joinOrLeaveAsClassicMember();
        } else if (members.isEmpty() || (kind < 4 && members.size() < MOST_MEMBERS)) {
            add(newMember());
        } else {
            ConsumerMember member = choices.oneOf(members);
            switch (kind) {
                case 4, 5 -> resubscribe(member);
                case 6 -> restart(member);
                case 7 -> changeAssignor();
                default -> leave(member);
            }
        }
        settle();
    }

    private ConsumerMember newMember() {
        ConsumerMember member = new ConsumerMember(this, "member-" + memberIds++);
        member.instanceId = choices.percent(35) ? "instance-" + memberIds : null;
        member.assignor = choices.percent(70) ? assignor : null;
        subscribe(member);
        return member;
    }

    private void subscribe(ConsumerMember member) {
        boolean byRegex = choices.percent(25);
        member.regex = byRegex ? regex : "";
        member.names = byRegex ? List.of() : someTopics();
    }

    private List<String> someTopics() {
        return choices.percent(60) ? TOPICS.subList(0, 2) : TOPICS.subList(choices.between(0, 2), 3);
    }

    private void add(ConsumerMember member) {
        member.join();
        members.add(member);
    }

    private void leave(ConsumerMember member) {
        members.remove(member);
        member.probe("leaves", member.request().setMemberEpoch(-1));
        if (members.isEmpty() && classic != null) {
            // Barnabas makes the group a classic one in an event of its own, a moment after the response.
            Await.until("a classic group", LIMIT, () -> describe().errorCode() == Errors.GROUP_ID_NOT_FOUND.code());
        }
        member.probe("is gone", member.request());
    }

    private void resubscribe(ConsumerMember member) {
        subscribe(member);
        note("subscribes", member);
        member.send(member.request().setSubscribedTopicNames(member.names).setSubscribedTopicRegex(member.regex));
    }

    private void changeAssignor() {
        assignor = assignor.equals("range") ? "uniform" : "range";
        note("all members choose", assignor);
        for (ConsumerMember member : members) {
            member.assignor = assignor;
            member.send(member.request().setServerAssignor(assignor));
        }
    }

    /** A dynamic member joins again, as after it was fenced. A static member is replaced by one with another member id. */
    private void restart(ConsumerMember member) {
        if (member.instanceId == null) {
            member.join();
            return;
        }
        ConsumerMember next = new ConsumerMember(this, "member-" + memberIds++);
        next.instanceId = member.instanceId;
        next.assignor = member.assignor;
        next.names = member.names;
        next.regex = member.regex;
        next.probe("joins too early", next.joinRequest());
        member.probe("leaves for a while", member.request().setMemberEpoch(-2));
        summarize();
        member.probe("goes on after it left", member.request());
        members.remove(member);
        add(next);
        note("inherits the partitions", next.owned.equals(member.owned));
        member.probe("was replaced", member.request().setMemberEpoch(choices.oneOf(member.epoch, -1, -2)));
    }

    private void joinOrLeaveAsClassicMember() {
        if (classic == null) {
            classic = new ClassicMember(this, someTopics());
            classic.join();
        } else {
            check("the classic member leaves", classic.leaveRequest(), 5, new LeaveGroupResponseData());
            classic = null;
        }
    }

    /** A second member takes partitions from the first, which delays its revocation and then uses its previous epoch. */
    private void handOver() {
        ConsumerMember first = newMember();
        ConsumerMember second = newMember();
        for (ConsumerMember member : List.of(first, second)) {
            member.names = TOPICS.subList(0, 1);
            member.regex = "";
        }
        add(first);
        settle();
        int previous = first.epoch;
        Set<TopicPartition> all = first.owned;
        add(second);
        Await.until(
                "the first member must revoke",
                LIMIT,
                () -> first.send(first.owning(all)).assignment() != null);
        note("keeps its epoch, and partitions", List.of(first.epoch == previous, first.owned.size()));
        first.probe("reports nothing", first.request());
        first.probe("has not revoked", first.owning(all));
        second.heartbeat();
        note("the second member has", second.owned);
        summarize();
        TopicPartition kept = first.owned.iterator().next();
        TopicPartition lost = all.stream()
                .filter(each -> !first.owned.contains(each))
                .findAny()
                .orElseThrow();
        commit("before the revocation", first.id, previous, lost, 9);
        settle();
        first.probe("previous epoch, no partitions", first.request().setMemberEpoch(previous));
        first.probe("previous epoch, lost partitions", first.owning(all).setMemberEpoch(previous));
        first.probe("previous epoch, kept partitions", first.owning(first.owned).setMemberEpoch(previous));
        commit("previous epoch, kept partition", first.id, previous, kept, 9);
        commit("previous epoch, lost partition", first.id, previous, lost, 9);
        fetchOffsets("previous epoch", first.id, previous);
        // The brokers may have moved different partitions. Later steps must find the same offsets in both.
        IntStream.range(0, all.size())
                .forEach(i ->
                        commit("of partition " + i, first.id, first.epoch, new TopicPartition(kept.topic(), i), 9));
    }

    private void invalidJoin() {
        ConsumerMember member = newMember();
        ConsumerGroupHeartbeatRequestData join = member.joinRequest();
        switch (choices.between(0, 10)) {
            case 0 -> member.probe("without a group", join.setGroupId(choices.oneOf("", " ")));
            case 1 -> member.probe("without a member id", join.setMemberId(""));
            case 2 -> member.probe("empty instance id", join.setInstanceId(""));
            case 3 -> member.probe("empty rack", join.setRackId(""));
            case 4 -> member.probe("without a time-out", join.setRebalanceTimeoutMs(-1));
            case 5 -> member.probe("null partitions", join.setTopicPartitions(null));
            case 6 ->
                member.probe(
                        "with partitions",
                        join.setTopicPartitions(
                                member.owning(Set.of(somePartition())).topicPartitions()));
            case 7 ->
                member.probe(
                        "without a subscription",
                        join.setSubscribedTopicNames(null).setSubscribedTopicRegex(null));
            case 8 -> member.probe("unknown assignor", join.setServerAssignor(choices.oneOf("", "sticky")));
            case 9 ->
                member.probe(
                        "invalid expression", join.setSubscribedTopicRegex(choices.oneOf("(", "(a)\\1", "a(?=b)")));
            default -> {
                int epoch = choices.oneOf(-3, -2, -1, 1);
                member.probe(
                        "instance " + member.instanceId + ", never joined, epoch " + epoch,
                        member.request().setMemberEpoch(epoch));
            }
        }
    }

    private void oddHeartbeat() {
        if (members.isEmpty()) {
            invalidJoin();
            return;
        }
        ConsumerMember member = choices.oneOf(members);
        switch (choices.between(0, 4)) {
            case 0 -> member.probe("reports nothing", member.request());
            case 1 -> member.probe("reports everything", member.fullRequest());
            case 2 -> member.probe("claims all partitions", member.owning(partitionsOf(TOPICS)));
            case 3 -> member.probe("unknown instance id", member.request().setInstanceId("unknown"));
            default -> member.probe("later epoch", member.owning(member.owned).setMemberEpoch(member.epoch + 1));
        }
    }

    private void offsets() {
        String who = "no member";
        String id = "";
        int epoch = -1;
        int kind = choices.between(0, 9);
        if (kind == 0) {
            who = "stranger";
            id = who;
            epoch = 1;
        } else if (kind < 4 && classic != null) {
            who = "classic member";
            id = classic.id;
            epoch = classic.generation;
        } else if (kind < 9 && !members.isEmpty()) {
            ConsumerMember member = choices.oneOf(members);
            who = member.id;
            id = member.id;
            epoch = member.epoch;
        }
        if (epoch > 0 && choices.percent(20)) {
            who += ", later epoch";
            epoch++;
        }
        if (choices.percent(60)) {
            commit(who, id, epoch, somePartition(), choices.percent(80) ? 9 : choices.between(2, 8));
        } else {
            fetchOffsets(who, id.isEmpty() ? null : id, epoch);
        }
    }

    private TopicPartition somePartition() {
        return new TopicPartition(choices.oneOf(TOPICS), choices.between(0, 1));
    }

    /** Sends requests of the classic protocol that the broker must refuse. */
    private void classicRequest() {
        ClassicMember sender = classic;
        if (sender == null) {
            sender = new ClassicMember(this, TOPICS);
            sender.id = members.isEmpty() || choices.percent(50) ? "stranger" : choices.oneOf(members).id;
        }
        String who = sender == classic ? "the classic member, later generation" : sender.id;
        check(
                "Heartbeat of " + who,
                sender.heartbeatRequest().setGenerationId(sender.generation + 1),
                4,
                new HeartbeatResponseData());
        check(
                "SyncGroup of " + who,
                sender.syncRequest().setGenerationId(sender.generation + 1),
                3,
                new SyncGroupResponseData());
        if (!members.isEmpty()) {
            check(
                    "JoinGroup of another type",
                    sender.joinRequest().setMemberId("").setProtocolType("connect"),
                    9,
                    new JoinGroupResponseData());
        }
    }

    private void administer() {
        switch (choices.between(0, 4)) {
            case 0 -> listGroups();
            case 1 -> describeAsClassicGroup();
            case 2 -> deleteOffset(somePartition());
            case 3 -> deleteGroup();
            default ->
                check(
                        "describe no group",
                        new ConsumerGroupDescribeRequestData().setGroupIds(List.of(choices.oneOf(" ", "nobody"))),
                        choices.between(0, 1),
                        new ConsumerGroupDescribeResponseData());
        }
    }

    /** Sends heartbeats until each member has partitions, and each partition of a subscribed topic has an owner. */
    private void settle() {
        List<Set<TopicPartition>> subscribed = new ArrayList<>();
        for (ConsumerMember member : members) {
            subscribed.add(partitionsOf(TOPICS.stream()
                    .filter(topic -> member.names.contains(topic) || topic.matches(member.regex))
                    .toList()));
        }
        if (classic != null) {
            subscribed.add(partitionsOf(classic.topics));
        }
        Await.until(
                group + " settles",
                LIMIT,
                () -> {
                    for (ConsumerMember member : members) {
                        member.heartbeat();
                        requireSingleOwners();
                    }
                    boolean classicSettled = classic == null || classic.heartbeat();
                    requireSingleOwners();
                    return classicSettled
                            && isAssigned(subscribed)
                            && (members.isEmpty() || describe().groupState().equals("Stable"));
                },
                () -> "members own " + owned() + " in " + describe());
        summarize();
        if (subscribed.stream().distinct().count() == 1) {
            // With different subscriptions, several distributions are equally good.
            note(
                    "partitions per member",
                    owned().stream().map(Set::size).sorted().toList());
        }
    }

    private List<Set<TopicPartition>> owned() {
        return Stream.concat(
                        members.stream().map(member -> member.owned),
                        Stream.ofNullable(classic).map(member -> member.owned))
                .toList();
    }

    private void requireSingleOwners() {
        if (owned().stream().mapToInt(Set::size).sum() > union(owned()).size()) {
            throw new AssertionError("a partition has two owners: " + owned());
        }
    }

    private boolean isAssigned(List<Set<TopicPartition>> subscribed) {
        List<Set<TopicPartition>> owned = owned();
        return union(owned).equals(union(subscribed))
                && IntStream.range(0, owned.size())
                        .allMatch(i ->
                                !owned.get(i).isEmpty() && subscribed.get(i).containsAll(owned.get(i)));
    }

    private static Set<TopicPartition> union(List<Set<TopicPartition>> sets) {
        return sets.stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    private DescribedGroup describe() {
        ConsumerGroupDescribeRequestData request = new ConsumerGroupDescribeRequestData()
                .setGroupIds(List.of(group))
                .setIncludeAuthorizedOperations(true);
        return send(request, 1, new ConsumerGroupDescribeResponseData())
                .groups()
                .get(0);
    }

    /** Notes the description of the group. Epochs and partitions are replaced by their relation to the group's and the target. */
    private void summarize() {
        DescribedGroup described = describe();
        if (described.errorCode() != Errors.NONE.code()) {
            note("ConsumerGroupDescribe", Errors.forCode(described.errorCode()));
            return;
        }
        note(
                "state, assignor, operations",
                List.of(described.groupState(), described.assignorName(), described.authorizedOperations()));
        Map<String, String> texts = new TreeMap<>();
        for (Member member : described.members()) {
            String id = classic != null && member.memberId().equals(classic.id) ? "classic" : member.memberId();
            boolean hasTarget = Unordered.of(member.assignment().toString())
                    .equals(Unordered.of(member.targetAssignment().toString()));
            boolean hasEpoch = member.memberEpoch() == described.groupEpoch();
            member.setMemberId(id)
                    .setMemberEpoch(Math.min(0, member.memberEpoch()))
                    .setAssignment(null)
                    .setTargetAssignment(null);
            texts.put(
                    id,
                    "has its target " + hasTarget + ", has the group's epoch " + hasEpoch + ", "
                            + Unordered.of(member.toString()));
        }
        texts.forEach(this::note);
    }
}
