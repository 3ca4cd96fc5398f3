package io.barnabas.console.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.integration.JsonSource;
import io.barnabas.console.integration.TopicSubjects;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.PathPrefix;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.console.page.TopicTab;
import io.barnabas.http.Response;
import io.barnabas.server.config.ConfigSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tabs with the settings, the schema and the permissions of a topic. */
class TopicTabsTest {
    private static final String ALTER_CLUSTER = "ALTER CLUSTER kafka-cluster";

    private final FakeCluster cluster = new FakeCluster(1).topic("orders", List.of(1));
    private User user = FakeUser.without("admin", Set.of());
    private Set<Section> off = Set.of();

    private Response show(TopicTab tab, TopicPage.Reader reader, String sort) {
        return new TopicPage(tab, reader, cluster.metadata::image, 1, new Templates("", PathPrefix.NONE, off, ""))
                .show(Html.request("name", "orders", "sort", sort), user);
    }

    private Response settings(String sort) {
        cluster.sendResponse(DescribeConfigsRequestData.class, request -> new DescribeConfigsResponseData()
                .setResults(List.of(new DescribeConfigsResult()
                        .setConfigs(List.of(
                                setting("retention.ms", "3600000", ConfigSource.DYNAMIC_TOPIC_CONFIG),
                                setting("segment.bytes", "900", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG))))));
        Map<String, String> defaults = Map.of("retention.ms", "86400000", "segment.bytes", "900");
        return show(TopicTab.SETTINGS, new SettingsTab(new TopicSettings(cluster.brokers, 1), () -> defaults), sort);
    }

    private static DescribeConfigsResourceResult setting(String name, String value, ConfigSource source) {
        return new DescribeConfigsResourceResult().setName(name).setValue(value).setConfigSource(source.id());
    }

    private String schema(JsonSource registry) {
        return Html.visible(show(
                TopicTab.SCHEMA, (topic, request, asking) -> TopicSubjects.read(registry, topic.name(), asking), ""));
    }

    private static AclBinding acl(String user, ResourceType type, String name, PatternType pattern) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:" + user, "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    @ParameterizedTest
    @CsvSource({
        "SETTINGS, DESCRIBE_CONFIGS TOPIC orders, 403",
        "SCHEMA, READ TOPIC orders, 403",
        "PERMISSIONS, DESCRIBE CLUSTER kafka-cluster, 403",
        "CONSUMERS, DESCRIBE TOPIC orders, 404"
    })
    void shouldAskTheClusterNothingWithoutThePermission(TopicTab tab, String denied, int status) {
        user = FakeUser.without("alice", Set.of(denied, ALTER_CLUSTER));
        assertEquals(
                status,
                show(tab, (topic, request, asking) -> fail("It asked"), "").status());
    }

    @Test
    void shouldShowOnlyTheTabsThatAreOnAndAllowed() {
        // Given
        assertTrue(Html.visible(settings("")).contains("Messages Partitions Consumers Settings Schema Permissions"));

        // When
        user = FakeUser.without("alice", Set.of("READ TOPIC orders"));
        off = Set.of(Section.SCHEMAS, Section.ACLS, Section.ACTIONS);

        // Then
        String text = Html.visible(settings(""));
        assertTrue(text.startsWith("orders Partitions Consumers Settings Setting Value"), text);
    }

    @Test
    void shouldShowAllSettingsWithTheirDefaultsAndThoseOfTheTopicFirst() {
        off = Set.of(Section.ACTIONS);
        String text = Html.visible(settings(""));
        assertTrue(text.matches(".* Set for retention.ms .*? 1 hour 1 day this topic .*"), text);
        assertTrue(text.contains("900 bytes 900 bytes all brokers"), text);
        assertTrue(text.contains("it is the default of all topics. false false"), text);
        assertFalse(Html.of(settings("")).contains("/actions/setting"));
    }

    @Test
    void shouldOfferToChangeEachSettingAndToResetThoseOfTheTopic() {
        String html = Html.of(settings(""));
        assertTrue(html.contains("<input name=\"value\" value=\"3600000\""), html);
        assertTrue(html.contains("<input name=\"value\" value=\"900\""), html);
        assertTrue(html.contains("href=\"/actions/setting?topic=orders&amp;setting=retention.ms\""), html);
        assertFalse(html.contains("setting=segment.bytes"), html);
    }

    @Test
    void shouldSortTheValuesOfSettingsAsNumbers() {
        String html = Html.of(settings("value"));
        assertTrue(html.indexOf("<td>segment.bytes<") < html.indexOf("<td>retention.ms<"), html);
    }

    @Test
    void shouldNotPresentDefaultsAsValuesIfTheBrokerDoesNotAnswer() {
        cluster.silent.add(1);
        String text = Html.visible(settings(""));
        assertTrue(text.contains("cannot be read") && !text.contains("retention.ms"), text);
    }

    @Test
    void shouldShowTheSubjectsOfTheTopicThatTheUserMaySee() {
        // Given
        JsonSource registry = path -> path.equals("/subjects")
                ? List.of("orders-value", "orders-eu-value", "orders-shop.Refund", "other-value")
                : Map.of("version", 3, "id", 7, "schemaType", "PROTOBUF", "schema", "message <b>");

        // Then
        String text = schema(registry);
        assertTrue(text.contains("orders-value PROTOBUF version 3, id 7") && text.contains("message &lt;b&gt;"), text);
        assertTrue(text.contains("orders-shop.Refund"), text);
        assertFalse(text.contains("orders-eu") || text.contains("other-value"), text);

        // When
        user = FakeUser.without("alice", Set.of(ALTER_CLUSTER));

        // Then
        assertTrue(
                schema(registry).contains("orders-value") && !schema(registry).contains("Refund"));
    }

    @Test
    void shouldNotSayThatThereIsNoSchemaIfTheRegistryFails() {
        String text = schema(path -> {
            throw new IOException("The registry is down.");
        });
        assertTrue(text.endsWith("The registry is down."), text);
    }

    @Test
    void shouldShowTheLiteralPrefixedAndWildcardAclsOfTheTopic() {
        // Given
        List<AclBinding> acls = List.of(
                acl("a", ResourceType.TOPIC, "orders", PatternType.LITERAL),
                acl("b", ResourceType.TOPIC, "ord", PatternType.PREFIXED),
                acl("c", ResourceType.TOPIC, "*", PatternType.LITERAL),
                acl("x", ResourceType.TOPIC, "ord", PatternType.LITERAL),
                acl("x", ResourceType.TOPIC, "orders-", PatternType.PREFIXED),
                acl("x", ResourceType.GROUP, "orders", PatternType.LITERAL));

        // When
        String text = Html.visible(show(TopicTab.PERMISSIONS, new PermissionsTab(() -> Optional.of(acls)), "scope"));

        // Then
        assertTrue(
                text.contains("User:c Allow Read * all topics User:a Allow Read * this topic User:b Allow Read *"
                        + " topics that begin with ord"),
                text);
        assertFalse(text.contains("User:x"), text);
    }
}
