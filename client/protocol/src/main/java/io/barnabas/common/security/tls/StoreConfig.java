package io.barnabas.common.security.tls;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;

/**
 * The settings of a key store or trust store. All parts can be null.
 *
 * @param type {@code JKS}, {@code PKCS12}, {@code PEM} or another type of the JDK
 * @param location file
 * @param password the password of the file
 * @param keyPassword the password of the private key, if it has its own
 * @param certificates inline certificates in PEM
 * @param privateKey inline private key in PEM (PKCS #8)
 */
public record StoreConfig(
        String type,
        String location,
        Password password,
        Password keyPassword,
        Password certificates,
        Password privateKey) {
    private static final String PEM = "PEM";

    /** Whether there is anything to load. */
    public boolean isPresent() {
        return location != null || certificates != null;
    }

    /** Whether the certificates are text, in a file or in a setting. */
    boolean isPem() {
        return PEM.equalsIgnoreCase(type);
    }

    /**
     * Checks a key store's settings for parts that do not go together, as Apache Kafka does.
     *
     * @throws ConfigException naming the settings and the correction
     */
    void checkKeyStore() {
        if ((privateKey == null) != (certificates == null)) {
            throw new ConfigException("ssl.keystore.key and ssl.keystore.certificate.chain need each other: set both,"
                    + " or use ssl.keystore.location");
        }
        check("ssl.keystore", "ssl.keystore.key");
        if (location != null && password == null && !isPem()) {
            throw new ConfigException("ssl.keystore.location=" + location + " needs ssl.keystore.password");
        }
    }

    /**
     * Checks a trust store's settings for parts that do not go together, as Apache Kafka does.
     *
     * @throws ConfigException naming the settings and the correction
     */
    void checkTrustStore() {
        check("ssl.truststore", "ssl.truststore.certificates");
    }

    private void check(String prefix, String inline) {
        if (certificates != null && !isPem()) {
            throw new ConfigException(
                    inline + " is in PEM, but " + prefix + ".type is " + type + ": set " + prefix + ".type=PEM");
        }
        if (certificates != null && location != null) {
            throw new ConfigException(inline + " and " + prefix + ".location are both set: remove one of them");
        }
        if (isPresent() && isPem() && password != null) {
            throw new ConfigException(
                    prefix + ".password does not apply to PEM: remove it. The password of an encrypted"
                            + " private key is ssl.key.password.");
        }
        if (!isPresent() && password != null) {
            throw new ConfigException(prefix + ".password is set, but " + prefix + ".location is not");
        }
    }

    char[] passwordChars() {
        return password == null ? null : password.value().toCharArray();
    }

    char[] keyPasswordChars() {
        return keyPassword == null ? passwordChars() : keyPassword.value().toCharArray();
    }
}
