package io.barnabas.coordination.acl;

import static io.barnabas.common.acl.AclOperation.ALL;
import static io.barnabas.common.acl.AclOperation.READ;
import static io.barnabas.common.acl.AclPermissionType.ALLOW;
import static io.barnabas.common.acl.AclPermissionType.DENY;
import static io.barnabas.common.acl.ResourceType.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.AclStore.Deletion;
import io.barnabas.coordination.Timeline;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.AclChangeZNode;
import io.barnabas.coordination.znode.AclZNode;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The outcome of a change of ACLs when the store is slow, has changed or refuses it. All of it runs on the test's thread. */
class AclChangesTest {
    private static final int TIMEOUT_MS = 30_000;
    private static final AclBinding ORDERS = aliceReads("orders");

    private final Timeline timeline = new Timeline();
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(timeline.loop(), timeline::nowMs);
    private final InMemoryMetadataStore connection = server.connect();
    private final AclStore store = new StoreAclStore(connection, new ManualTime(), timeline.loop(), TIMEOUT_MS);

    @BeforeEach
    void start() {
        result(store.start());
    }

    @Test
    void shouldReportEachDeletedAclForTheFirstFilterThatSelectsIt() {
        // Given
        AclBinding bobs = new AclBinding(ORDERS.pattern(), new AccessControlEntry("User:bob", "*", READ, ALLOW));
        AclBinding denial = new AclBinding(ORDERS.pattern(), new AccessControlEntry("User:eve", "*", READ, DENY));
        store.create(List.of(ORDERS, bobs, denial)).forEach(this::result);
        var permissions =
                new AclBindingFilter(ResourcePatternFilter.ANY, new AccessControlEntryFilter(null, null, READ, ALLOW));

        // When
        List<Deletion> deletions = result(store.delete(List.of(only(ORDERS), permissions)));

        // Then
        assertEquals(
                Set.of(new Deletion(0, ORDERS, Optional.empty()), new Deletion(1, bobs, Optional.empty())),
                Set.copyOf(deletions));
        assertEquals(List.of(denial), store.acls().matching(AclBindingFilter.ANY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.0/8", "2001:db8::/32", "localhost", "2001:db8::7", "10.0.0.*"})
    void shouldRefuseANewDenialThatMatchesNoClientButDeleteAStoredOne(String host) {
        var denial = new AclBinding(ORDERS.pattern(), new AccessControlEntry("User:eve", host, READ, DENY));

        assertEquals(Errors.INVALID_REQUEST, errorOf(create(denial)));
        assertNull(server.peek(AclZNode.path(ORDERS.pattern())));
        assertNull(AclRules.faultForAnyAuthorizer(denial), "a plugin may enforce ranges");

        server.write(List.of(createZnode(denial)));
        assertEquals(List.of(new Deletion(0, denial, Optional.empty())), result(store.delete(List.of(only(denial)))));
    }

    @Test
    void shouldDeleteAnAclOfWhichItHasNotHeardYet() {
        server.write(List.of(createZnode(ORDERS)));

        assertEquals(List.of(new Deletion(0, ORDERS, Optional.empty())), result(store.delete(List.of(only(ORDERS)))));
        assertNull(server.peek(AclZNode.path(ORDERS.pattern())));
    }

    @Test
    void shouldReadOnlyThePatternThatANotificationNames() {
        ResourcePattern pattern = ORDERS.pattern();

        server.write(List.of(
                createZnode(ORDERS),
                createZnode(aliceReads("invoices")),
                Write.createSequential(AclChangeZNode.createPath(pattern), AclChangeZNode.encode(pattern))));
        timeline.advance(TIMEOUT_MS);

        assertEquals(List.of(ORDERS), store.acls().matching(AclBindingFilter.ANY));
    }

    @Test
    void shouldDropAnExpiredChangeWithoutAnError() {
        result(new AclWriter(connection).update(ORDERS.pattern(), before -> Set.of(ORDERS.entry()), () -> true));

        assertNull(server.peek(AclZNode.path(ORDERS.pattern())));
    }

    @Test
    void shouldReportAnAclThatTheStoreRefusesToDelete() {
        // Given: ZooKeeper does not delete a znode with a child
        result(create(ORDERS));
        server.write(List.of(Write.create(AclZNode.path(ORDERS.pattern()) + "/child", null)));

        // When
        Deletion deletion = result(store.delete(List.of(only(ORDERS)))).get(0);

        // Then
        assertEquals(
                Errors.UNKNOWN_SERVER_ERROR, deletion.failure().orElseThrow().error());
        assertEquals(List.of(ORDERS), store.acls().matching(AclBindingFilter.ANY));
    }

    @Test
    void shouldCreateTheFolderAgainIfAnOperatorHasDeletedIt() {
        server.write(List.of(Write.delete("/kafka-acl/Topic", -1)));

        result(create(ORDERS));

        assertEquals(List.of(ORDERS), store.acls().matching(AclBindingFilter.ANY));
    }

    @Test
    void shouldRefuseAChangeAtOnceIfAThousandAreWaiting() {
        // Given: one change that waits for the store, and the others behind it
        result(create(ORDERS));
        List<CompletableFuture<Void>> accepted =
                Stream.generate(() -> create(ORDERS)).limit(1 + 1_000).toList();

        // When
        CompletableFuture<Void> refused = create(aliceReads("invoices"));

        // Then
        assertEquals(Errors.REQUEST_TIMED_OUT, errorOf(refused));
        accepted.forEach(this::result);
        assertEquals(List.of(ORDERS), store.acls().matching(AclBindingFilter.ANY));
    }

    @Test
    void shouldReadAllPatternsWithAtMostAThousandReadsInFlight() {
        // Given
        List<AclBinding> acls =
                IntStream.range(0, 1_001).mapToObj(i -> aliceReads("t" + i)).toList();
        server.write(acls.stream().map(AclChangesTest::createZnode).toList());
        long before = server.requests();

        // When
        var read = new AclReader(connection)
                .read(acls.stream().map(AclBinding::pattern).toList());

        // Then
        assertEquals(1_000, server.requests() - before);
        assertEquals(1_001, result(read).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "/orders", "a\nb"})
    void shouldRefuseANameThatCannotBeAZnode(String name) {
        assertEquals(Errors.INVALID_REQUEST, errorOf(create(aliceReads(name))));
    }

    @Test
    void shouldLeaveOnlyTheFormOfNamesAndPrincipalsToAThirdPartyAuthorizer() {
        ResourcePattern cluster = ResourcePattern.literal(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        var withoutType = new AclBinding(cluster, new AccessControlEntry("alice", "*", ALL, ALLOW));
        var filterOnly = new AclBinding(cluster, new AccessControlEntry("alice", "*", AclOperation.ANY, ALLOW));

        assertNull(AclRules.faultForAnyAuthorizer(aliceReads("a/b")));
        assertNull(AclRules.faultForAnyAuthorizer(withoutType));
        assertTrue(AclRules.fault(withoutType).getMessage().endsWith("but it is " + withoutType));
        assertTrue(AclRules.faultForAnyAuthorizer(filterOnly).getMessage().endsWith("but it is " + filterOnly));
    }

    @Test
    void shouldWarnOfAnAsteriskThatIsNoWildcardOnlyWhenAnAclIsAdded() {
        AclBinding mistake = aliceReads("ord*");
        StringWriter lines = new StringWriter();
        WriterAppender appender = new WriterAppender(new SimpleLayout(), lines);
        Logger logger = Logger.getLogger("kafka.security.authorizer.AclAuthorizer");
        logger.setLevel(Level.WARN);
        logger.addAppender(appender);
        try {
            List<String> warning =
                    List.of("WARN - " + mistake.pattern().warning().orElseThrow());

            result(create(mistake));
            assertEquals(warning, lines.toString().lines().toList());
            result(store.delete(List.of(only(mistake))));
            assertEquals(warning, lines.toString().lines().toList());
        } finally {
            logger.removeAppender(appender);
            logger.setLevel(null);
        }
    }

    private CompletableFuture<Void> create(AclBinding acl) {
        return store.create(List.of(acl)).get(0);
    }

    private <T> T result(CompletableFuture<T> future) {
        timeline.advance(0);
        assertTrue(future.isDone());
        return future.join();
    }

    private static Errors errorOf(CompletableFuture<Void> future) {
        return Errors.forException(assertThrows(CompletionException.class, () -> future.getNow(null)));
    }

    private static AclBinding aliceReads(String topic) {
        return new AclBinding(
                ResourcePattern.literal(TOPIC, topic), new AccessControlEntry("User:alice", "*", READ, ALLOW));
    }

    private static AclBindingFilter only(AclBinding acl) {
        return new AclBindingFilter(ResourcePatternFilter.of(acl.pattern()), AccessControlEntryFilter.of(acl.entry()));
    }

    private static Write createZnode(AclBinding acl) {
        return Write.create(AclZNode.path(acl.pattern()), AclZNode.encode(List.of(acl.entry())));
    }
}
