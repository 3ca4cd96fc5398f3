package io.barnabas.common.security.oauthbearer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.common.Await;
import io.barnabas.common.Json;
import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.sasl.LoginUnavailableException;
import io.barnabas.common.security.sasl.RenewalWindow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OAuthBearerLoginTest {
    private static final String URL = "sasl.oauthbearer.token.endpoint.url";
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final RenewalWindow AT_80_PERCENT = new RenewalWindow(0.8, 0, 0, 0);

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Deque<String> responses = new ArrayDeque<>();
    private HttpServer provider;
    private volatile long nowMs = NOW_MS;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        if (provider != null) {
            provider.stop(0);
        }
    }

    /** A server that returns a status and a body for each request, such as {@code 200 {}}. */
    private String provider() throws IOException {
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/", exchange -> {
            requests.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            String answer = responses.removeFirst();
            byte[] body = answer.substring(4).getBytes(UTF_8);
            exchange.sendResponseHeaders(Integer.parseInt(answer.substring(0, 3)), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        provider.start();
        return "http://127.0.0.1:" + provider.getAddress().getPort() + "/token";
    }

    private static Map<String, Object> settings(String url) {
        Map<String, Object> settings = new HashMap<>();
        settings.put(URL, url);
        settings.put("sasl.login.refresh.window.factor", 0.8);
        settings.put("sasl.login.refresh.window.jitter", 0.05);
        settings.put("sasl.login.refresh.min.period.seconds", (short) 60);
        settings.put("sasl.login.refresh.buffer.seconds", (short) 300);
        settings.put("sasl.login.retry.backoff.ms", 1L);
        settings.put("sasl.login.retry.backoff.max.ms", 10_000L);
        return settings;
    }

    private static JaasEntry entry(Map<String, String> options) {
        return new JaasEntry("OAuthBearerLoginModule", "required", options);
    }

    private static JaasEntry credentials() {
        return entry(Map.of("clientId", "me", "clientSecret", "s3cret", "scope", "a b"));
    }

    private static String jwt(long startSeconds, long expirySeconds) {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        Map<String, Object> claims = Map.of("sub", "me", "iat", startSeconds, "exp", expirySeconds);
        return base64.encodeToString("{\"alg\":\"none\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(Json.bytes(claims)) + ".";
    }

    /** The bytes that a client sends first. */
    private static String firstMessage(SaslClient client) throws SaslException {
        return new String(client.evaluateChallenge(new byte[0]), UTF_8);
    }

    @Test
    void shouldGetATokenForItsCredentials() throws IOException {
        // Given
        String token = jwt(NOW_MS / 1000, NOW_MS / 1000 + 3600);
        responses.add("200 {\"access_token\": \"" + token + "\", \"expires_in\": 3600}");

        // When
        OAuthBearerLogin login = OAuthBearerLogin.of(credentials(), settings(provider()));

        // Then
        assertEquals("n,,\1auth=Bearer " + token + "\1\1", firstMessage(login.newClient("h")));
        String basic = Base64.getEncoder().encodeToString("me:s3cret".getBytes(UTF_8));
        assertEquals(List.of("Basic " + basic + " grant_type=client_credentials&scope=a+b"), requests);
    }

    @Test
    void shouldAskAgainWhileTheProviderHasTrouble() throws IOException {
        responses.addAll(List.of("503 ", "200 {\"access_token\":\"" + jwt(0, NOW_MS) + "\"}"));

        OAuthBearerLogin.of(credentials(), settings(provider())).newClient("h");

        assertEquals(2, requests.size());
    }

    @Test
    void shouldExplainWhyThereIsNoToken() throws IOException {
        Map<String, Object> settings = settings(provider());
        Map.of(
                        "401 {}", "HTTP status 401",
                        "200 <html>", "not in JSON",
                        "200 {\"a\":1}", "without an access_token",
                        "200 {\"access_token\":\"opaque\"}", "not in the format JWT",
                        "200 {\"access_token\":\"a.e30.c\"}", "'exp' is missing",
                        "200 {\"access_token\":\"a.!.c\"}", "cannot be read")
                .forEach((answer, reason) -> {
                    responses.add(answer);
                    OAuthBearerLogin login = OAuthBearerLogin.of(credentials(), settings);
                    String message = assertThrows(SaslException.class, () -> login.newClient("h"))
                            .getMessage();
                    assertTrue(message.contains(reason), message);
                });
        assertEquals(6, requests.size());
    }

    @Test
    void shouldShowTheProvidersReasonButNoSecret() throws IOException {
        OAuthBearerLogin login = OAuthBearerLogin.of(credentials(), settings(provider()));
        responses.add("400 {\"error\":\"invalid_client\",\"error_description\":\"s3cret has\\nexpired\"}");

        String message =
                assertThrows(SaslException.class, () -> login.newClient("h")).getMessage();

        assertTrue(message.contains("HTTP status 400 (invalid_client: [hidden] has expired)"), message);
    }

    @Test
    void shouldReadTheFileAgainForANewToken() throws IOException {
        // Given
        Path file = folder.resolve("token");
        Files.writeString(file, jwt(0, 100) + "\n");
        OAuthBearerLogin login =
                OAuthBearerLogin.of(credentials(), settings(file.toUri().toString()));
        login.newClient("h");

        // When
        Files.writeString(file, jwt(1, NOW_MS));

        // Then
        assertEquals("n,,\1auth=Bearer " + jwt(1, NOW_MS) + "\1\1", firstMessage(login.newClient("h")));
    }

    private OAuthBearerLogin login(TokenSource source) {
        Time clock = new Time() {
            @Override
            public long milliseconds() {
                return nowMs;
            }

            @Override
            public long nanoseconds() {
                return nowMs * 1_000_000;
            }
        };
        return new OAuthBearerLogin(source, AT_80_PERCENT, Map.of(), clock);
    }

    @Test
    void shouldRenewATokenBeforeItExpires() throws IOException {
        // Given
        OAuthBearerLogin login = login(() -> {
            requests.add("request");
            return jwt(nowMs / 1000, nowMs / 1000 + 100);
        });
        login.newClient("h");

        // When, Then
        nowMs = NOW_MS + 79_000;
        String first = firstMessage(login.newClient("h"));
        assertEquals(1, requests.size());
        nowMs = NOW_MS + 80_000;
        assertEquals(first, firstMessage(login.newClient("h")));
        Await.until("it is renewed", () -> requests.size() == 2);
        login.stopRenewal();
    }

    @Test
    void shouldLetClientsRetryOnlyIfTheProviderHasTrouble() throws IOException {
        Map<String, Object> settings = settings(provider());
        settings.put("sasl.login.retry.backoff.max.ms", 0L);
        OAuthBearerLogin login = OAuthBearerLogin.of(credentials(), settings);
        responses.addAll(List.of("401 {}", "429 {}", "503 {}"));

        OAuthBearerLogin refused = OAuthBearerLogin.of(credentials(), settings);
        assertThrowsExactly(SaslException.class, () -> refused.newClient("h"));
        refused.stopRenewal();
        assertThrows(LoginUnavailableException.class, () -> login.newClient("h"));
        assertThrows(LoginUnavailableException.class, () -> login.newClient("h"));
        provider.stop(0);
        assertThrows(LoginUnavailableException.class, () -> login.newClient("h"));
        login.stopRenewal();
    }

    @Test
    void shouldLetClientsRetryAfterAMaintenancePageOnlyIfTheUrlHasWorked() throws IOException {
        TokenEndpoint endpoint = new TokenEndpoint(
                URI.create(provider()).toURL(), "", "", "", null, new TokenEndpoint.Limits(60_000, 60_000, 1, 0));
        responses.addAll(
                List.of("404 {}", "200 {\"access_token\":\"t\"}", "404 {}", "200 <html>", "403 <html>", "401 {}"));

        assertFalse(assertThrows(IOException.class, endpoint::fetch) instanceof LoginUnavailableException);
        assertEquals("t", endpoint.fetch());
        assertThrows(LoginUnavailableException.class, endpoint::fetch);
        assertThrows(LoginUnavailableException.class, endpoint::fetch);
        assertThrows(LoginUnavailableException.class, endpoint::fetch);
        assertFalse(assertThrows(IOException.class, endpoint::fetch) instanceof LoginUnavailableException);
    }

    @Test
    void shouldGiveUpOnAResponseThatNeverEnds() throws IOException {
        // Given
        Map<String, Object> settings = settings(provider() + "/endless");
        provider.createContext("/token/endless", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            // The write fails when the client has closed the connection.
            while (true) {
                exchange.getResponseBody().write(' ');
                exchange.getResponseBody().flush();
                Await.backOff(5);
            }
        });
        settings.put("sasl.login.retry.backoff.max.ms", 0L);
        settings.put("sasl.login.read.timeout.ms", 100);
        OAuthBearerLogin login = OAuthBearerLogin.of(credentials(), settings);

        // When
        SaslException failure = assertThrows(LoginUnavailableException.class, () -> login.newClient("h"));

        // Then the attempt has ended, and not only the login's wait for it.
        assertTrue(failure.getMessage().startsWith("No OAuth token from"), failure.getMessage());
        login.stopRenewal();
    }

    @Test
    void shouldRefuseSettingsWithoutASourceOfTokens() {
        assertThrows(ConfigException.class, () -> OAuthBearerLogin.of(credentials(), settings(null)));
        assertThrows(ConfigException.class, () -> OAuthBearerLogin.of(credentials(), settings("ftp://h/")));
        assertThrows(ConfigException.class, () -> OAuthBearerLogin.of(credentials(), settings("h")));
        assertThrows(ConfigException.class, () -> OAuthBearerLogin.of(entry(Map.of()), settings("http://h/")));
        assertThrows(
                ConfigException.class,
                () -> OAuthBearerLogin.of(
                        entry(Map.of("unsecuredLoginStringClaim_sub", "me", "extension_auth", "x")), settings(null)));
    }

    /** What Kafka's server needs to know of a token. */
    private record Accepted(String value) implements OAuthBearerToken {
        @Override
        public Set<String> scope() {
            return Set.of();
        }

        @Override
        public long lifetimeMs() {
            return Long.MAX_VALUE;
        }

        @Override
        public String principalName() {
            return "me";
        }

        @Override
        public Long startTimeMs() {
            return null;
        }
    }

    /** Accepts the subject "me". */
    private static final class Validator implements AuthenticateCallbackHandler {
        private final Map<String, String> extensions = new HashMap<>();

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void handle(Callback[] callbacks) {
            for (Callback each : callbacks) {
                if (each instanceof OAuthBearerValidatorCallback token) {
                    byte[] claims =
                            Base64.getUrlDecoder().decode(token.tokenValue().split("\\.")[1]);
                    if ("me".equals(Json.object(claims, "token").get("sub"))) {
                        token.token(new Accepted(token.tokenValue()));
                    } else {
                        token.error("invalid_token", null, null);
                    }
                } else if (each instanceof OAuthBearerExtensionsValidatorCallback found) {
                    extensions.putAll(found.inputExtensions().map());
                    extensions.keySet().forEach(found::valid);
                }
            }
        }

        @Override
        public void close() {}
    }

    @Test
    void shouldLogInToKafkasServerWithExtensions() throws SaslException {
        // Given
        Validator validator = new Validator();
        SaslServer server = new OAuthBearerSaslServer(validator);
        SaslClient client = OAuthBearerLogin.of(
                        entry(Map.of(
                                "unsecuredLoginStringClaim_sub", "me",
                                "unsecuredLoginListClaim_scope", "|a|b",
                                "unsecuredLoginExtension_traceId", "123")),
                        settings(null))
                .newClient("h");

        // When
        byte[] answer = client.evaluateChallenge(server.evaluateResponse(client.evaluateChallenge(new byte[0])));

        // Then
        assertTrue(client.isComplete() && server.isComplete() && answer == null);
        assertEquals("me", server.getAuthorizationID());
        assertEquals(Map.of("traceId", "123"), validator.extensions);
    }

    @Test
    void shouldEndTheExchangeWhenKafkasServerRefusesTheToken() throws SaslException {
        // Given
        SaslServer server = new OAuthBearerSaslServer(new Validator());
        SaslClient client = OAuthBearerLogin.of(
                        entry(Map.of("unsecuredLoginStringClaim_sub", "somebody")), settings(null))
                .newClient("h");

        // When
        byte[] explanation = server.evaluateResponse(client.evaluateChallenge(new byte[0]));
        byte[] end = client.evaluateChallenge(explanation);

        // Then
        assertEquals("{\"status\":\"invalid_token\"}", new String(explanation, UTF_8));
        assertFalse(client.isComplete());
        assertThrows(SaslAuthenticationException.class, () -> server.evaluateResponse(end));
    }
}
