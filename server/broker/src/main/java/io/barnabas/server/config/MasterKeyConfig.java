package io.barnabas.server.config;

import static io.barnabas.server.config.keys.MasterKeyConfigs.KEY_FILE;
import static io.barnabas.server.config.keys.MasterKeyConfigs.REQUIRED;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_KEY;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_MOUNT;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_NAMESPACE;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_PREFIX;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_TOKEN_FILE;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_UNWRAP_ONLY;
import static io.barnabas.server.config.keys.MasterKeyConfigs.VAULT_URL;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.server.rest.RestServer;
import io.barnabas.startup.Folders;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** The places of a broker's master keys. It may have both, or none. */
public record MasterKeyConfig(Optional<Path> keyFile, Optional<Vault> vault) {
    /** The pattern of a name in Vault. It can be a part of a URL as it is. */
    public static final String VAULT_NAME = "\\w[\\w.-]*";

    private static final String VAULT_PATH = VAULT_NAME + "(/" + VAULT_NAME + ")*/?";

    /**
     * The transit engine of Vault or OpenBao.
     *
     * @param key may be empty if {@code unwrapOnly} is set
     * @param namespace empty for none
     * @param tls empty for the JDK's trusted certificates
     */
    public record Vault(
            URI url,
            String mount,
            String key,
            Path tokenFile,
            String namespace,
            boolean unwrapOnly,
            Optional<TlsConfig> tls) {}

    /** Whether the broker can wrap new keys. */
    public boolean encrypts() {
        return keyFile.isPresent() || vault.filter(each -> !each.unwrapOnly()).isPresent();
    }

    /**
     * Reads the settings, but none of the files that they name.
     *
     * @throws ConfigException if they are incomplete or contradict each other
     */
    public static MasterKeyConfig of(KafkaConfig config) {
        if (config.get(REQUIRED) && config.get(VAULT_URL).isEmpty()) {
            require(config, KEY_FILE, REQUIRED.name());
        }
        Optional<Path> keyFile =
                config.get(KEY_FILE).isEmpty() ? Optional.empty() : Optional.of(secretFile(config, KEY_FILE));
        if (!config.get(VAULT_URL).isEmpty()) {
            return new MasterKeyConfig(keyFile, Optional.of(vault(config)));
        }
        config.originals().forEach((name, value) -> {
            if (name.startsWith(VAULT_PREFIX) && !value.isBlank()) {
                require(config, VAULT_URL, name);
            }
        });
        return new MasterKeyConfig(keyFile, Optional.empty());
    }

    private static Vault vault(KafkaConfig config) {
        RestServer server = RestServer.parse(VAULT_URL.name(), config.get(VAULT_URL));
        if (server.credentials() != null) {
            throw new ConfigException(
                    VAULT_URL.name() + " cannot have a password. Put a token into " + VAULT_TOKEN_FILE.name());
        }
        Optional<TlsConfig> tls = TlsConfig.withPrefix(VAULT_PREFIX, config.originals());
        if (tls.isPresent() && !server.url().getScheme().equalsIgnoreCase("https")) {
            throw new ConfigException(VAULT_PREFIX + "ssl.* needs an https address in " + VAULT_URL.name());
        }
        require(config, VAULT_TOKEN_FILE, VAULT_URL.name());
        boolean unwrapOnly = config.get(VAULT_UNWRAP_ONLY);
        if (unwrapOnly) {
            require(config, KEY_FILE, VAULT_UNWRAP_ONLY.name());
        } else {
            require(config, VAULT_KEY, VAULT_URL.name());
        }
        return new Vault(
                server.url(),
                name(config, VAULT_MOUNT, VAULT_PATH).replaceFirst("/$", ""),
                name(config, VAULT_KEY, "|" + VAULT_NAME),
                secretFile(config, VAULT_TOKEN_FILE),
                name(config, VAULT_NAMESPACE, "|" + VAULT_PATH),
                unwrapOnly,
                tls);
    }

    private static void require(KafkaConfig config, ConfigKey<String> key, String neededBy) {
        if (config.get(key).isEmpty()) {
            throw new ConfigException(neededBy + " needs " + key.name());
        }
    }

    private static String name(KafkaConfig config, ConfigKey<String> key, String pattern) {
        String name = config.get(key);
        if (!name.matches(pattern)) {
            throw ConfigException.invalidValue(
                    key.name(), name, "a name begins with a letter or digit, and has only those and . _ -");
        }
        return name;
    }

    private static Path secretFile(KafkaConfig config, ConfigKey<String> key) {
        Path file;
        try {
            file = Path.of(config.get(key));
        } catch (InvalidPathException e) {
            throw ConfigException.invalidValue(key.name(), config.get(key), e.getReason());
        }
        for (Path dir : config.logDirs()) {
            if (Folders.isInside(file, dir)) {
                throw ConfigException.invalidValue(
                        key.name(),
                        file,
                        "it is inside the log directory " + dir + ", so every copy of the logs could be decrypted."
                                + " Move it to another disk");
            }
        }
        return file;
    }
}
