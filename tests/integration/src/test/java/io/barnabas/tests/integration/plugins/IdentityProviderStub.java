package io.barnabas.tests.integration.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.common.security.SaslLogins;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * An identity provider like Keycloak. It publishes its key, issues a token to each client whose secret is {@code ID-secret}, and
 * answers requests for the grants of a token.
 */
final class IdentityProviderStub implements AutoCloseable {
    private final HttpServer server;
    private final KeyPair keys;
    private final Duration lifetime;
    private final Map<String, String> clientsByToken = new ConcurrentHashMap<>();
    private final Map<String, List<String>> grants = new ConcurrentHashMap<>();

    /** @param lifetime of its tokens, in whole seconds */
    IdentityProviderStub(Duration lifetime) throws IOException, GeneralSecurityException {
        this.lifetime = lifetime;
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        keys = generator.generateKeyPair();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/jwks", exchange -> respond(exchange, 200, keySet()));
        server.createContext("/token", this::onTokenRequest);
        server.start();
    }

    String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    String tokenUrl() {
        return issuer() + "/token";
    }

    /** The JAAS options with which Strimzi's handlers validate tokens. */
    String validatorOptions() {
        return "oauth.jwks.endpoint.uri=\"" + issuer() + "/jwks\" oauth.valid.issuer.uri=\"" + issuer() + "\"";
    }

    /** The JAAS options with which Strimzi's login handler gets tokens. */
    String loginOptions(String client) {
        return "oauth.token.endpoint.uri=\"" + tokenUrl() + "\" oauth.client.id=\"" + client
                + "\" oauth.client.secret=\"" + client + "-secret\"";
    }

    /**
     * Adds a grant for Keycloak's authorizer.
     *
     * @param resource such as {@code Topic:orders}
     * @param scopes such as {@code Write}
     */
    void grant(String client, String resource, String... scopes) {
        String names = Arrays.stream(scopes).collect(Collectors.joining("\",\"", "[\"", "\"]"));
        grants.computeIfAbsent(client, absent -> new CopyOnWriteArrayList<>())
                .add("{\"rsid\":\"" + resource + "\",\"rsname\":\"" + resource + "\",\"scopes\":" + names + "}");
    }

    long issuedTokens(String client) {
        return clientsByToken.values().stream().filter(client::equals).count();
    }

    private void onTokenRequest(HttpExchange exchange) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        String credential =
                exchange.getRequestHeaders().getFirst("Authorization").split(" ", 2)[1];
        if (form.contains("uma-ticket")) {
            List<String> granted = grants.get(clientsByToken.getOrDefault(credential, ""));
            if (granted == null) {
                respond(exchange, 403, "{\"error\":\"access_denied\"}");
            } else {
                respond(exchange, 200, granted.toString());
            }
            return;
        }
        String[] login = new String(Base64.getDecoder().decode(credential), UTF_8).split(":", 2);
        if (login[1].equals(login[0] + "-secret")) {
            respond(
                    exchange,
                    200,
                    "{\"access_token\":\"" + issue(login[0]) + "\",\"expires_in\":" + lifetime.toSeconds() + "}");
        } else {
            respond(exchange, 401, "{\"error\":\"invalid_client\"}");
        }
    }

    private String issue(String client) throws IOException {
        long nowS = System.currentTimeMillis() / 1000;
        String claims = "{\"typ\":\"Bearer\",\"iss\":\"" + issuer() + "\",\"sub\":\"" + client + "\",\"jti\":\""
                + SaslLogins.nonce() + "\",\"iat\":" + nowS + ",\"exp\":" + (nowS + lifetime.toSeconds()) + "}";
        String signed =
                encode("{\"alg\":\"RS256\",\"kid\":\"only\"}".getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(signed.getBytes(UTF_8));
            String token = signed + "." + encode(signature.sign());
            clientsByToken.put(token, client);
            return token;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private String keySet() {
        RSAPublicKey key = (RSAPublicKey) keys.getPublic();
        return "{\"keys\":[{\"kty\":\"RSA\",\"use\":\"sig\",\"alg\":\"RS256\",\"kid\":\"only\",\"n\":\""
                + encode(key.getModulus().toByteArray()) + "\",\"e\":\""
                + encode(key.getPublicExponent().toByteArray()) + "\"}]}";
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            byte[] body = json.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
