package io.barnabas.tests.integration.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.WireClient;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Login plugins in Barnabas, with the checks that only it passes. */
@Tag("slow")
class LoginPluginsIT extends LoginPluginChecks {
    @Override
    Product product() {
        return Product.BARNABAS;
    }

    @Test
    @Tag("thorough")
    void shouldServeOtherListenersWhileTheHandlerOfAnAddedOneHangs() throws Exception {
        // Given
        String listeners = listeners(cluster.broker(1));
        setListeners(listeners + ",EXTRA://127.0.0.1:" + port(1, "EXTRA"));
        Await.until("the listener accepts a login", LIMIT, () -> {
            try {
                return responseTo("EXTRA", "PLAIN", "\0nameless\0nameless-extra")
                                .errorCode()
                        == 0;
            } catch (ConnectException e) {
                return false;
            }
        });

        // When both of its threads hang
        assertThrows(EOFException.class, () -> responseTo("EXTRA", "PLAIN", "\0hangs\0x"));
        assertThrows(EOFException.class, () -> responseTo("EXTRA", "PLAIN", "\0hangs\0x"));

        // Then
        awaitLog("The plugin " + EXAMPLES + "DirectoryPlainHandler did not answer within 6000 ms");
        assertEquals("bob@plain", nameOf("BUILTIN", "PLAIN", "username=bob password=file"));
        assertEquals(0, responseTo("DIRECTORY", "PLAIN", "\0bob\0bob-directory").errorCode());
        setListeners(listeners);
        Await.until("the handler is closed", LIMIT, () -> Files.exists(work.resolve("closed")));
    }

    private void setListeners(String listeners) {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            AlterConfigOp change = new AlterConfigOp(new ConfigEntry("listeners", listeners), AlterConfigOp.OpType.SET);
            ClusterAdmin.get(admin.admin()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(change)))
                    .all());
        }
    }

    private void awaitLog(String text) {
        cluster.broker(1).process().awaitLine(text, LIMIT);
    }

    @Test
    @Tag("thorough")
    void shouldBalanceWithTheLoginOfTheBrokersOnlyForAUserWithPermission() {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            // Given
            admin.create("uneven", Collections.nCopies(8, List.of(1)));
            Map<String, String> bob = client("DIRECTORY", "PLAIN", "username=bob password=\"bob-directory\"");
            allowBob(admin, AclOperation.DESCRIBE);
            runTool(bob, 0, "kafka-balance.sh", "--status");

            // When he has no Alter on the cluster
            RunningProcess refused = runTool(bob, 1, "kafka-balance.sh", "--execute");

            // Then
            assertTrue(refused.said("need the permission Alter on the cluster"), refused::transcript);

            // When he has
            allowBob(admin, AclOperation.ALTER);
            runTool(bob, 0, "kafka-balance.sh", "--execute");

            // Then
            Await.until("broker 2 leads a partition", LIMIT, () -> admin.describe("uneven").values().stream()
                    .anyMatch(partition -> partition.leader().id() == 2));
        }
    }

    /** Waits until both brokers know the ACL. */
    private void allowBob(ClusterAdmin admin, AclOperation operation) {
        AclBinding acl = new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL),
                new AccessControlEntry("User:bob@plain", "*", operation, AclPermissionType.ALLOW));
        ClusterAdmin.get(admin.admin().createAcls(List.of(acl)).all());
        DescribeAclsRequestData request =
                new DescribeAclsRequest.Builder(acl.toFilter()).build().data();
        for (ClusterBroker broker : cluster.brokers()) {
            try (WireClient client = new WireClient(broker.port(), "test")) {
                Await.until(
                        "the ACL is known", LIMIT, () -> !((DescribeAclsResponseData) client.sendRequest(request, 3))
                                .resources()
                                .isEmpty());
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldNameThePluginThatThrows() throws IOException {
        responseTo("DIRECTORY", "PLAIN", "\0throws\0x");
        assertThrows(EOFException.class, () -> responseTo("DIRECTORY", "PLAIN", "\0nameless\0nameless-directory"));

        awaitLog(EXAMPLES + "DirectoryPlainHandler failed: java.lang.IllegalStateException: The directory is down");
        awaitLog(EXAMPLES + "TeamPrincipalBuilder failed: java.lang.IllegalStateException: This user has no team");
    }

    @Test
    @Tag("thorough")
    void shouldUseTheHandlersAndTheBuilderForHttp() throws IOException {
        assertEquals(200, httpStatus(1, "root:root-directory"));
        assertEquals(403, httpStatus(1, "root:root-scram"), "root@scram is no super user");
        assertEquals(401, httpStatus(1, "bob:file"));
        assertEquals(503, httpStatus(1, "nameless:nameless-directory"));
        assertEquals(200, httpStatus(2, ""), "ANONYMOUS@guests is a super user");
    }

    @Test
    void shouldCheckTheTokenOfAnHttpRequestWithTheListenersValidator() throws IOException {
        long validUntilMs = System.currentTimeMillis() + 2 * LIMIT.toMillis();

        assertEquals(403, httpStatusWith(1, "Bearer alice~" + validUntilMs), "she is logged in, but has no ACL");
        assertEquals(401, httpStatusWith(1, "Bearer alice~1"));
    }

    private int httpStatus(int broker, String login) throws IOException {
        return httpStatusWith(broker, "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
    }

    private int httpStatusWith(int broker, String authorization) throws IOException {
        URI page = URI.create("http://127.0.0.1:" + port(broker, "HTTP") + "/metrics");
        HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection();
        try {
            connection.setReadTimeout((int) LIMIT.toMillis());
            connection.setRequestProperty("Authorization", authorization);
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }
}
