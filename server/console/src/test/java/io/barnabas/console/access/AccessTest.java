package io.barnabas.console.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.server.config.HttpListenerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.network.PeerLogger;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.server.security.mechanism.ScramServer.Account;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessTest {
    private static final int ALLOWED = 200;
    private static final ScramCredential CREDENTIAL =
            ScramCredential.ofPassword(ScramMechanism.SCRAM_SHA_512, "scram:secret", new byte[] {1, 2}, 4096);

    private final List<HttpLogins> toClose = new ArrayList<>();
    private final KafkaConfig config = KafkaConfig.of(Map.of(
            "zookeeper.connect", "zk:2181",
            "listeners", "PLAINTEXT://:9092,SASL_PLAINTEXT://:9093",
            "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512",
            "connection.failed.authentication.delay.ms", "0",
            "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                    "org.apache.kafka.common.security.plain.PlainLoginModule required user_alice=\"right\""
                            + " user_bob=\"right\";"));
    private final BrokerSecurity security = new BrokerSecurity(config, AccessTest::account);
    /** Allows what is not bob's. */
    private final Authorizer authorizer = new Authorizer() {
        @Override
        public boolean authorize(
                AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
            assertEquals("DESCRIBE CLUSTER kafka-cluster", operation + " " + type + " " + name);
            return !request.principal().name().equals("bob");
        }

        @Override
        public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
            throw new UnsupportedOperationException();
        }
    };

    private final List<String> failedLogins = new CopyOnWriteArrayList<>();
    private final Auditor auditor = new Auditor() {
        @Override
        public void onFailedLogin(InetAddress address, String listener, String method, String user) {
            failedLogins.add(address.getHostAddress() + " " + user);
        }
    };

    private static Account account(ScramMechanism mechanism, String name, boolean isToken) {
        return mechanism == ScramMechanism.SCRAM_SHA_512 && name.equals("carol") && !isToken
                ? new Account(CREDENTIAL, name, null)
                : null;
    }

    @AfterEach
    void close() {
        toClose.forEach(HttpLogins::close);
    }

    @ParameterizedTest
    @CsvSource({
        "alice:right, 200",
        "carol:scram:secret, 200",
        "alice:wrong, 401",
        "alice:, 401",
        "carol:right, 401",
        "nobody:right, 401",
        ":right, 401",
        "alice, 401",
        "bob:right, 403",
    })
    void shouldLetUsersOfTheListenerInThatMayDescribeTheCluster(String credentials, int expected) throws Exception {
        String header = "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
        assertEquals(expected, status("SASL_PLAINTEXT", header));
    }

    @ParameterizedTest
    @CsvSource({"Bearer abc", "Basic", "Basic ?", "Basic YQ==YQ=="})
    void shouldAskForALoginIfThereIsNone(String header) throws Exception {
        assertEquals(401, status("SASL_PLAINTEXT", header));
    }

    @Test
    void shouldAuditWrongPasswordsWithTheUserIfItExists() throws Exception {
        status("SASL_PLAINTEXT", null);
        for (String credentials : List.of("alice:wrong", "carol:wrong", "nobody:wrong", "carol:scram:secret")) {
            status("SASL_PLAINTEXT", "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
        }

        assertEquals(List.of("10.0.0.1 alice", "10.0.0.1 carol", "10.0.0.1 null"), failedLogins);
    }

    @Test
    void shouldNotAskForALoginOnAListenerWithoutLogins() throws Exception {
        assertEquals(ALLOWED, status("PLAINTEXT", null));
    }

    @Test
    void shouldLetNoClientInAfterAListenerWithLoginsWasAdded() throws Exception {
        // Given
        Map<String, ListenerSecurity> present = new HashMap<>(Map.of("PLAINTEXT", ListenerSecurity.PLAINTEXT));
        ListenerChoice choice =
                new ListenerChoice(new HttpListenerConfig("", 0, ""), config.listeners(), () -> present);
        assertEquals(ALLOWED, status(choice, null));

        // When
        present.putAll(security.allListeners());

        // Then
        assertEquals(403, status(choice, null));
    }

    @Test
    void shouldNotLetOneAddressKeepOthersWaiting() throws Exception {
        // Given
        HttpLogins logins = logins(security.listener("SASL_PLAINTEXT"));
        CountDownLatch end = new CountDownLatch(1);
        Request first = request("10.0.0.1", "Basic YWxpY2U6cmlnaHQ=");
        CompletableFuture<Void> begun = new CompletableFuture<>();
        logins.check(first, login -> block(begun, end), response -> {});
        begun.get(20, TimeUnit.SECONDS);

        // When
        List<Integer> refusals = new ArrayList<>();
        for (int i = 0; i < 2 * HttpLogins.MAX_WAITING_PASSWORDS; i++) {
            logins.check(first, login -> {}, response -> refusals.add(response.status()));
        }
        CompletableFuture<Integer> other = new CompletableFuture<>();
        logins.check(
                request("10.0.0.2", "Basic YWxpY2U6cmlnaHQ="),
                login -> other.complete(ALLOWED),
                response -> other.complete(response.status()));
        end.countDown();

        // Then
        assertTrue(!refusals.isEmpty() && refusals.stream().allMatch(status -> status == 503), refusals.toString());
        assertEquals(ALLOWED, other.get(20, TimeUnit.SECONDS));
    }

    /** The client's first login is from port 1. The wrong passwords come from its address. */
    @ParameterizedTest
    @CsvSource({"x:wrong, 2", "alice:wrong, 1"})
    void shouldServeAKnownClientBeforeWrongPasswordsFromItsAddress(String guess, int port) throws Exception {
        // Given
        HttpLogins logins = logins(security.listener("SASL_PLAINTEXT"));
        CountDownLatch end = new CountDownLatch(1);
        CompletableFuture<Void> begun = new CompletableFuture<>();
        logins.check(behindProxy(1, "alice:right"), login -> block(begun, end), response -> {});
        begun.get(20, TimeUnit.SECONDS);
        List<Integer> refusals = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 200; i++) {
            logins.check(behindProxy(100 + i, guess), login -> {}, response -> refusals.add(response.status()));
        }

        // When
        CompletableFuture<Integer> guessesBefore = new CompletableFuture<>();
        logins.check(
                behindProxy(port, "alice:right"),
                login -> guessesBefore.complete(Collections.frequency(refusals, 401)),
                response -> guessesBefore.complete(-1));
        boolean hasSkippedTheQueue = guessesBefore.isDone();
        end.countDown();

        // Then
        assertEquals(1, guessesBefore.get(20, TimeUnit.SECONDS));
        assertFalse(hasSkippedTheQueue, "an immediate answer would tell an attacker that the password is right");
    }

    private static Request behindProxy(int port, String credentials) {
        String header = "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
        return new Request(
                "GET", "/", "/", Map.of(), name -> header, InetAddress.getLoopbackAddress(), port, null, new byte[0]);
    }

    private static void block(CompletableFuture<Void> begun, CountDownLatch end) {
        begun.complete(null);
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private HttpLogins logins(ListenerSecurity listener) {
        HttpLogins logins = new HttpLogins(listener, new PeerLogger(1, Time.SYSTEM), auditor, Time.SYSTEM);
        toClose.add(logins);
        return logins;
    }

    private int status(String listenerName, String authorization) throws Exception {
        return status(
                new ListenerChoice(
                        new HttpListenerConfig("", 0, listenerName), config.listeners(), security::allListeners),
                authorization);
    }

    private int status(ListenerChoice choice, String authorization) throws Exception {
        ListenerSecurity listener = choice.security();
        Access access = new Access(
                choice,
                new PooledAuthorizer(authorizer, null),
                listener.protocol().usesSasl() ? logins(listener) : null,
                auditor);
        CompletableFuture<Integer> status = new CompletableFuture<>();
        Consumer<Response> refused = response -> status.complete(response.status());
        access.checkDescribe(request("10.0.0.1", authorization), user -> status.complete(ALLOWED), refused);
        return status.get(20, TimeUnit.SECONDS);
    }

    private static Request request(String address, String authorization) throws Exception {
        Map<String, String> headers = new HashMap<>();
        headers.put("Authorization", authorization);
        return new Request("GET", "/", Map.of(), headers::get, InetAddress.getByName(address), null);
    }
}
