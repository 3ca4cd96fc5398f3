package io.barnabas.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BootstrapTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private String servers(String... args) {
        return CommandLine.populateCommand(new Bootstrap(), args)
                .servers(new PrintStream(said, true, StandardCharsets.UTF_8));
    }

    @Test
    void shouldFindTheBrokersThatZooKeeperKnows() throws Exception {
        try (TestingServer zookeeper = new TestingServer();
                ZooKeeper client = new ZooKeeper(zookeeper.getConnectString(), 10_000, event -> {})) {
            // Given
            String connect = zookeeper.getConnectString() + "/east";
            for (String path : List.of("/east", "/east/brokers", "/east/brokers/ids")) {
                client.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            assertTrue(failure(connect).startsWith("No broker is registered in ZooKeeper at " + connect + ". "));
            EndPoint encrypted = new EndPoint("OUTSIDE", SecurityProtocol.SSL, "public", 443);
            EndPoint plain = new EndPoint("INSIDE", SecurityProtocol.PLAINTEXT, "::1", 19092);
            BrokerRegistration broker =
                    new BrokerRegistration(7, List.of(encrypted, plain), Optional.empty(), -1, 0, -1);
            client.create(
                    "/east/brokers/ids/7", BrokerIdZNode.encode(broker), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            // When / Then
            assertEquals("[::1]:19092", servers("--zookeeper", connect));
            assertEquals(1, said.toString(StandardCharsets.UTF_8).lines().count());
            String elsewhere = failure(zookeeper.getConnectString() + "/west");
            assertTrue(elsewhere.contains(" has no /brokers/ids. "), elsewhere);
        }
    }

    private String failure(String connect) {
        return assertThrows(ToolException.class, () -> servers("--zookeeper", connect))
                .getMessage();
    }

    @Test
    void shouldSayInOneLineWhatAnOldOptionWasTakenFor() {
        assertEquals("a:1", servers("--broker-list", "a:1"));
        assertEquals(1, said.toString(StandardCharsets.UTF_8).lines().count());
    }

    @Test
    void shouldSayNothingWhenTheOptionOfTodayIsThere() {
        assertEquals("a:1", servers("--broker-list", "b:2", "--bootstrap-server", "a:1"));
        assertEquals("", said.toString(StandardCharsets.UTF_8));
    }
}
