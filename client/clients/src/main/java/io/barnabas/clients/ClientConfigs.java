package io.barnabas.clients;

import io.barnabas.common.Durations;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.common.config.Importance;
import io.barnabas.common.config.Validators;
import io.barnabas.common.security.ClientSecurity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The settings that producer, consumer and admin client share, under Kafka's names. */
public final class ClientConfigs {
    public static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
    public static final String DNS_LOOKUP = "client.dns.lookup";
    public static final String CLIENT_ID = "client.id";
    public static final String REQUEST_TIMEOUT_MS = "request.timeout.ms";
    public static final String RETRY_BACKOFF_MS = "retry.backoff.ms";
    public static final String RETRY_BACKOFF_MAX_MS = "retry.backoff.max.ms";
    public static final String RECONNECT_BACKOFF_MS = "reconnect.backoff.ms";
    public static final String RECONNECT_BACKOFF_MAX_MS = "reconnect.backoff.max.ms";
    public static final String CONNECTION_SETUP_TIMEOUT_MS = "socket.connection.setup.timeout.ms";
    public static final String METADATA_MAX_AGE_MS = "metadata.max.age.ms";
    public static final String SEND_BUFFER_BYTES = "send.buffer.bytes";
    public static final String RECEIVE_BUFFER_BYTES = "receive.buffer.bytes";
    public static final String SECURITY_PROTOCOL = "security.protocol";
    /**
     * Not one of Kafka's settings: the time after which the client gives up if all bootstrap servers refuse
     * connections; 0 for never. If one of them does not respond at all, the client waits for at least 30 s.
     */
    public static final String BOOTSTRAP_TIMEOUT_MS = "bootstrap.timeout.ms";

    private static final String ALL_ADDRESSES = "use_all_dns_ips";
    private static final String CANONICAL_NAMES = "resolve_canonical_bootstrap_servers_only";

    private ClientConfigs() {}

    /** The shared keys, with the defaults of one kind of client. */
    public static List<ConfigKey<?>> keys(
            String clientId, int requestTimeoutMs, int sendBufferBytes, int receiveBufferBytes) {
        List<ConfigKey<?>> keys = new ArrayList<>();
        keys.add(ConfigKey.list(
                BOOTSTRAP_SERVERS, List.of(), Importance.HIGH, "Where to start: host:port, comma separated."));
        keys.add(ConfigKey.string(
                CLIENT_ID, clientId, Importance.MEDIUM, "The name brokers see in their logs and quotas."));
        keys.add(ConfigKey.string(
                        DNS_LOOKUP,
                        ALL_ADDRESSES,
                        Importance.MEDIUM,
                        "Whether to replace aliases of bootstrap servers.")
                .validatedBy(Validators.oneOf(ALL_ADDRESSES, CANONICAL_NAMES)));
        keys.add(milliseconds(REQUEST_TIMEOUT_MS, requestTimeoutMs, "How long an answer may take, in ms."));
        keys.add(duration(RETRY_BACKOFF_MS, 100, "The first wait before trying again, in ms."));
        keys.add(duration(RETRY_BACKOFF_MAX_MS, 1000, "The longest wait before trying again, in ms."));
        keys.add(duration(RECONNECT_BACKOFF_MS, 50, "The first wait before connecting again, in ms."));
        keys.add(duration(RECONNECT_BACKOFF_MAX_MS, 1000, "The longest wait before connecting again, in ms."));
        keys.add(duration(CONNECTION_SETUP_TIMEOUT_MS, 10_000, "How long a connection may take to come about, in ms."));
        keys.add(duration(METADATA_MAX_AGE_MS, 300_000, "When to ask for metadata without another reason, in ms."));
        keys.add(bytes(SEND_BUFFER_BYTES, sendBufferBytes, "SO_SNDBUF in bytes; -1 for the system's choice."));
        keys.add(bytes(RECEIVE_BUFFER_BYTES, receiveBufferBytes, "SO_RCVBUF in bytes; -1 for the system's choice."));
        keys.addAll(SecurityConfigs.keys());
        keys.add(duration(BOOTSTRAP_TIMEOUT_MS, 0, "How long all bootstrap servers may refuse, in ms; 0 for ever."));
        return keys;
    }

    private static ConfigKey<?> milliseconds(String name, int defaultValue, String doc) {
        return ConfigKey.int32(name, defaultValue, Importance.MEDIUM, doc).atLeast(0);
    }

    private static ConfigKey<?> duration(String name, long defaultValue, String doc) {
        return ConfigKey.int64(name, defaultValue, Importance.LOW, doc).atLeast(0);
    }

    private static ConfigKey<?> bytes(String name, int defaultValue, String doc) {
        return ConfigKey.int32(name, defaultValue, Importance.MEDIUM, doc).atLeast(-1);
    }

    /**
     * Extracts the network settings from the parsed values.
     *
     * @throws io.barnabas.common.config.ConfigException if the security settings cannot be used, or a name is too long
     */
    public static ClientSettings settings(Map<String, Object> values, int maxInFlight) {
        // The client id comes last, because its default contains the group id or the transactional id.
        for (String key : List.of("group.id", "group.instance.id", "transactional.id", "client.rack", CLIENT_ID)) {
            if (values.get(key) instanceof String name && isTooLong(name)) {
                throw new ConfigException(
                        key + " is longer than the " + Short.MAX_VALUE + " bytes that a request can hold.");
            }
        }
        return new ClientSettings(
                (String) values.get(CLIENT_ID),
                (Integer) values.get(REQUEST_TIMEOUT_MS),
                new Backoff(durationMs(values, RECONNECT_BACKOFF_MS), durationMs(values, RECONNECT_BACKOFF_MAX_MS)),
                retryBackoff(values),
                durationMs(values, CONNECTION_SETUP_TIMEOUT_MS),
                durationMs(values, BOOTSTRAP_TIMEOUT_MS),
                maxInFlight,
                (Integer) values.get(SEND_BUFFER_BYTES),
                (Integer) values.get(RECEIVE_BUFFER_BYTES),
                SecurityConfigs.security(values));
    }

    /** Whether the text does not fit into a string of the protocol. */
    static boolean isTooLong(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length > Short.MAX_VALUE;
    }

    /**
     * The protection of connections with these settings.
     *
     * @throws io.barnabas.common.config.ConfigException if they cannot be used
     */
    public static ClientSecurity security(Map<String, String> settings) {
        return SecurityConfigs.security(
                ConfigDef.of(SecurityConfigs.keys()).parseKeepingUnknown(ConfigProviders.resolve(settings)));
    }

    public static Backoff retryBackoff(Map<String, Object> values) {
        return new Backoff(durationMs(values, RETRY_BACKOFF_MS), durationMs(values, RETRY_BACKOFF_MAX_MS));
    }

    /** Returns a duration setting in ms. It is capped, so that a deadline computed from it cannot overflow. */
    public static long durationMs(Map<String, Object> values, String key) {
        return Durations.bounded((Long) values.get(key));
    }

    /** Whether {@link #DNS_LOOKUP} asks to replace the name of each bootstrap server by the canonical names of its addresses (KIP-235). */
    public static boolean usesCanonicalNames(Map<String, ?> values) {
        return values.get(DNS_LOOKUP) instanceof String lookup && lookup.trim().equals(CANONICAL_NAMES);
    }

    /** The addresses to start from. */
    @SuppressWarnings("unchecked")
    public static List<String> bootstrapServers(Map<String, Object> values) {
        return List.copyOf((Collection<String>) values.get(BOOTSTRAP_SERVERS));
    }
}
