package io.barnabas.console.erasures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeErasuresRequestData;
import io.barnabas.common.message.DescribeErasuresResponseData;
import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.message.DescribeErasuresResponseData.ErasedReplica;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ErasuresPageTest {
    private final FakeCluster cluster = new FakeCluster(1);
    private final List<DescribedErasure> stored = new ArrayList<>();
    private int requests;

    ErasuresPageTest() {
        cluster.sendResponse(DescribeErasuresRequestData.class, request -> {
            requests++;
            return new DescribeErasuresResponseData()
                    .setErasures(stored.stream()
                            .filter(each -> request.id().equals(Uuid.ZERO_UUID)
                                    || request.id().equals(each.id()))
                            .toList());
        });
    }

    private DescribedErasure add(String state, String... topics) {
        DescribedErasure erasure = new DescribedErasure()
                .setId(new Uuid(7, stored.size()))
                .setState(state)
                .setTopics(List.of(topics))
                .setCreatedMs(stored.size());
        stored.add(erasure);
        return erasure;
    }

    private static ErasedReplica replica(int brokerId, String state) {
        return new ErasedReplica().setTopic("orders").setBrokerId(brokerId).setState(state);
    }

    private String show(String... denied) {
        return Html.visible(new ErasuresPage(
                        cluster.brokers, () -> new Commands("host:9092", false), cluster.time, 1, new Templates())
                .show(Html.request(), FakeUser.without("alice", Set.of(denied))));
    }

    @Test
    void shouldListOpenErasuresFirstWithTheReplicasThatHaveNotConfirmed() {
        // Given
        add("done", "older");
        DescribedErasure open = add("open", "orders")
                .setReplicas(List.of(
                        replica(1, "signed"),
                        replica(2, "working"),
                        replica(3, "absent"),
                        replica(4, "apache"),
                        replica(5, "failing").setProblem("The disk is full.")));
        add("abandoned", "newer");

        // When
        String text = show();

        // Then
        assertTrue(
                text.matches(
                        ".*Reason orders-0 3 The broker does not run.* orders-0 4 The broker runs Apache.* orders-0 5 The"
                                + " disk is full. orders-0 2 It is erasing. bin.* open orders .* abandoned newer .* done older .*"),
                text);
        assertTrue(text.contains("kafka-erase.sh --bootstrap-server host:9092 --status --id " + open.id()), text);
    }

    @Test
    void shouldHideAnErasureWithOneTopicThatTheUserMayNotDescribe() {
        // Given
        add("open", "orders", "salaries");

        // When
        String text = show("DESCRIBE TOPIC salaries");

        // Then
        assertTrue(text.startsWith("Erasures There is no erasure"), text);
    }

    @Test
    void shouldAskForTheReplicasOfAtMostFiveErasures() {
        // Given
        for (int i = 0; i < 20; i++) {
            add("open", "orders");
        }

        // When
        show();

        // Then
        assertEquals(1 + 5, requests);
    }

    @Test
    void shouldNotSayThatThereIsNoErasureWithoutAnAnswer() {
        // Given
        cluster.silent.add(1);

        // When
        String text = show();

        // Then
        assertTrue(text.contains("The erasures are not known"), text);
        assertFalse(text.contains("There is no erasure"), text);
    }
}
