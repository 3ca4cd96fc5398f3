package io.barnabas.registry.config;

import io.barnabas.clients.ClientConfigs;
import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.zookeeper.LiveBrokers;
import io.barnabas.registry.election.Identity;
import io.barnabas.schema.CompatibilityLevel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The settings of a registry, read and checked. */
public final class RegistryConfig {
    private static final String LOCAL = "127.0.0.1";
    private static final String PROTOCOL = RegistryKeys.STORE + ClientConfigs.SECURITY_PROTOCOL;
    private static final int ZOOKEEPER_TIMEOUT_MS = 6_000;
    private static final String ENGINE = "ssl.engine.factory.class";

    /**
     * Matches the settings of Confluent's registry that add authentication, authorization, TLS, encryption, checks, limits or protections
     * for browsers.
     */
    private static final Pattern PROTECTION = Pattern.compile("^(?!authentication\\.skip\\.paths"
            + "|ssl\\.keystore\\.watch\\.location$"
            + "|inter\\.instance\\.listener\\.name$|(schema|subject)\\.search\\.\\w+\\.limit$).*"
            + "(auth|ssl|secur|initializor|extension|public\\.key|listener\\.|\\.limit|dos\\.filter"
            + "|csrf|sni\\.|hsts|nosniff|http\\.headers|reject\\.|\\.validate\\.|encoder\\.secret)");

    private final Map<String, String> settings;
    /** The {@code ssl.*} settings with variables, as they were written. */
    private final Map<String, String> tlsVariables;

    private final Map<String, Object> values;
    private final Set<String> clientKeys;
    private final Set<String> unknown = new TreeSet<>();

    /**
     * Resolves and parses the settings.
     *
     * @throws ConfigException if a value cannot be used
     */
    public RegistryConfig(Map<String, String> settings) {
        this.settings = ConfigProviders.resolve(settings);
        tlsVariables = new HashMap<>(settings);
        tlsVariables.entrySet().removeAll(this.settings.entrySet());
        tlsVariables.keySet().removeIf(name -> !name.startsWith("ssl."));
        ConfigDef keys = RegistryKeys.all();
        values = keys.parse(this.settings);
        clientKeys = ConfigDef.of(ClientConfigs.keys("", 0, 0, 0)).names();
        for (String name : settings.keySet()) {
            boolean isOfClient = name.startsWith(RegistryKeys.STORE)
                    && clientKeys.contains(name.substring(RegistryKeys.STORE.length()));
            boolean isOfProvider = name.startsWith("config.providers");
            if ((!keys.names().contains(name) && !isOfClient && !isOfProvider) || name.equals(ENGINE)) {
                throwIfProtection(name, settings.get(name));
                unknown.add(name);
            }
        }
        if (!strings(RegistryKeys.EXTENSIONS).isEmpty()
                || !strings(RegistryKeys.OLD_EXTENSIONS).isEmpty()) {
            throw new ConfigException(
                    "This registry cannot run extensions of Confluent's. Remove " + RegistryKeys.EXTENSIONS
                            + ". For users and passwords, set " + RegistryKeys.AUTHENTICATION + "=BASIC.");
        }
    }

    private static void throwIfProtection(String name, String value) {
        if (PROTECTION.matcher(name).find() && !value.strip().matches("(?i)|false|none")) {
            throw new ConfigException("This registry does not support " + name + ", and does not start without a"
                    + " protection that is configured. Remove the setting. For users and passwords, set "
                    + RegistryKeys.AUTHENTICATION + "=BASIC.");
        }
    }

    /** The names of the configured settings that have no effect. */
    public Set<String> unknown() {
        return unknown;
    }

    private String string(String key) {
        return (String) values.get(key);
    }

    private String string(String key, String oldKey) {
        return string(key) == null ? string(oldKey) : string(key);
    }

    private int number(String key) {
        return (Integer) values.get(key);
    }

    private boolean flag(String key) {
        return (Boolean) values.get(key);
    }

    @SuppressWarnings("unchecked")
    private List<String> strings(String key) {
        Object value = values.get(key);
        return value == null ? List.of() : List.copyOf((Collection<String>) value);
    }

    /**
     * The settings of the registry's Kafka clients.
     *
     * @throws ConfigException if there are no brokers
     */
    public Map<String, String> clientSettings() {
        Map<String, String> client = new HashMap<>();
        settings.forEach((name, value) -> {
            if (name.startsWith(RegistryKeys.STORE)
                    && clientKeys.contains(name.substring(RegistryKeys.STORE.length()))) {
                client.put(name.substring(RegistryKeys.STORE.length()), value);
            }
        });
        client.put(ClientConfigs.BOOTSTRAP_SERVERS, String.join(",", brokers()));
        return client;
    }

    private List<String> brokers() {
        String protocol = settings.getOrDefault(PROTOCOL, "PLAINTEXT").toUpperCase(Locale.ROOT);
        List<String> named = strings(RegistryKeys.BOOTSTRAP_SERVERS);
        if (named.isEmpty() && !string(RegistryKeys.ZOOKEEPER).isEmpty()) {
            return registered(protocol);
        }
        List<String> usable = named.stream()
                .filter(broker -> !broker.contains("://")
                        || broker.toUpperCase(Locale.ROOT).startsWith(protocol + "://"))
                .toList();
        if (usable.isEmpty()) {
            throw new ConfigException(
                    named.isEmpty()
                            ? "Name the Kafka brokers: " + RegistryKeys.BOOTSTRAP_SERVERS + "=PLAINTEXT://host:9092"
                            : "No address in " + RegistryKeys.BOOTSTRAP_SERVERS + " begins with " + protocol
                                    + "://, which " + PROTOCOL + " asks for");
        }
        return usable;
    }

    private List<String> registered(String protocol) {
        try {
            List<String> brokers = LiveBrokers.read(string(RegistryKeys.ZOOKEEPER), ZOOKEEPER_TIMEOUT_MS).stream()
                    .flatMap(broker -> broker.endPoints().stream())
                    .filter(endPoint -> endPoint.securityProtocol().name().equals(protocol))
                    .map(endPoint -> endPoint.address())
                    .toList();
            if (brokers.isEmpty()) {
                throw new ConfigException("No broker in ZooKeeper has a listener for " + protocol + ". Set " + PROTOCOL
                        + " or " + RegistryKeys.BOOTSTRAP_SERVERS + ".");
            }
            return brokers;
        } catch (CoordinationException e) {
            throw new ConfigException(
                    e.getMessage() + " Set " + RegistryKeys.BOOTSTRAP_SERVERS + " instead of " + RegistryKeys.ZOOKEEPER
                            + " to ask a broker directly.",
                    e);
        }
    }

    public String topic() {
        return string(RegistryKeys.TOPIC);
    }

    public int replicationFactor() {
        return number(RegistryKeys.REPLICATION_FACTOR);
    }

    public int timeoutMs() {
        return number(RegistryKeys.TIMEOUT_MS);
    }

    public int initTimeoutMs() {
        return number(RegistryKeys.INIT_TIMEOUT_MS);
    }

    public String groupId() {
        return string(RegistryKeys.GROUP_ID);
    }

    /**
     * The addresses at which the registry accepts requests; only on this machine unless configured otherwise.
     *
     * @throws ConfigException if a listener is malformed
     */
    public List<Listener> listeners() {
        List<String> texts = strings(RegistryKeys.LISTENERS);
        if (texts.isEmpty()) {
            return List.of(new Listener(false, LOCAL, number(RegistryKeys.PORT)));
        }
        List<Listener> listeners = new ArrayList<>();
        texts.forEach(text -> listeners.add(Listener.parse(text)));
        return listeners;
    }

    /**
     * The address at which other registries reach this one.
     *
     * @param bound the listeners with their real ports
     * @throws ConfigException if no listener has the scheme between registries, or this machine has no name
     */
    public Identity identity(List<Listener> bound) {
        String configured = string(RegistryKeys.SCHEME, RegistryKeys.OLD_SCHEME);
        String usual = bound.stream().allMatch(Listener::isSecure) ? "https" : "http";
        String scheme = configured == null ? usual : configured.toLowerCase(Locale.ROOT);
        Listener listener = bound.stream()
                .filter(each -> each.scheme().equals(scheme))
                .findFirst()
                .orElseThrow(() ->
                        ConfigException.invalidValue(RegistryKeys.SCHEME, scheme, "None of the listeners uses it"));
        return new Identity(
                scheme,
                string(RegistryKeys.HOST_NAME) == null ? hostName(listener) : string(RegistryKeys.HOST_NAME),
                listener.port(),
                flag(RegistryKeys.ELIGIBLE) && flag(RegistryKeys.OLD_ELIGIBLE));
    }

    private static String hostName(Listener listener) {
        if (!listener.host().isEmpty()) {
            return listener.host();
        }
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            throw new ConfigException("This machine has no name. Set " + RegistryKeys.HOST_NAME + ".", e);
        }
    }

    public CompatibilityLevel compatibilityLevel() {
        String name = string(RegistryKeys.LEVEL, RegistryKeys.OLD_LEVEL);
        try {
            return CompatibilityLevel.valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw ConfigException.invalidValue(
                    RegistryKeys.LEVEL,
                    name,
                    "It must be one of "
                            + List.of(CompatibilityLevel.values()).stream()
                                    .map(level -> level.name().toLowerCase(Locale.ROOT))
                                    .collect(Collectors.joining(", ")));
        }
    }

    public boolean validatesFields() {
        return flag(RegistryKeys.VALIDATE_FIELDS);
    }

    public boolean validatesAvroDefaults() {
        return flag(RegistryKeys.VALIDATE_AVRO_DEFAULTS);
    }

    public boolean modesCanChange() {
        return flag(RegistryKeys.MODES_CAN_CHANGE);
    }

    /**
     * The certificates of this registry and of those that it trusts. It reads the files of variables again, because a secret may have been renewed.
     *
     * @throws ConfigException if the setting for client certificates is invalid, or a variable cannot be read
     */
    public TlsConfig tls() {
        String text = string(RegistryKeys.CLIENT_CERTIFICATE);
        TlsConfig.ClientAuth clientAuth =
                flag(RegistryKeys.OLD_CLIENT_CERTIFICATE) ? TlsConfig.ClientAuth.REQUIRED : TlsConfig.ClientAuth.NONE;
        try {
            clientAuth = text == null ? clientAuth : TlsConfig.ClientAuth.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw ConfigException.invalidValue(
                    RegistryKeys.CLIENT_CERTIFICATE, text, "It must be NONE, REQUESTED or REQUIRED");
        }
        Map<String, String> current = new HashMap<>(settings);
        current.putAll(ConfigProviders.resolveAgain(tlsVariables, settings));
        Map<String, Object> tlsValues = new HashMap<>(RegistryKeys.all().parse(current));
        tlsValues.remove(RegistryKeys.OLD_CLIENT_CERTIFICATE);
        return TlsConfig.of(tlsValues).withClientAuth(clientAuth);
    }

    /** Whether renewed certificates are used without a restart. */
    public boolean reloadsCertificates() {
        return flag(RegistryKeys.RELOAD);
    }

    /**
     * Whether clients need a name and a password.
     *
     * @throws ConfigException if authentication.method is neither BASIC nor NONE
     */
    public boolean needsLogin() {
        String method = string(RegistryKeys.AUTHENTICATION).toUpperCase(Locale.ROOT);
        if (!method.equals("BASIC") && !method.equals("NONE")) {
            throw ConfigException.invalidValue(RegistryKeys.AUTHENTICATION, method, "It must be BASIC or NONE");
        }
        return method.equals("BASIC");
    }

    public String realm() {
        return string(RegistryKeys.REALM);
    }

    /** The roles of which a user needs one. */
    public List<String> roles() {
        return strings(RegistryKeys.ROLES);
    }

    /** The name that is configured for this registry, if there is one. */
    public List<String> ownNames() {
        return string(RegistryKeys.HOST_NAME) == null ? List.of() : List.of(string(RegistryKeys.HOST_NAME));
    }

    /** The web site whose pages may use the registry; empty for none. */
    public String allowedOrigin() {
        return string(RegistryKeys.ALLOWED_ORIGIN);
    }

    public String allowedMethods() {
        return string(RegistryKeys.ALLOWED_METHODS);
    }

    /**
     * The headers that are added to every response.
     *
     * @throws ConfigException if a rule for headers cannot be used
     */
    public ResponseHeaders responseHeaders() {
        return new ResponseHeaders(string(RegistryKeys.RESPONSE_HEADERS));
    }
}
