package io.barnabas.common.security.tls;

import static io.barnabas.common.config.ConfigKey.className;
import static io.barnabas.common.config.ConfigKey.list;
import static io.barnabas.common.config.ConfigKey.password;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.HIGH;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import java.util.List;

/** The {@code ssl.*} settings of clients, with Kafka's types and defaults. */
public final class TlsKeys {
    private TlsKeys() {}

    public static List<ConfigKey<?>> ofClients() {
        return List.of(
                list("ssl.cipher.suites", null, LOW, "Cipher suites; unset for the JVM's choice."),
                list("ssl.enabled.protocols", List.of("TLSv1.2", "TLSv1.3"), MEDIUM, "Versions of TLS offered."),
                string(
                        "ssl.endpoint.identification.algorithm",
                        "https",
                        LOW,
                        "How a server's name is checked against its certificate; empty for no check."),
                className("ssl.engine.factory.class", null, LOW, "Class that makes TLS engines."),
                password("ssl.key.password", HIGH, "Password of the private key."),
                string("ssl.keymanager.algorithm", "SunX509", LOW, "Algorithm of the key manager."),
                password("ssl.keystore.certificate.chain", HIGH, "Certificate chain in PEM."),
                password("ssl.keystore.key", HIGH, "Private key in PEM (PKCS #8)."),
                string("ssl.keystore.location", null, HIGH, "File of the key store."),
                password("ssl.keystore.password", HIGH, "Password of the key store."),
                string("ssl.keystore.type", "JKS", MEDIUM, "Format of the key store: JKS, PKCS12 or PEM."),
                string("ssl.protocol", "TLSv1.3", MEDIUM, "Protocol of the TLS context."),
                string("ssl.provider", null, MEDIUM, "Security provider for TLS; unset for the JVM's choice."),
                string("ssl.secure.random.implementation", null, LOW, "Source of randomness for TLS."),
                string("ssl.trustmanager.algorithm", "PKIX", LOW, "Algorithm of the trust manager."),
                password("ssl.truststore.certificates", HIGH, "Trusted certificates in PEM."),
                string("ssl.truststore.location", null, HIGH, "File of the trust store."),
                password("ssl.truststore.password", HIGH, "Password of the trust store."),
                string("ssl.truststore.type", "JKS", MEDIUM, "Format of the trust store: JKS, PKCS12 or PEM."));
    }
}
