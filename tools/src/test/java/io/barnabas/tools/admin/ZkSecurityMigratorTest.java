package io.barnabas.tools.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.security.auth.login.Configuration;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command with a server that has SASL. Its output was recorded from Apache Kafka 3.9, except for the advice. */
class ZkSecurityMigratorTest {
    private static final String MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule required ";

    @TempDir
    private static Path dir;

    private static Map<String, String> properties;
    private static TestingServer zookeeper;

    @BeforeAll
    static void start() throws Exception {
        Path jaas = Files.writeString(
                dir.resolve("jaas.conf"),
                "Server { " + MODULE + "user_kafka=\"secret\"; };\nClient { " + MODULE
                        + "username=\"kafka\" password=\"secret\"; };");
        properties = Map.of(
                "java.security.auth.login.config", jaas.toString(),
                "zookeeper.authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                "zookeeper.fips-mode", "false");
        properties.forEach(System::setProperty);
        Configuration.setConfiguration(null);
        zookeeper = new TestingServer();
    }

    @AfterAll
    static void stop() throws Exception {
        zookeeper.close();
        properties.keySet().forEach(System::clearProperty);
        Configuration.setConfiguration(null);
    }

    private record Run(int exit, String out, String err) {}

    private static Run run(String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = new ZkSecurityMigrator(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(args);
        return new Run(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    @Test
    void shouldWarnOfMissingPathsAndGoOnUnlessTheyAreChecked() {
        String connect = "--zookeeper.connect=" + zookeeper.getConnectString();
        String advice = "Check that --zookeeper.connect ends with the same path as the brokers' zookeeper.connect.\n";

        Run checked = run("--zookeeper.acl", "secure", "--enable.path.check", connect);
        Run secured = run("--zookeeper.acl", "secure", connect);
        Run opened = run("--zookeeper.acl", "unsecure", connect);

        assertEquals("", checked.err() + secured.err() + opened.err());
        assertEquals(1, checked.exit());
        assertTrue(checked.out().endsWith("/kafka-acl-extended-changes\n" + advice + "Exit the command.\n"));
        assertEquals(0, secured.exit());
        assertEquals(checked.out().replace("Exit the command.\n", ""), secured.out());
        assertEquals(0, opened.exit());
        assertEquals(
                "Warning: The following secure root paths do not exist in ZooKeeper:"
                        + " /controller,/controller_epoch,/migration,/feature\n" + advice,
                opened.out());
    }
}
