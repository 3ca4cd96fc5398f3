package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.list;
import static io.barnabas.common.config.ConfigKey.password;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.storage.log.LogConfigKeys;
import java.util.ArrayList;
import java.util.List;

/**
 * Settings for the validation of schema ids, with the names that Confluent Server uses. Apache Kafka does not have them.
 */
public final class SchemaConfigs {
    public static final String PREFIX = "confluent.";
    public static final String URL = PREFIX + "schema.registry.url";
    public static final String CREDENTIALS_SOURCE = PREFIX + "basic.auth.credentials.source";
    public static final String USER_INFO = PREFIX + "basic.auth.user.info";

    /** Settings of topics. */
    public static final ConfigDef TOPIC = ConfigDef.of(List.of(
            bool(
                    LogConfigKeys.KEY_SCHEMA_VALIDATION,
                    false,
                    MEDIUM,
                    "Accept only records whose key begins with a schema id that the schema registry knows."),
            bool(
                    LogConfigKeys.VALUE_SCHEMA_VALIDATION,
                    false,
                    MEDIUM,
                    "Accept only records whose value begins with a schema id that the schema registry knows.")));

    /** Settings of brokers. */
    public static final ConfigDef BROKER = ConfigDef.of(brokerKeys());

    private SchemaConfigs() {}

    private static List<ConfigKey<?>> brokerKeys() {
        List<ConfigKey<?>> keys = new ArrayList<>(List.of(
                list(
                        URL,
                        List.of(),
                        MEDIUM,
                        "The addresses of the schema registry, for schema validation and the web console:"
                                + " http://host:port,... If one does not respond, the broker tries the next."),
                string(
                                CREDENTIALS_SOURCE,
                                "URL",
                                MEDIUM,
                                "Where the login for the schema registry is. With URL, it is in the address, as"
                                        + " user:password@. With USER_INFO, it is in confluent.basic.auth.user.info.")
                        .oneOf("URL", "USER_INFO"),
                password(USER_INFO, MEDIUM, "User name and password for the schema registry: user:password.")));
        keys.addAll(SslConfigs.ofClient(PREFIX));
        return keys;
    }
}
