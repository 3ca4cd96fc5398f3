package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.acl.StoreAclStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.security.AclAuthorizer;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.AuthorizerLogger;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares Apache's authorizer with ours on one ZooKeeper. Each changes ACLs at random. Both must see the changes and make the
 * same decisions.
 */
@ExtendWith(RootLocale.class)
@Tag("slow")
class AclAuthorizerContractTest {
    private static final int ROUNDS = 30;
    private static final int TIMEOUT_MS = 20_000;
    private static final String SUPER_USERS = "User:CN=root,O=us; User:admin";
    private static final List<String> NAMES = List.of("a", "ab", "abc", "b", "*");
    private static final List<ResourceType> TYPES = List.of(ResourceType.TOPIC, ResourceType.TRANSACTIONAL_ID);
    private static final List<String> USERS = List.of("User:alice", "User:bob", "Role:alice", "User:CN=root,O=us");
    private static final List<String> HOSTS = List.of("10.0.0.1", "10.0.0.2");

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Random random = new Random(11);
    private ServerCnxnFactory zooKeeper;
    private MetadataStore connection;
    private AclStore store;
    private final List<Pair> pairs = new ArrayList<>();

    /** Both authorizers with the same settings. */
    private record Pair(kafka.security.authorizer.AclAuthorizer theirs, Authorizer ours) {}

    private record Request(KafkaPrincipal principal, InetAddress clientAddress) implements AuthorizableRequest {
        @Override
        public String listenerName() {
            return "PLAINTEXT";
        }

        @Override
        public io.barnabas.common.security.SecurityProtocol securityProtocol() {
            return io.barnabas.common.security.SecurityProtocol.PLAINTEXT;
        }

        @Override
        public ApiKeys apiKey() {
            return ApiKeys.METADATA;
        }

        RequestContext theirs() {
            return new RequestContext(
                    new RequestHeader(org.apache.kafka.common.protocol.ApiKeys.METADATA, (short) 12, "client", 1),
                    "connection",
                    clientAddress,
                    new org.apache.kafka.common.security.auth.KafkaPrincipal(principal.type(), principal.name()),
                    ListenerName.forSecurityProtocol(SecurityProtocol.PLAINTEXT),
                    SecurityProtocol.PLAINTEXT,
                    ClientInformation.EMPTY,
                    false);
        }
    }

    @BeforeAll
    static void doNotWaitForTheDisk() {
        System.setProperty("zookeeper.forceSync", "no");
    }

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        ZooKeeperServer server = new ZooKeeperServer(dir.toFile(), dir.toFile(), 500);
        zooKeeper = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 50);
        zooKeeper.startup(server);
        String connect = "127.0.0.1:" + zooKeeper.getLocalPort();
        connection = ZooKeeperConnector.connect(new ZooKeeperConfig(connect, TIMEOUT_MS, TIMEOUT_MS, false, Map.of()));
        store = new StoreAclStore(connection, Time.SYSTEM, timer, TIMEOUT_MS);
        store.start().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        for (boolean open : List.of(false, true)) {
            kafka.security.authorizer.AclAuthorizer theirs = new kafka.security.authorizer.AclAuthorizer();
            theirs.configure(Map.of(
                    "zookeeper.connect",
                    connect,
                    "super.users",
                    SUPER_USERS,
                    "allow.everyone.if.no.acl.found",
                    Boolean.toString(open)));
            AuthorizerConfig config = new AuthorizerConfig(Set.of("User:CN=root,O=us", "User:admin"), open, 0);
            pairs.add(new Pair(theirs, new AclAuthorizer(config, store, new AuthorizerLogger(true))));
        }
    }

    @AfterEach
    void stop() {
        pairs.forEach(pair -> pair.theirs().close());
        connection.close();
        timer.shutdownNow();
        zooKeeper.shutdown();
    }

    @Test
    void shouldDecideLikeApachesAuthorizer() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            // When
            change(random.nextBoolean(), random.nextInt(4) > 0);

            // Then
            awaitSameAcls();
            for (String user : USERS) {
                for (String host : HOSTS) {
                    compare(new Request(principal(user), InetAddress.getByName(host)));
                }
            }
        }
    }

    private static KafkaPrincipal principal(String text) {
        int colon = text.indexOf(':');
        return new KafkaPrincipal(text.substring(0, colon), text.substring(colon + 1));
    }

    private void change(boolean byUs, boolean creation) throws Exception {
        List<AclBinding> bindings = new ArrayList<>();
        for (int i = 0; i <= random.nextInt(3); i++) {
            bindings.add(binding());
        }
        if (byUs && creation) {
            for (var outcome : store.create(bindings)) {
                outcome.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
            }
        } else if (byUs) {
            store.delete(List.of(filter(bindings.get(0)))).get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } else if (creation) {
            pairs.get(0)
                    .theirs()
                    .createAcls(
                            null,
                            bindings.stream()
                                    .map(AclAuthorizerContractTest::theirs)
                                    .toList());
        } else {
            pairs.get(0).theirs().deleteAcls(null, List.of(theirs(filter(bindings.get(0)))));
        }
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private AclBinding binding() {
        List<AclOperation> operations =
                List.of(AclOperation.values()).subList(AclOperation.ALL.ordinal(), AclOperation.values().length);
        return new AclBinding(
                new ResourcePattern(any(TYPES), any(NAMES), any(List.of(PatternType.LITERAL, PatternType.PREFIXED))),
                new AccessControlEntry(
                        any(List.of("User:alice", "User:bob", "User:*", "Role:alice")),
                        any(List.of("*", "*", "10.0.0.1")),
                        any(operations),
                        any(List.of(AclPermissionType.ALLOW, AclPermissionType.ALLOW, AclPermissionType.DENY))));
    }

    /** Selects all ACLs of a type that apply to the name, or those of one principal. */
    private AclBindingFilter filter(AclBinding binding) {
        return new AclBindingFilter(
                new ResourcePatternFilter(
                        binding.pattern().resourceType(),
                        random.nextBoolean() ? binding.pattern().name() : null,
                        any(List.of(PatternType.ANY, PatternType.MATCH, PatternType.LITERAL, PatternType.PREFIXED))),
                new AccessControlEntryFilter(
                        random.nextBoolean() ? binding.entry().principal() : null,
                        null,
                        AclOperation.ANY,
                        AclPermissionType.ANY));
    }

    private static org.apache.kafka.common.acl.AclBinding theirs(AclBinding binding) {
        return new org.apache.kafka.common.acl.AclBinding(
                theirs(binding.pattern()),
                new org.apache.kafka.common.acl.AccessControlEntry(
                        binding.entry().principal(),
                        binding.entry().host(),
                        theirs(binding.entry().operation()),
                        org.apache.kafka.common.acl.AclPermissionType.fromCode(
                                binding.entry().permissionType().code())));
    }

    private static org.apache.kafka.common.resource.ResourcePattern theirs(ResourcePattern pattern) {
        return new org.apache.kafka.common.resource.ResourcePattern(
                theirs(pattern.resourceType()),
                pattern.name(),
                org.apache.kafka.common.resource.PatternType.fromCode(
                        pattern.patternType().code()));
    }

    private static org.apache.kafka.common.resource.ResourceType theirs(ResourceType type) {
        return org.apache.kafka.common.resource.ResourceType.fromCode(type.code());
    }

    private static org.apache.kafka.common.acl.AclOperation theirs(AclOperation operation) {
        return org.apache.kafka.common.acl.AclOperation.fromCode((byte) operation.code());
    }

    private static org.apache.kafka.common.acl.AclBindingFilter theirs(AclBindingFilter filter) {
        return new org.apache.kafka.common.acl.AclBindingFilter(
                new org.apache.kafka.common.resource.ResourcePatternFilter(
                        theirs(filter.pattern().resourceType()),
                        filter.pattern().name(),
                        org.apache.kafka.common.resource.PatternType.fromCode(
                                filter.pattern().patternType().code())),
                new org.apache.kafka.common.acl.AccessControlEntryFilter(
                        filter.entry().principal(),
                        filter.entry().host(),
                        theirs(filter.entry().operation()),
                        org.apache.kafka.common.acl.AclPermissionType.fromCode(
                                filter.entry().permissionType().code())));
    }

    /** Waits until both authorizers have the same ACLs, then compares their results for a random filter. */
    private void awaitSameAcls() {
        AclBindingFilter filter = filter(binding());
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        for (Pair pair : pairs) {
            while (!ours(AclBindingFilter.ANY).equals(theirs(pair, AclBindingFilter.ANY))
                    && System.nanoTime() < deadlineNs) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
            assertEquals(theirs(pair, AclBindingFilter.ANY), ours(AclBindingFilter.ANY));
            assertEquals(theirs(pair, filter), ours(filter), filter.toString());
        }
    }

    private Set<String> ours(AclBindingFilter filter) {
        Set<String> acls = new HashSet<>();
        store.acls().matching(filter).forEach(acl -> acls.add(acl.toString()));
        return acls;
    }

    private static Set<String> theirs(Pair pair, AclBindingFilter filter) {
        Set<String> acls = new HashSet<>();
        pair.theirs().acls(theirs(filter)).forEach(acl -> acls.add(acl.toString()));
        return acls;
    }

    private void compare(Request request) {
        RequestContext theirRequest = request.theirs();
        for (ResourceType type : TYPES) {
            for (AclOperation operation : type.operations()) {
                for (Pair pair : pairs) {
                    String what = request + " " + operation + " " + type;
                    assertEquals(
                            pair.theirs().authorizeByResourceType(theirRequest, theirs(operation), theirs(type))
                                    == AuthorizationResult.ALLOWED,
                            pair.ours().authorizeByResourceType(request, operation, type),
                            () -> what + " " + ours(AclBindingFilter.ANY));
                    for (String name : List.of("a", "ab", "abd", "abc", "abcd", "b", "c")) {
                        Action action = new Action(
                                theirs(operation), theirs(ResourcePattern.literal(type, name)), 1, true, true);
                        assertEquals(
                                pair.theirs()
                                                .authorize(theirRequest, List.of(action))
                                                .get(0)
                                        == AuthorizationResult.ALLOWED,
                                pair.ours().authorize(request, operation, type, name, Authorizer.Audit.ONCE),
                                () -> what + " " + name + " " + ours(AclBindingFilter.ANY));
                    }
                }
            }
        }
    }
}
