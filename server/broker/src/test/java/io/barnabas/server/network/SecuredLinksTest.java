package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.Time;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslAuthenticateResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.server.network.outgoing.NettyBrokerLinks;
import io.barnabas.server.security.listener.BrokerSecurity;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.apache.log4j.Logger;
import org.apache.log4j.PatternLayout;
import org.apache.log4j.WriterAppender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Links to a listener with TLS or SASL. */
@Timeout(30)
class SecuredLinksTest {
    private static BrokerSecurity security(SecurityProtocol protocol, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("zookeeper.connect", "zk:2181");
        all.put("listeners", protocol + "://:1");
        all.put("security.inter.broker.protocol", protocol.name());
        return new BrokerSecurity(KafkaConfig.of(all), (mechanism, name, isToken) -> null);
    }

    private static BrokerSecurity withSessionsOf(long lifetimeMs) {
        String account = SaslLogins.module("PLAIN") + " required username=alice password=right user_alice=right;";
        return security(
                SecurityProtocol.SASL_PLAINTEXT,
                Map.of(
                        "sasl.enabled.mechanisms",
                        "PLAIN",
                        "sasl.mechanism.inter.broker.protocol",
                        "PLAIN",
                        "connections.max.reauth.ms",
                        "" + lifetimeMs,
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        account));
    }

    private static BrokerSecurity withCertificateOf(String host, String algorithm, Path folder) throws Exception {
        Path file = folder.resolve("store.p12");
        try (InputStream store = TlsContext.class.getResourceAsStream(host + ".p12")) {
            Files.copy(store, file);
        }
        return security(
                SecurityProtocol.SSL,
                Map.of(
                        "ssl.endpoint.identification.algorithm",
                        algorithm,
                        "ssl.keystore.location",
                        file.toString(),
                        "ssl.keystore.password",
                        "secret",
                        "ssl.truststore.location",
                        file.toString(),
                        "ssl.truststore.password",
                        "secret"));
    }

    private static NettyBrokerLinks links(BrokerSecurity security) {
        return new NettyBrokerLinks(1, 1, 10_000, id -> {}, Time.SYSTEM, peer -> security.link(peer.listenerName()));
    }

    private static BrokerLink open(NettyBrokerLinks links, SecurityProtocol protocol, TestSocketServer peer) {
        return links.open(2, new EndPoint(protocol.name(), protocol, "127.0.0.1", peer.port()), "1");
    }

    /** Returns "answered", or the reason of the failure. */
    private static String send(BrokerLink link) throws Exception {
        return sendAsync(link).get();
    }

    private static CompletableFuture<String> sendAsync(BrokerLink link) {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        link.send(new MetadataRequestData(), TestClient.METADATA_VERSION, 10_000, new ResponseHandler() {
            @Override
            public void onResponse(ApiMessage response, Runnable release) {
                outcome.complete("answered");
            }

            @Override
            public void onFailure(LinkException failure) {
                outcome.complete(failure.getMessage());
            }
        });
        return outcome;
    }

    @ParameterizedTest
    @CsvSource({"localhost, https, answered", "elsewhere, https, TLS handshake failed", "elsewhere, '', answered"})
    void shouldCheckTheHostOfATrustedCertificate(String host, String algorithm, String expected, @TempDir Path folder)
            throws Exception {
        // Given
        BrokerSecurity security = withCertificateOf(host, algorithm, folder);
        try (TestSocketServer peer = new TestSocketServer.Builder()
                        .security(security.listener("SSL"))
                        .start();
                NettyBrokerLinks links = links(security)) {
            // When
            String outcome = send(open(links, SecurityProtocol.SSL, peer));
            // Then
            assertTrue(outcome.contains(expected), outcome);
        }
    }

    @Test
    void shouldLogInAgainOnTheSameConnection() throws Exception {
        // Given: the peer announces a short first session, but does not enforce it. A slow machine cannot miss its end.
        BrokerSecurity security = withSessionsOf(60_000);
        BlockingQueue<String> logins = new LinkedBlockingQueue<>();
        BiConsumer<RequestContext, ApiMessage> authenticate = (context, request) -> {
            context.login().evaluate(((SaslAuthenticateRequestData) request).authBytes(), Runnable::run, step -> {});
            logins.add(context.connectionId());
            long lifetimeMs = context.login().isReauthentication() ? 60_000 : 20;
            context.respond(new SaslAuthenticateResponseData().setSessionLifetimeMs(lifetimeMs));
        };
        try (TestSocketServer peer = new TestSocketServer.Builder()
                        .security(security.listener("SASL_PLAINTEXT"))
                        .with(ApiKeys.SASL_AUTHENTICATE, false, authenticate)
                        .start();
                NettyBrokerLinks links = links(security)) {
            // When
            BrokerLink link = open(links, SecurityProtocol.SASL_PLAINTEXT, peer);
            assertEquals("answered", send(link));
            // Then
            String first = logins.take();
            assertEquals(first, logins.take());
            assertEquals("answered", send(link));
            assertTrue(logins.isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldLogAnInterruptedHandshakeOnlyIfThePeerHasEndedIt(boolean byPeer, @TempDir Path folder) throws Exception {
        // Given
        StringWriter log = new StringWriter();
        WriterAppender appender = new WriterAppender(new PatternLayout("%p %m%n"), log);
        Logger logger = Logger.getLogger("io.barnabas.server.network.outgoing");
        logger.addAppender(appender);
        try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                NettyBrokerLinks links = links(withCertificateOf("localhost", "", folder))) {
            SecurityProtocol protocol = SecurityProtocol.SSL;
            BrokerLink link =
                    links.open(2, new EndPoint(protocol.name(), protocol, "127.0.0.1", peer.getLocalPort()), "1");
            CompletableFuture<String> outcome = sendAsync(link);
            try (Socket accepted = peer.accept()) {
                assertTrue(accepted.getInputStream().read() >= 0);

                // When
                if (byPeer) {
                    accepted.shutdownOutput();
                } else {
                    link.close();
                }
                outcome.get();
                accepted.getInputStream().readAllBytes();
                link.loop().submit(() -> {}).get();
            }

            // Then
            String error = "ERROR Could not connect to broker 2 at 127.0.0.1:" + peer.getLocalPort();
            assertEquals(byPeer, log.toString().contains(error), log::toString);
            assertEquals(byPeer, log.toString().contains("failed: the other side closed"), log::toString);
        } finally {
            logger.removeAppender(appender);
        }
    }

    @Test
    void shouldLoseTheConnectionAfterTheEndOfTheSession() throws Exception {
        // Given
        BrokerSecurity security = withSessionsOf(60_000);
        ManualTime time = new ManualTime();
        try (TestSocketServer peer = new TestSocketServer.Builder()
                        .security(security.listener("SASL_PLAINTEXT"))
                        .time(time)
                        .start();
                NettyBrokerLinks links = links(security)) {
            BrokerLink link = open(links, SecurityProtocol.SASL_PLAINTEXT, peer);
            assertEquals("answered", send(link));
            // When
            time.pass(61, TimeUnit.SECONDS);
            // Then
            String outcome = send(link);
            assertTrue(outcome.contains("closed the connection"), outcome);
        }
    }
}
