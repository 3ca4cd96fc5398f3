package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.storage.log.LogConfigKeys;
import java.util.List;
import java.util.stream.Stream;

/** The settings of the master key for encryption at rest. Apache Kafka does not have them. */
public final class MasterKeyConfigs {
    public static final String VAULT_PREFIX = "barnabas.encryption.vault.";

    public static final ConfigKey<String> KEY_FILE = string(
            "barnabas.encryption.key.file",
            "",
            MEDIUM,
            "The file with the master keys of encrypted topics. It must be outside the log directories.");
    public static final ConfigKey<Boolean> REQUIRED = bool(
            LogConfigKeys.ENCRYPTION_REQUIRED,
            false,
            MEDIUM,
            "Encrypt all topics on this broker whatever their settings say, and refuse requests that turn encryption off.");
    public static final ConfigKey<String> VAULT_URL = string(
            VAULT_PREFIX + "url",
            "",
            MEDIUM,
            "The address of the Vault or OpenBao that has the master key of encrypted topics: https://host:8200.");
    public static final ConfigKey<String> VAULT_KEY =
            string(VAULT_PREFIX + "key", "", MEDIUM, "The name of the master key in Vault's transit engine.");
    public static final ConfigKey<String> VAULT_MOUNT =
            string(VAULT_PREFIX + "mount", "transit", LOW, "The path at which Vault's transit engine is mounted.");
    public static final ConfigKey<String> VAULT_TOKEN_FILE = string(
            VAULT_PREFIX + "token.file", "", MEDIUM, "The file with the token for Vault. It is read for each request.");
    public static final ConfigKey<String> VAULT_NAMESPACE =
            string(VAULT_PREFIX + "namespace", "", LOW, "The namespace of the transit engine; empty for none.");
    public static final ConfigKey<Boolean> VAULT_UNWRAP_ONLY = bool(
            VAULT_PREFIX + "unwrap.only",
            false,
            LOW,
            "Wrap keys with the key file, and use Vault only to unwrap the keys that it has wrapped. Set"
                    + " this and rotate the master key to move from Vault to a key file.");

    static final List<ConfigKey<?>> KEYS = Stream.<ConfigKey<?>>concat(
                    Stream.of(
                            KEY_FILE,
                            REQUIRED,
                            VAULT_URL,
                            VAULT_KEY,
                            VAULT_MOUNT,
                            VAULT_TOKEN_FILE,
                            VAULT_NAMESPACE,
                            VAULT_UNWRAP_ONLY),
                    SslConfigs.ofClient(VAULT_PREFIX).stream())
            .toList();

    private MasterKeyConfigs() {}

    /**
     * Whether this is a setting of the master key, which only server.properties may have. A client that could change them would get the
     * token, wrap keys with its own, or end encryption.
     */
    public static boolean has(String name) {
        return name.equals(KEY_FILE.name()) || name.equals(REQUIRED.name()) || name.startsWith(VAULT_PREFIX);
    }
}
