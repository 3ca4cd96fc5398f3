package io.barnabas.tests.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Place;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two brokers log in to each other again every few seconds, while the server that issues their credentials does not answer. */
class CredentialRenewalIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration REAUTHENTICATION = Duration.ofSeconds(2);
    private static final String TOPIC = "orders";
    private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final AtomicBoolean providerHangs = new AtomicBoolean();
    private final AtomicInteger hangingRequests = new AtomicInteger();
    private final CompletableFuture<Void> providerReturns = new CompletableFuture<>();
    private int written;

    @Test
    @Tag("thorough")
    void shouldReplicateWhileTheRenewalOfTokensHangs() throws Exception {
        replicateWhileTheRenewalOfTokensHangs(Product.BARNABAS);
    }

    @Test
    @Tag("comparison")
    void shouldSeeApacheReplicateWhileTheRenewalOfTokensHangs() throws Exception {
        replicateWhileTheRenewalOfTokensHangs(Product.APACHE);
    }

    private void replicateWhileTheRenewalOfTokensHangs(Product product) throws Exception {
        TokenIssuer issuer = new TokenIssuer();
        Path keys = Files.writeString(work.resolve("keys.json"), issuer.keySet());
        ExecutorService threads = Executors.newCachedThreadPool();
        HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.setExecutor(threads);
        provider.createContext("/", exchange -> issueToken(issuer, exchange));
        provider.start();
        String own = "listener.name.sasl_plaintext.oauthbearer.";
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(
                        work,
                        zooKeeper,
                        2,
                        "sasl.enabled.mechanisms=OAUTHBEARER",
                        "sasl.mechanism.inter.broker.protocol=OAUTHBEARER",
                        "sasl.oauthbearer.jwks.endpoint.url=" + keys.toUri(),
                        "sasl.oauthbearer.expected.audience=kafka",
                        "sasl.oauthbearer.expected.issuer=" + TokenIssuer.NAME,
                        own + "sasl.server.callback.handler.class=" + OAUTH + "OAuthBearerValidatorCallbackHandler",
                        "sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:"
                                + provider.getAddress().getPort(),
                        "sasl.login.read.timeout.ms=600000",
                        "sasl.login.refresh.window.factor=0.5",
                        "sasl.login.refresh.window.jitter=0",
                        own + "sasl.login.callback.handler.class=" + OAUTH + "OAuthBearerLoginCallbackHandler",
                        own + "sasl.jaas.config=" + OAUTH
                                + "OAuthBearerLoginModule required clientId=b clientSecret=s;"))) {
            // Given
            start(cluster, product);

            // When
            providerHangs.set(true);
            Await.until("two renewals of tokens hang", LIMIT, () -> hangingRequests.get() >= 2, cluster::state);

            // Then
            replicateFor(cluster, REAUTHENTICATION.multipliedBy(2));
        } finally {
            providerReturns.complete(null);
            provider.stop(0);
            threads.shutdown();
        }
    }

    /** Each token is due for renewal in ten seconds, and valid for ten minutes. */
    private void issueToken(TokenIssuer issuer, HttpExchange exchange) throws IOException {
        if (providerHangs.get()) {
            hangingRequests.incrementAndGet();
            providerReturns.join();
        }
        Instant now = Instant.now();
        String token;
        try {
            token = issuer.token("broker", "kafka", now.minusSeconds(580), now.plusSeconds(600));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        byte[] body = ("{\"access_token\":\"" + token + "\"}").getBytes(UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    /** The brokers advertise IP addresses, so that reverse DNS gives the host of their principal. */
    @ParameterizedTest
    @EnumSource(Product.class)
    @Tag("comparison")
    void shouldReplicateBeyondTheLifeOfTicketsWhileTheFirstKdcIsSilent(Product product) throws Exception {
        Duration life = Duration.ofSeconds(40);
        String service = "kafka/" + InetAddress.getByName("127.0.0.1").getHostName();
        try (ServerSocket silent = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
                KerberosServer kerberos = new KerberosServer(work, life);
                ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1)) {
            Files.writeString(
                    kerberos.configuration(),
                    Files.readString(kerberos.configuration())
                            .replace("[libdefaults]", "[libdefaults]\nkdc_timeout = 3000\nmax_retries = 1")
                            .replaceFirst("\\bkdc = ", "kdc = 127.0.0.1:" + silent.getLocalPort() + "\nkdc = "));
            Place place = new Place(
                    Place.LOOPBACK.host(),
                    List.of("env", "JAVA_TOOL_OPTIONS=-Djava.security.krb5.conf=" + kerberos.configuration()));
            try (BrokerCluster cluster = logs.of(new BrokerCluster(
                    work,
                    zooKeeper,
                    List.of(place, place),
                    "sasl.kerberos.service.name=kafka",
                    "sasl.kerberos.min.time.before.relogin=5000",
                    "listener.name.sasl_plaintext.gssapi.sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required"
                            + " useKeyTab=true storeKey=true keyTab=\"" + kerberos.keyTab(service) + "\" principal=\""
                            + KerberosServer.principal(service) + "\";"))) {
                start(cluster, product);

                replicateFor(cluster, life.multipliedBy(2));
            }
        }
    }

    private void start(BrokerCluster cluster, Product product) {
        cluster.brokers()
                .forEach(broker -> broker.start(
                        product,
                        "listeners=PLAINTEXT://" + broker.address() + ",SASL_PLAINTEXT://127.0.0.1:" + Ports.free(),
                        "security.inter.broker.protocol=SASL_PLAINTEXT",
                        "connections.max.reauth.ms=" + REAUTHENTICATION.toMillis()));
        String arguments = "--bootstrap-server " + cluster.bootstrap() + " --create --topic " + TOPIC
                + " --replica-assignment 1:2,2:1";
        Await.until(
                "the topic is created",
                LIMIT,
                () -> Installation.run(work, "kafka-topics.sh", arguments.split(" "))
                        .said("Created topic"),
                cluster::state);
    }

    /** Each write is acknowledged only after the other broker has fetched it. The last one begins after the time has passed. */
    private void replicateFor(BrokerCluster cluster, Duration time) {
        long endNs = System.nanoTime() + time.toNanos();
        for (boolean isLast = false; !isLast; written += 10) {
            isLast = System.nanoTime() > endNs;
            Events.write(cluster.bootstrap(), TOPIC, written, written + 10, "none");
        }
        Events.assertHolds(cluster.bootstrap(), TOPIC, written);
    }
}
