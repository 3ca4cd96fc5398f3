package io.barnabas.feature.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.common.Json;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.KeyWrap;
import io.barnabas.storage.encryption.MasterKey;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A small HTTP server plays Vault. Its ciphertext is the plaintext with a prefix. VaultIT uses the real one. */
class MasterKeysTest {
    private static final byte[] KEY = KeyWrap.newKey(new Random(1));
    private static final String KEY_TEXT = Base64.getEncoder().encodeToString(KEY);
    private static final String TOKEN = "hvs.secret";

    @TempDir
    Path folder;

    private final Map<String, String> settings = new HashMap<>(Map.of("zookeeper.connect", "localhost:2181"));
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile int status = 200;
    private volatile String fixedResponse;
    private HttpServer server;
    private Path tokenFile;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        tokenFile = Files.writeString(folder.resolve("token"), TOKEN + "\n");
        set("vault.url", "http://127.0.0.1:" + server.getAddress().getPort());
        set("vault.key", "kafka");
        set("vault.token.file", tokenFile);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestURI() + " "
                + exchange.getRequestHeaders().getFirst("X-Vault-Token") + " "
                + exchange.getRequestHeaders().getFirst("X-Vault-Namespace"));
        Map<String, Object> request = Json.object(exchange.getRequestBody().readAllBytes(), "request");
        String version = String.valueOf(request.get("key_version"));
        Map<String, String> data = request.containsKey("plaintext")
                ? Map.of(
                        "ciphertext",
                        "vault:v" + (version.equals("0") ? "7" : version) + ":" + request.get("plaintext"))
                : Map.of("plaintext", request.get("ciphertext").toString().replace("vault:v7:", ""));
        byte[] body = fixedResponse == null ? Json.bytes(Map.of("data", data)) : fixedResponse.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private void set(String name, Object value) {
        settings.put("barnabas.encryption." + name, value.toString());
    }

    private MasterKey keys() {
        return MasterKeys.of(KafkaConfig.of(settings));
    }

    private void removeVault() {
        settings.keySet().removeIf(name -> name.contains(".vault."));
    }

    @Test
    void shouldHaveNoMasterKeyByDefault() {
        removeVault();
        assertNull(keys());
    }

    @Test
    void shouldUnwrapWithTheTransitKeyThatHasWrappedAndWithTheNewestToken() throws IOException {
        // Given
        Wrapped wrapped = keys().wrap(KEY);
        set("vault.key", "other");
        set("vault.mount", "teams/keys/");
        set("vault.namespace", "shop");
        MasterKey keys = keys();

        // When
        assertArrayEquals(KEY, keys.unwrap(wrapped));
        Files.writeString(tokenFile, "renewed");
        Wrapped again = keys.wrap(KEY);

        // Then
        assertEquals(new Wrapped("vault:kafka:v7", "vault:v7:" + KEY_TEXT), wrapped);
        assertEquals("vault:other:v7", again.masterKey());
        assertEquals(
                List.of(
                        "/v1/transit/encrypt/kafka hvs.secret null",
                        "/v1/teams/keys/decrypt/kafka hvs.secret shop",
                        "/v1/teams/keys/encrypt/other renewed shop"),
                requests);
    }

    @Test
    void shouldWrapWithTheNamedVersionAndWithNoOther() {
        assertEquals("vault:before:v3", keys().wrap(KEY, "vault:before:v3").masterKey());
        assertEquals(List.of("/v1/transit/encrypt/before hvs.secret null"), requests);

        fixedResponse = "{\"data\":{\"ciphertext\":\"vault:v7:AAAA\"}}";
        assertFails("has wrapped with vault:kafka:v7 instead", () -> keys().wrap(KEY, "vault:kafka:v3"));
    }

    @Test
    void shouldMoveFromAFileToVaultAndBack() throws IOException {
        // Given
        Path file = folder.resolve("master.keys");
        String name = KeyFile.create(file);
        Wrapped byFile = new KeyFile(file).wrap(KEY);
        assertFails(name + " is needed, but barnabas.encryption.key.file is not set", () -> keys().unwrap(byFile));

        // When the broker has both, then Vault wraps
        set("key.file", file);
        Wrapped byVault = keys().wrap(keys().unwrap(byFile));
        assertEquals("vault:kafka:v7", byVault.masterKey());

        // When Vault only unwraps, then the file wraps
        set("vault.unwrap.only", true);
        Wrapped back = keys().wrap(keys().unwrap(byVault));
        assertEquals(name, back.masterKey());
        removeVault();
        assertArrayEquals(KEY, keys().unwrap(back));
        assertFails("vault:kafka:v7 is needed, but barnabas.encryption.vault.url", () -> keys().unwrap(byVault));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            503 | {"errors":["Vault is sealed"]}          | 503 (Vault is sealed). Check that it is unsealed
            403 | {"errors":["denied:\\n\\t* TOKEN KEY"]} | (denied: * [hidden] [hidden]). Check that the token
            400 | {"errors":["encryption key not found"]} | Check that this transit key exists
            400 | {"errors":["version for encryption is less than the minimum encryption key version"]} | --rotate
            404 | {"errors":[]}                           | 404. Check barnabas.encryption.vault.mount
            307 | <html>TOKEN KEY                         | leads to the active server
            200 | {"data":KEY                             | has no valid ciphertext
            200 | {"data":{"ciphertext":"vault:v1:a\\nb"}} | has no valid ciphertext
            """)
    void shouldSayWhatToCheckWithoutShowingASecret(int answerStatus, String answer, String expected) {
        status = answerStatus;
        fixedResponse = answer.replace("TOKEN", TOKEN).replace("KEY", KEY_TEXT);
        assertFails(expected, () -> keys().wrap(KEY));
    }

    @Test
    void shouldNeedItsFilesAndVaultOnlyWhenItIsUsed() throws IOException {
        // Given
        Wrapped wrapped = keys().wrap(KEY);
        server.stop(0);
        MasterKey plain = keys();
        set("vault.url", "https://127.0.0.1:1");
        set("vault.ssl.truststore.location", folder.resolve("missing.p12"));
        set("key.file", folder.resolve("missing.keys"));
        MasterKey secure = keys();

        // When and then
        assertFails("The master key vault:kafka:v7 is not available", () -> plain.unwrap(wrapped));
        assertFails("cannot be reached", () -> plain.wrap(KEY));
        assertFails("missing.p12", () -> secure.wrap(KEY));
        Files.writeString(tokenFile, TOKEN + "\nmore");
        assertFails("must have a token and nothing else", () -> plain.wrap(KEY));
        Files.delete(tokenFile);
        assertFails(tokenFile + " does not exist", () -> plain.wrap(KEY));
    }

    @Test
    void shouldUseNeitherAPathFromALogDirectoryNorAKeyOfAnotherLength() {
        assertFails("is no name", () -> keys().unwrap(new Wrapped("vault:../../sys/seal:v1", KEY_TEXT)));
        assertEquals(List.of(), requests);
        assertFails("has no valid plaintext", () -> keys().unwrap(new Wrapped("vault:kafka:v7", "vault:v7:AAAA")));
    }

    private static void assertFails(String expected, Executable call) {
        Throwable failure = assertThrows(KeyUnavailableException.class, call);
        assertTrue(failure.getMessage().contains(expected), failure.getMessage());
        for (; failure != null; failure = failure.getCause()) {
            String text = failure.toString();
            assertFalse(text.contains(TOKEN) || text.contains(KEY_TEXT.substring(0, 8)), text);
        }
    }
}
