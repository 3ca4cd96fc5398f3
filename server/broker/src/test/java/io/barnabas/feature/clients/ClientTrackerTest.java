package io.barnabas.feature.clients;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ShareFetchRequestData;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.request.FakeRequest;
import io.barnabas.server.security.ClientText;
import io.barnabas.server.security.KafkaPrincipal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientTrackerTest {
    /** The tests' thread gets one of the smallest stripes. */
    private static final int THREADS = 16;

    private static final int CAPACITY = ClientTracker.MAX_CLIENTS / THREADS;
    private static final List<ClientField> ALL = List.of(ClientField.values());

    private final ManualTime time = new ManualTime();
    private final MetadataImage image = image();
    private final ClientTracker tracker = new ClientTracker(THREADS, () -> image, time);

    /** From here on, the rates cover five seconds. */
    ClientTrackerTest() {
        time.pass(5, SECONDS);
    }

    private static MetadataImage image() {
        MetadataDelta delta = new MetadataDelta(MetadataImage.EMPTY);
        IntStream.range(0, 50).forEach(i -> delta.setTopicId("t" + i, new Uuid(1, i)));
        return delta.apply();
    }

    private static FakeContext context(String user, String clientId, ApiKeys api, int version) {
        return new FakeContext(api, version) {
            @Override
            public int requestBytes() {
                return 100;
            }
        }.clientId(clientId).from(new KafkaPrincipal("User", user), SecurityProtocol.SASL_SSL);
    }

    private void end(FakeContext context, ApiMessage request, ApiMessage response) {
        tracker.onEnd(new FakeRequest(context, request, response, 0, 0));
    }

    private void send(String user, String clientId, ApiKeys api, int version) {
        end(context(user, clientId, api, version), ApiMessages.newRequest(api), null);
    }

    private void send(String user, String clientId) {
        send(user, clientId, ApiKeys.METADATA, 12);
    }

    private static MemoryRecords records(int bytes) {
        return new MemoryRecords(ByteBuffer.allocate(bytes));
    }

    private void produce(String topic, int bytes) {
        var partitions = List.of(new PartitionProduceData().setRecords(records(bytes)), new PartitionProduceData());
        end(
                context("alice", "app", ApiKeys.PRODUCE, 9),
                new ProduceRequestData()
                        .setTopicData(
                                List.of(new TopicProduceData().setName(topic).setPartitionData(partitions))),
                null);
    }

    private static FetchResponseData fetched(Errors error, int bytes) {
        var partition =
                new FetchResponseData.PartitionData().setErrorCode(error.code()).setRecords(records(bytes));
        return new FetchResponseData()
                .setResponses(List.of(
                        new FetchableTopicResponse().setTopic("t1").setPartitions(List.of(partition, partition))));
    }

    private List<ClientLoad> rows(List<ClientField> fields, boolean outdated) {
        ClientList list = new ClientList();
        list.add(1, tracker.describe(outdated));
        return list.rows(fields, row -> true, ClientMeasure.REQUESTS);
    }

    private ClientLoad only() {
        List<ClientLoad> rows = rows(ALL, false);
        assertEquals(1, rows.size());
        return rows.get(0);
    }

    @Test
    void shouldCountAClientAcrossItsConnectionsAndThreads() throws InterruptedException {
        // Given
        Runnable fetch = () -> {
            FakeContext context = context("alice", "app", ApiKeys.FETCH, 12);
            context.onClientInformation(new ClientInformation("librdkafka", "2.3.0"));
            tracker.onEnd(
                    new FakeRequest(context, new FetchRequestData(), fetched(Errors.OFFSET_OUT_OF_RANGE, 0), 500, 30));
        };

        // When
        fetch.run();
        Thread other = new Thread(fetch);
        other.start();
        other.join();

        // Then the wait does not count as processing, and a response has one error at most
        assertEquals(2, tracker.describe(false).clients().size());
        ClientLoad client = only();
        assertEquals(
                List.of("alice", "app", "127.0.0.1", "librdkafka 2.3.0"),
                ALL.stream().map(client::text).toList());
        assertEquals(
                List.of("0.4 ms/s", "0.40/s", "40 B/s", "-", "0.40/s", "30 ms"),
                List.of(ClientMeasure.values()).stream().map(client::text).toList());
        assertEquals("OFFSET_OUT_OF_RANGE", client.lastError());
    }

    @Test
    void shouldForgetTheRatesOfAnIdleClientAndLaterTheClient() {
        // Given
        produce("t1", 900);

        // When, then
        time.pass(9, SECONDS);
        assertEquals(List.of(Map.entry("t1", 100.0)), only().topics());

        // When, then
        time.pass(1, SECONDS);
        assertEquals(0, only().value(ClientMeasure.REQUESTS));
        assertEquals(List.of(), only().topics());
        assertEquals("10 s ago", only().lastSeenText());

        // When, then
        time.pass(ClientTracker.MAX_IDLE_MS, MILLISECONDS);
        assertEquals(List.of(), rows(ALL, false));
    }

    @Test
    void shouldShowAThrottleAsLongAsItDelaysTheClient() {
        // Given
        tracker.onEnd(new FakeRequest(
                context("alice", "app", ApiKeys.PRODUCE, 9), new ProduceRequestData(), null, 0, 30_000));

        // When, then
        time.pass(29, SECONDS);
        assertEquals(30_000, only().value(ClientMeasure.THROTTLE));
        time.pass(12, SECONDS);
        assertEquals(0, only().value(ClientMeasure.THROTTLE));
    }

    @Test
    void shouldCountTheRecordsOfEachTopicThatExists() {
        // When
        produce("t0", 5_000);
        produce("\033[2J", 9_000);
        end(context("alice", "app", ApiKeys.FETCH, 12), new FetchRequestData(), fetched(Errors.NONE, 1_000));
        var shared = new ShareFetchableTopicResponse()
                .setTopicId(new Uuid(1, 2))
                .setPartitions(List.of(new ShareFetchResponseData.PartitionData().setRecords(records(500))));
        end(
                context("alice", "app", ApiKeys.SHARE_FETCH, 1),
                new ShareFetchRequestData(),
                new ShareFetchResponseData().setResponses(List.of(shared)));

        // Then
        assertEquals("t0 1 kB/s, t1 400 B/s, t2 100 B/s", only().topicsText(3));
    }

    @Test
    void shouldFindABusyTopicAmongMany() {
        // Given
        IntStream.range(1, 50).forEach(i -> produce("t" + i, 1_000));

        // When
        for (int i = 0; i < 200; i++) {
            produce("t0", 50);
            produce("t" + (1 + i % 49), 100);
        }

        // Then
        assertEquals("t0", only().topics().get(0).getKey());
        assertEquals(TopTopics.SLOTS, only().topics().size());
    }

    @Test
    void shouldKeepAHeavyClientThatStartsDuringAFloodOfNames() {
        // Given a table whose heavier half is taken
        int residents = CAPACITY / 2 - 1;
        for (int i = 0; i < 20 * residents; i++) {
            send("mallory", "resident-" + i % residents);
        }

        // When a client sends one request in twenty
        for (int i = 0; i < 10_000; i++) {
            send(i % 20 == 0 ? "alice" : "mallory", i % 20 == 0 ? "heavy" : "random-" + i);
        }

        // Then
        List<ClientLoad> rows = rows(ALL, false);
        assertEquals("mallory", rows.get(0).name(ClientField.USER));
        assertEquals("(others)", rows.get(0).text(ClientField.CLIENT_ID));
        assertEquals("heavy", rows.get(1).name(ClientField.CLIENT_ID));
        assertTrue(rows.get(1).value(ClientMeasure.REQUESTS) > 0.9 * 500 / 5);
        assertEquals(500 / 5.0, rows(List.of(ClientField.USER), false).get(1).value(ClientMeasure.REQUESTS), 1e-6);
    }

    @Test
    void shouldBoundTheEntriesAndTheirNamesAndLoseNoRequest() {
        // When
        String padding = "x".repeat(1_000);
        for (int i = 0; i < 3_000; i++) {
            send(padding + i, i + padding, ApiKeys.PRODUCE, 2);
        }

        // Then
        for (boolean outdated : List.of(false, true)) {
            List<DescribedClient> entries = tracker.describe(outdated).clients();
            assertTrue(entries.size() <= CAPACITY + CAPACITY / 4 + 1, () -> entries.size() + " entries");
            assertEquals(
                    3_000 / 5.0,
                    entries.stream().mapToDouble(DescribedClient::requestRate).sum(),
                    1e-6);
            assertNull(entries.get(entries.size() - 1).user());
            assertTrue(entries.get(0).user().length() <= ClientText.MAX_CHARS);
            assertTrue(entries.get(0).clientId().length() <= ClientText.MAX_CHARS);
        }
    }

    @Test
    void shouldRememberOutdatedClientsDespiteTimeAndOtherClients() {
        // Given
        send("alice", "nightly", ApiKeys.PRODUCE, 2);
        send("alice", "nightly", ApiKeys.PRODUCE, 1);
        send("alice", "nightly", ApiKeys.FETCH, 3);
        send("alice", "nightly", ApiKeys.METADATA, 0);

        // When
        time.pass(3, DAYS);
        IntStream.range(0, 2 * CAPACITY).forEach(i -> send("bob", "new-" + i, ApiKeys.PRODUCE, 3));

        // Then
        List<ClientLoad> rows = rows(ALL, true);
        assertEquals(1, rows.size());
        assertEquals("Fetch v3, Produce v1", rows.get(0).outdatedText());
        assertEquals("3 days ago", rows.get(0).lastSeenText());
    }

    @Test
    void shouldTakeOnlyAnAuthorizedFollowerForABroker() {
        FetchRequestData fetch = new FetchRequestData().setReplicaId(2);

        end(context("alice", "app", ApiKeys.FETCH, 12), fetch, fetched(Errors.NONE, 0));
        assertTrue(only().isBroker());

        end(context("alice", "app", ApiKeys.FETCH, 12), fetch, fetched(Errors.TOPIC_AUTHORIZATION_FAILED, 0));
        assertFalse(only().isBroker());
    }

    /** Such a request has no resource that could be denied. */
    @Test
    void shouldNotTakeAClientForABrokerAfterAnEmptyFollowerFetch() {
        end(
                context("alice", "app", ApiKeys.FETCH, 12).denied(AclOperation.CLUSTER_ACTION),
                new FetchRequestData().setReplicaId(2),
                new FetchResponseData());

        assertFalse(only().isBroker());
    }

    @Test
    void shouldNotHideTheLoadOfAClientBehindAFollowerFetch() {
        FakeContext follower = context("alice", "app", ApiKeys.FETCH, 12);
        FetchRequestData fetch = new FetchRequestData().setReplicaId(2);

        produce("t0", 1_000);
        end(follower, fetch, new FetchResponseData());
        assertFalse(only().isBroker());

        time.pass(10, SECONDS);
        send("alice", "app", ApiKeys.API_VERSIONS, 3);
        end(follower, fetch, new FetchResponseData());
        assertTrue(only().isBroker());
    }

    @Test
    void shouldAddUpTheRequestsBeforeALoginByAddress() {
        // When
        send("ANONYMOUS", "one", ApiKeys.SASL_HANDSHAKE, 1);
        send("ANONYMOUS", "two", ApiKeys.SASL_HANDSHAKE, 1);

        // Then
        assertEquals("(logging in)", only().text(ClientField.USER));
        time.pass(11, SECONDS);
        assertEquals(List.of(), rows(ALL, false));
    }

    /** Without an order, a hash table compares such a key with all others. */
    @Test
    void shouldOrderKeysWithEqualHashCodes() {
        List<FakeContext> contexts = new ArrayList<>();
        for (String name : List.of("Aa", "BB")) {
            contexts.add(context(name, "app", ApiKeys.METADATA, 12));
            contexts.add(context("alice", name, ApiKeys.METADATA, 12));
            FakeContext software = context("alice", "app", ApiKeys.METADATA, 12);
            software.onClientInformation(new ClientInformation(name, "1"));
            contexts.add(software);
        }
        Set<Object> keys = new TreeSet<>();

        for (FakeContext context : contexts) {
            ClientKey key = new ClientKey();
            key.set(context);
            assertTrue(keys.add(key));
            assertFalse(keys.add(key.copy()));
        }
    }

    @Test
    void shouldKnowTheVersionOfTheLastTransaction() {
        // When
        send("alice", "app", ApiKeys.END_TXN, 3);
        send("alice", "app", ApiKeys.END_TXN, 4);
        time.pass(2, SECONDS);
        send("alice", "app");

        // Then
        var client = tracker.describe(false).clients().get(0);
        assertEquals(4, client.endTxnVersion());
        assertEquals(2_000, client.endTxnAgeMs());
    }
}
