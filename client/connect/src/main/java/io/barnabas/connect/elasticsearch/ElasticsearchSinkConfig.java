package io.barnabas.connect.elasticsearch;

import static org.apache.kafka.common.config.ConfigDef.Importance.HIGH;
import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;
import static org.apache.kafka.common.config.ConfigDef.Importance.MEDIUM;
import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;
import static org.apache.kafka.common.config.ConfigDef.Range.between;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.CaseInsensitiveValidString;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The settings of the sink. They have the names of Confluent's connector if they mean the same. */
final class ElasticsearchSinkConfig extends AbstractConfig {
    static final String URL = "connection.url";
    static final String USERNAME = "connection.username";
    static final String PASSWORD = "connection.password";
    static final String CONNECTION_TIMEOUT = "connection.timeout.ms";
    static final String READ_TIMEOUT = "read.timeout.ms";
    static final String INDEXES = "topic.to.external.resource.mapping";
    static final String IGNORE_KEY = "key.ignore";
    static final String IGNORE_SCHEMA = "schema.ignore";
    static final String WRITE_METHOD = "write.method";
    static final String VERSION_HEADER = "external.version.header";
    static final String TEXT_FIELD = "text.field";
    static final String NULL_VALUES = "behavior.on.null.values";
    static final String MALFORMED_DOCUMENTS = "behavior.on.malformed.documents";
    static final String BATCH_SIZE = "batch.size";
    static final String BATCH_BYTES = "bulk.size.bytes";
    static final String MAX_RETRIES = "max.retries";
    static final String RETRY_BACKOFF = "retry.backoff.ms";
    static final String TLS_PREFIX = "elastic.https.";

    static final ConfigDef DEFINITION = definition();

    enum WriteMethod {
        INSERT,
        UPSERT
    }

    enum NullValues {
        IGNORE,
        DELETE,
        FAIL
    }

    enum MalformedDocuments {
        IGNORE,
        WARN,
        FAIL
    }

    private final List<URI> urls;
    private final Map<String, String> indexes;

    ElasticsearchSinkConfig(Map<String, String> settings) {
        super(DEFINITION, settings, false);
        urls = getList(URL).stream().map(ElasticsearchSinkConfig::parseUrl).toList();
        indexes = parseIndexes(getList(INDEXES));
        if ((username() == null) != (password() == null)) {
            throw new ConfigException("Set both " + USERNAME + " and " + PASSWORD + ", or neither of them.");
        }
    }

    /** The version of the plugin that Connect shows. */
    static String version() {
        String version = ElasticsearchSinkConfig.class.getPackage().getImplementationVersion();
        return version == null ? "unknown" : version;
    }

    List<URI> urls() {
        return urls;
    }

    String username() {
        return getString(USERNAME);
    }

    Password password() {
        return getPassword(PASSWORD);
    }

    /** The value of a setting whose values are the constants of an enum, in any case. */
    <E extends Enum<E>> E choice(String name, Class<E> type) {
        return Enum.valueOf(type, getString(name).toUpperCase(Locale.ROOT));
    }

    /**
     * The index of a topic. Unless it is configured, it has the topic's name in lower case, without the first characters if they
     * are "-" or "_": no index can have another name.
     */
    String indexOf(String topic) {
        String index = indexes.get(topic);
        return index != null ? index : topic.toLowerCase(Locale.ROOT).replaceFirst("^[-_]+", "");
    }

    /** The settings {@code ssl.*} of Kafka's clients. */
    Map<String, ?> tls() {
        Map<String, ?> values = new AbstractConfig(tlsDefinition(), originalsWithPrefix(TLS_PREFIX), false).values();
        Object factory = values.get(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG);
        if (factory != null && !factory.equals(DefaultSslEngineFactory.class)) {
            throw new ConfigException(
                    TLS_PREFIX + SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG,
                    factory,
                    "HTTP connections use the JVM's TLS. Remove the setting.");
        }
        return values;
    }

    /** Whether Connect accepts that a connector skips records. */
    boolean toleratesErrors() {
        return "all".equals(originals().get("errors.tolerance"));
    }

    private static URI parseUrl(String text) {
        URI url;
        try {
            url = URI.create((text.contains("://") ? text : "http://" + text).replaceFirst("/+$", ""));
        } catch (IllegalArgumentException e) {
            throw notAUrl();
        }
        if (text.contains("@")) {
            throw new ConfigException(
                    URL + " must not contain a login. Set " + USERNAME + " and " + PASSWORD + " instead.");
        }
        if (url.getHost() == null || !List.of("http", "https").contains(url.getScheme()) || url.getQuery() != null) {
            throw notAUrl();
        }
        return url;
    }

    /** Without the value, because a password can be anywhere in an invalid URL. */
    private static ConfigException notAUrl() {
        return new ConfigException(URL + " contains an address that is not a URL, such as http://localhost:9200.");
    }

    private static Map<String, String> parseIndexes(List<String> pairs) {
        Map<String, String> indexes = new HashMap<>();
        for (String pair : pairs) {
            int colon = pair.indexOf(':');
            if (colon <= 0 || colon == pair.length() - 1) {
                throw new ConfigException(INDEXES, pair, "It must be a list of TOPIC:INDEX.");
            }
            indexes.put(
                    pair.substring(0, colon).strip(), pair.substring(colon + 1).strip());
        }
        return indexes;
    }

    private static ConfigDef tlsDefinition() {
        ConfigDef definition = new ConfigDef();
        SslConfigs.addClientSslSupport(definition);
        return definition;
    }

    private static ConfigDef definition() {
        ConfigDef definition = new ConfigDef();
        defineConnection(definition);
        defineDocuments(definition);
        defineBatches(definition);
        definition.embed(TLS_PREFIX, "TLS", 0, tlsDefinition());
        return definition;
    }

    private static void defineConnection(ConfigDef definition) {
        definition.define(
                URL,
                Type.LIST,
                ConfigDef.NO_DEFAULT_VALUE,
                ConfigDef.LambdaValidator.with(
                        (name, urls) -> ((List<?>) urls).forEach(url -> parseUrl((String) url)), () -> "URLs"),
                HIGH,
                "The addresses of the cluster, for example http://localhost:9200. If one does not answer, the next is used.");
        definition.define(USERNAME, Type.STRING, null, MEDIUM, "The user for basic authentication.");
        definition.define(PASSWORD, Type.PASSWORD, null, MEDIUM, "The password for basic authentication.");
        definition.define(
                CONNECTION_TIMEOUT, Type.INT, 5_000, atLeast(1), LOW, "The time limit for a new connection, in ms.");
        definition.define(READ_TIMEOUT, Type.INT, 30_000, atLeast(1), LOW, "The time limit for a response, in ms.");
    }

    private static void defineDocuments(ConfigDef definition) {
        definition.define(
                INDEXES,
                Type.LIST,
                "",
                MEDIUM,
                "The indexes of topics, as a list of TOPIC:INDEX. Other topics use an index with their own name.");
        definition.define(
                IGNORE_KEY,
                Type.BOOLEAN,
                false,
                HIGH,
                "Whether each record becomes a document of its own, with topic+partition+offset as its id. Otherwise the key"
                        + " is the id, so that the index contains the last record of each key.");
        definition.define(
                IGNORE_SCHEMA,
                Type.BOOLEAN,
                false,
                MEDIUM,
                "Whether the server determines the types of fields from the first values. Otherwise a new index gets the types"
                        + " of the record's schema.");
        definition.define(
                WRITE_METHOD,
                Type.STRING,
                "insert",
                choices(WriteMethod.values()),
                LOW,
                "insert replaces a document, upsert replaces only the fields that the record has.");
        definition.define(
                VERSION_HEADER,
                Type.STRING,
                null,
                LOW,
                "A header with the version of the document, a number that grows with each change. The default is the offset.");
        definition.define(
                TEXT_FIELD,
                Type.STRING,
                null,
                LOW,
                "Accepts values that are text. A JSON object becomes the document, and other text becomes this field of it.");
        definition.define(
                NULL_VALUES,
                Type.STRING,
                "fail",
                choices(NullValues.values()),
                MEDIUM,
                "The handling of records without a value: ignore them, delete the document, or fail.");
        definition.define(
                MALFORMED_DOCUMENTS,
                Type.STRING,
                "fail",
                choices(MalformedDocuments.values()),
                MEDIUM,
                "The handling of records that cannot be stored, unless errors.tolerance=all passes them to Connect.");
    }

    private static void defineBatches(ConfigDef definition) {
        definition.define(
                BATCH_SIZE,
                Type.INT,
                2_000,
                between(1, 1_000_000),
                MEDIUM,
                "The largest number of records in one request.");
        definition.define(
                BATCH_BYTES,
                Type.INT,
                5 * 1024 * 1024,
                atLeast(1),
                LOW,
                "The size in bytes after which a request gets no more records.");
        definition.define(
                MAX_RETRIES,
                Type.INT,
                10,
                atLeast(0),
                LOW,
                "How often the task tries again without success before it fails.");
        definition.define(
                RETRY_BACKOFF,
                Type.LONG,
                100L,
                atLeast(1),
                LOW,
                "The time until the first retry in ms. It doubles with each further one, up to a minute.");
    }

    private static ConfigDef.Validator choices(Enum<?>[] values) {
        String[] names = new String[values.length];
        for (int i = 0; i < values.length; i++) {
            names[i] = values[i].name().toLowerCase(Locale.ROOT);
        }
        return CaseInsensitiveValidString.in(names);
    }
}
