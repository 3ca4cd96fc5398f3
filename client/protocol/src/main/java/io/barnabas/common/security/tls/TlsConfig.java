package io.barnabas.common.security.tls;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code ssl.*} settings of one listener or client.
 *
 * @param protocol {@code ssl.protocol}: the newest version offered where the enabled ones are not set
 * @param provider {@code ssl.provider}, or null
 * @param enabledProtocols {@code ssl.enabled.protocols}
 * @param cipherSuites {@code ssl.cipher.suites}; empty for the JDK's choice
 * @param secureRandom {@code ssl.secure.random.implementation}, or null
 * @param keyStore own certificate and key
 * @param trustStore trusted certificates; those of the JDK if it is not present
 * @param verifiesHostName whether a server's certificate must be for the name to which the client connects
 * @param clientAuth {@code ssl.client.auth}, for listeners
 */
public record TlsConfig(
        String protocol,
        String provider,
        List<String> enabledProtocols,
        List<String> cipherSuites,
        String secureRandom,
        StoreConfig keyStore,
        StoreConfig trustStore,
        String keyManagerAlgorithm,
        String trustManagerAlgorithm,
        boolean verifiesHostName,
        ClientAuth clientAuth) {
    private static final String ENGINE_FACTORY = "ssl.engine.factory.class";

    /** Whether a listener asks for the client's certificate (mTLS). */
    public enum ClientAuth {
        NONE,
        REQUESTED,
        REQUIRED
    }

    /** Creates the configuration from parsed settings, by their Kafka names without the prefix of a listener. */
    public static TlsConfig of(Map<String, Object> settings) {
        String identification = (String) settings.get("ssl.endpoint.identification.algorithm");
        String clientAuth = (String) settings.get("ssl.client.auth");
        return new TlsConfig(
                (String) settings.get("ssl.protocol"),
                (String) settings.get("ssl.provider"),
                list(settings, "ssl.enabled.protocols"),
                list(settings, "ssl.cipher.suites"),
                (String) settings.get("ssl.secure.random.implementation"),
                new StoreConfig(
                        (String) settings.get("ssl.keystore.type"),
                        (String) settings.get("ssl.keystore.location"),
                        (Password) settings.get("ssl.keystore.password"),
                        (Password) settings.get("ssl.key.password"),
                        (Password) settings.get("ssl.keystore.certificate.chain"),
                        (Password) settings.get("ssl.keystore.key")),
                new StoreConfig(
                        (String) settings.get("ssl.truststore.type"),
                        (String) settings.get("ssl.truststore.location"),
                        (Password) settings.get("ssl.truststore.password"),
                        null,
                        (Password) settings.get("ssl.truststore.certificates"),
                        null),
                (String) settings.get("ssl.keymanager.algorithm"),
                (String) settings.get("ssl.trustmanager.algorithm"),
                identification != null && !identification.isBlank(),
                clientAuth == null ? ClientAuth.NONE : ClientAuth.valueOf(clientAuth.toUpperCase(Locale.ROOT)));
    }

    /**
     * Creates the configuration from the {@code ssl.*} settings of a client that have a prefix, such as {@code confluent.}; empty if there
     * are none.
     *
     * @throws ConfigException if a value is invalid, or would have no effect
     */
    public static Optional<TlsConfig> withPrefix(String prefix, Map<String, ?> settings) {
        Map<String, String> own = new HashMap<>();
        settings.forEach((name, value) -> {
            if (name.startsWith(prefix + "ssl.") && value != null) {
                own.put(name.substring(prefix.length()), value.toString());
            }
        });
        // The value may be a class or its name.
        String factory = own.getOrDefault(ENGINE_FACTORY, "").trim();
        if (!factory.isEmpty() && !factory.endsWith("org.apache.kafka.common.security.ssl.DefaultSslEngineFactory")) {
            throw ConfigException.invalidValue(
                    prefix + ENGINE_FACTORY, factory, "HTTP connections use the JVM's TLS. Remove the setting");
        }
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(of(ConfigDef.of(TlsKeys.ofClients()).parse(own)));
    }

    @SuppressWarnings("unchecked")
    private static List<String> list(Map<String, Object> settings, String key) {
        Object value = settings.get(key);
        return value == null ? List.of() : List.copyOf((Collection<String>) value);
    }

    /** This configuration with another request for certificates. */
    public TlsConfig withClientAuth(ClientAuth newClientAuth) {
        return with(keyStore, newClientAuth);
    }

    TlsConfig withKeyStore(StoreConfig newKeyStore) {
        return with(newKeyStore, clientAuth);
    }

    private TlsConfig with(StoreConfig newKeyStore, ClientAuth newClientAuth) {
        return new TlsConfig(
                protocol,
                provider,
                enabledProtocols,
                cipherSuites,
                secureRandom,
                newKeyStore,
                trustStore,
                keyManagerAlgorithm,
                trustManagerAlgorithm,
                verifiesHostName,
                newClientAuth);
    }
}
