package io.barnabas.coordination.zookeeper;

import io.barnabas.common.TextFiles;
import io.barnabas.common.logging.LogText;
import io.barnabas.startup.Loopback;
import io.barnabas.startup.StartReport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.server.DatadirCleanupManager;
import org.apache.zookeeper.server.ExitCode;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.util.ServiceUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Starts ZooKeeper's own server from a zookeeper.properties: standalone, or as a member of an ensemble when the file
 * names servers. It replaces ZooKeeper's launcher, which answers a wrong configuration with a stack trace.
 *
 * <p>The class has the name of ZooKeeper's, so that process lists show QuorumPeerMain as before.
 */
public final class QuorumPeerMain {
    private static final int EXIT_MISTAKE = 2;
    private static final int EXIT_FAILURE = 1;
    private static final String MAX_CONNECTIONS = "zookeeper.maxCnxns";
    private static final String ADMIN_SERVER = "zookeeper.admin.enableServer";

    private QuorumPeerMain() {}

    /**
     * Runs the server. Exits with 2 for a mistake in the configuration, and with 1 if it cannot start.
     *
     * @param args the properties file
     */
    public static void main(String[] args) {
        if (args.length != 1) {
            exit("USAGE: zookeeper-server-start.sh [-daemon] zookeeper.properties", EXIT_MISTAKE);
        }
        LogText.protectLog();
        Path file = Path.of(args[0]).toAbsolutePath().normalize();
        try {
            ServerPropertiesCheck.check(file);
            QuorumPeerConfig config = parse(file);
            loopbackWarning(config, file).ifPresent(LoggerFactory.getLogger(QuorumPeerMain.class)::warn);
            // ZooKeeper has turned the setting into a system property.
            if (Boolean.getBoolean("zookeeper." + Loopback.SETTING) && listensOnLocalhost(config)) {
                LoopbackRelay.open(config.getClientPortAddress());
            }
            ServiceUtils.setSystemExitProcedure(QuorumPeerMain::onFatalError);
            run(config);
        } catch (MistakeException e) {
            exit(e.getMessage(), EXIT_MISTAKE);
        } catch (IOException | AdminServerException e) {
            exit("ZooKeeper cannot start: " + text(e), EXIT_FAILURE);
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(QuorumPeerMain.class).error("Unexpected error during the start", e);
            exit("ZooKeeper cannot start: " + deepest(e), EXIT_FAILURE);
        }
        System.exit(0);
    }

    /** A mistake in the configuration, described in one line. */
    static final class MistakeException extends Exception {
        private static final long serialVersionUID = 1L;

        MistakeException(@Nullable String message) {
            super(message);
        }
    }

    static QuorumPeerConfig parse(Path file) throws MistakeException {
        QuorumPeerConfig config = new QuorumPeerConfig() {
            @Override
            public void parseProperties(Properties properties) throws IOException, ConfigException {
                // ZooKeeper's own reading knows no byte order marks.
                properties.clear();
                properties.putAll(TextFiles.serverProperties(file));
                ServerPropertiesCheck.expand(properties);
                if (ServerPropertiesCheck.needsOurProvider(properties)) {
                    properties.setProperty(ServerPropertiesCheck.PROVIDER, PrometheusProvider.class.getName());
                }
                // ZooKeeper 3.9 would open a random port. That would let clients without TLS into a server that
                // requires it.
                Stream.of("clientPort", "secureClientPort")
                        .filter(key -> ServerSecurityCheck.isPortOff(properties, key))
                        .forEach(properties::remove);
                super.parseProperties(properties);
            }
        };
        try {
            // Use an absolute path, because ZooKeeper warns about a relative one.
            config.parse(file.toString());
        } catch (ConfigException e) {
            throw new MistakeException(file + " is not a usable configuration of ZooKeeper: " + deepest(e));
        }
        // No limit. It is set explicitly because ZooKeeper warns if it is missing or 0. Both also mean no limit.
        if (System.getProperty(MAX_CONNECTIONS) == null) {
            System.setProperty(MAX_CONNECTIONS, Integer.toString(Integer.MAX_VALUE));
        }
        // The admin server needs Jetty, which is not included. To use it, enable it in the file and add Jetty.
        if (System.getProperty(ADMIN_SERVER) == null) {
            System.setProperty(ADMIN_SERVER, "false");
        }
        // Off, as in Apache Kafka's ZooKeeper 3.8. The mode refuses passwords, and peers whose certificates have no IP
        // address.
        if (System.getProperty(X509Util.FIPS_MODE_PROPERTY) == null) {
            System.setProperty(X509Util.FIPS_MODE_PROPERTY, "false");
        }
        if (config.isSslQuorum() && Boolean.getBoolean(X509Util.FIPS_MODE_PROPERTY)) {
            LoggerFactory.getLogger(QuorumPeerMain.class)
                    .warn(
                            "In FIPS mode, the certificate of each server needs its IP address. If TLS handshakes between the"
                                    + " servers fail, add the addresses, or set fips-mode=false or ssl.quorum.clientHostnameVerification=false.");
        }
        return config;
    }

    /** Returns a warning for a member of an ensemble on several machines whose clients can only be on its own machine. */
    static Optional<String> loopbackWarning(QuorumPeerConfig config, Path file) {
        InetSocketAddress secure = config.getSecureClientPortAddress();
        boolean isHidden = config.isDistributed()
                && isLoopback(config.getClientPortAddress())
                && (secure == null || isLoopback(secure))
                && config.getServers().values().stream()
                        .flatMap(server -> server.addr.getAllAddresses().stream())
                        .anyMatch(address -> !isLoopback(address));
        return isHidden
                ? Optional.of(
                        "The ensemble has servers on other machines, but brokers there cannot connect to this one,"
                                + " which listens only on loopback. Change the line clientPortAddress="
                                + config.getClientPortAddress().getHostString() + " in " + file
                                + " to an address that they reach.")
                : Optional.empty();
    }

    /** Only the name stands for two addresses. Servers on 127.0.0.11 and 127.0.0.12 may share a port, and must not both take ::1. */
    static boolean listensOnLocalhost(QuorumPeerConfig config) {
        InetSocketAddress address = config.getClientPortAddress();
        return address != null && isLoopback(address) && address.getHostString().equals("localhost");
    }

    private static boolean isLoopback(@Nullable InetSocketAddress address) {
        return address != null
                && !address.isUnresolved()
                && address.getAddress().isLoopbackAddress();
    }

    private static void run(QuorumPeerConfig config) throws IOException, AdminServerException {
        new DatadirCleanupManager(
                        config.getDataDir(),
                        config.getDataLogDir(),
                        config.getSnapRetainCount(),
                        config.getPurgeInterval())
                .start();
        if (config.isDistributed()) {
            new EmptyServerElection.Launcher(() -> onReady(config)).runFromConfig(config);
        } else {
            ServerConfig standalone = new ServerConfig();
            standalone.readFrom(config);
            ZooKeeperServerMain server = new ZooKeeperServerMain() {
                @Override
                protected void serverStarted() {
                    onReady(config);
                }
            };
            server.runFromConfig(standalone);
        }
    }

    private static void onReady(QuorumPeerConfig config) {
        LoggerFactory.getLogger(QuorumPeerMain.class).info("ZooKeeper is ready on {}", clientPorts(config));
        StartReport.up();
    }

    /** For example, "port 2181 and TLS port 2182". */
    static String clientPorts(QuorumPeerConfig config) {
        List<String> ports = new ArrayList<>();
        if (config.getClientPortAddress() != null) {
            ports.add("port " + config.getClientPortAddress().getPort());
        }
        if (config.getSecureClientPortAddress() != null) {
            ports.add("TLS port " + config.getSecureClientPortAddress().getPort());
        }
        return ports.isEmpty() ? "no client port" : String.join(" and ", ports);
    }

    /** ZooKeeper's own threads end the process through this method. Their last line would have only the code. */
    private static void onFatalError(int code) {
        String reason = code == ExitCode.UNABLE_TO_BIND_QUORUM_PORT.getValue()
                ? "its election port cannot be opened. Stop what listens there, or correct this server's line server.N."
                : "the last ERROR in its log says why.";
        exit("ZooKeeper exits with code " + code + ": " + reason, code);
    }

    private static String text(Throwable thrown) {
        return thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
    }

    private static String deepest(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return text(cause);
    }

    private static void exit(@Nullable String line, int code) {
        // Other threads, such as the purge of old snapshots, must not log after the reason.
        LogText.endLog();
        StartReport.failed(String.valueOf(line));
        System.err.println(line);
        System.exit(code);
    }
}
