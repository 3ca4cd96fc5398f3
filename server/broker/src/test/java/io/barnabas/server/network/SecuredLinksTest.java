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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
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

    private static NettyBrokerLinks links(BrokerSecurity security) {
        return new NettyBrokerLinks(1, 10_000, id -> {}, Time.SYSTEM, peer -> security.link(peer.listenerName()));
    }

    private static BrokerLink open(NettyBrokerLinks links, SecurityProtocol protocol, TestSocketServer peer) {
        return links.open(2, new EndPoint(protocol.name(), protocol, "127.0.0.1", peer.port()), "1");
    }

    /** Returns "answered", or the reason of the failure. */
    private static String send(BrokerLink link) throws Exception {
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
        return outcome.get();
    }

    @ParameterizedTest
    @CsvSource({"localhost, https, answered", "elsewhere, https, TLS handshake failed", "elsewhere, '', answered"})
    void shouldCheckTheHostOfATrustedCertificate(String host, String algorithm, String expected, @TempDir Path folder)
            throws Exception {
        // Given
        Path file = folder.resolve("store.p12");
        try (InputStream store = TlsContext.class.getResourceAsStream(host + ".p12")) {
            Files.copy(store, file);
        }
        BrokerSecurity security = security(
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
