package io.barnabas.server.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.acl.Acls;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.security.Authorizer.Audit;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.log4j.AppenderSkeleton;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The log lines were recorded from Apache Kafka 3.9.2. A test in tests/contract compares the decisions. */
class AclAuthorizerTest {
    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "alice");

    private final Logger logger = Logger.getLogger("kafka.authorizer.logger");
    private final List<String> lines = new ArrayList<>();
    private final AppenderSkeleton appender = new AppenderSkeleton() {
        @Override
        protected void append(LoggingEvent event) {
            lines.add(event.getLevel() + " " + event.getRenderedMessage());
        }

        @Override
        public void close() {}

        @Override
        public boolean requiresLayout() {
            return false;
        }
    };

    private final AuthorizerLogger log = new AuthorizerLogger(true);
    private final AclAuthorizer authorizer = authorizer(log);

    private static AclAuthorizer authorizer(AuthorizerLogger log) {
        Acls acls = Acls.of(List.of(new AclBinding(
                ResourcePattern.literal(ResourceType.TOPIC, "orders"),
                new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW))));
        AuthorizerConfig config = new AuthorizerConfig(Set.of("User:admin"), false, 60_000);
        return new AclAuthorizer(config, new FixedAcls(acls), log);
    }

    private record Request(KafkaPrincipal principal, ApiKeys apiKey) implements AuthorizableRequest {
        @Override
        public String listenerName() {
            return "PLAINTEXT";
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public InetAddress clientAddress() {
            return InetAddress.getLoopbackAddress();
        }
    }

    @BeforeEach
    void listen() {
        logger.setLevel(Level.DEBUG);
        logger.setAdditivity(false);
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.removeAppender(appender);
        logger.setAdditivity(true);
        logger.setLevel(null);
    }

    private boolean isAllowed(AclOperation operation, String topic) {
        return authorizer.authorize(
                new Request(ALICE, ApiKeys.CREATE_TOPICS), operation, ResourceType.TOPIC, topic, Audit.ONCE);
    }

    @Test
    void shouldHaveOneRulesVersionForEachSetOfAcls() {
        assertEquals(authorizer.rulesVersion(), authorizer.rulesVersion());
        assertNotEquals(authorizer.rulesVersion(), authorizer(log).rulesVersion());
    }

    @Test
    void shouldAllowSomeResourceToSuperUsersAndToTheHostsThatAnAclNames() {
        // Given
        Acls acls = Acls.of(List.of(new AclBinding(
                ResourcePattern.literal(ResourceType.TOPIC, "orders"),
                new AccessControlEntry("User:alice", "127.0.0.1", AclOperation.WRITE, AclPermissionType.ALLOW))));
        Authorizer byHost =
                new AclAuthorizer(new AuthorizerConfig(Set.of("User:admin"), false, 60_000), new FixedAcls(acls), log);

        // When
        List<String> writers = Stream.of("admin", "alice", "bob")
                .filter(name -> byHost.authorizeByResourceType(
                        new Request(new KafkaPrincipal("User", name), ApiKeys.INIT_PRODUCER_ID),
                        AclOperation.WRITE,
                        ResourceType.TOPIC))
                .toList();

        // Then
        assertEquals(List.of("admin", "alice"), writers);
    }

    @Test
    void shouldOfferItsAclsToAdministratorsAndDecideOnNetworkThreads() {
        assertEquals(
                1,
                authorizer.acls().orElseThrow().describe(AclBindingFilter.ANY).size());
        assertFalse(authorizer.mayBlock());
    }

    @Test
    void shouldAllowEverythingWithoutAnAuthorizer() {
        Request request = new Request(ALICE, ApiKeys.PRODUCE);

        assertTrue(Authorizer.ALLOW_ALL.authorize(request, AclOperation.WRITE, ResourceType.TOPIC, "a", Audit.ONCE));
        assertTrue(Authorizer.ALLOW_ALL.authorizeByResourceType(request, AclOperation.WRITE, ResourceType.TOPIC));
    }

    @Test
    void shouldNotLetDecisionsBeCachedByDefault() {
        assertNotEquals(Authorizer.ALLOW_ALL.rulesVersion(), Authorizer.ALLOW_ALL.rulesVersion());
    }

    @Test
    void shouldKeepOnlyTheStartOfALongNameUntilTheReport() {
        // Given
        logger.setLevel(Level.INFO);
        String name = "x".repeat(30_000);
        // When
        isAllowed(AclOperation.CREATE, name);
        isAllowed(AclOperation.CREATE, name);
        log.report();
        // Then
        assertTrue(lines.get(0).contains(name));
        assertTrue(lines.get(1).length() < 1_000);
    }

    @Test
    void shouldLogDecisionsInApachesWords() {
        // Given
        Request admin = new Request(new KafkaPrincipal("User", "admin"), ApiKeys.UPDATE_METADATA);

        // When / Then
        assertFalse(isAllowed(AclOperation.CREATE, "other"));
        assertTrue(isAllowed(AclOperation.DESCRIBE, "orders"));
        assertTrue(authorizer.authorize(
                admin, AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, Audit.ONCE));
        assertFalse(authorizer.authorizeByResourceType(
                new Request(ALICE, ApiKeys.INIT_PRODUCER_ID), AclOperation.WRITE, ResourceType.TOPIC));
        assertEquals(
                List.of(
                        "DEBUG No acl found for resource ResourcePattern(resourceType=TOPIC, name=other,"
                                + " patternType=LITERAL), authorized = false",
                        "INFO Principal = User:alice is Denied Operation = Create from host = 127.0.0.1 on resource ="
                                + " Topic:LITERAL:other for request = CreateTopics with resourceRefCount = 1",
                        "DEBUG operation = READ on resource = ResourcePattern(resourceType=TOPIC, name=orders,"
                                + " patternType=LITERAL) from host = 127.0.0.1 is ALLOW based on acl = User:alice has"
                                + " ALLOW permission for operations: READ from hosts: *",
                        "DEBUG Principal = User:alice is Allowed Operation = Describe from host = 127.0.0.1 on resource"
                                + " = Topic:LITERAL:orders for request = CreateTopics with resourceRefCount = 1",
                        "DEBUG principal = User:admin is a super user, allowing operation without checking acls.",
                        "DEBUG Principal = User:admin is Allowed Operation = ClusterAction from host = 127.0.0.1 on"
                                + " resource = Cluster:LITERAL:kafka-cluster for request = UpdateMetadata with"
                                + " resourceRefCount = 1",
                        "INFO Principal = User:alice is Denied Operation = Write from host = 127.0.0.1 on resource ="
                                + " Topic:UNKNOWN:NONE for request = InitProducerId with resourceRefCount = 0"),
                lines);
    }

    @Test
    void shouldCountRepeatedDenialsAndReportThem() {
        // Given
        logger.setLevel(Level.INFO);

        // When
        isAllowed(AclOperation.CREATE, "other");
        isAllowed(AclOperation.CREATE, "other");
        isAllowed(AclOperation.CREATE, "other");
        isAllowed(AclOperation.DELETE, "other");
        isAllowed(AclOperation.WRITE, "orders");
        assertEquals(2, lines.size(), "the first of each resource");
        log.report();

        // Then
        assertEquals(3, lines.size());
        assertTrue(
                lines.get(2).startsWith("INFO Principal = User:alice is Denied Operation = Delete ")
                        && lines.get(2).endsWith(" = 1 (2 such lines were left out before this one)"),
                lines.get(2));
        isAllowed(AclOperation.CREATE, "other");
        assertEquals(4, lines.size(), "after a report, the next denial is a line again");
    }

    @Test
    void shouldLogEveryDenialIfTheLimitIsOff() {
        // Given
        logger.setLevel(Level.INFO);
        AclAuthorizer talkative = authorizer(new AuthorizerLogger(false));

        // When
        for (int i = 0; i < 3; i++) {
            talkative.authorize(
                    new Request(ALICE, ApiKeys.FETCH), AclOperation.READ, ResourceType.TOPIC, "other", Audit.ONCE);
        }

        // Then
        assertEquals(3, lines.size());
    }

    @Test
    void shouldNotLogWhatIsOnlyHidden() {
        // When
        authorizer.authorize(
                new Request(ALICE, ApiKeys.METADATA), AclOperation.WRITE, ResourceType.TOPIC, "orders", Audit.HIDDEN);

        // Then
        assertEquals(List.of(), lines);
    }

    @Test
    void shouldEscapeLineBreaksInNames() {
        // Given
        logger.setLevel(Level.INFO);
        Request request = new Request(new KafkaPrincipal("User", "a\nb"), ApiKeys.JOIN_GROUP);
        // When
        authorizer.authorize(request, AclOperation.READ, ResourceType.GROUP, "c\rd", Audit.ONCE);
        // Then
        assertEquals(1, lines.get(0).lines().count());
    }
}
