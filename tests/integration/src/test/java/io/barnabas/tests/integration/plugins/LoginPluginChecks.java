package io.barnabas.tests.integration.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.Await;
import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslAuthenticateResponseData;
import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.message.SaslHandshakeResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Place;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TestSecurity;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedByAuthenticationException;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks of login plugins that hold for both products. Two brokers have a principal builder on all listeners. INTERNAL and DIRECTORY
 * have third-party handlers, and BUILTIN has none. Only the builder's names are super users.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class LoginPluginChecks {
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final String EXAMPLES = "com.example.plugins.";

    private static final String SCRAM = "SCRAM-SHA-256";
    private static final String OAUTH = "OAUTHBEARER";
    private static final long TICKET_MS = 5000;

    Path work;
    BrokerCluster cluster;

    private final Map<String, Integer> ports = new HashMap<>();
    private ZooKeeperEnsemble zooKeeper;
    private TestSecurity certificates;
    private Map<String, String> environment;
    private long startedMs;

    abstract Product product();

    @BeforeAll
    void startCluster(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
        work = folder;
        certificates = new TestSecurity(work);
        environment = PluginJars.examples(work);
        zooKeeper = ZooKeeperEnsemble.started(work, 1);
        Place place = new Place("127.0.0.1", List.of("env", "CLASSPATH=" + environment.get("CLASSPATH")));
        cluster = new BrokerCluster(work, zooKeeper, List.of(place, place), settings());
        for (ClusterBroker broker : cluster.brokers()) {
            String http = (broker.id() == 1 ? "DIRECTORY" : "PLAINTEXT") + "://127.0.0.1:" + port(broker.id(), "HTTP");
            broker.launch(product(), "listeners=" + listeners(broker), "barnabas.http.listener=" + http);
        }
        cluster.brokers().forEach(ClusterBroker::awaitStarted);
        startedMs = System.currentTimeMillis();
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.awaitBrokers(1, 2);
        }
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
        zooKeeper.close();
    }

    int port(int broker, String listener) {
        return ports.computeIfAbsent(listener + broker, absent -> Ports.free());
    }

    String listeners(ClusterBroker broker) {
        return Stream.of("INTERNAL", "DIRECTORY", "BUILTIN", "SSL")
                .map(name -> "," + name + "://127.0.0.1:" + port(broker.id(), name))
                .collect(Collectors.joining("", "PLAINTEXT://" + broker.address(), ""));
    }

    private String[] settings() {
        String handler = ".sasl.server.callback.handler.class=" + EXAMPLES;
        List<String> settings = new ArrayList<>(certificates.brokerTls());
        settings.addAll(List.of(
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL,INTERNAL:SASL_PLAINTEXT,"
                        + "DIRECTORY:SASL_PLAINTEXT,BUILTIN:SASL_SSL,EXTRA:SASL_PLAINTEXT",
                "principal.builder.class=" + EXAMPLES + "TeamPrincipalBuilder",
                "example.team.in.name=true",
                "example.ticket.ms=" + TICKET_MS,
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "super.users=User:ANONYMOUS@guests;User:broker@ticket.brokers;User:root@plain",
                "delegation.token.secret.key=secret",
                "ssl.client.auth=required",
                "barnabas.plugin.timeout.ms=6000",
                "barnabas.sasl.oauthbearer.allow.unsigned.tokens=true",
                "inter.broker.listener.name=INTERNAL",
                "sasl.mechanism.inter.broker.protocol=" + OAUTH,
                "sasl.enabled.mechanisms=" + OAUTH,
                "listener.name.internal.oauthbearer" + handler + "TicketValidator",
                "listener.name.internal.oauthbearer.sasl.login.callback.handler.class=" + EXAMPLES
                        + "TicketLoginHandler",
                "listener.name.internal.oauthbearer.sasl.jaas.config=" + jaas(OAUTH, "user=broker team=brokers"),
                "listener.name.directory.sasl.enabled.mechanisms=PLAIN,OAUTHBEARER," + SCRAM,
                "listener.name.directory.oauthbearer" + handler + "TicketValidator",
                "listener.name.directory.oauthbearer.sasl.jaas.config="
                        + jaas(OAUTH, "unsecuredLoginStringClaim_sub=x"),
                "listener.name.directory.plain" + handler + "DirectoryPlainHandler",
                "listener.name.directory.plain.sasl.jaas.config="
                        + jaas("PLAIN", "suffix=\"-directory\" user_bob=file"),
                "listener.name.directory.scram-sha-256" + handler + "DirectoryScramHandler",
                "listener.name.directory.scram-sha-256.sasl.jaas.config=" + jaas(SCRAM, "suffix=\"-scram\""),
                "listener.name.builtin.sasl.enabled.mechanisms=PLAIN,OAUTHBEARER," + SCRAM,
                "listener.name.builtin.plain.sasl.jaas.config=" + jaas("PLAIN", "user_bob=file"),
                "listener.name.builtin.scram-sha-256.sasl.jaas.config=" + jaas(SCRAM, ""),
                "listener.name.builtin.oauthbearer.sasl.jaas.config=" + jaas(OAUTH, "unsecuredLoginStringClaim_sub=x"),
                "listener.name.extra.principal.builder.class="
                        + "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder",
                "listener.name.extra.sasl.enabled.mechanisms=PLAIN",
                "listener.name.extra.plain" + handler + "DirectoryPlainHandler",
                "listener.name.extra.plain.sasl.jaas.config=" + EXAMPLES + "VaultLoginModule required"
                        + " suffix=\"-extra\" closed=\"" + work.resolve("closed") + "\";"));
        return settings.toArray(String[]::new);
    }

    private static String jaas(String mechanism, String options) {
        return SaslLogins.module(mechanism) + " required " + options + ";";
    }

    Map<String, String> client(String listener, String mechanism, String options) {
        Map<String, String> settings = certificates.tlsClient();
        settings.put("bootstrap.servers", "127.0.0.1:" + port(1, listener));
        settings.put("security.protocol", listener.equals("BUILTIN") ? "SASL_SSL" : "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", mechanism);
        settings.put("sasl.jaas.config", jaas(mechanism, options));
        return settings;
    }

    /** The owner of a new token shows under which name the broker knows a client. */
    private static DelegationToken newToken(Map<String, String> settings)
            throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(new HashMap<String, Object>(settings))) {
            return admin.createDelegationToken().delegationToken().get();
        }
    }

    String nameOf(String listener, String mechanism, String options) throws ExecutionException, InterruptedException {
        return newToken(client(listener, mechanism, options))
                .tokenInfo()
                .owner()
                .getName();
    }

    /** Sends the first message of a login to broker 1. */
    SaslAuthenticateResponseData responseTo(String listener, String mechanism, String message) throws IOException {
        InetSocketAddress address = new InetSocketAddress("127.0.0.1", port(1, listener));
        try (DirectConnection connection = DirectConnection.open(address, (int) LIMIT.toMillis(), "test")) {
            connection.negotiate();
            connection.sendRequest(
                    ApiKeys.SASL_HANDSHAKE,
                    new SaslHandshakeRequestData().setMechanism(mechanism),
                    new SaslHandshakeResponseData());
            return connection.sendRequest(
                    ApiKeys.SASL_AUTHENTICATE,
                    new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8)),
                    new SaslAuthenticateResponseData());
        }
    }

    private SaslAuthenticateResponseData responseToTicket(String ticket, String team) throws IOException {
        return responseTo("INTERNAL", OAUTH, "n,,\1auth=Bearer " + ticket + "\1team=" + team + "\1\1");
    }

    @Test
    void shouldAskOnlyTheHandlerAboutPlainPasswords() throws Exception {
        assertEquals("alice@plain", nameOf("DIRECTORY", "PLAIN", "username=alice password=\"alice-directory\""));

        SaslAuthenticateResponseData ofJaasUser = responseTo("DIRECTORY", "PLAIN", "\0bob\0file");
        assertEquals(Errors.SASL_AUTHENTICATION_FAILED.code(), ofJaasUser.errorCode());
        assertEquals("Authentication failed: Invalid username or password", ofJaasUser.errorMessage());
    }

    @Test
    void shouldRefuseAPasswordIfTheHandlerThrows() throws IOException {
        assertEquals(
                "Authentication failed: credentials for user could not be verified",
                responseTo("DIRECTORY", "PLAIN", "\0throws\0throws-directory").errorMessage());
    }

    @Test
    void shouldAskTheHandlerForScramCredentials() throws Exception {
        assertEquals("alice@scram", nameOf("DIRECTORY", SCRAM, "username=alice password=\"alice-scram\""));

        ExecutionException refusal = assertThrows(
                ExecutionException.class, () -> nameOf("DIRECTORY", SCRAM, "username=alice password=wrong"));
        assertInstanceOf(SaslAuthenticationException.class, refusal.getCause());
    }

    @Test
    void shouldAskTheValidatorAboutTokensAndExtensions() throws IOException {
        long hourMs = Duration.ofHours(1).toMillis();
        String ticket = "alice~" + (System.currentTimeMillis() + hourMs);

        long lifetimeMs = responseToTicket(ticket, "red").sessionLifetimeMs();

        assertTrue(lifetimeMs > 0 && lifetimeMs <= hourMs, "The session ends with the token: " + lifetimeMs);
        assertEquals(
                "{\"status\":\"invalid_ticket\"}",
                new String(responseToTicket("alice~1", "red").authBytes(), UTF_8));
        assertEquals(
                "Authentication failed: 1 extensions are invalid! They are: team: no such team",
                responseToTicket(ticket, "none").errorMessage());
    }

    @Test
    void shouldCloseTheConnectionIfTheValidatorThrows() {
        assertThrows(IOException.class, () -> responseToTicket("alice~soon", "red"));
    }

    @Test
    void shouldShowBuiltInLoginsAndCertificatesToTheBuilder() throws Exception {
        assertEquals("bob@plain", nameOf("BUILTIN", "PLAIN", "username=bob password=file"));
        assertEquals(
                "carol@orders.red",
                nameOf(
                        "BUILTIN",
                        OAUTH,
                        "unsecuredLoginStringClaim_sub=carol unsecuredLoginStringClaim_scope=orders"
                                + " unsecuredLoginExtension_team=red"));

        Map<String, String> certified = certificates.certifiedClient();
        certified.put("bootstrap.servers", "127.0.0.1:" + port(1, "SSL"));
        assertEquals("client@certified", newToken(certified).tokenInfo().owner().getName());
    }

    @Test
    void shouldNotLetTheHolderOfADelegationTokenCreateAnother() throws Exception {
        // Given
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            ScramCredentialInfo info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            ClusterAdmin.get(admin.admin()
                    .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("dave", info, "stored")))
                    .all());
        }
        DelegationToken[] token = new DelegationToken[1];
        Await.until("both brokers know the user", LIMIT, () -> {
            try {
                token[0] = newToken(client("BUILTIN", SCRAM, "username=dave password=stored"));
                return true;
            } catch (ExecutionException e) {
                return false;
            }
        });
        assertEquals("dave@scram", token[0].tokenInfo().owner().getName());
        String login = "tokenauth=true username=\"" + token[0].tokenInfo().tokenId() + "\" password=\""
                + token[0].hmacAsBase64String() + "\"";

        // When, then
        Await.until(
                "both brokers know the token, and refuse the request",
                LIMIT,
                () -> assertThrows(ExecutionException.class, () -> nameOf("BUILTIN", SCRAM, login))
                                .getCause()
                        instanceof UnsupportedByAuthenticationException);
    }

    @Test
    void shouldReplicateAfterTheFirstTokensOfTheBrokersHaveExpired() {
        Await.until("the first tokens have expired", LIMIT, () -> System.currentTimeMillis() > startedMs + TICKET_MS);
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.create("replicated", List.of(List.of(1, 2), List.of(2, 1)));

            Events.write(cluster.bootstrap(), "replicated", 0, 10, "none");
        }
        Events.assertHolds(cluster.bootstrap(), "replicated", 10);
    }

    @Test
    void shouldLetAToolLogInWithALoginHandler() {
        Map<String, String> settings = client("INTERNAL", OAUTH, "user=broker team=brokers");
        settings.put("sasl.login.callback.handler.class", EXAMPLES + "TicketLoginHandler");
        settings.put("example.ticket.ms", "60000");

        assertToolIsSuperUser(settings);
    }

    @Test
    void shouldLetAToolLogInWithAJaasModuleAndAClientHandler() {
        Map<String, String> settings = client("DIRECTORY", "PLAIN", "");
        settings.put("sasl.jaas.config", EXAMPLES + "VaultLoginModule required account=root;");
        settings.put("sasl.client.callback.handler.class", EXAMPLES + "VaultClientHandler");

        assertToolIsSuperUser(settings);
    }

    private void assertToolIsSuperUser(Map<String, String> settings) {
        runTool(settings, 0, "kafka-acls.sh", "--list");
    }

    RunningProcess runTool(Map<String, String> settings, int status, String script, String action) {
        Path file = Installation.write(
                work.resolve("tool.properties"),
                settings.entrySet().stream().map(Object::toString).toArray(String[]::new));
        try (RunningProcess tool = Installation.start(
                work,
                environment,
                script,
                "--bootstrap-server",
                settings.get("bootstrap.servers"),
                "--command-config",
                file.toString(),
                action)) {
            assertEquals(status, tool.awaitExit(LIMIT), tool::transcript);
            return tool;
        }
    }
}
