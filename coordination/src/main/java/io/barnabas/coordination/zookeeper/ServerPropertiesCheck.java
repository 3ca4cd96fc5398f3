package io.barnabas.coordination.zookeeper;

import io.barnabas.common.TextFiles;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.DataFolder;
import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.coordination.zookeeper.QuorumPeerMain.MistakeException;
import io.barnabas.startup.PrivateTmp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;

/** Checks a zookeeper.properties file for mistakes before ZooKeeper starts, and reports each in one line. */
final class ServerPropertiesCheck {
    static final String PROVIDER = "metricsProvider.className";

    private static final String PROMETHEUS = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
    private static final String METRICS_PORT = "metricsProvider.httpPort";
    /** The accepted settings of the metrics. The last three tune a queue of ZooKeeper's provider. Ours has none. */
    private static final String METRICS_KEYS = "metricsProvider\\.(className|httpHost|httpPort|exportJvmInfo"
            + "|numWorkerThreads|maxQueueSize|workerShutdownTimeoutMs)";

    private static final int MAX_PORT = 65535;
    private static final List<String> NUMBERS = List.of(
            "tickTime",
            "initLimit",
            "syncLimit",
            "maxClientCnxns",
            "minSessionTimeout",
            "maxSessionTimeout",
            "autopurge.snapRetainCount",
            "autopurge.purgeInterval");

    private static final String JETTY = "org.eclipse.jetty.server.Server";

    private final Path file;
    private final Properties properties;
    private final PrivateTmp tmp;

    private ServerPropertiesCheck(Path file, Properties properties, PrivateTmp tmp) {
        this.file = file;
        this.properties = properties;
        this.tmp = tmp;
    }

    static void check(Path file) throws MistakeException {
        check(file, PrivateTmp.ofThisProcess());
    }

    static void check(Path file, PrivateTmp tmp) throws MistakeException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new MistakeException(file + " cannot be read. Name ZooKeeper's configuration file, as in"
                    + " zookeeper-server-start.sh config/zookeeper.properties.");
        }
        Properties properties;
        try {
            properties = TextFiles.serverProperties(file);
        } catch (IOException e) {
            throw new MistakeException("Cannot read configuration " + e.getMessage());
        }
        try {
            JaasConfig.skipMarksInJvm();
            DataFolder.createIfNamed(properties, file);
        } catch (ConfigException e) {
            throw new MistakeException(e.getMessage());
        }
        expand(properties);
        new ServerPropertiesCheck(file, properties, tmp).check();
    }

    static void expand(Properties properties) {
        properties.replaceAll((key, value) -> DataFolder.expand(key.toString(), value.toString()));
    }

    private void check() throws MistakeException {
        for (String key : NUMBERS) {
            number(key, Integer.MIN_VALUE, Integer.MAX_VALUE);
        }
        Path dataDir = dataDir();
        // ZooKeeper runs standalone when the file names a single server.
        boolean ensemble = servers() > 1 || properties.containsKey("dynamicConfigFile");
        if (ensemble && !Files.exists(dataDir.resolve("myid"))) {
            throw new MistakeException(dataDir.resolve("myid") + " is missing. A member of an ensemble needs its number"
                    + " there, the N of its own server.N line: echo N > " + dataDir.resolve("myid"));
        }
        throwIfMarked(dataDir.resolve("myid"));
        throwIfAdminServerIsMissing();
        new ServerSecurityCheck(file, properties).check();
        boolean plain = checkPort("clientPort", "clientPortAddress");
        boolean secure = checkPort("secureClientPort", "secureClientPortAddress");
        if (!plain && !secure && servers() == 0 && !ensemble) {
            throw new MistakeException(file + " sets no clientPort. Add the port clients connect to: clientPort=2181");
        }
        if (needsOurProvider(properties)) {
            checkMetrics();
        }
    }

    /** ZooKeeper reads this file itself, and would say that a number after an invisible mark is no number. */
    private static void throwIfMarked(Path myid) throws MistakeException {
        try {
            byte[] content = Files.exists(myid) ? Files.readAllBytes(myid) : new byte[0];
            if (!Arrays.equals(content, TextFiles.cleaned(myid.toString(), content))) {
                throw new MistakeException(myid + " has an invisible byte order mark. Save it as UTF-8 without BOM.");
            }
        } catch (IOException e) {
            throw new MistakeException(myid + " cannot be read: " + e);
        }
    }

    /** Whether the settings name ZooKeeper's Prometheus provider, and the operator has not added its jars. */
    static boolean needsOurProvider(Properties properties) {
        return properties.getProperty(PROVIDER, "").strip().equals(PROMETHEUS) && !isPresent(PROMETHEUS);
    }

    private static boolean isPresent(String className) {
        return ClassLoader.getSystemResource(className.replace('.', '/') + ".class") != null;
    }

    private void checkMetrics() throws MistakeException {
        for (String key : properties.stringPropertyNames()) {
            if (key.startsWith("metricsProvider.") && !key.matches(METRICS_KEYS)) {
                throw new MistakeException(
                        key + " in " + file + " is not supported. The metrics are served without TLS and"
                                + " login, and have the settings httpHost, httpPort and exportJvmInfo. Remove the line.");
            }
        }
        properties.putIfAbsent(METRICS_PORT, PrometheusProvider.DEFAULT_PORT);
        checkPort(METRICS_PORT, "metricsProvider.httpHost");
    }

    private long servers() {
        return properties.stringPropertyNames().stream()
                .filter(key -> key.startsWith("server."))
                .count();
    }

    private void throwIfAdminServerIsMissing() throws MistakeException {
        if (Boolean.parseBoolean(
                        properties.getProperty("admin.enableServer", "").strip())
                && !isPresent(JETTY)) {
            throw new MistakeException(
                    "admin.enableServer=true in " + file + " needs the web server Jetty, which is not"
                            + " shipped. Add the jars of Jetty 9.4 to libs/, or set it to false.");
        }
    }

    private Path dataDir() throws MistakeException {
        String text = properties.getProperty("dataDir", "").strip();
        if (text.isEmpty()) {
            throw new MistakeException(
                    file + " sets no dataDir. Add the directory for ZooKeeper's data:" + " dataDir=/var/lib/zookeeper");
        }
        Path dataDir = Path.of(text).toAbsolutePath();
        throwIfUnusable("dataDir", dataDir);
        String log = properties.getProperty("dataLogDir", "").strip();
        if (!log.isEmpty()) {
            throwIfUnusable("dataLogDir", Path.of(log).toAbsolutePath());
        }
        return dataDir;
    }

    private void throwIfUnusable(String key, Path dir) throws MistakeException {
        String refusal = tmp.refusal(key, dir).orElse(null);
        if (refusal != null) {
            throw new MistakeException(refusal);
        }
        try {
            Files.createDirectories(dir);
            Path probe = Files.createTempFile(dir, ".writable", null);
            Files.delete(probe);
        } catch (IOException e) {
            throw new MistakeException(key + "=" + dir + " in " + file + " cannot be written by user "
                    + System.getProperty("user.name") + ". Give that user the directory, or name another one.");
        }
    }

    private boolean checkPort(String key, String addressKey) throws MistakeException {
        if (!properties.containsKey(key)) {
            return false;
        }
        int port = number(key, 0, MAX_PORT);
        String host = properties.getProperty(addressKey, "").strip();
        InetSocketAddress address = host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new MistakeException(addressKey + "=" + host + " in " + file + ": that host name is unknown.");
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
        } catch (IOException e) {
            throw new MistakeException(key + "=" + port + " cannot be opened (" + e.getMessage()
                    + "). Something else listens there, perhaps another ZooKeeper: stop it, or set another " + key
                    + " in " + file + " and the same port in "
                    + (key.equals(METRICS_PORT) ? "prometheus.yml." : "the brokers' zookeeper.connect."));
        }
        return true;
    }

    private int number(String key, int min, int max) throws MistakeException {
        String text = properties.getProperty(key, "0").strip();
        String range = min == 0 ? " from 0 to " + max : "";
        try {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new MistakeException(key + "=" + text + " in " + file + " is not a number" + range + ".");
        }
        throw new MistakeException(key + "=" + text + " in " + file + " is not a number" + range + ".");
    }
}
