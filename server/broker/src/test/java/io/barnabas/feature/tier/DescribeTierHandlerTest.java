package io.barnabas.feature.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeTierRequestData;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.FakeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DescribeTierHandlerTest {
    private final List<TierStatus.Partition> replicas = new ArrayList<>();
    private final List<TierStatus.UnknownTopic> unknown =
            List.of(new TierStatus.UnknownTopic(new Uuid(1, 1), "secret", 1, 1));

    private void add(String topic, int partition, String problem) {
        replicas.add(new TierStatus.Partition(
                new TopicPartition(topic, partition), true, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, problem));
    }

    private FakeContext send(DescribeTierRequestData request, String forbidden) {
        return new FakeContext(ApiKeys.DESCRIBE_TIER, 0)
                .deniedOn(forbidden)
                .handledBy(
                        DescribeTierHandler.of(
                                () -> new TierStatus(replicas, List.of(), unknown),
                                ms -> CompletableFuture.completedFuture(List.of("Tested for " + ms)),
                                id -> CompletableFuture.completedFuture(OptionalLong.of(id.leastSignificantBits()))),
                        request);
    }

    private static List<String> topics(DescribeTierResponseData response) {
        return response.replicas().stream().map(replica -> replica.topic()).toList();
    }

    @Test
    void shouldSayWhenATopicHasLeftTheTier() {
        FakeContext context = send(new DescribeTierRequestData().setLeftTopicId(new Uuid(1, 42)), "secret");

        assertEquals(42, ((DescribeTierResponseData) context.response).leftMs());
    }

    @Test
    void shouldNeedDescribeOnTheCluster() {
        assertEquals(
                Errors.CLUSTER_AUTHORIZATION_FAILED,
                send(new DescribeTierRequestData(), ResourceType.CLUSTER_NAME).failure());
    }

    @Test
    void shouldTestTheStoreOnlyOnRequestAndForALimitedTime() {
        DescribeTierResponseData plain = send(new DescribeTierRequestData(), "").response();
        DescribeTierResponseData tested = send(new DescribeTierRequestData().setTestTimeoutMs(Integer.MAX_VALUE), "")
                .response();

        assertEquals(List.of(), plain.problems());
        assertEquals(List.of("Tested for 30000"), tested.problems());
    }

    @Test
    void shouldNameOnlyTheWantedTopicsThatTheUserMayDescribe() {
        add("a", 0, null);
        add("b", 0, "Broken.");
        add("secret", 0, "Broken.");

        DescribeTierResponseData all =
                send(new DescribeTierRequestData(), "secret").response();

        assertEquals(List.of("b", "a"), topics(all));
        assertEquals(List.of(), all.unknownTopics());
        assertEquals(
                List.of("a"),
                topics(send(new DescribeTierRequestData().setTopics(List.of("a", "secret")), "secret")
                        .response()));
        assertEquals(
                List.of("b", "secret"),
                topics(send(new DescribeTierRequestData().setOnlyProblems(true), "")
                        .response()));
    }

    @Test
    void shouldBoundTheResponseAndKeepTheProblems() {
        IntStream.range(0, DescribeTierHandler.MAX_ENTRIES).forEach(partition -> add("a", partition, null));
        add("z", 0, "x".repeat(100_000));

        DescribeTierResponseData response =
                send(new DescribeTierRequestData(), "").response();

        assertTrue(response.isTruncated());
        assertEquals(DescribeTierHandler.MAX_ENTRIES, response.replicas().size());
        assertEquals(
                "x".repeat(DescribeTierHandler.MAX_TEXT_CHARS) + "...",
                response.replicas().get(0).problem());
    }
}
