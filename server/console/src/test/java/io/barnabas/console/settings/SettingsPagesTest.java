package io.barnabas.console.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.acl.Acls;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeClientQuotasRequestData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.EntityData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.EntryData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.ValueData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.coordination.AclStore;
import io.barnabas.http.Response;
import io.barnabas.server.config.ConfigSource;
import io.barnabas.server.security.AclAdmin;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.FixedAcls;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsPagesTest {
    private final FakeCluster cluster = new FakeCluster(1, 2);
    private final Set<String> denied = new HashSet<>();
    private Authorizer authorizer = Authorizer.ALLOW_ALL;

    private Response show(String path, String... parameters) {
        return new SettingsPages(
                        cluster.brokers,
                        cluster.metadata::image,
                        new PooledAuthorizer(authorizer, null),
                        List::of,
                        1,
                        new Templates())
                .pages()
                .get(path)
                .show(Html.request(parameters), FakeUser.without("alice", denied));
    }

    private void assertShows(String expected, String path, String... parameters) {
        String page = Html.visible(show(path, parameters));
        assertTrue(page.contains(expected), page);
    }

    private static DescribeConfigsResourceResult setting(String name, String value, ConfigSource source) {
        return new DescribeConfigsResourceResult().setName(name).setValue(value).setConfigSource(source.id());
    }

    private void respondToSettings() {
        cluster.sendResponse(DescribeConfigsRequestData.class, request -> new DescribeConfigsResponseData()
                .setResults(List.of(new DescribeConfigsResult()
                        .setConfigs(List.of(
                                setting("background.threads", "10", ConfigSource.DEFAULT_CONFIG),
                                setting(
                                        "broker.id",
                                        request.resources().get(0).resourceName(),
                                        ConfigSource.STATIC_BROKER_CONFIG),
                                setting("ssl.key.password", "hush", ConfigSource.DYNAMIC_BROKER_CONFIG)
                                        .setIsSensitive(true),
                                setting(
                                        "token.url",
                                        "https://me:hush@login",
                                        ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG))))));
    }

    private void useAcls(Stream<AclBinding> bindings) {
        AclStore store = new FixedAcls(Acls.of(bindings.toList()));
        authorizer = new Authorizer() {
            @Override
            public boolean authorize(
                    AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
                throw new UnsupportedOperationException();
            }

            @Override
            public boolean authorizeByResourceType(
                    AuthorizableRequest request, AclOperation operation, ResourceType type) {
                throw new UnsupportedOperationException();
            }

            @Override
            public Optional<AclAdmin> acls() {
                return Optional.of(new AclAdmin.Stored(store));
            }
        };
    }

    private static AclBinding acl(String topic, PatternType pattern, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry("User:<bob>", "*", AclOperation.READ, permission));
    }

    @Test
    void shouldShowTheSettingsOfAnyBrokerWithoutSecrets() {
        respondToSettings();
        assertShows(
                "broker.id 2 the file of this broker ssl.key.password (secret) this broker token.url https://[hidden]@login all brokers background.threads 10",
                "/settings",
                "broker",
                "2");
        assertShows("Nothing was found", "/settings", "search", "hush");
    }

    @Test
    void shouldSayWhyDataAreMissing() {
        cluster.silent.add(1);
        assertShows("Broker 1 does not answer", "/settings");
        assertShows("Broker 9 does not answer", "/settings", "broker", "9");
        assertShows("The quotas cannot be read", "/quotas");
        assertShows("The users cannot be read", "/users");
        assertShows("This broker uses no ACLs", "/acls");
        assertEquals(400, show("/settings", "broker", "99999999999").status());
    }

    @ParameterizedTest
    @CsvSource({"/settings,DESCRIBE_CONFIGS", "/acls,DESCRIBE", "/quotas,DESCRIBE_CONFIGS"})
    void shouldRequireThePermissionOfKafkasRequest(String path, AclOperation operation) {
        respondToSettings();
        useAcls(Stream.of(acl("orders", PatternType.LITERAL, AclPermissionType.ALLOW)));
        respondToQuota();
        assertTrue(Html.of(show(path)).contains("<table"));

        denied.add(operation + " CLUSTER kafka-cluster");

        assertEquals(403, show(path).status());
        assertFalse(Html.of(show(path)).contains("<table"));
        assertShows("--operation " + operation.title() + " --cluster", path);
    }

    @Test
    void shouldShowAcls() {
        useAcls(Stream.of(
                acl("shop.", PatternType.PREFIXED, AclPermissionType.ALLOW),
                acl("salaries", PatternType.LITERAL, AclPermissionType.DENY)));
        assertShows(
                "User:&lt;bob&gt; Deny Read Topic salaries * Delete User:&lt;bob&gt; Allow Read Topic shop. prefix * Delete",
                "/acls");
    }

    @Test
    void shouldSortAndSearchAllOfALongList() {
        useAcls(IntStream.range(0, 20_000)
                .mapToObj(i -> acl("topic-" + i, PatternType.LITERAL, AclPermissionType.ALLOW)));
        assertShows("Actions User:&lt;bob&gt; Allow Read Topic topic-9999 ", "/acls", "sort", "-name");
        assertShows("101 to 200 of 20,000", "/acls", "from", "100");
        assertShows("1 to 100 of 1,111", "/acls", "search", "TOPIC-19");
    }

    private void respondToQuota() {
        EntryData entry = new EntryData()
                .setEntity(List.of(
                        new EntityData().setEntityType("client-id").setEntityName(null),
                        new EntityData().setEntityType("user").setEntityName("bob")))
                .setValues(List.of(
                        new ValueData().setKey("request_percentage").setValue(12.5),
                        new ValueData().setKey("producer_byte_rate").setValue(1e7)));
        cluster.sendResponse(DescribeClientQuotasRequestData.class, request -> new DescribeClientQuotasResponseData()
                .setEntries(List.of(entry)));
    }

    @Test
    void shouldShowQuotas() {
        respondToQuota();
        assertShows(
                "user bob, default client-id Produced bytes per second producer_byte_rate 10,000,000 Change Delete user bob,",
                "/quotas");
        assertShows("request_percentage 12.5 Change Delete user bob", "/quotas", "sort", "-limit");
    }

    @Test
    void shouldOfferChangesOnlyWithThePermission() {
        respondToQuota();
        assertTrue(Html.of(show("/quotas")).contains("&amp;defaults=client-id&amp;user=bob"));

        denied.add("ALTER_CONFIGS CLUSTER kafka-cluster");

        assertFalse(Html.of(show("/quotas")).contains("/actions/"));
    }

    @Test
    void shouldShowUsers() {
        var bob = new DescribeUserScramCredentialsResult()
                .setUser("<bob>")
                .setCredentialInfos(List.of(new CredentialInfo().setMechanism((byte) 2)));
        cluster.sendResponse(
                DescribeUserScramCredentialsRequestData.class,
                request -> new DescribeUserScramCredentialsResponseData().setResults(List.of(bob)));

        assertShows("&lt;bob&gt; SCRAM-SHA-512", "/users");
    }
}
