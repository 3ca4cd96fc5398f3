package io.barnabas.feature.encryption;

import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_MOUNT;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_NAMESPACE;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_PREFIX;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_URL;

import io.barnabas.common.Json;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import io.barnabas.common.rest.RestClient;
import io.barnabas.server.config.MasterKeyConfig;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.MasterKey;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A master key in the transit engine of Vault or OpenBao. It never leaves the server, which wraps and unwraps on request. */
final class VaultTransit implements MasterKey {
    static final String PREFIX = "vault:";

    private static final RestClient.Limits LIMITS = new RestClient.Limits(2_000, 3_000, 16 * 1024);
    private static final int MAX_ERROR_CHARS = 200;

    private static final Pattern NAME = Pattern.compile(PREFIX + "(" + MasterKeyConfig.VAULT_NAME + "):v(\\d{1,9})");
    private static final Pattern CIPHERTEXT = Pattern.compile("\\w+:(v\\d+):[A-Za-z0-9+/=]+");
    /** Matches 32 bytes in Base64. */
    private static final Pattern PLAINTEXT = Pattern.compile("[A-Za-z0-9+/]{43}=");

    private final MasterKeyConfig.Vault config;
    private final SecretFile tokenFile;
    /** The HTTP client. It is null before the first request and after a failed one, so that renewed certificates are read. */
    private volatile @Nullable RestClient client;

    VaultTransit(MasterKeyConfig.Vault config) {
        this.config = config;
        this.tokenFile = new SecretFile(config.tokenFile());
    }

    @Override
    public Wrapped wrap(byte[] key) {
        try {
            return encrypt(config.key(), 0, key);
        } catch (IOException e) {
            throw unavailable(PREFIX + config.key(), e);
        }
    }

    @Override
    public Wrapped wrap(byte[] key, String masterKey) {
        Matcher name = parse(masterKey);
        try {
            Wrapped wrapped = encrypt(name.group(1), Integer.parseInt(name.group(2)), key);
            if (!wrapped.masterKey().equals(masterKey)) {
                throw new IOException(config.url() + " has wrapped with " + wrapped.masterKey() + " instead.");
            }
            return wrapped;
        } catch (IOException e) {
            throw unavailable(masterKey, e);
        }
    }

    /**
     * Wraps a key with a version of a transit key.
     *
     * @param version 0 for the newest
     */
    private Wrapped encrypt(String transitKey, int version, byte[] key) throws IOException {
        Map<?, ?> data = post(
                "encrypt/" + transitKey,
                "plaintext",
                Map.of("plaintext", Base64.getEncoder().encodeToString(key), "key_version", version));
        Matcher ciphertext = field(data, "ciphertext", CIPHERTEXT);
        return new Wrapped(PREFIX + transitKey + ":" + ciphertext.group(1), ciphertext.group());
    }

    private static Matcher parse(String masterKey) {
        Matcher name = NAME.matcher(masterKey);
        if (!name.matches()) {
            throw new KeyUnavailableException(masterKey + " is no name of a master key in Vault.");
        }
        return name;
    }

    /** Unwraps a key with the transit key that has wrapped it. So a change of the configured one works like a new version. */
    @Override
    public byte[] unwrap(Wrapped wrapped) {
        Matcher name = parse(wrapped.masterKey());
        try {
            Map<?, ?> data = post("decrypt/" + name.group(1), "ciphertext", Map.of("ciphertext", wrapped.ciphertext()));
            return Base64.getDecoder()
                    .decode(field(data, "plaintext", PLAINTEXT).group());
        } catch (IOException e) {
            throw unavailable(wrapped.masterKey(), e);
        }
    }

    private static KeyUnavailableException unavailable(String name, IOException cause) {
        return new KeyUnavailableException(
                "The master key " + name + " is not available. " + cause.getMessage(), cause);
    }

    /**
     * Sends a request to the transit engine, and returns the data of the response.
     *
     * @param secret the field of the request that no message may show
     * @throws IOException with sentences for the operator
     */
    private Map<?, ?> post(String operation, String secret, Map<String, ?> request) throws IOException {
        String token = tokenFile.readWithTimeout().strip();
        // The JDK would show an invalid header in its exception.
        if (!token.matches("[!-~]+")) {
            throw new IOException(config.tokenFile() + " must have a token and nothing else.");
        }
        String path = config.mount() + "/" + operation;
        RestClient.Response response = send(path, token, Json.bytes(request));
        Map<String, Object> body = json(response.body());
        if (response.status() == HttpURLConnection.HTTP_OK) {
            return body.get("data") instanceof Map<?, ?> data ? data : Map.of();
        }
        String errors = "";
        if (body.get("errors") instanceof List<?> list && !list.isEmpty()) {
            // A proxy may repeat the request in its error.
            String text = String.valueOf(list.get(0))
                    .replace(token, Password.HIDDEN)
                    .replace(String.valueOf(request.get(secret)), Password.HIDDEN)
                    .replaceAll("[^!-~]+", " ")
                    .strip();
            errors = " (" + text.substring(0, Math.min(text.length(), MAX_ERROR_CHARS)) + ")";
        }
        throw new IOException("Vault at " + config.url() + " answers " + path + " with the status " + response.status()
                + errors + ". " + advice(response.status(), path, errors));
    }

    private RestClient.Response send(String path, String token, byte[] body) throws IOException {
        // Vault's agent and proxy can require X-Vault-Request.
        Map<String, String> headers = new HashMap<>(
                Map.of("X-Vault-Token", token, "X-Vault-Request", "true", "Content-Type", "application/json"));
        if (!config.namespace().isEmpty()) {
            headers.put("X-Vault-Namespace", config.namespace());
        }
        try {
            RestClient current = client;
            if (current == null) {
                current = RestClient.of(config.tls(), LIMITS);
                client = current;
            }
            return current.send("POST", URI.create(config.url() + "/v1/" + path).toURL(), null, headers, body);
        } catch (IOException | ConfigException e) {
            client = null;
            String check = e instanceof SSLException || e instanceof ConfigException
                    ? VAULT_PREFIX + "ssl.*"
                    : "that it runs, the network, and " + VAULT_URL.name();
            throw new IOException(
                    "Vault at " + config.url() + " cannot be reached (" + e + "). Check " + check + ".", e);
        }
    }

    private String advice(int status, String path, String errors) {
        if (errors.contains("minimum encryption key version")) {
            return "This broker still uses a version below the transit key's min_encryption_version."
                    + " Run kafka-encryption.sh --rotate, which switches it to the newest.";
        }
        return switch (status) {
            case HttpURLConnection.HTTP_BAD_REQUEST ->
                "Check that this transit key exists, and that its min_decryption_version allows this version.";
            case HttpURLConnection.HTTP_FORBIDDEN ->
                "Check that the token in " + config.tokenFile() + " is valid, that its policy allows update on " + path
                        + ", and that this transit key exists.";
            case HttpURLConnection.HTTP_NOT_FOUND ->
                "Check " + VAULT_MOUNT.name() + " and " + VAULT_NAMESPACE.name() + ".";
            case HttpURLConnection.HTTP_UNAVAILABLE -> "Check that it is unsealed and has an active server.";
            default -> "Check its log, and that " + VAULT_URL.name() + " leads to the active server.";
        };
    }

    /** Parses a response, or returns an empty map if it is invalid. The parser's message is dropped, because it can show a key. */
    private static Map<String, Object> json(byte[] body) {
        try {
            return Json.object(body, "Vault");
        } catch (IllegalArgumentException e) {
            return Map.of();
        }
    }

    private Matcher field(Map<?, ?> data, String name, Pattern pattern) throws IOException {
        Matcher value = pattern.matcher(String.valueOf(data.get(name)));
        if (!value.matches()) {
            throw new IOException("The answer of " + config.url() + " has no valid " + name + ". Check "
                    + VAULT_URL.name() + " and " + VAULT_MOUNT.name() + ".");
        }
        return value;
    }
}
