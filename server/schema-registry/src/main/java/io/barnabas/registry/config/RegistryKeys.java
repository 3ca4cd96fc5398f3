package io.barnabas.registry.config;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.list;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.HIGH;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.security.tls.TlsKeys;
import java.util.ArrayList;
import java.util.List;

/** The settings that have an effect. */
final class RegistryKeys {
    /** Prefix of the Kafka client settings. */
    static final String STORE = "kafkastore.";

    static final String BOOTSTRAP_SERVERS = STORE + "bootstrap.servers";
    static final String ZOOKEEPER = STORE + "connection.url";
    static final String TOPIC = STORE + "topic";
    static final String REPLICATION_FACTOR = STORE + "topic.replication.factor";
    static final String TIMEOUT_MS = STORE + "timeout.ms";
    static final String INIT_TIMEOUT_MS = STORE + "init.timeout.ms";
    static final String GROUP_ID = "schema.registry.group.id";
    static final String LISTENERS = "listeners";
    static final String PORT = "port";
    static final String HOST_NAME = "host.name";
    static final String SCHEME = "inter.instance.protocol";
    static final String OLD_SCHEME = "schema.registry.inter.instance.protocol";
    static final String LEVEL = "schema.compatibility.level";
    static final String OLD_LEVEL = "avro.compatibility.level";
    static final String VALIDATE_FIELDS = "schema.validate.fields";
    static final String VALIDATE_AVRO_DEFAULTS = "schema.providers.avro.validate.defaults";
    static final String MODES_CAN_CHANGE = "mode.mutability";
    static final String ELIGIBLE = "leader.eligibility";
    static final String OLD_ELIGIBLE = "master.eligibility";
    static final String AUTHENTICATION = "authentication.method";
    static final String REALM = "authentication.realm";
    static final String ROLES = "authentication.roles";
    static final String CLIENT_CERTIFICATE = "ssl.client.authentication";
    static final String OLD_CLIENT_CERTIFICATE = "ssl.client.auth";
    static final String RELOAD = "ssl.keystore.reload";
    static final String ALLOWED_ORIGIN = "access.control.allow.origin";
    static final String ALLOWED_METHODS = "access.control.allow.methods";
    static final String RESPONSE_HEADERS = "response.http.headers.config";
    static final String EXTENSIONS = "resource.extension.class";
    static final String OLD_EXTENSIONS = "schema.registry.resource.extension.class";

    private RegistryKeys() {}

    static ConfigDef all() {
        List<ConfigKey<?>> keys = new ArrayList<>(ofStore());
        keys.addAll(ofRegistry());
        keys.addAll(ofAccess());
        keys.addAll(TlsKeys.ofClients());
        return ConfigDef.of(keys);
    }

    private static List<ConfigKey<?>> ofStore() {
        return List.of(
                list(
                        BOOTSTRAP_SERVERS,
                        List.of(),
                        HIGH,
                        "The brokers, such as PLAINTEXT://host:9092. An address whose protocol differs from"
                                + " kafkastore.security.protocol is ignored."),
                string(
                        ZOOKEEPER,
                        "",
                        LOW,
                        "ZooKeeper's address, where the brokers are looked up if kafkastore.bootstrap.servers is not"
                                + " set."),
                string(TOPIC, "_schemas", HIGH, "The topic with the schemas."),
                int32(
                                REPLICATION_FACTOR,
                                3,
                                HIGH,
                                "The replicas of the topic if the registry creates it, but at most one for each broker.")
                        .atLeast(1),
                int32(TIMEOUT_MS, 10_000, MEDIUM, "Milliseconds that a change, such as registering a schema, may take.")
                        .atLeast(1),
                int32(INIT_TIMEOUT_MS, 60_000, MEDIUM, "Milliseconds to wait for the brokers at the start.")
                        .atLeast(1),
                string(GROUP_ID, "schema-registry", LOW, "The group in which registries elect their leader."));
    }

    private static List<ConfigKey<?>> ofRegistry() {
        return List.of(
                list(
                        LISTENERS,
                        null,
                        HIGH,
                        "The addresses of the REST API, with http:// or https://. Without it, the registry listens on"
                                + " http://127.0.0.1:8081."),
                int32(PORT, 8081, LOW, "The port if listeners is not set."),
                string(
                        HOST_NAME,
                        null,
                        HIGH,
                        "The name by which other registries reach this one. Set it if they are on other machines."),
                string(
                        SCHEME,
                        null,
                        LOW,
                        "How registries talk to each other: http or https. Without it, they use https only if all"
                                + " listeners do."),
                string(OLD_SCHEME, null, LOW, "Old name of " + SCHEME + "."),
                string(
                        LEVEL,
                        null,
                        HIGH,
                        "The compatibility level wherever none was set through the REST API. Without it, the level is"
                                + " backward."),
                string(OLD_LEVEL, "backward", LOW, "Old name of " + LEVEL + "."),
                bool(
                        VALIDATE_FIELDS,
                        false,
                        LOW,
                        "The default of a subject's setting validateFields, which rejects reserved field names."),
                bool(
                        VALIDATE_AVRO_DEFAULTS,
                        false,
                        LOW,
                        "Whether a new Avro schema is rejected if a default has the wrong type. Normalizing always"
                                + " checks that."),
                bool(MODES_CAN_CHANGE, true, LOW, "Whether clients may change modes, such as READONLY and IMPORT."),
                bool(ELIGIBLE, true, MEDIUM, "Whether this registry may become the leader, which writes all changes."),
                bool(OLD_ELIGIBLE, true, LOW, "Old name of " + ELIGIBLE + "."));
    }

    private static List<ConfigKey<?>> ofAccess() {
        return List.of(
                string(
                        AUTHENTICATION,
                        "NONE",
                        LOW,
                        "With BASIC, clients need a user name and a password. With NONE, they need no login."),
                string(REALM, "", LOW, "The section of the JAAS file that names the file of users."),
                list(ROLES, List.of("*"), LOW, "Users need one of these roles; * for any."),
                string(
                        CLIENT_CERTIFICATE,
                        null,
                        MEDIUM,
                        "Whether clients need a certificate: NONE, REQUESTED or REQUIRED. Without it, they need none."),
                bool(OLD_CLIENT_CERTIFICATE, false, LOW, "Old form of " + CLIENT_CERTIFICATE + "."),
                bool(RELOAD, true, LOW, "Whether renewed key stores and trust stores are used without a restart."),
                string(
                        ALLOWED_ORIGIN,
                        "",
                        LOW,
                        "CORS: the origin of a web site whose pages may use the registry, or * for all. Those pages"
                                + " can also change schemas."),
                string(
                        ALLOWED_METHODS,
                        "",
                        LOW,
                        "CORS: the HTTP methods that the pages of access.control.allow.origin may use."),
                string(RESPONSE_HEADERS, "", LOW, "Headers of all responses, such as set X-Frame-Options: DENY."),
                list(EXTENSIONS, List.of(), LOW, "Not supported."),
                list(OLD_EXTENSIONS, List.of(), LOW, "Not supported."));
    }
}
