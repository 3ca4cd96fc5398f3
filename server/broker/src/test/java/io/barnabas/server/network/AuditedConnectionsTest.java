package io.barnabas.server.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.DeleteGroupsRequestData;
import io.barnabas.common.message.DeleteGroupsResponseData;
import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.RequestContext;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The events that connections pass to the auditor. */
class AuditedConnectionsTest implements Auditor {
    private final List<String> events = new CopyOnWriteArrayList<>();

    @Override
    public void onResponse(RequestContext context, ApiMessage response) {
        if (context.apiKey() == ApiKeys.DELETE_GROUPS) {
            events.add("response, connected: " + context.isConnected());
        }
    }

    @Override
    public void onFailedLogin(InetAddress address, String listener, String method, String user) {
        events.add(address.getHostAddress() + " " + method + " " + user);
    }

    private TestSocketServer start(SecurityProtocol protocol) {
        return new TestSocketServer.Builder()
                .auditor(this)
                .security(TestSecurity.listener(protocol))
                .start();
    }

    @Test
    void shouldReportAChangeThatEndsAfterTheServerHasClosed() throws Exception {
        CompletableFuture<RequestContext> begun = new CompletableFuture<>();
        try (TestSocketServer server = new TestSocketServer.Builder()
                        .auditor(this)
                        .with(ApiKeys.DELETE_GROUPS, false, (context, request) -> begun.complete(context))
                        .start();
                TestClient client = server.connect()) {
            client.send(TestClient.frame(ApiKeys.DELETE_GROUPS, (short) 0, 1, new DeleteGroupsRequestData()));
            begun.get(1, TimeUnit.MINUTES);
        }

        begun.get().respond(new DeleteGroupsResponseData());

        assertEquals(List.of("response, connected: false"), events);
    }

    @ParameterizedTest
    @CsvSource({"alice, alice", "a-password, null"})
    void shouldNameTheUserOfAFailedLoginOnlyIfItExists(String name, String shown) {
        try (TestSocketServer server = start(SecurityProtocol.SASL_PLAINTEXT);
                TestClient client = server.connect()) {
            var login = new SaslAuthenticateRequestData().setAuthBytes(("\0" + name + "\0wrong").getBytes(UTF_8));
            client.send(TestSecurity.handshake());
            client.receive();
            client.send(TestClient.frame(ApiKeys.SASL_AUTHENTICATE, (short) 1, 2, login));
            client.receive();
        }

        assertEquals(List.of("127.0.0.1 PLAIN " + shown), events);
    }

    @ParameterizedTest
    @CsvSource({"SSL, false, TLS", "SASL_SSL, false, TLS", "SSL, true, TLS", "SASL_PLAINTEXT, false, SASL"})
    void shouldReportAClientThatDoesNotFollowTheProtocol(
            SecurityProtocol protocol, boolean beginsWithTls, String method) {
        byte[] damagedHello = TestSecurity.clientHello();
        Arrays.fill(damagedHello, 9, damagedHello.length, (byte) -1);
        try (TestSocketServer server = start(protocol);
                TestClient client = server.connect()) {
            client.send(beginsWithTls ? damagedHello : TestClient.metadata(1));
            SocketServerTest.await(() -> !events.isEmpty());
        }

        assertEquals(List.of("127.0.0.1 " + method + " null"), events);
    }
}
