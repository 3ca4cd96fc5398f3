package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.className;
import static io.barnabas.common.config.ConfigKey.list;
import static io.barnabas.common.config.ConfigKey.password;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.security.tls.TlsKeys;
import java.util.ArrayList;
import java.util.List;

/** The settings of TLS. */
public final class SslConfigs {
    public static final ConfigKey<Boolean> SSL_ALLOW_DN_CHANGES =
            bool("ssl.allow.dn.changes", false, LOW, "Allow a renewed certificate to have another distinguished name.");
    public static final ConfigKey<Boolean> SSL_ALLOW_SAN_CHANGES =
            bool("ssl.allow.san.changes", false, LOW, "Allow a renewed certificate to have other alternative names.");
    public static final ConfigKey<String> SSL_CLIENT_AUTH = string(
                    "ssl.client.auth",
                    "none",
                    MEDIUM,
                    "Whether clients must show a certificate: required, requested or none.")
            .oneOf("required", "requested", "none")
            .perBroker();
    public static final ConfigKey<String> SSL_PRINCIPAL_MAPPING_RULES = string(
            "ssl.principal.mapping.rules",
            "DEFAULT",
            LOW,
            "Rules from a certificate's distinguished name to a short name.");

    static final List<ConfigKey<?>> KEYS = List.of(
            SSL_ALLOW_DN_CHANGES,
            SSL_ALLOW_SAN_CHANGES,
            list("ssl.cipher.suites", List.of(), MEDIUM, "Cipher suites; empty is the JVM's choice.")
                    .perBroker(),
            SSL_CLIENT_AUTH,
            list("ssl.enabled.protocols", List.of("TLSv1.2", "TLSv1.3"), MEDIUM, "Versions of TLS offered.")
                    .perBroker(),
            string(
                            "ssl.endpoint.identification.algorithm",
                            "https",
                            LOW,
                            "How a server's name is checked against its certificate; empty does not check.")
                    .perBroker(),
            className("ssl.engine.factory.class", null, LOW, "Class that makes TLS engines.")
                    .perBroker(),
            password("ssl.key.password", MEDIUM, "Password of the private key.").perBroker(),
            string("ssl.keymanager.algorithm", "SunX509", MEDIUM, "Algorithm of the key manager.")
                    .perBroker(),
            password("ssl.keystore.certificate.chain", MEDIUM, "Certificate chain in PEM.")
                    .perBroker(),
            password("ssl.keystore.key", MEDIUM, "Private key in PEM.").perBroker(),
            string("ssl.keystore.location", null, MEDIUM, "File of the key store.")
                    .perBroker(),
            password("ssl.keystore.password", MEDIUM, "Password of the key store.")
                    .perBroker(),
            string("ssl.keystore.type", "JKS", MEDIUM, "Form of the key store: JKS, PKCS12 or PEM.")
                    .perBroker(),
            SSL_PRINCIPAL_MAPPING_RULES,
            string("ssl.protocol", "TLSv1.3", MEDIUM, "Version of TLS preferred.")
                    .perBroker(),
            string("ssl.provider", null, MEDIUM, "Security provider for TLS; unset is the JVM's.")
                    .perBroker(),
            string("ssl.secure.random.implementation", null, LOW, "Source of randomness for TLS.")
                    .perBroker(),
            string("ssl.trustmanager.algorithm", "PKIX", MEDIUM, "Algorithm of the trust manager.")
                    .perBroker(),
            password("ssl.truststore.certificates", MEDIUM, "Trusted certificates in PEM.")
                    .perBroker(),
            string("ssl.truststore.location", null, MEDIUM, "File of the trust store.")
                    .perBroker(),
            password("ssl.truststore.password", MEDIUM, "Password of the trust store.")
                    .perBroker(),
            string("ssl.truststore.type", "JKS", MEDIUM, "Form of the trust store: JKS, PKCS12 or PEM.")
                    .perBroker());

    private SslConfigs() {}

    /** The settings with which the broker is the client of another service. Their names begin with the prefix. */
    static List<ConfigKey<?>> ofClient(String prefix) {
        List<ConfigKey<?>> keys = new ArrayList<>();
        for (ConfigKey<?> key : TlsKeys.ofClients()) {
            keys.add(new ConfigKey<>(
                    prefix + key.name(),
                    key.type(),
                    key.defaultValue(),
                    key.importance(),
                    key.doc(),
                    key.validator(),
                    key.dynamicMode(),
                    key.internal(),
                    key.required()));
        }
        return keys;
    }
}
