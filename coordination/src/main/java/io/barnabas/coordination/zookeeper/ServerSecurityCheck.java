package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.zookeeper.QuorumPeerMain.MistakeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.zookeeper.common.ZKConfig;
import org.jspecify.annotations.Nullable;

/**
 * Describes mistakes in the settings of TLS and SASL in one line each. ZooKeeper starts in spite of most of them, and then
 * refuses its clients.
 */
final class ServerSecurityCheck {
    private static final String NETTY = "org.apache.zookeeper.server.NettyServerCnxnFactory";
    private static final String SASL = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider";
    private static final String SECTION_PROPERTY = "zookeeper.sasl.serverconfig";
    private static final String PREFIX = "zookeeper.";
    private static final List<String> TLS_KEYS = List.of(
            "ssl.keyStore.location",
            "ssl.keyStore.password",
            "ssl.keyStore.passwordPath",
            "ssl.keyStore.type",
            "ssl.trustStore.location",
            "ssl.trustStore.password",
            "ssl.trustStore.passwordPath",
            "ssl.trustStore.type",
            "ssl.clientAuth",
            "ssl.enabledProtocols",
            "ssl.ciphersuites",
            "ssl.hostnameVerification");

    private final Path file;
    private final Properties properties;

    ServerSecurityCheck(Path file, Properties properties) {
        this.file = file;
        this.properties = properties;
    }

    void check() throws MistakeException {
        for (String key : properties.stringPropertyNames()) {
            if (key.startsWith("authProvider.")) {
                checkProvider(key, properties.getProperty(key).strip());
            } else if (key.startsWith("ssl.")) {
                checkSpelling(key);
            }
        }
        if (!isPortOff(properties, "secureClientPort")) {
            checkTls();
        }
    }

    /** Whether a port for clients is missing or 0. Both turn it off in Apache Kafka's ZooKeeper 3.8. */
    static boolean isPortOff(Properties properties, String key) {
        return properties.getProperty(key, "0").strip().equals("0");
    }

    private void checkProvider(String key, String provider) throws MistakeException {
        try {
            Class.forName(provider, false, ServerSecurityCheck.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new MistakeException(key + "=" + provider + " in " + file
                    + " is no class in libs/. The provider of SASL" + " is " + SASL + ".");
        }
        String section = System.getProperty(SECTION_PROPERTY, "Server");
        if (provider.equals(SASL) && !hasSection(section)) {
            throw new MistakeException(
                    key + "=" + provider + " in " + file + " needs the users of ZooKeeper. Put them into"
                            + " the section " + section + " of a JAAS file, and name it with export KAFKA_OPTS=-D"
                            + ClientLogin.FILE_PROPERTY + "=FILE.");
        }
    }

    private static boolean hasSection(String section) throws MistakeException {
        try {
            return System.getProperty(ClientLogin.FILE_PROPERTY) != null && ClientLogin.hasSection(section);
        } catch (CoordinationException e) {
            throw new MistakeException(e.getMessage());
        }
    }

    /** Refuses a TLS key whose letter case is wrong. ZooKeeper ignores a key with another case, such as Kafka's ssl.keystore.location. */
    private void checkSpelling(String key) throws MistakeException {
        for (String known : TLS_KEYS) {
            if (known.equalsIgnoreCase(key) && !known.equals(key)) {
                throw new MistakeException(key + " in " + file + " has no effect. Write " + known + ".");
            }
        }
    }

    private void checkTls() throws MistakeException {
        if (!NETTY.equals(value("serverCnxnFactory"))) {
            throw new MistakeException("secureClientPort in " + file + " needs serverCnxnFactory=" + NETTY
                    + ", because the default of ZooKeeper has no TLS.");
        }
        if (value("ssl.keyStore.location") == null) {
            throw new MistakeException("secureClientPort in " + file
                    + " needs a certificate. Set ssl.keyStore.location and" + " ssl.keyStore.password.");
        }
        ZKConfig config = new ZKConfig();
        for (String key : TLS_KEYS) {
            if (properties.containsKey(key)) {
                config.setProperty(PREFIX + key, value(key));
            }
        }
        try {
            new TlsStores("ssl.keyStore", "ssl.trustStore").load(config);
        } catch (CoordinationException e) {
            throw new MistakeException(e.getMessage());
        }
    }

    /** The value in the file or, without one, that of the system property. */
    private @Nullable String value(String key) {
        String value = properties.getProperty(key, System.getProperty(PREFIX + key));
        return value == null ? null : value.strip();
    }
}
