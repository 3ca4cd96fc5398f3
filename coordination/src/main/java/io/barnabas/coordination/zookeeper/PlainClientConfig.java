package io.barnabas.coordination.zookeeper;

import java.util.List;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * The settings of a client without TLS. ZooKeeper's own class gets the names of the TLS properties from its TLS helper, which
 * creates the JDK's default SSL context and loads the whole trust store. That would be a fifth of the broker's work at startup.
 */
final class PlainClientConfig extends ZKClientConfig {
    /** The system properties that ZooKeeper's client reads without TLS. This class reads the same ones. */
    private static final List<String> SYSTEM_PROPERTIES = List.of(
            "jute.maxbuffer",
            "zookeeper.kinit",
            "sun.security.jgss.native",
            ZKClientConfig.ZK_SASL_CLIENT_USERNAME,
            ZKClientConfig.ZK_SASL_CLIENT_CANONICALIZE_HOSTNAME,
            ZKClientConfig.LOGIN_CONTEXT_NAME_KEY,
            ZKClientConfig.ENABLE_CLIENT_SASL_KEY,
            ZKClientConfig.ZOOKEEPER_SERVER_REALM,
            ZKClientConfig.DISABLE_AUTO_WATCH_RESET,
            ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET,
            ZKClientConfig.SECURE_CLIENT);

    @Override
    protected void handleBackwardCompatibility() {
        for (String name : SYSTEM_PROPERTIES) {
            String value = System.getProperty(name);
            if (value != null) {
                setProperty(name, value);
            }
        }
    }
}
