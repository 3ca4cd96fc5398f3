package io.barnabas.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.log4j.AppenderSkeleton;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ZooKeeperLoginTest {
    @TempDir
    private static Path dir;

    private static SecuredServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new SecuredServer(dir).start(SecuredServer.PASSWORD);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.close();
    }

    @AfterEach
    void logOut() {
        SecuredServer.logOut();
    }

    /** The start fails with one line that has this part, and no password. */
    private static void expectFailure(ZooKeeperConfig config, String part) {
        String message = assertThrows(CoordinationException.class, () -> ZooKeeperConnector.connect(config))
                .getMessage();
        assertTrue(message.contains(part), message);
        assertEquals(1, message.lines().count(), message);
        assertFalse(message.contains("secret"), message);
    }

    @Test
    void shouldExplainInOneLineWhyTheLoginFailed() throws IOException {
        ZooKeeperConfig config = server.config(10_000, true);

        expectFailure(config, "zookeeper.set.acl=true needs a broker that ZooKeeper can identify.");

        SecuredServer.logIn(dir, "kafka", "wrong-secret");
        expectFailure(
                config,
                "ZooKeeper refused the login of section Client of the JAAS file " + dir.resolve("client.jaas")
                        + ". Correct user and password");

        SecuredServer.use(Files.writeString(dir.resolve("client.jaas"), "Client { no.such.Module required; };"));
        expectFailure(config, "failed: No LoginModule found for no.such.Module");

        SecuredServer.use(
                Files.writeString(
                        dir.resolve("client.jaas"),
                        "Client {\n org.apache.zookeeper.server.auth.DigestLoginModule required\n password=\"a\" \"secret\" };"));
        expectFailure(config, "cannot be used: line 3 has a syntax error.");

        SecuredServer.use(dir.resolve("missing.jaas"));
        expectFailure(config, "missing.jaas (");
    }

    @Test
    void shouldNameTheFipsModeThatRefusesAPassword() throws IOException {
        SecuredServer.logIn(dir, "kafka", SecuredServer.PASSWORD);
        System.setProperty("zookeeper.fips-mode", "true");
        try {
            expectFailure(server.config(10_000, true), "-Dzookeeper.fips-mode=true allows only Kerberos");
        } finally {
            System.clearProperty("zookeeper.fips-mode");
        }
    }

    @Test
    void shouldConnectWithoutALoginIfTheFileIsForListenersOnly() throws IOException {
        SecuredServer.use(Files.writeString(
                dir.resolve("client.jaas"), "KafkaServer { any.Module required username=\"broker\"; };"));

        try (MetadataStore store = ZooKeeperConnector.connect(server.config(10_000, false))) {
            assertTrue(Await.value(store.exists("/zookeeper", null)).isPresent());
        }
        expectFailure(server.config(10_000, true), "zookeeper.set.acl=true needs");
    }

    @Test
    void shouldLogInWithKafkasModuleForPasswords() throws IOException {
        // Given
        SecuredServer.use(Files.writeString(
                dir.resolve("client.jaas"),
                "Client { org.apache.kafka.common.security.plain.PlainLoginModule required username=kafka password=\""
                        + SecuredServer.PASSWORD + "\"; };"));

        try (MetadataStore store = ZooKeeperConnector.connect(server.config(10_000, true))) {
            // When it creates a znode that needs an owner
            Await.value(store.multi(List.of(Write.createEphemeral("/owned", new byte[0]))));

            // Then
            assertTrue(Await.value(store.exists("/owned", null)).isPresent());
        }
    }

    @Test
    void shouldResumeTheSessionAfterRefusedLogins() throws Exception {
        // Given
        SecuredServer.logIn(dir, "kafka", SecuredServer.PASSWORD);
        Refusals refusals = new Refusals();
        Logger log = Logger.getLogger("kafka.zookeeper.ZooKeeperClient");
        log.addAppender(refusals);
        try (MetadataStore store = ZooKeeperConnector.connect(server.config(30_000, true))) {
            long session = store.sessionId();
            Await.value(store.multi(List.of(Write.createEphemeral("/registration", new byte[0]))));
            CompletableFuture<String> changed = new CompletableFuture<>();
            Await.value(store.get("/registration", changed::complete));
            server.stop();
            server.start("another-password");
            Await.value(refusals.first);
            CompletableFuture<MetadataStore.Node> answer = store.get("/registration");
            assertFalse(answer.isDone());

            // When
            server.stop();
            server.start(SecuredServer.PASSWORD);

            // Then
            assertEquals(session, Await.value(answer).stat().ephemeralOwner());
            assertEquals(session, store.sessionId());
            assertEquals("/registration", Await.value(changed));
        } finally {
            log.removeAppender(refusals);
        }
    }

    private static final class Refusals extends AppenderSkeleton {
        private final CompletableFuture<Void> first = new CompletableFuture<>();

        @Override
        protected void append(LoggingEvent event) {
            if (event.getRenderedMessage().contains("The login was refused")) {
                first.complete(null);
            }
        }

        @Override
        public boolean requiresLayout() {
            return false;
        }

        @Override
        public void close() {
            first.cancel(false);
        }
    }
}
