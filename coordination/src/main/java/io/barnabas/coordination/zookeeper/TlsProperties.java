package io.barnabas.coordination.zookeeper;

import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.client.ZKClientConfig;

/** Translates Kafka's zookeeper.ssl.* keys into those of ZooKeeper's client. */
final class TlsProperties {
    static final String KEY_STORE = "zookeeper.ssl.keyStore.location";
    static final String TRUST_STORE = "zookeeper.ssl.trustStore.location";
    static final String HOST_NAME_VERIFICATION = "zookeeper.ssl.hostnameVerification";

    private static final String IDENTIFICATION = "zookeeper.ssl.endpoint.identification.algorithm";
    private static final String CONTEXT_SUPPLIER = "zookeeper.ssl.context.supplier.class";
    private static final String NETTY_SOCKET = "org.apache.zookeeper.ClientCnxnSocketNetty";
    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("zookeeper.clientCnxnSocket", ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET),
            Map.entry("zookeeper.ssl.keystore.location", KEY_STORE),
            Map.entry("zookeeper.ssl.keystore.password", "zookeeper.ssl.keyStore.password"),
            Map.entry("zookeeper.ssl.keystore.type", "zookeeper.ssl.keyStore.type"),
            Map.entry("zookeeper.ssl.truststore.location", TRUST_STORE),
            Map.entry("zookeeper.ssl.truststore.password", "zookeeper.ssl.trustStore.password"),
            Map.entry("zookeeper.ssl.truststore.type", "zookeeper.ssl.trustStore.type"),
            Map.entry("zookeeper.ssl.protocol", "zookeeper.ssl.protocol"),
            Map.entry("zookeeper.ssl.enabled.protocols", "zookeeper.ssl.enabledProtocols"),
            Map.entry("zookeeper.ssl.cipher.suites", "zookeeper.ssl.ciphersuites"),
            Map.entry("zookeeper.ssl.crl.enable", "zookeeper.ssl.crl"),
            Map.entry("zookeeper.ssl.ocsp.enable", "zookeeper.ssl.ocsp"));
    private static final Set<String> LISTS = Set.of("zookeeper.ssl.enabled.protocols", "zookeeper.ssl.cipher.suites");

    private TlsProperties() {}

    /**
     * Sets the client's properties. A key that is not among the settings keeps the value of its system property.
     *
     * @param settings the settings by their Kafka names
     */
    static void apply(Map<String, String> settings, ZKClientConfig client) {
        settings.forEach((key, value) -> {
            if (key.equals(IDENTIFICATION)) {
                client.setProperty(HOST_NAME_VERIFICATION, Boolean.toString("HTTPS".equalsIgnoreCase(value)));
            } else if (NAMES.containsKey(key) && !value.isBlank()) {
                // ZooKeeper does not strip the elements of a list.
                client.setProperty(NAMES.get(key), LISTS.contains(key) ? value.replaceAll("\\s", "") : value);
            }
        });
        if (client.getProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET) == null) {
            client.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, NETTY_SOCKET);
        }
        if (!verifiesHostNames(client) && client.getProperty(CONTEXT_SUPPLIER) == null) {
            TlsContextWithoutHostNames.use(client);
            client.setProperty(CONTEXT_SUPPLIER, TlsContextWithoutHostNames.class.getName());
        }
    }

    static boolean hasKeyStore(ZKClientConfig client) {
        return !client.getProperty(KEY_STORE, "").isEmpty();
    }

    static boolean verifiesHostNames(ZKClientConfig client) {
        return client.getBoolean(HOST_NAME_VERIFICATION, true);
    }
}
