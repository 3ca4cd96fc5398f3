package io.barnabas.coordination.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.acl.AclClient;
import io.barnabas.acl.AclDecision.Outcome;
import io.barnabas.common.Await;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.AclStore.Deletion;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ACLs that Apache's brokers write must not count as unreadable. */
class StoreAclStoreTest {
    private static final int LONG_TIMEOUT_MS = 30_000;
    private static final ResourcePattern ORDERS = ResourcePattern.literal(ResourceType.TOPIC, "orders");

    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong clockMs = new AtomicLong();
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(executor, clockMs::get);
    private final List<InMemoryMetadataStore> connections = new ArrayList<>();
    private final InMemoryMetadataStore connection = server.connect();
    private final AclStore store = started(connection, LONG_TIMEOUT_MS);

    @AfterEach
    void stop() {
        connections.forEach(InMemoryMetadataStore::close);
        timer.shutdownNow();
        executor.shutdownNow();
    }

    private AclStore started(InMemoryMetadataStore metadata, int changeTimeoutMs) {
        Time time = new Time() {
            @Override
            public long milliseconds() {
                return clockMs.get();
            }

            @Override
            public long nanoseconds() {
                return TimeUnit.MILLISECONDS.toNanos(clockMs.get());
            }
        };
        connections.add(metadata);
        AclStore started = new StoreAclStore(metadata, time, timer, changeTimeoutMs);
        Await.value(started.start());
        return started;
    }

    private static AclBinding allow(ResourcePattern pattern, String principal, AclOperation operation) {
        return new AclBinding(pattern, new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    private static void create(AclStore by, AclBinding... bindings) {
        by.create(List.of(bindings)).forEach(Await::value);
    }

    private static Errors errorOf(CompletableFuture<?> change) {
        CompletionException thrown = assertThrows(CompletionException.class, () -> Await.value(change));
        return ((ApiException) thrown.getCause()).error();
    }

    private static AclBindingFilter all(ResourcePattern pattern) {
        return new AclBindingFilter(ResourcePatternFilter.of(pattern), AccessControlEntryFilter.ANY);
    }

    private static Outcome mayAliceRead(AclStore by, String topic) {
        return by.acls()
                .decide(new AclClient("User:alice", () -> "10.0.0.1"), AclOperation.READ, ResourceType.TOPIC, topic)
                .outcome();
    }

    private Map<String, String> nodesWithData() {
        Map<String, String> nodes = new TreeMap<>();
        for (Map.Entry<String, Node> node : server.dump().entrySet()) {
            byte[] data = node.getValue().data();
            if (data != null && data.length > 0) {
                int version = node.getValue().stat().version();
                nodes.put(node.getKey(), new String(data, StandardCharsets.UTF_8) + " v" + version);
            }
        }
        return nodes;
    }

    /** Recorded from Apache Kafka 3.9.2. */
    @Test
    void shouldWriteWhatApacheKafkaWrites() {
        // Given
        ResourcePattern prefix = new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "p", PatternType.PREFIXED);

        // When
        create(store, allow(ORDERS, "User:alice", AclOperation.READ));
        create(store, allow(ORDERS, "User:al\"é", AclOperation.DESCRIBE_CONFIGS));
        create(
                store,
                new AclBinding(
                        prefix,
                        new AccessControlEntry("User:eve", "10.0.0.9", AclOperation.ALL, AclPermissionType.DENY)));

        // Then
        assertEquals(
                Map.of(
                        "/kafka-acl/Topic/orders",
                        "{\"acls\":[{\"principal\":\"User:alice\",\"permissionType\":\"Allow\",\"host\":\"*\","
                                + "\"operation\":\"Read\"},{\"principal\":\"User:al\\\"é\",\"permissionType\":\"Allow\","
                                + "\"host\":\"*\",\"operation\":\"DescribeConfigs\"}],\"version\":1} v1",
                        "/kafka-acl-changes/acl_changes_0000000000",
                        "TOPIC:orders v0",
                        "/kafka-acl-changes/acl_changes_0000000001",
                        "TOPIC:orders v0",
                        "/kafka-acl-extended/prefixed/TransactionalId/p",
                        "{\"acls\":[{\"principal\":\"User:eve\",\"permissionType\":\"Deny\",\"host\":\"10.0.0.9\","
                                + "\"operation\":\"All\"}],\"version\":1} v0",
                        "/kafka-acl-extended-changes/acl_changes_0000000000",
                        "{\"version\":1,\"resourceType\":\"TRANSACTIONAL_ID\",\"name\":\"p\",\"patternType\":\"PREFIXED\"}"
                                + " v0"),
                nodesWithData());
    }

    @Test
    void shouldTellOtherBrokersOfChanges() {
        // Given
        AclStore other = started(server.connect(), LONG_TIMEOUT_MS);

        // When / Then
        create(store, allow(ORDERS, "User:alice", AclOperation.READ));
        assertEquals(Outcome.ALLOWED, mayAliceRead(store, "orders"));
        Await.until("the permission arrives", () -> mayAliceRead(other, "orders") == Outcome.ALLOWED);
        Await.value(other.delete(List.of(all(ORDERS))));
        assertEquals(Outcome.NO_ACLS, mayAliceRead(other, "orders"));
        Await.until("the revocation arrives", () -> mayAliceRead(store, "orders") == Outcome.NO_ACLS);
    }

    @Test
    void shouldKeepAllChangesThatBrokersMakeAtTheSameTime() {
        // Given
        AclStore other = started(server.connect(), LONG_TIMEOUT_MS);
        List<CompletableFuture<Void>> changes = new ArrayList<>();

        // When
        for (int i = 0; i < 20; i++) {
            changes.addAll(store.create(List.of(allow(ORDERS, "User:a" + i, AclOperation.READ))));
            changes.addAll(other.create(List.of(allow(ORDERS, "User:b" + i, AclOperation.READ))));
        }
        changes.forEach(Await::value);

        // Then
        AclStore third = started(server.connect(), LONG_TIMEOUT_MS);
        assertEquals(40, third.acls().matching(AclBindingFilter.ANY).size());
    }

    @Test
    void shouldMakeAChangeOnceIfItsReplyIsLost() {
        // Given
        AclBinding acl = allow(ORDERS, "User:alice", AclOperation.READ);

        // When
        connection.loseReplies(1);
        create(store, acl);
        connection.loseReplies(1);
        List<Deletion> deleted = Await.value(store.delete(List.of(AclBindingFilter.ANY)));

        // Then
        assertEquals(List.of(acl), deleted.stream().map(Deletion::acl).toList());
        assertEquals(2, nodesWithData().size(), "one notification for each change");
    }

    @Test
    void shouldReadEverythingAgainInANewSession() {
        // Given
        AclStore other = started(server.connect(), LONG_TIMEOUT_MS);
        create(store, allow(ORDERS, "User:alice", AclOperation.READ));
        connection.expireUnnoticed();

        // When
        Await.value(other.delete(List.of(all(ORDERS))));
        List<Write> expired = nodesWithData().keySet().stream()
                .filter(path -> path.startsWith("/kafka-acl-changes/"))
                .map(path -> Write.delete(path, 0))
                .toList();
        server.write(expired);
        assertEquals(Outcome.ALLOWED, mayAliceRead(store, "orders"), "the last known ACLs stay in effect");
        connection.learnOfExpiry();

        // Then
        Await.until("the revocation is known", () -> mayAliceRead(store, "orders") == Outcome.NO_ACLS);
        create(other, allow(ORDERS, "User:alice", AclOperation.READ));
        Await.until("changes are followed again", () -> mayAliceRead(store, "orders") == Outcome.ALLOWED);
    }

    @Test
    void shouldRefuseChangesWhileTheStoreIsAwayAndNotMakeThemLater() {
        // Given
        InMemoryMetadataStore breaking = server.connect();
        AclStore withShortTimeout = started(breaking, 20);
        create(store, allow(ORDERS, "User:alice", AclOperation.READ));
        Await.until("known", () -> mayAliceRead(withShortTimeout, "orders") == Outcome.ALLOWED);

        // When
        breaking.suspend();

        // Then
        AclBinding late = allow(ORDERS, "User:late", AclOperation.READ);
        assertEquals(
                Errors.REQUEST_TIMED_OUT,
                errorOf(withShortTimeout.create(List.of(late)).get(0)));
        assertEquals(Errors.REQUEST_TIMED_OUT, errorOf(withShortTimeout.delete(List.of(all(ORDERS)))));
        assertEquals(Outcome.ALLOWED, mayAliceRead(withShortTimeout, "orders"));
        breaking.reconnect();
        create(withShortTimeout, allow(ORDERS, "User:bob", AclOperation.READ));
        assertEquals(2, withShortTimeout.acls().matching(AclBindingFilter.ANY).size());
    }

    @Test
    void shouldCloseAResourceWhoseAclsCannotBeDecoded() {
        // Given
        byte[] unknown =
                "{\"version\":1,\"acls\":[{\"principal\":\"User:alice\",\"permissionType\":\"Deny\",\"operation\":\"Fly\",\"host\":\"*\"}]}"
                        .getBytes(StandardCharsets.UTF_8);
        server.write(List.of(Write.create("/kafka-acl/Topic/orders", unknown)));

        // When
        AclStore other = started(server.connect(), LONG_TIMEOUT_MS);

        // Then
        assertEquals(Outcome.DENIED, mayAliceRead(other, "orders"));
        assertEquals(Outcome.NO_ACLS, mayAliceRead(other, "invoices"));
        Await.value(other.delete(List.of(all(ORDERS))));
        assertEquals(Outcome.NO_ACLS, mayAliceRead(other, "orders"));
    }

    @Test
    void shouldReadTheFormatOfEarlierReleases() {
        // Given
        byte[] old =
                "{\"version\":1,\"acls\":[{\"principal\":\"User:alice\",\"permissionType\":\"Allow\",\"operation\":\"Read\",\"host\":\"*\"}]}"
                        .getBytes(StandardCharsets.UTF_8);

        // When
        server.write(List.of(
                Write.create("/kafka-acl/Topic/orders", old),
                Write.createSequential(
                        "/kafka-acl-changes/acl_changes_", "Topic:orders".getBytes(StandardCharsets.UTF_8))));

        // Then
        Await.until("the permission arrives", () -> mayAliceRead(store, "orders") == Outcome.ALLOWED);
    }

    @Test
    void shouldReadEverythingAgainAfterANotificationThatCannotBeDecoded() {
        // When
        server.write(List.of(
                Write.create("/kafka-acl/Topic/orders", null),
                Write.setData("/kafka-acl/Topic/orders", "no json".getBytes(StandardCharsets.UTF_8), 0),
                Write.createSequential("/kafka-acl-changes/acl_changes_", new byte[] {1})));

        // Then
        Await.until("all ACLs were read", () -> mayAliceRead(store, "orders") == Outcome.DENIED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Unknown:x", "", "Topic:"})
    @Tag("slow")
    void shouldKeepFollowingAfterAnInvalidNotificationNextToAGoodOne(String invalid) {
        // Given
        AclStore other = started(server.connect(), LONG_TIMEOUT_MS);
        create(store, allow(ORDERS, "User:alice", AclOperation.READ));
        Await.until("the permission arrives", () -> mayAliceRead(other, "orders") == Outcome.ALLOWED);

        // When
        server.write(List.of(
                Write.delete("/kafka-acl/Topic/orders", 0),
                Write.createSequential("/kafka-acl-changes/acl_changes_", invalid.getBytes(StandardCharsets.UTF_8)),
                Write.createSequential(
                        "/kafka-acl-changes/acl_changes_", "Topic:other".getBytes(StandardCharsets.UTF_8))));

        // Then
        Await.until("the revocation arrives", () -> mayAliceRead(other, "orders") == Outcome.NO_ACLS);
        create(store, allow(ORDERS, "User:alice", AclOperation.READ));
        Await.until("the next change arrives", () -> mayAliceRead(other, "orders") == Outcome.ALLOWED);
    }

    @Test
    void shouldDeleteNotificationsAfterAQuarterOfAnHour() {
        // Given
        create(store, allow(ORDERS, "User:alice", AclOperation.READ));
        clockMs.set(TimeUnit.MINUTES.toMillis(10));
        create(store, allow(ORDERS, "User:bob", AclOperation.READ));

        // When
        clockMs.set(TimeUnit.MINUTES.toMillis(16));
        create(store, allow(ORDERS, "User:carol", AclOperation.READ));

        // Then
        Await.until("the first one is deleted", () -> server.peek("/kafka-acl-changes/acl_changes_0000000000") == null);
        assertEquals(3, nodesWithData().size());
    }

    @Test
    void shouldRefuseAclsThatCannotTakeEffect() {
        // Given
        ResourcePattern nested = ResourcePattern.literal(ResourceType.GROUP, "a/b");
        ResourcePattern cluster = ResourcePattern.literal(ResourceType.CLUSTER, "mine");
        ResourcePattern match = new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.MATCH);

        // When
        List<CompletableFuture<Void>> outcomes = store.create(List.of(
                allow(nested, "User:alice", AclOperation.READ),
                allow(cluster, "User:alice", AclOperation.ALTER),
                allow(match, "User:alice", AclOperation.READ),
                allow(ORDERS, "alice", AclOperation.READ),
                allow(ORDERS, "User:alice", AclOperation.ANY),
                allow(ORDERS, "User:alice", AclOperation.READ)));

        // Then
        outcomes.subList(0, 5).forEach(outcome -> assertEquals(Errors.INVALID_REQUEST, errorOf(outcome)));
        Await.value(outcomes.get(5));
        assertEquals(1, store.acls().matching(AclBindingFilter.ANY).size());
    }
}
