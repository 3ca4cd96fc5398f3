package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Prepares settings for a broker that does not run, so that it finds them at its next start. */
public final class OfflineBrokerConfig {
    private static final String ENCODER = "password.encoder.";
    private static final String SECRET = ENCODER + "secret";

    private OfflineBrokerConfig() {}

    /**
     * Checks settings and encrypts the secrets among them.
     *
     * @param settings the settings in clear text, and {@code password.encoder.*} for their encryption, which is not
     *     stored
     * @param perBroker whether they are for one broker, not for all
     * @return the settings as they are stored
     * @throws ConfigException if the broker would refuse a setting
     * @throws IllegalArgumentException if there is a secret, but none to encrypt it
     */
    public static Map<String, String> toStored(Map<String, String> settings, boolean perBroker) {
        Map<String, String> stored = new HashMap<>(settings);
        stored.keySet().removeIf(name -> name.startsWith(ENCODER));
        TopicConfigs.throwIfEncryptionIsSet(stored);
        BrokerChangeRules.throwIfNotDynamic(stored, perBroker);
        Set<String> secrets = new LinkedHashSet<>(stored.keySet());
        secrets.removeIf(name -> !BrokerSecrets.isSecret(name));
        if (secrets.isEmpty()) {
            return stored;
        }
        if (!settings.containsKey(SECRET)) {
            throw new IllegalArgumentException("requirement failed: " + SECRET + " must be specified to update Set("
                    + String.join(", ", secrets)
                    + "). Add the broker's secret to --add-config, with its other password.encoder settings if it"
                    + " has any. They only encrypt the values and are not stored.");
        }
        PasswordEncoder encoder = new PasswordEncoder(new Password(settings.get(SECRET)), settings);
        secrets.forEach(name -> stored.put(name, encoder.encode(stored.get(name))));
        return stored;
    }
}
