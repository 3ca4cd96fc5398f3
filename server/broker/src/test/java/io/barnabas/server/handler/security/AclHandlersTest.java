package io.barnabas.server.handler.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.CreateAclsRequestData;
import io.barnabas.common.message.CreateAclsRequestData.AclCreation;
import io.barnabas.common.message.CreateAclsResponseData;
import io.barnabas.common.message.CreateAclsResponseData.AclCreationResult;
import io.barnabas.common.message.DeleteAclsRequestData;
import io.barnabas.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import io.barnabas.common.message.DeleteAclsResponseData;
import io.barnabas.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import io.barnabas.common.message.DescribeAclsRequestData;
import io.barnabas.common.message.DescribeAclsResponseData;
import io.barnabas.common.message.DescribeAclsResponseData.DescribeAclsResource;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.acl.StoreAclStore;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Errors and texts were recorded from Apache Kafka 3.9.2. */
class AclHandlersTest {
    private static final byte ALL_NUMBERS = 1;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final InMemoryMetadataStore connection = new InMemoryMetadataServer(timer, () -> 0).connect();
    private final AclStore store = new StoreAclStore(connection, Time.SYSTEM, timer, 30_000);

    @BeforeEach
    void start() {
        store.start().join();
    }

    @AfterEach
    void stop() {
        connection.close();
        timer.shutdownNow();
    }

    private static RequestHandler<?> handler(ApiKeys api) {
        return switch (api) {
            case DESCRIBE_ACLS -> new DescribeAclsHandler();
            case CREATE_ACLS -> new CreateAclsHandler();
            default -> new DeleteAclsHandler();
        };
    }

    private <T extends ApiMessage> T send(ApiKeys api, ApiMessage request) {
        return new FakeContext(api, 3)
                .aclStore(store)
                .handledBy(handler(api), request)
                .awaited()
                .response();
    }

    private static AclCreation creation(ResourceType type, String name, PatternType patternType, String principal) {
        return new AclCreation()
                .setResourceType(type.code())
                .setResourceName(name)
                .setResourcePatternType(patternType.code())
                .setPrincipal(principal)
                .setHost("*")
                .setOperation((byte) AclOperation.DESCRIBE.code())
                .setPermissionType(AclPermissionType.ALLOW.code());
    }

    private static DescribeAclsRequestData everything() {
        return new DescribeAclsRequestData()
                .setResourceTypeFilter(ALL_NUMBERS)
                .setResourceNameFilter(null)
                .setPatternTypeFilter(ALL_NUMBERS)
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation(ALL_NUMBERS)
                .setPermissionType(ALL_NUMBERS);
    }

    private static DeleteAclsFilter allOfTopics(PatternType patternType, String name) {
        return new DeleteAclsFilter()
                .setResourceTypeFilter(ResourceType.TOPIC.code())
                .setResourceNameFilter(name)
                .setPatternTypeFilter(patternType.code())
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation(ALL_NUMBERS)
                .setPermissionType(ALL_NUMBERS);
    }

    @Test
    void shouldCreateDescribeAndDelete() {
        // When
        CreateAclsResponseData created = send(
                ApiKeys.CREATE_ACLS,
                new CreateAclsRequestData()
                        .setCreations(List.of(
                                creation(ResourceType.TOPIC, "orders", PatternType.LITERAL, "User:alice"),
                                creation(ResourceType.TOPIC, "ord", PatternType.PREFIXED, "User:alice"),
                                creation(ResourceType.USER, "User:bob", PatternType.LITERAL, "User:alice"))));
        DescribeAclsResponseData described = send(ApiKeys.DESCRIBE_ACLS, everything());
        DeleteAclsResponseData deleted = send(
                ApiKeys.DELETE_ACLS,
                new DeleteAclsRequestData()
                        .setFilters(List.of(
                                allOfTopics(PatternType.LITERAL, "orders"),
                                allOfTopics(PatternType.MATCH, "orders"),
                                allOfTopics(PatternType.LITERAL, "other"))));

        // Then
        assertEquals(
                List.of((short) 0, (short) 0, (short) 0),
                created.results().stream().map(AclCreationResult::errorCode).toList());
        assertEquals(3, described.resources().size());
        assertEquals(
                List.of(1, 1, 0),
                deleted.filterResults().stream()
                        .map(DeleteAclsFilterResult::matchingAcls)
                        .map(List::size)
                        .toList());
        DescribeAclsResponseData rest = send(ApiKeys.DESCRIBE_ACLS, everything());
        assertEquals(
                List.of("User:bob"),
                rest.resources().stream()
                        .map(DescribeAclsResource::resourceName)
                        .toList());
    }

    @Test
    void shouldReportWhichAclTheStoreHasRefusedToDelete() {
        // Given: ZooKeeper does not delete a znode with a child
        AclCreation acl = creation(ResourceType.TOPIC, "orders", PatternType.LITERAL, "User:alice");
        send(ApiKeys.CREATE_ACLS, new CreateAclsRequestData().setCreations(List.of(acl)));
        connection
                .multi(List.of(Write.create("/kafka-acl/Topic/orders/child", null)))
                .join();

        // When
        DeleteAclsResponseData deleted = send(
                ApiKeys.DELETE_ACLS,
                new DeleteAclsRequestData().setFilters(List.of(allOfTopics(PatternType.LITERAL, "orders"))));

        // Then
        var matching = deleted.filterResults().get(0).matchingAcls().get(0);
        assertEquals("orders", matching.resourceName());
        assertEquals(Errors.UNKNOWN_SERVER_ERROR.code(), matching.errorCode());
    }

    /** KIP-373. */
    @Test
    void shouldServeTheVersionThatKnowsUsersAsResources() {
        for (ApiKeys api : List.of(ApiKeys.DESCRIBE_ACLS, ApiKeys.CREATE_ACLS, ApiKeys.DELETE_ACLS)) {
            assertEquals(3, handler(api).maxVersion());
        }
    }

    @Test
    void shouldAnswerForEachAclWhyItCannotBeCreated() {
        CreateAclsResponseData created = send(
                ApiKeys.CREATE_ACLS,
                new CreateAclsRequestData()
                        .setCreations(List.of(
                                creation(ResourceType.CLUSTER, "mine", PatternType.LITERAL, "User:alice"),
                                creation(ResourceType.TOPIC, "", PatternType.LITERAL, "User:alice"),
                                creation(ResourceType.GROUP, "a/b", PatternType.LITERAL, "User:alice"),
                                creation(ResourceType.TOPIC, "orders", PatternType.LITERAL, "User:alice"))));
        List<String> texts = List.of(
                "The only valid name for the CLUSTER resource is kafka-cluster",
                "Invalid empty resource name",
                "Failed to create ACL: ZooKeeper cannot store the name 'a/b'",
                "");
        IntStream.range(0, texts.size()).forEach(i -> {
            assertEquals(texts.get(i), created.results().get(i).errorMessage());
            Errors error = texts.get(i).isEmpty() ? Errors.NONE : Errors.INVALID_REQUEST;
            assertEquals(error.code(), created.results().get(i).errorCode());
        });
    }

    @Test
    void shouldRefuseFiltersWithUnknownNumbers() {
        FakeContext context = new FakeContext(ApiKeys.DESCRIBE_ACLS, 3)
                .aclStore(store)
                .handledBy(new DescribeAclsHandler(), everything().setOperation((byte) 99));
        assertEquals(Errors.INVALID_REQUEST, context.failure());
    }

    @Test
    void shouldNeedDescribeOrAlterOnTheCluster() {
        for (ApiKeys api : List.of(ApiKeys.DESCRIBE_ACLS, ApiKeys.CREATE_ACLS, ApiKeys.DELETE_ACLS)) {
            ApiMessage request = request(api);
            boolean reads = api == ApiKeys.DESCRIBE_ACLS;
            AclOperation needed = reads ? AclOperation.DESCRIBE : AclOperation.ALTER;
            AclOperation other = reads ? AclOperation.ALTER : AclOperation.DESCRIBE;
            FakeContext refused = new FakeContext(api, 3).aclStore(store).denied(needed);
            assertEquals(
                    Errors.CLUSTER_AUTHORIZATION_FAILED,
                    refused.handledBy(handler(api), request).failure());
            FakeContext served = new FakeContext(api, 3).aclStore(store).denied(other);
            assertNull(served.handledBy(handler(api), request).awaited().failure);
        }
    }

    private static ApiMessage request(ApiKeys api) {
        return switch (api) {
            case DESCRIBE_ACLS -> everything();
            case CREATE_ACLS -> new CreateAclsRequestData();
            default -> new DeleteAclsRequestData();
        };
    }

    @Test
    void shouldSayThatThereIsNoAuthorizer() {
        FakeContext describe = new FakeContext(ApiKeys.DESCRIBE_ACLS, 3);
        FakeContext create = new FakeContext(ApiKeys.CREATE_ACLS, 3);
        assertEquals(
                Errors.SECURITY_DISABLED,
                describe.handledBy(new DescribeAclsHandler(), everything()).failure());
        assertEquals("No Authorizer is configured on the broker", describe.failure.getMessage());
        assertEquals(
                Errors.SECURITY_DISABLED,
                create.handledBy(new CreateAclsHandler(), new CreateAclsRequestData())
                        .failure());
        assertEquals("No Authorizer is configured.", create.failure.getMessage());
    }
}
