package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.DynamicMode;
import io.barnabas.common.config.Password;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.keys.BrokerConfigDef;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.config.keys.TopicConfigDef;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The secrets among the dynamic settings of brokers (KIP-226). In ZooKeeper they are encrypted, and {@link BrokerConfigs}
 * has them in clear text. Settings without secrets pass unchanged and cost nothing.
 */
public final class BrokerSecrets {
    /** The dynamic keys whose values are secrets. Prefixed names end with one of these: {@code listener.name.LISTENER.ssl.key.password}. */
    private static final List<String> KEYS = BrokerConfigDef.DEF.keys().values().stream()
            .filter(key -> key.sensitive() && key.dynamicMode() != DynamicMode.READ_ONLY)
            .map(ConfigKey::name)
            .toList();

    private final Optional<PasswordEncoder> encoder;
    private final Optional<PasswordEncoder> oldEncoder;

    /** Whether values of a topic's or broker's setting stay out of logs. Those of an unknown setting may be secrets. */
    public static boolean mayBeSecret(String name) {
        return TopicConfigDef.DEF.key(name).isEmpty() && ConfigSynonyms.sensitive(name);
    }

    /** @param fileConfig the broker's settings, of which it uses {@code password.encoder.*} */
    public BrokerSecrets(KafkaConfig fileConfig) {
        this.encoder = encoder(fileConfig, SecurityConfigs.PASSWORD_ENCODER_SECRET);
        this.oldEncoder = encoder(fileConfig, SecurityConfigs.PASSWORD_ENCODER_OLD_SECRET);
    }

    private static Optional<PasswordEncoder> encoder(KafkaConfig config, ConfigKey<Password> key) {
        return Optional.ofNullable(config.get(key)).map(secret -> new PasswordEncoder(secret, config.originals()));
    }

    /** Whether values of this key are encrypted before they are stored. The rule is the one of Apache's brokers. */
    public static boolean isSecret(String name) {
        return KEYS.stream().anyMatch(name::endsWith);
    }

    /**
     * Returns the settings in clear text, without the secrets that cannot be decrypted.
     *
     * @param onIgnored called with a sentence about each secret that is left out, which should be logged as an error
     */
    public Map<String, String> decrypt(Map<String, String> stored, Consumer<String> onIgnored) {
        Map<String, String> clear = new HashMap<>(stored);
        stored.forEach((name, value) -> {
            if (isSecret(name)) {
                try {
                    clear.put(name, throwIfMissing().decode(value));
                } catch (ConfigException e) {
                    clear.remove(name);
                    onIgnored.accept("Stored configuration " + name + " is ignored: " + e.getMessage());
                }
            }
        });
        return clear;
    }

    /**
     * Returns the changed settings in their stored form.
     *
     * @param resourceName the broker's id, or empty for the default of all brokers
     * @param changed the changed settings in clear text
     * @param stored the present ones. Secrets that have not changed stay as they are
     * @param clear the present ones in clear text
     * @throws ApiException if a secret cannot be stored, with Apache's error and message
     */
    public Map<String, String> encrypt(
            String resourceName, Map<String, String> changed, Map<String, String> stored, Map<String, String> clear) {
        Map<String, String> encrypted = new HashMap<>(changed);
        try {
            encrypted.replaceAll((name, value) -> {
                if (!isSecret(name)) {
                    return value;
                }
                return stored.containsKey(name) && value.equals(clear.get(name))
                        ? stored.get(name)
                        : encrypt(resourceName, value);
            });
        } catch (ConfigException e) {
            throw new ApiException(
                    Errors.INVALID_CONFIG,
                    "Invalid config value for resource ConfigResource(type=BROKER, name='" + resourceName + "'): "
                            + e.getMessage());
        }
        return encrypted;
    }

    private String encrypt(String resourceName, String value) {
        if (resourceName.isEmpty()) {
            throw new ConfigException("Password config can be defined only at broker level");
        }
        return throwIfMissing().encode(value);
    }

    private PasswordEncoder throwIfMissing() {
        return encoder.orElseThrow(() -> new ConfigException("Password encoder secret not configured"));
    }

    /**
     * Encrypts again what was encrypted with {@code password.encoder.old.secret}.
     *
     * @return the settings to store, or empty if nothing has to change
     */
    public Optional<Map<String, String>> rotate(Map<String, String> stored) {
        if (encoder.isEmpty() || oldEncoder.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> rotated = new HashMap<>(stored);
        rotated.replaceAll((name, value) -> isSecret(name) ? rotate(value) : value);
        return rotated.equals(stored) ? Optional.empty() : Optional.of(rotated);
    }

    private String rotate(String value) {
        if (canDecode(encoder.get(), value) || !canDecode(oldEncoder.get(), value)) {
            return value;
        }
        return encoder.get().encode(oldEncoder.get().decode(value));
    }

    private static boolean canDecode(PasswordEncoder candidate, String value) {
        try {
            candidate.decode(value);
            return true;
        } catch (ConfigException e) {
            return false;
        }
    }
}
