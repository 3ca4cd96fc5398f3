package io.barnabas.common.security;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.kerberos.KerberosLogin;
import io.barnabas.common.security.oauthbearer.OAuthBearerLogin;
import io.barnabas.common.security.sasl.PlainClient;
import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.common.security.scram.ScramClient;
import io.barnabas.common.security.scram.ScramMechanism;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;

/** Creates logins from Kafka's settings. */
public final class SaslLogins {
    private static final int NONCE_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The login modules, by the mechanism that they are for. Except for Kerberos, Barnabas has its own code for each. */
    private static final Map<String, String> MODULES = Map.of(
            "GSSAPI", "com.sun.security.auth.module.Krb5LoginModule",
            "OAUTHBEARER", "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule",
            "PLAIN", "org.apache.kafka.common.security.plain.PlainLoginModule",
            "SCRAM-SHA-256", "org.apache.kafka.common.security.scram.ScramLoginModule",
            "SCRAM-SHA-512", "org.apache.kafka.common.security.scram.ScramLoginModule");

    private SaslLogins() {}

    /**
     * The login by this mechanism.
     *
     * @param entry the login entry with the credentials
     * @param settings parsed settings by their Kafka names, without the prefix of a listener: {@code sasl.kerberos.*}
     *     for GSSAPI, {@code sasl.login.*} and {@code sasl.oauthbearer.*} for OAUTHBEARER
     * @throws ConfigException if the mechanism is unknown, or the entry is for another one or lacks an option
     */
    public static SaslLogin of(String mechanism, JaasEntry entry, Map<String, Object> settings) {
        String module = MODULES.get(mechanism);
        if (module == null) {
            throw new ConfigException("SASL mechanism " + mechanism + " is not supported. Supported are "
                    + String.join(", ", MODULES.keySet().stream().sorted().toList()) + ".");
        }
        if (!module.equals(entry.loginModule())) {
            throw new ConfigException("The JAAS configuration for " + mechanism + " names the login module "
                    + entry.loginModule() + ". It needs " + module + ".");
        }
        return switch (mechanism) {
            case "GSSAPI" -> KerberosLogin.of(entry, settings);
            case "OAUTHBEARER" -> OAuthBearerLogin.of(entry, settings);
            case "PLAIN" -> plain(entry.required("username"), entry.required("password"));
            default -> scram(ScramMechanism.forName(mechanism).orElseThrow(), entry);
        };
    }

    private static SaslLogin plain(String user, String password) {
        return host -> new PlainClient(user, password);
    }

    private static SaslLogin scram(ScramMechanism mechanism, JaasEntry entry) {
        String user = entry.required("username");
        String password = entry.required("password");
        boolean isToken = Boolean.parseBoolean(entry.option("tokenauth"));
        return host -> new ScramClient(mechanism, user, password, isToken, SaslLogins::nonce);
    }

    /** The login module of a mechanism, or null if the mechanism is not supported. */
    public static String module(String mechanism) {
        return MODULES.get(mechanism);
    }

    /** Whether this class name is the login module of a supported mechanism. */
    public static boolean isBuiltIn(String loginModule) {
        return MODULES.containsValue(loginModule);
    }

    /** Fresh random text for a SCRAM exchange. */
    public static String nonce() {
        byte[] bytes = new byte[NONCE_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes);
    }
}
