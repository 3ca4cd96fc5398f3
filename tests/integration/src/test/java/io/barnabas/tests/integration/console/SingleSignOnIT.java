package io.barnabas.tests.integration.console;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/secure/single-sign-on.md in a real browser. {@code -Dscreenshots=FOLDER} saves a picture of each step. */
@Tag("thorough")
class SingleSignOnIT {
    private static final String ALICE = "User:alice@example.com";
    private static final String SIGN_IN = "Sign in with your company account";
    /** Matches the header and the start of the claims of a JSON Web Token. */
    private static final Pattern TOKEN = Pattern.compile("eyJ[\\w-]+\\.eyJ");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    void shouldSignInActWithTheUsersPermissionsAndSignOut() throws Exception {
        assumeTrue(Browser.isInstalled(), "not installed: chromium and chromedriver");
        SingleSignOn.assumeInstalled();
        try (SingleSignOn signOn = new SingleSignOn(work);
                ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 1));
                Browser browser = new Browser(work)) {
            // Given
            start(cluster, signOn);

            // When Alice signs in, she sees only her topic.
            browser.open(signOn.proxyUrl() + "/topics");
            browser.screenshot("sign-on-start");
            browser.click(SIGN_IN);
            browser.awaitText("Sign-in");
            browser.run("document.forms[0].login.value = 'alice'; document.forms[0].password.value = 'any'");
            browser.click("Sign-in");
            browser.click("Continue");
            String topics = browser.awaitText("shop.orders");
            browser.screenshot("sign-on-topics");
            assertFalse(topics.contains("salaries"), topics);

            // When a foreign page confirms her preview, the broker refuses that.
            String preview = signOn.proxyUrl() + "/actions/topic?name=shop.refunds&partitions=1&replicas=1";
            browser.open(preview);
            confirmFromForeignPage(browser, signOn);
            browser.awaitText("Changes can only be made from a page of this console");

            // When she confirms it herself, the audit log has her name.
            browser.open(preview);
            browser.click("Create topic shop.refunds");
            browser.awaitText("Done.");
            browser.clickInSidebar("Audit log");
            browser.awaitText(ALICE + " 127.0.0.1 CreateTopics Topic shop.refunds OK");
            browser.screenshot("sign-on-audit");

            // When she signs out, the console is closed to her.
            browser.clickInSidebar("Sign out");
            browser.awaitText(SIGN_IN);
            browser.open(signOn.proxyUrl() + "/topics");
            browser.awaitText(SIGN_IN);

            // Then no log has a token.
            String allLogs = signOn.proxyLog()
                    + cluster.broker(1).process().out()
                    + Files.readString(work.resolve("audit/changes.log"));
            assertFalse(TOKEN.matcher(allLogs).find(), allLogs);
        }
    }

    /** Alice may use the topics {@code shop.*}, and read the audit log. */
    private void start(BrokerCluster cluster, SingleSignOn signOn) throws IOException {
        ClusterBroker broker = cluster.broker(1);
        List<String> settings = new ArrayList<>(List.of(
                "listeners=PLAINTEXT://" + broker.address() + ",CONSOLE://127.0.0.1:" + Ports.free(),
                "advertised.listeners=PLAINTEXT://" + broker.address(),
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONSOLE:SASL_PLAINTEXT",
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "super.users=User:ANONYMOUS",
                "barnabas.http.actions=true",
                "barnabas.audit.log.dir=" + work.resolve("audit")));
        settings.addAll(signOn.brokerSettings());
        broker.start(Product.BARNABAS, settings.toArray(String[]::new));
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            ClusterAdmin.get(admin.admin()
                    .createAcls(List.of(
                            allow(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL, AclOperation.ALTER),
                            allow(ResourceType.TOPIC, "shop.", PatternType.PREFIXED, AclOperation.ALL)))
                    .all());
            admin.create("salaries", 1, 1, Map.of());
            admin.create("shop.orders", 1, 1, Map.of());
        }
    }

    private static AclBinding allow(ResourceType type, String name, PatternType pattern, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry(ALICE, "*", operation, AclPermissionType.ALLOW));
    }

    /**
     * Sends the form of the open preview, with its right CSRF token, from a page of the provider. That is another origin of the same site,
     * so the browser adds the proxy's cookie despite SameSite.
     */
    private static void confirmFromForeignPage(Browser browser, SingleSignOn signOn)
            throws IOException, InterruptedException {
        String token = browser.run("return document.querySelector('[name=token]').value")
                .asText();
        browser.open(signOn.providerUrl() + "/no-such-page");
        browser.run(
                "document.body.innerHTML = '<form method=post action=%s/actions/confirm><input name=token value=%s><button>Send</button></form>'"
                        .formatted(signOn.proxyUrl(), token));
        browser.click("Send");
    }
}
