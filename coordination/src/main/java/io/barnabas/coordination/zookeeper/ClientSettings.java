package io.barnabas.coordination.zookeeper;

import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.common.ZKConfig;

/**
 * The settings of ZooKeeper's client, and how it secures its connections.
 *
 * @param tls whether connections use TLS
 * @param login whether the client logs in with SASL
 */
record ClientSettings(ZKClientConfig client, boolean tls, boolean login) {
    private static final String MAX_RESPONSE_BYTES = "4194304";

    /**
     * Derives the client's settings from the broker's and from the system properties.
     *
     * @throws io.barnabas.coordination.CoordinationException if the JAAS file cannot be used
     */
    static ClientSettings of(ZooKeeperConfig config) {
        boolean tls = config.tls();
        boolean login = System.getProperty(ClientLogin.FILE_PROPERTY) != null && ClientLogin.isConfigured();
        ZKClientConfig client = tls || login ? new ZKClientConfig() : new PlainClientConfig();
        // Like Apache Kafka, allow four times ZooKeeper's default, because lists of many children make large responses.
        if (System.getProperty(ZKConfig.JUTE_MAXBUFFER) == null) {
            client.setProperty(ZKConfig.JUTE_MAXBUFFER, MAX_RESPONSE_BYTES);
        }
        client.setProperty(ZKClientConfig.SECURE_CLIENT, Boolean.toString(tls));
        if (tls) {
            TlsProperties.apply(config.security(), client);
        }
        // Without this setting, the client would look for a login configuration and log that there is none.
        client.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, Boolean.toString(login));
        if (login && System.getProperty(X509Util.FIPS_MODE_PROPERTY) == null) {
            // Otherwise ZooKeeper 3.9 refuses logins with a password.
            client.setProperty(X509Util.FIPS_MODE_PROPERTY, "false");
        }
        return new ClientSettings(client, tls, login);
    }

    /** Whether ZooKeeper knows who the client is. Otherwise no znode can belong to it. */
    boolean identified() {
        return login || (tls && TlsProperties.hasKeyStore(client));
    }
}
