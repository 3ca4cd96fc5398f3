package io.barnabas.tests.integration.console;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.SchemaRegistries;
import io.barnabas.tests.integration.TestSecurity;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A console with passwords. Alice is a super user, Tina may use one topic and one group, Olga may describe the cluster,
 * and no ACL names Eve. All names of the other team contain "secret". {@code -Dscreenshots=FOLDER} saves pictures.
 */
@Tag("thorough")
class ConsoleTeamIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String FOREIGN = "belongs to a topic that you may not read";

    /** The pages of a team, each with a text that Tina and Alice see there. */
    private static final List<String> PAGES = List.of(
            "/topics orders",
            "/messages?topic=orders Lisbon",
            "/topic?name=orders Tolerates",
            "/topic/consumers?name=orders billing",
            "/topic/schema?name=orders city",
            "/groups billing",
            "/group?name=billing orders",
            "/schemas orders-value",
            "/schema?subject=orders-value city",
            "/search?q=r orders",
            "/actions/compose?topic=orders&partition=0&offset=1 Preview");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final String console = "127.0.0.1:" + Ports.free();
    private final int securePort = Ports.free();
    private final int registryPort = Ports.free();
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<String> faults = new ArrayList<>();
    private Browser browser;

    @Test
    void shouldShowATeamItsOwnThingsAndAnAdministratorWhoDidWhat() throws Exception {
        assumeTrue(Browser.isInstalled(), "not installed: chromium and chromedriver");
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 1));
                ClusterAdmin admin = new ClusterAdmin(cluster);
                SchemaRegistries registries = new SchemaRegistries(work);
                Browser opened = new Browser(work)) {
            browser = opened;
            start(cluster);
            registries.start(cluster.bootstrap(), Map.of(), registryPort);
            signIn("alice");
            register("orders-value", "city", 0);
            register("secret-value", "secretSalary", 0);
            fill(admin, cluster.bootstrap());

            admitOnlyNamedUsers();
            revealNothingOfOthers();
            registerALargeSchemaTwice();
            checkPages("alice");
            signOut();
            signIn("tina");
            workAsATeam();
            signOut();
            signIn("eve");
            check("eve", "/topics", "Ask an administrator for an ACL");
            browser.click("Sign out");
            browser.awaitText("You have signed out");

            cluster.broker(1).terminate();
            start(cluster);
            signIn("alice");
            findWhoDidIt();
            assertEquals(List.of(), faults);
        }
    }

    private void start(BrokerCluster cluster) {
        cluster.broker(1)
                .start(
                        Product.BARNABAS,
                        "listeners=PLAINTEXT://" + cluster.broker(1).address() + ",SASL_PLAINTEXT://127.0.0.1:"
                                + securePort,
                        "sasl.enabled.mechanisms=PLAIN",
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                                + TestSecurity.jaas(
                                        "PLAIN", "alice", "user_alice=pw user_tina=pw user_olga=pw user_eve=pw"),
                        "offsets.topic.replication.factor=1",
                        "offsets.topic.num.partitions=1",
                        "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                        "super.users=User:ANONYMOUS;User:alice",
                        "barnabas.audit.log.dir=" + work.resolve("audit"),
                        "barnabas.http.listener=" + console,
                        "barnabas.http.actions=true",
                        "confluent.schema.registry.url=http://127.0.0.1:" + registryPort);
        Await.until("the console is open", LIMIT, () -> send("alice", "/topics").statusCode() == 200);
    }

    private void fill(ClusterAdmin admin, String bootstrap) {
        admin.create("orders", 1, 1, Map.of());
        admin.create("secret", 1, 1, Map.of());
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("orders", "\0\0\0\0\1\fLisbon".getBytes(UTF_8)));
            producer.send(new ProducerRecord<>("orders", "\0\0\0\0\2\2x".getBytes(UTF_8)));
        }
        var first = new OffsetAndMetadata(0);
        var offsets = Map.of(new TopicPartition("orders", 0), first, new TopicPartition("secret", 0), first);
        get(admin.admin().alterConsumerGroupOffsets("billing", offsets).all());
        get(admin.admin().alterConsumerGroupOffsets("secret-group", offsets).all());
        get(admin.admin()
                .createAcls(List.of(
                        allow("*", AclOperation.READ, ResourceType.TOPIC, "news"),
                        allow("olga", AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster"),
                        allow("tina", AclOperation.READ, ResourceType.GROUP, "billing"),
                        allow("tina", AclOperation.READ, ResourceType.TOPIC, "orders"),
                        allow("tina", AclOperation.WRITE, ResourceType.TOPIC, "orders")))
                .all());
    }

    private static AclBinding allow(String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    private void admitOnlyNamedUsers() throws Exception {
        Await.until("Tina's ACLs apply", LIMIT, () -> send("tina", "/group?name=billing")
                .body()
                .contains("orders"));
        assertEquals(403, send("eve", "/topics").statusCode());
        String closed = "/metrics /brokers /graphs /clients /balance /settings /acls /users /quotas /audit /erasures"
                + " /connectors /topic/permissions?name=orders /actions/leaders /actions/acl";
        for (String path : closed.split(" ")) {
            assertEquals(403, send("tina", path).statusCode(), path);
        }
        assertEquals(200, send("olga", "/metrics").statusCode());
    }

    private void revealNothingOfOthers() throws Exception {
        for (String path : List.of(
                "/messages?topic=orders&download=jsonl",
                "/messages?topic=orders&download=csv",
                "/messages?topic=orders&partition=0&offset=1&single=true",
                "/actions/compose?topic=orders&partition=0&offset=1")) {
            String page = send("tina", path).body();
            assertTrue(page.contains(FOREIGN) && !page.contains("secret"), path + page);
            assertTrue(send("alice", path).body().contains("secretSalary"), path);
        }
        String filter = "/messages?topic=orders&filter=has(value.secretSalary)";
        assertFalse(send("tina", filter).body().contains("1 result"));
        assertTrue(send("alice", filter).body().contains("1 result"));
        for (String path : List.of("/", "/groups", "/search?q=e", "/graphs")) {
            assertFalse(send("olga", path).body().contains("secret"), path);
        }
        assertEquals(404, send("tina", "/messages?topic=secret").statusCode());
        assertEquals(403, send("tina", "/topic/settings?name=orders").statusCode());
    }

    private void registerALargeSchemaTwice() throws Exception {
        register("large-value", "id", 500);
        register("large-value", "id", 501);
        submitSchema("large-value", "x".repeat(600_000));
        browser.awaitText("The form is too large");
        look("413");
    }

    private void register(String subject, String field, int moreFields) throws Exception {
        String more = IntStream.range(0, moreFields)
                .mapToObj(i -> ", {\"name\": \"field" + i + "\", \"type\": [\"null\", \"int\"], \"default\": null}")
                .collect(Collectors.joining());
        String schema =
                "{\"type\": \"record\", \"name\": \"R\", \"fields\": [{\"name\": \"%s\", \"type\": \"string\"}%s]}"
                        .formatted(field, more);
        // The form for a further version has the indented text.
        var json = new ObjectMapper();
        submitSchema(subject, json.readTree(schema).toPrettyString());
        browser.click("Register the schema");
        browser.awaitText("Done.");
    }

    private void submitSchema(String subject, String text) throws Exception {
        browser.open("http://" + console + "/schemas?register=" + subject);
        browser.run("document.querySelector('[name=schema]').value = " + new ObjectMapper().writeValueAsString(text));
        browser.click("Check and preview");
    }

    private void workAsATeam() throws Exception {
        checkPages("tina");
        check("tina", "/brokers", "No permission");
        browser.open("http://" + console + "/");
        assertFalse(browser.awaitText("orders").contains("Create a topic"));
        assertEquals(
                "Topics,Consumer groups,Schemas,Sign out",
                browser.run(
                                "return [...document.querySelectorAll('#sidebar li')].map((li) => li.textContent.trim()).join()")
                        .asText());
        browser.click("orders");
        assertFalse(browser.awaitText("Produce a message").contains("Delete"));
        browser.open("http://" + console + "/actions/offsets?group=billing&topic=orders&to=latest");
        browser.click("Reset 1 offset of group billing");
        browser.awaitText("Done.");
    }

    private void findWhoDidIt() throws Exception {
        check("alice", "/audit", "User:tina");
        browser.run("document.querySelector('main [name=search]').focus()");
        browser.press("billing\uE007");
        Await.until("the search is done", LIMIT, () -> !browser.textOrFailure().contains("RegisterSchema"));
        String page = browser.awaitText("User:tina 127.0.0.1 OffsetCommit Group billing OK");
        assertFalse(page.contains("client console"), page);
        check("alice", "/audit?kind=refusals", "Fetch Topic secret DENIED");
        browser.awaitText("DescribeConfigs Topic orders DENIED");
        assertFalse(browser.textOrFailure().contains("Login"), "signing out is no failed login");
    }

    private void signIn(String user) throws Exception {
        browser.emulate(1366, "light");
        browser.open("http://" + user + ":pw@" + console + "/topics");
    }

    private void signOut() throws Exception {
        browser.open("http://" + console + "/topics");
        browser.clickInSidebar("Sign out");
        browser.awaitText("You have signed out");
        look("signed-out");
        // A headless browser cancels its dialog for the password.
        browser.open("http://" + console + "/topics");
        assertFalse(browser.textOrFailure().contains("orders"));
    }

    private void checkPages(String user) throws Exception {
        for (String page : PAGES) {
            check(user, page.split(" ")[0], page.split(" ")[1]);
            String html = browser.run("return document.body.outerHTML").asText();
            assertTrue(user.equals("alice") || !html.contains("secret"), html);
        }
    }

    private void check(String user, String path, String text) throws Exception {
        browser.open("http://" + console + path);
        browser.awaitText(text);
        look(user + path.replaceAll("\\W+", "-"));
    }

    /** Checks the open page on a phone and on a laptop. */
    private void look(String name) throws Exception {
        for (int width : List.of(390, 1366)) {
            for (String theme : List.of("dark", "light")) {
                browser.emulate(width, 800, theme);
                browser.screenshot(name + "-" + width + "-" + theme);
            }
            if (browser.run("return document.documentElement.scrollWidth > innerWidth")
                    .asBoolean()) {
                faults.add(name + " is wider than " + width);
            }
        }
        try (InputStream axe = getClass().getResourceAsStream("/axe.min.js")) {
            browser.run(new String(axe.readAllBytes(), UTF_8) + ";\n" + ConsolePagesIT.CHECK)
                    .forEach(fault -> faults.add(name + ": " + fault.asText()));
        }
    }

    private HttpResponse<String> send(String user, String path) throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString((user + ":pw").getBytes(UTF_8));
        return http.send(
                HttpRequest.newBuilder(URI.create("http://" + console + path))
                        .header("Authorization", "Basic " + login)
                        .timeout(LIMIT)
                        .build(),
                BodyHandlers.ofString());
    }
}
