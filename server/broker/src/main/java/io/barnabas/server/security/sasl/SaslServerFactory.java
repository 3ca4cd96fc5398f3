package io.barnabas.server.security.sasl;

import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.kerberos.KerberosErrors;
import io.barnabas.common.security.kerberos.KerberosSubjects;
import io.barnabas.common.security.oauthbearer.IdentityProvider;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.server.config.ListenerSettings;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.SaslConfigs;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.security.kerberos.GssapiServers;
import io.barnabas.server.security.kerberos.KerberosNames;
import io.barnabas.server.security.mechanism.ScramServer;
import io.barnabas.server.security.mechanism.ScramServer.Account;
import io.barnabas.server.security.oauth.OAuthBearerServer;
import io.barnabas.server.security.oauth.SignedTokenValidator;
import io.barnabas.server.security.oauth.TokenValidator;
import io.barnabas.server.security.oauth.UnsecuredTokenValidator;
import io.barnabas.server.security.plugin.ListenerPlugins;
import io.barnabas.server.security.sasl.SaslServers.Factory;
import io.barnabas.server.security.sasl.SaslServers.Mechanism;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.security.auth.login.LoginException;

/** Creates the SASL mechanisms of a listener from its settings. */
public final class SaslServerFactory {
    private static final String USER_PREFIX = "user_";
    private static final String JWKS_URL = "sasl.oauthbearer.jwks.endpoint.url";

    /** Finds the SCRAM credentials of users and delegation tokens. */
    @FunctionalInterface
    public interface ScramAccounts {
        /** The account, or null. */
        Account find(ScramMechanism mechanism, String name, boolean isToken);
    }

    private final ListenerSettings settings;
    private final BrokerLogins logins;
    private final ScramAccounts accounts;

    public SaslServerFactory(ListenerSettings settings, BrokerLogins logins, ScramAccounts accounts) {
        this.settings = settings;
        this.logins = logins;
        this.accounts = accounts;
    }

    /**
     * Creates the enabled mechanisms.
     *
     * @throws ConfigException if a mechanism is not supported or lacks a setting
     */
    public SaslServers create(ListenerPlugins plugins) {
        Map<String, Mechanism> mechanisms = new HashMap<>();
        for (String name : settings.get(SaslConfigs.SASL_ENABLED_MECHANISMS)) {
            mechanisms.put(name, mechanism(name, plugins));
        }
        return new SaslServers(mechanisms, plugins);
    }

    private Mechanism mechanism(String name, ListenerPlugins plugins) {
        if (SaslLogins.module(name) == null) {
            throw ConfigException.invalidValue(
                    "sasl.enabled.mechanisms",
                    name,
                    "supported are GSSAPI, OAUTHBEARER, PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512");
        }
        Optional<Mechanism> handled =
                plugins.loadHandler(name).map(servers -> mechanism(name, servers::get, true, UnaryOperator.identity()));
        plugins.runModules(name, logins.foreignModules(name));
        return handled.orElseGet(() -> builtIn(name));
    }

    private Mechanism builtIn(String name) {
        return switch (name) {
            case "PLAIN" -> plain();
            case "OAUTHBEARER" -> oauthBearer();
            case "GSSAPI" -> gssapi();
            default -> scram(ScramMechanism.forName(name).orElseThrow());
        };
    }

    private Mechanism mechanism(String name, Factory factory, boolean canBlock, UnaryOperator<String> shortName) {
        return new Mechanism(
                factory, canBlock, settings.get(name, SecurityConfigs.CONNECTIONS_MAX_REAUTH_MS), shortName);
    }

    private Mechanism plain() {
        Map<String, String> passwords = new HashMap<>();
        logins.required("PLAIN").options().forEach((option, value) -> {
            if (option.startsWith(USER_PREFIX)) {
                passwords.put(option.substring(USER_PREFIX.length()), value);
            }
        });
        return mechanism("PLAIN", () -> new PlainServer(passwords), false, UnaryOperator.identity());
    }

    private Mechanism scram(ScramMechanism scram) {
        Factory factory =
                () -> new ScramServer(scram, (user, isToken) -> accounts.find(scram, user, isToken), SaslLogins::nonce);
        // The first login with a delegation token computes thousands of hashes.
        return mechanism(scram.mechanismName(), factory, true, UnaryOperator.identity());
    }

    private Mechanism gssapi() {
        try {
            GssapiServers servers = new GssapiServers(KerberosSubjects.login(logins.required("GSSAPI")));
            List<String> rules = settings.get(SaslConfigs.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES);
            KerberosNames names = new KerberosNames(rules, GssapiServers.defaultRealm());
            return mechanism("GSSAPI", servers::newServer, true, names);
        } catch (LoginException e) {
            throw new ConfigException("The broker's Kerberos login failed: " + KerberosErrors.describe(e)
                    + ". Check keyTab and principal in its JAAS configuration, and krb5.conf.");
        }
    }

    /**
     * Creates OAUTHBEARER, which needs signing keys unless unsigned tokens are explicitly allowed. Apache's broker accepts tokens without a
     * signature unless a validator is configured, so that everybody can log in as the super user.
     */
    private Mechanism oauthBearer() {
        String name = "OAUTHBEARER";
        Map<String, Object> sasl = settings.sasl(name);
        Optional<JaasEntry> entry = logins.entry(name);
        entry.ifPresent(SaslServerFactory::throwIfUnsecuredValidator);
        TokenValidator validator;
        if (sasl.get(JWKS_URL) != null) {
            validator = new SignedTokenValidator(
                    sasl, entry.map(IdentityProvider::sockets).orElse(null));
        } else if (settings.allowsUnsignedTokens()) {
            validator = new UnsecuredTokenValidator(Time.SYSTEM);
        } else {
            throw new ConfigException("OAUTHBEARER needs the keys with which tokens are signed. Set " + JWKS_URL
                    + ". For tests, " + BarnabasConfigs.ALLOW_UNSIGNED_TOKENS
                    + "=true accepts tokens without a signature: everybody can log in as any user then.");
        }
        return mechanism(name, () -> new OAuthBearerServer(validator), true, UnaryOperator.identity());
    }

    /**
     * Refuses the JAAS options of the unsecured validator. With these options, Apache's broker demands a scope or reads another claim of
     * tokens without a signature.
     */
    private static void throwIfUnsecuredValidator(JaasEntry entry) {
        for (String option : entry.options().keySet()) {
            if (option.startsWith("unsecuredValidator")) {
                throw new ConfigException("The JAAS option " + option + " is not supported. Remove it.");
            }
        }
    }
}
