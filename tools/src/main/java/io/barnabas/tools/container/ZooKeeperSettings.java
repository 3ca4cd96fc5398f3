package io.barnabas.tools.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Map.entry;

import io.barnabas.common.TextFiles;
import io.barnabas.common.config.DataFolder;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The settings of a ZooKeeper server from ZOOKEEPER_* (cp-zookeeper) and ZOO_* (zookeeper and bitnami/zookeeper). */
final class ZooKeeperSettings {
    static final String FILE = "zookeeper.properties";
    private static final String CLIENT_PORT = "clientPort";
    private static final String PROVIDER = "AUTH_PROVIDER_";

    /** Variables whose properties do not follow from their names. */
    private static final Map<String, String> NAMES = Map.ofEntries(
            entry("PORT", CLIENT_PORT),
            entry("PORT_NUMBER", CLIENT_PORT),
            entry("4LW_COMMANDS_WHITELIST", "4lw.commands.whitelist"),
            entry("ADMINSERVER_ENABLED", "admin.enableServer"),
            entry("ADMIN_SERVER_PORT_NUMBER", "admin.serverPort"),
            entry("ENABLE_ADMIN_SERVER", "admin.enableServer"),
            entry("AUTOPURGE_INTERVAL", "autopurge.purgeInterval"),
            entry("AUTOPURGE_PURGEINTERVAL", "autopurge.purgeInterval"),
            entry("AUTOPURGE_RETAIN_COUNT", "autopurge.snapRetainCount"),
            entry("AUTOPURGE_SNAPRETAINCOUNT", "autopurge.snapRetainCount"),
            entry("CLIENT_PORT_UNIFICATION", "client.portUnification"),
            entry("ENFORCE_AUTH_ENABLED", "enforce.auth.enabled"),
            entry("ENFORCE_AUTH_SCHEMES", "enforce.auth.schemes"),
            entry("FIPS_MODE", "fips-mode"),
            entry("FSYNC_WARNING_THRESHOLDMS", "fsync.warningthresholdms"),
            entry("JUTE_MAX_BUFFER", "jute.maxbuffer"),
            entry("LISTEN_ALLIPS_ENABLED", "quorumListenOnAllIPs"),
            entry("QUORUM_LISTEN_ON_ALL_IPS", "quorumListenOnAllIPs"),
            entry("SESSION_REQUIRE_CLIENT_SASL_AUTH", BitnamiZooKeeperSecurity.REQUIRE_SASL),
            entry("SKIP_ACL", "skipACL"),
            entry("SNAPCOUNT", "snapCount"),
            entry("SSL_CIPHER_SUITES", "ssl.ciphersuites"),
            entry("SSL_QUORUM", "sslQuorum"),
            entry("SSL_QUORUM_CIPHER_SUITES", "ssl.quorum.ciphersuites"));

    private static final Pattern NO_SETTING =
            Pattern.compile("SERVERS|(SERVER|MY)_ID|(DATA|DATA_LOG|LOG|CONF)_DIR|CFG_.*|LOG4J_.*"
                    + "|LOG_LEVEL|LOG_APPENDER|HEAP_SIZE|ENABLE_AUTH|(SERVER|CLIENT)_(USERS?|PASSWORDS?)|HC_TIMEOUT"
                    + "|(ENABLE_)?PROMETHEUS_METRICS.*|(TLS|QUORUM|ENABLE_QUORUM)_.*");

    /**
     * Security variables whose properties follow from their names. Others are not guessed, because ZooKeeper ignores unknown properties.
     */
    private static final Pattern KNOWN_PROTECTION = Pattern.compile(PROVIDER + ".+|SECURE_CLIENT_PORT(_ADDRESS)?"
            + "|REQUIRE_CLIENT_AUTH_SCHEME|JAAS_LOGIN_RENEW|SSL_(QUORUM_)?((KEY|TRUST)STORE_(LOCATION|PASSWORD|TYPE)"
            + "|CLIENT_AUTH|PROTOCOL|ENABLED_PROTOCOLS|HOSTNAME_VERIFICATION|CRL|OCSP)");

    /** Files of other images. A user may expect them to be read. */
    private static final List<String> UNREAD = List.of(
            "/etc/kafka/zookeeper.properties",
            "/opt/kafka/config/zookeeper.properties",
            "/bitnami/zookeeper/conf/zoo.cfg",
            "/conf/zoo.cfg");

    private final Container container;
    private final Variables variables;
    private final Map<String, String> settings = new TreeMap<>();

    ZooKeeperSettings(Container container, Variables variables) {
        this.container = container;
        this.variables = variables;
    }

    /** The places where the other images look for the user's settings. */
    static List<String> places(Variables variables) {
        return List.of(variables.get("ZOO_CONF_DIR", "/conf") + "/zoo.cfg", "/opt/bitnami/zookeeper/conf/zoo.cfg");
    }

    /** Writes the settings of a container that only runs ZooKeeper. */
    void write(MountedFiles mounted) throws IOException {
        Wurstmeister wurstmeister = new Wurstmeister(container, variables);
        List<String> unread = new ArrayList<>(UNREAD);
        unread.addAll(wurstmeister.ofZooKeeper("conf/zoo.cfg"));
        Optional<Path> file = mounted.find(places(variables), unread);
        if (file.isPresent()) {
            copy(file.get());
            return;
        }
        wurstmeister.throwIfZooKeepersVolumeIsUnused();
        for (String prefix : List.of("ZOOKEEPER_", "ZOO_")) {
            variables.startingWith(prefix).keySet().forEach(name -> add(prefix, name));
        }
        for (String name : variables.startingWith("ZOO_CFG_").keySet()) {
            settings.put(name.replace('_', '.'), variables.get("ZOO_CFG_" + name));
        }
        settings.remove("EXTRA");
        for (String extra : variables.get("ZOO_CFG_EXTRA", "").strip().split("\\s+")) {
            int equals = extra.indexOf('=');
            if (equals > 0) {
                settings.put(extra.substring(0, equals), extra.substring(equals + 1));
            }
        }
        addFolders();
        addServers();
        if (!settings.containsKey("secureClientPort")) {
            settings.putIfAbsent(CLIENT_PORT, "2181");
        }
        new BitnamiZooKeeperSecurity(container, variables, settings).add();
        finish();
    }

    /** Copies the user's settings. They lack the server's id, so a new volume gets its {@code myid} from a variable. */
    private void copy(Path mounted) throws IOException {
        // The copy has no byte order marks, so one before a setting must be refused here.
        TextFiles.serverProperties(mounted);
        // A copy of the shipped file would keep the data in the image's installation, which is no volume.
        addFolders();
        String text = Pattern.compile("\\P{ASCII}")
                .matcher(TextFiles.read(mounted, ISO_8859_1))
                .replaceAll(letter -> Matcher.quoteReplacement(Container.escaped(letter.group())))
                .replace(DataFolder.PLACEHOLDER + "/zookeeper", Container.escaped(settings.get("dataDir")));
        container.write(FILE, text);
        Path data = Path.of(
                TextFiles.properties(FILE, text).getProperty("dataDir", "").strip());
        if (data.isAbsolute() && !id().isEmpty() && !Files.exists(data.resolve("myid"))) {
            writeId(data, id());
        }
    }

    /** Empty if no variable has it. */
    private String id() {
        return variables.get("ZOOKEEPER_SERVER_ID", variables.get("ZOO_SERVER_ID", variables.get("ZOO_MY_ID", "")));
    }

    private static void writeId(Path data, String id) throws IOException {
        Path file = Files.createDirectories(data).resolve("myid");
        // This may run as root, and the server could have left a link to any file.
        if (Files.isSymbolicLink(file)) {
            Files.delete(file);
        }
        Files.writeString(file, id + "\n");
    }

    /** Writes the settings of the server that takes the place of a KRaft controller. */
    void write(KRaftQuorum quorum, Path data) throws IOException {
        settings.put("dataDir", data.toString());
        settings.put(CLIENT_PORT, Integer.toString(quorum.ownPort()));
        if (!quorum.ownAddress().isEmpty()) {
            settings.put("clientPortAddress", quorum.ownAddress());
            settings.put("quorumListenOnAllIPs", "false");
        }
        if (quorum.servers().size() > 1) {
            quorum.servers().forEach((number, address) -> settings.put("server." + number, address));
            joinEnsemble(Integer.toString(quorum.own()));
        }
        finish();
    }

    private void add(String prefix, String variable) {
        boolean known = NAMES.containsKey(variable)
                || KNOWN_PROTECTION.matcher(variable).matches();
        if (known || !(NO_SETTING.matcher(variable).matches() || Variables.protects(variable))) {
            String value = variables.get(prefix + variable);
            if (!value.isEmpty()) {
                settings.put(
                        property(variable),
                        value.replaceAll("(?i)^yes$", "true").replaceAll("(?i)^no$", "false"));
            }
        }
    }

    static String property(String variable) {
        String known = NAMES.get(variable);
        if (known != null) {
            return known;
        }
        if (variable.startsWith(PROVIDER)) {
            return "authProvider." + variable.substring(PROVIDER.length()).toLowerCase(Locale.ROOT);
        }
        String[] words = variable.toLowerCase(Locale.ROOT).split("_");
        if (words[0].equals("ssl") && variable.matches(".*_(KEY|TRUST)STORE_.*")) {
            return String.join(".", words).replace("store", "Store");
        }
        int prefixes = variable.startsWith("SSL_QUORUM_") ? 2 : variable.matches("(SSL|ADMIN|AUTOPURGE)_.*") ? 1 : 0;
        String prefix =
                Arrays.stream(words, 0, prefixes).map(word -> word + ".").collect(Collectors.joining());
        return prefix
                + words[prefixes]
                + Arrays.stream(words, prefixes + 1, words.length)
                        .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                        .collect(Collectors.joining());
    }

    /** Sets the data directories. They depend on the replaced image, which the path of the mounted volume reveals. */
    private void addFolders() {
        String data = "/var/lib/zookeeper/data";
        String log = "/var/lib/zookeeper/log";
        if (container.has("/bitnami")) {
            data = "/bitnami/zookeeper/data";
            log = data;
        } else if (container.has("/data")) {
            data = "/data";
            log = container.has("/datalog") ? "/datalog" : data;
        }
        settings.put(
                "dataDir", container.path(variables.get("ZOO_DATA_DIR", data)).toString());
        settings.put(
                "dataLogDir",
                container.path(variables.get("ZOO_DATA_LOG_DIR", log)).toString());
    }

    /**
     * Reads the members of an ensemble in the notations of the three images: {@code a:2888:3888;b:2888:3888},
     * {@code server.1=a:2888:3888;2181 server.2=b:2888:3888;2181} and {@code a:2888:3888::1,b:2888:3888::2}.
     */
    private void addServers() throws IOException {
        String list = variables
                .get("ZOOKEEPER_SERVERS", variables.get("ZOO_SERVERS", ""))
                .strip();
        String[] servers = list.split(list.contains("server.") ? "\\s+" : "[;,\\s]+");
        if (servers.length < 2) {
            addClientAddress(list);
            return;
        }
        String id = id();
        Path known = Path.of(settings.get("dataDir"), "myid");
        if (id.isEmpty()) {
            id = Files.exists(known) ? Files.readString(known).strip() : "1";
        }
        for (int i = 0; i < servers.length; i++) {
            String server = servers[i];
            int withId = server.indexOf("::");
            String number = Integer.toString(i + 1);
            if (server.startsWith("server.") && server.indexOf('=') > 0) {
                number = server.substring("server.".length(), server.indexOf('='));
                server = server.substring(server.indexOf('=') + 1);
            } else if (withId > 0) {
                number = server.substring(withId + 2);
                server = server.substring(0, withId);
            }
            if (number.equals(id)) {
                addClientAddress(server);
            }
            settings.put("server." + number, server.split(";", -1)[0]);
        }
        if (!settings.containsKey("server." + id)) {
            throw new TerseException(
                    "The id of this ZooKeeper server is " + id + ", but its list of servers does not have it: " + list);
        }
        joinEnsemble(id);
    }

    /** This server's entry may end in {@code ;port} or {@code ;host:port} for clients. These have properties of their own. */
    private void addClientAddress(String server) {
        String[] parts = server.split(";", -1);
        if (parts.length > 1 && !parts[1].isEmpty()) {
            int colon = parts[1].lastIndexOf(':');
            settings.put(CLIENT_PORT, parts[1].substring(colon + 1));
            if (colon > 0) {
                settings.put("clientPortAddress", parts[1].substring(0, colon));
            }
        }
    }

    private void joinEnsemble(String id) throws IOException {
        settings.putIfAbsent("tickTime", "2000");
        settings.putIfAbsent("initLimit", "10");
        settings.putIfAbsent("syncLimit", "5");
        // The name of the server may belong to an address outside of the container.
        settings.putIfAbsent("quorumListenOnAllIPs", "true");
        writeId(Path.of(settings.get("dataDir")), id);
    }

    private void finish() {
        if (variables.isOn("ZOO_ENABLE_PROMETHEUS_METRICS", false)) {
            settings.put(
                    "metricsProvider.className", "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider");
            settings.put("metricsProvider.httpPort", variables.get("ZOO_PROMETHEUS_METRICS_PORT_NUMBER", "7000"));
        }
        settings.putIfAbsent("admin.enableServer", "false");
        settings.putIfAbsent("maxClientCnxns", "0");
        settings.putIfAbsent("autopurge.purgeInterval", "24");
        if (!variables.hasJvmOption("-Dzookeeper.4lw.")) {
            // Health checks ask "ruok". A setting would replace what the options of the JVM allow.
            settings.putIfAbsent("4lw.commands.whitelist", "srvr,ruok,mntr");
        }
        container.write(FILE, settings);
    }
}
