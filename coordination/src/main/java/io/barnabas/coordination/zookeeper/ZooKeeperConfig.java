package io.barnabas.coordination.zookeeper;

import java.util.Map;

/**
 * The settings of the connection to ZooKeeper.
 *
 * @param connect zookeeper.connect: servers and optional chroot
 * @param sessionTimeoutMs zookeeper.session.timeout.ms
 * @param connectionTimeoutMs zookeeper.connection.timeout.ms (or the session timeout where it is not set)
 * @param setAcl zookeeper.set.acl: whether nodes are made writable for their maker only
 * @param security the zookeeper.* keys of TLS that are set, by their Kafka names (zookeeper.ssl.client.enable, ...)
 */
public record ZooKeeperConfig(
        String connect, int sessionTimeoutMs, int connectionTimeoutMs, boolean setAcl, Map<String, String> security) {
    private static final String SECURE_CLIENT = "zookeeper.client.secure";

    public ZooKeeperConfig {
        security = Map.copyOf(security);
    }

    /** Describes the connection without the TLS settings, which contain passwords. */
    @Override
    public String toString() {
        return "ZooKeeperConfig[connect=" + connect + ", sessionTimeoutMs=" + sessionTimeoutMs + "]";
    }

    /** Whether connections use TLS: by the broker's setting or, without one, by ZooKeeper's system property. */
    public boolean tls() {
        String setting = security.get("zookeeper.ssl.client.enable");
        return setting == null ? Boolean.getBoolean(SECURE_CLIENT) : Boolean.parseBoolean(setting);
    }
}
