package io.barnabas.clients;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.className;
import static io.barnabas.common.config.ConfigKey.float64;
import static io.barnabas.common.config.ConfigKey.int16;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.int64;
import static io.barnabas.common.config.ConfigKey.list;
import static io.barnabas.common.config.ConfigKey.password;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.Password;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.common.config.Validators;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.sasl.ClientLoginAdapter;
import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.common.security.tls.TlsKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The security settings of clients, under Kafka's names, and the protection that they describe. */
final class SecurityConfigs {
    private static final String PROVIDERS = "security.providers";
    private static final String MECHANISM = "sasl.mechanism";
    private static final String JAAS = "sasl.jaas.config";
    private static final String JAAS_SECTION = "KafkaClient";

    private static final String KAFKA = "org.apache.kafka.common.security.";
    /** The settings that name a class, each with the Kafka classes whose function is built in. */
    private static final Map<String, Set<String>> BUILT_IN = Map.of(
            PROVIDERS,
            Set.of(),
            "ssl.engine.factory.class",
            Set.of(KAFKA + "ssl.DefaultSslEngineFactory"),
            "sasl.client.callback.handler.class",
            Set.of(
                    KAFKA + "authenticator.SaslClientCallbackHandler",
                    KAFKA + "oauthbearer.internals.OAuthBearerSaslClientCallbackHandler"),
            "sasl.login.class",
            Set.of(
                    KAFKA + "authenticator.DefaultLogin",
                    KAFKA + "kerberos.KerberosLogin",
                    KAFKA + "oauthbearer.internals.OAuthBearerRefreshingLogin"),
            "sasl.login.callback.handler.class",
            Set.of(
                    KAFKA + "oauthbearer.OAuthBearerLoginCallbackHandler",
                    KAFKA + "oauthbearer.secured.OAuthBearerLoginCallbackHandler",
                    KAFKA + "oauthbearer.internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler"));

    private SecurityConfigs() {}

    static List<ConfigKey<?>> keys() {
        List<ConfigKey<?>> keys = new ArrayList<>();
        keys.add(string(
                        ClientConfigs.SECURITY_PROTOCOL,
                        SecurityProtocol.PLAINTEXT.name(),
                        MEDIUM,
                        "How connections are encrypted and authenticated.")
                .validatedBy(Validators.oneOfIgnoringCase("SASL_SSL", "PLAINTEXT", "SSL", "SASL_PLAINTEXT")));
        keys.add(string(PROVIDERS, null, LOW, "Classes that add security providers to the JVM."));
        keys.addAll(TlsKeys.ofClients());
        keys.addAll(saslKeys());
        keys.addAll(kerberosKeys());
        keys.addAll(oauthKeys());
        return keys;
    }

    private static List<ConfigKey<?>> saslKeys() {
        return List.of(
                string(MECHANISM, "GSSAPI", MEDIUM, "SASL mechanism of the login."),
                password(JAAS, MEDIUM, "Login entry with the credentials, in the format of JAAS."),
                className("sasl.client.callback.handler.class", null, MEDIUM, "Class of the client's SASL callbacks."),
                className("sasl.login.callback.handler.class", null, MEDIUM, "Class of the login's callbacks."),
                className("sasl.login.class", null, MEDIUM, "Class that logs in."),
                int32("sasl.login.connect.timeout.ms", null, LOW, "Time-out of connecting to the token server, in ms."),
                int32("sasl.login.read.timeout.ms", null, LOW, "Time-out of reading from the token server, in ms."),
                int64("sasl.login.retry.backoff.ms", 100L, LOW, "First pause between requests for a token, in ms."),
                int64("sasl.login.retry.backoff.max.ms", 10_000L, LOW, "How long to request a token again, in ms."),
                float64(
                                "sasl.login.refresh.window.factor",
                                0.8,
                                LOW,
                                "Share of its life after which a token is renewed.")
                        .between(0.5, 1.0),
                float64("sasl.login.refresh.window.jitter", 0.05, LOW, "Largest random addition to that share.")
                        .between(0.0, 0.25),
                int16("sasl.login.refresh.min.period.seconds", 60, LOW, "Shortest time between renewals, in seconds.")
                        .between(0, 900),
                int16("sasl.login.refresh.buffer.seconds", 300, LOW, "Time from a renewal to the expiry, in seconds.")
                        .between(0, 3600));
    }

    private static List<ConfigKey<?>> kerberosKeys() {
        return List.of(
                string("sasl.kerberos.service.name", null, MEDIUM, "First part of the brokers' Kerberos principal."),
                string("sasl.kerberos.kinit.cmd", "/usr/bin/kinit", LOW, "Path of the command kinit."),
                int64("sasl.kerberos.min.time.before.relogin", 60_000L, LOW, "Pause between Kerberos logins, in ms."),
                float64(
                        "sasl.kerberos.ticket.renew.window.factor",
                        0.8,
                        LOW,
                        "Share of its life after which a ticket is renewed."),
                float64("sasl.kerberos.ticket.renew.jitter", 0.05, LOW, "Largest random addition to that share."));
    }

    /** Clients accept the settings of brokers, too, because Kafka's clients do. */
    private static List<ConfigKey<?>> oauthKeys() {
        return List.of(
                string("sasl.oauthbearer.token.endpoint.url", null, MEDIUM, "Server, or file:, with tokens."),
                bool("sasl.oauthbearer.header.urlencode", false, LOW, "Whether to encode the id and secret for URLs."),
                string("sasl.oauthbearer.scope.claim.name", "scope", LOW, "Claim with the scope of a token."),
                string("sasl.oauthbearer.sub.claim.name", "sub", LOW, "Claim with the subject of a token."),
                int32("sasl.oauthbearer.clock.skew.seconds", 30, LOW, "For brokers."),
                list("sasl.oauthbearer.expected.audience", null, LOW, "For brokers."),
                string("sasl.oauthbearer.expected.issuer", null, LOW, "For brokers."),
                string("sasl.oauthbearer.jwks.endpoint.url", null, MEDIUM, "For brokers."),
                int64("sasl.oauthbearer.jwks.endpoint.refresh.ms", 3_600_000L, LOW, "For brokers."),
                int64("sasl.oauthbearer.jwks.endpoint.retry.backoff.ms", 100L, LOW, "For brokers."),
                int64("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", 10_000L, LOW, "For brokers."));
    }

    /**
     * The protection of a client's connections.
     *
     * @throws ConfigException if the settings do not go together, or a file cannot be used
     */
    static ClientSecurity security(Map<String, Object> values) {
        String name = ((String) values.get(ClientConfigs.SECURITY_PROTOCOL)).toUpperCase(Locale.ROOT);
        SecurityProtocol protocol = SecurityProtocol.parse(name).orElseThrow();
        if (protocol == SecurityProtocol.PLAINTEXT) {
            return ClientSecurity.PLAINTEXT;
        }
        for (String key : pluginKeys(values)) {
            if (!key.startsWith("sasl.")) {
                throw ConfigException.invalidValue(
                        key, values.get(key), "This kind of plugin is not supported. Remove the setting.");
            }
        }
        return new ClientSecurity(
                protocol,
                protocol.usesTls() ? TlsContext.forClient(TlsConfig.of(values)) : null,
                protocol.usesSasl() ? login(values) : null);
    }

    /** The settings that name a third-party class. */
    private static List<String> pluginKeys(Map<String, Object> values) {
        return BUILT_IN.keySet().stream()
                .filter(key -> values.get(key) instanceof String name
                        && !BUILT_IN.get(key).contains(name))
                .sorted()
                .toList();
    }

    private static SaslLogin login(Map<String, Object> values) {
        Password inline = (Password) values.get(JAAS);
        JaasEntry entry = inline != null
                ? JaasConfig.parse(JAAS, inline)
                : JaasConfig.section(JAAS_SECTION).orElseThrow(SecurityConfigs::noLogin);
        String mechanism = (String) values.get(MECHANISM);
        List<String> keys = pluginKeys(values);
        if (SaslLogins.module(mechanism) == null || (keys.isEmpty() && SaslLogins.isBuiltIn(entry.loginModule()))) {
            return SaslLogins.of(mechanism, entry, values);
        }
        String setting = keys.isEmpty() ? "The JAAS configuration" : keys.get(0);
        String className = keys.isEmpty() ? entry.loginModule() : (String) values.get(setting);
        if (mechanism.equals("GSSAPI")) {
            throw new ConfigException(setting + " names the plugin " + className
                    + ", but GSSAPI works only with Kafka's own login and handlers. Remove it, or set " + MECHANISM
                    + ".");
        }
        return PluginAdapters.find(ClientLoginAdapter.class, setting, className).logIn(mechanism, className, values);
    }

    private static ConfigException noLogin() {
        String file = System.getProperty(JaasConfig.FILE_PROPERTY);
        return new ConfigException("Could not find a '" + JAAS_SECTION + "' entry in the JAAS configuration. System"
                + " property '" + JaasConfig.FILE_PROPERTY + "' is " + (file == null ? "not set" : file));
    }
}
