package io.barnabas.tests.integration.comparison;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.WireClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;

/** The client-side state of a group. Its members have fixed names, because their member ids differ between the brokers. */
final class Group {
    private static final int MOST_MEMBERS = 4;
    /** Longer than a test, because the test sends no regular heartbeats. */
    private static final int TIMEOUT_MS = 300_000;

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int JOIN_VERSION = 3;
    private static final int SYNC_VERSION = 3;

    private final String name;
    private final Choices choices;
    private final List<String> members = new ArrayList<>();
    private int joined;
    private int generation;

    Group(String name, Choices choices) {
        this.name = name;
        this.choices = choices;
    }

    String name() {
        return name;
    }

    /** Returns a random member, or sometimes an unknown one. */
    String someMember() {
        return members.isEmpty() || choices.percent(5) ? name + "-stranger" : choices.oneOf(members);
    }

    int someGeneration() {
        return choices.percent(90) ? generation : generation + choices.oneOf(-1, 1);
    }

    /** Picks a member to leave. It avoids the leader (the oldest), because Apache chooses the next leader in hash map order. */
    String leaver() {
        int number = choices.between(0, Math.max(0, members.size() - 2));
        return members.isEmpty() ? someMember() : members.remove(number);
    }

    boolean isFull() {
        return members.size() == MOST_MEMBERS;
    }

    /** A new member joins, the others rejoin, and the leader sends an assignment for each. */
    Step rebalance() {
        members.add(0, name + "-member-" + joined++);
        List<String> joining = List.copyOf(members);
        return new Step() {
            @Override
            public Exchange play(Side side) {
                return join(side, joining);
            }

            @Override
            public void agreed(Exchange exchange) {
                generation = ((JoinGroupResponseData) exchange.response()).generationId();
            }
        };
    }

    private Exchange join(Side side, List<String> joining) {
        List<WireClient> connections = joining.stream().map(side::connection).toList();
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId(name)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(TIMEOUT_MS)
                .setRebalanceTimeoutMs(TIMEOUT_MS);
        for (String protocol : new String[] {"range", "sticky"}) {
            request.protocols()
                    .add(new JoinGroupRequestProtocol()
                            .setName(protocol)
                            .setMetadata(protocol.getBytes(StandardCharsets.UTF_8)));
        }
        for (int i = 0; i < joining.size(); i++) {
            connections.get(i).send(request.setMemberId(side.memberId(joining.get(i))), JOIN_VERSION);
            if (i == 0 && joining.size() > 1) {
                // If the others rejoined before the new member is known, they would get the old assignment.
                Await.until("the group waits for its members", LIMIT, () -> isWaitingFor(side, joining.size()));
            }
        }
        StringBuilder answers = new StringBuilder();
        JoinGroupResponseData last = null;
        for (int i = 0; i < joining.size(); i++) {
            last = (JoinGroupResponseData) connections.get(i).receive(request, JOIN_VERSION);
            side.setMemberId(joining.get(i), last.memberId());
            answers.append(side.text(last, JOIN_VERSION)).append('\n');
        }
        for (int i = 0; i < joining.size(); i++) {
            connections.get(i).send(sync(side, joining, joining.get(i), last), SYNC_VERSION);
        }
        for (int i = 0; i < joining.size(); i++) {
            answers.append(side.text(
                            connections.get(i).receive(new SyncGroupRequestData(), SYNC_VERSION), SYNC_VERSION))
                    .append('\n');
        }
        return new Exchange(joining + " join " + name, answers.toString(), last);
    }

    private boolean isWaitingFor(Side side, int count) {
        DescribeGroupsRequestData request = new DescribeGroupsRequestData().setGroups(List.of(name));
        DescribedGroup described = ((DescribeGroupsResponseData)
                        side.send(request, 1).response())
                .groups()
                .get(0);
        return described.groupState().equals("PreparingRebalance")
                && described.members().size() == count;
    }

    private SyncGroupRequestData sync(Side side, List<String> all, String member, JoinGroupResponseData joined) {
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(name)
                .setMemberId(side.memberId(member))
                .setGenerationId(joined.generationId());
        if (joined.leader().equals(side.memberId(member))) {
            all.forEach(each -> request.assignments()
                    .add(new SyncGroupRequestAssignment()
                            .setMemberId(side.memberId(each))
                            .setAssignment(("for " + each).getBytes(StandardCharsets.UTF_8))));
        }
        return request;
    }
}
