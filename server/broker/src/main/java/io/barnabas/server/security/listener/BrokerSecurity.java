package io.barnabas.server.security.listener;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsConfig.ClientAuth;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.common.security.tls.TlsRenewal;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.Listener;
import io.barnabas.server.config.ListenerSettings;
import io.barnabas.server.config.TlsChangeRules;
import io.barnabas.server.config.TrustCheck;
import io.barnabas.server.config.keys.SaslConfigs;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.config.keys.SslConfigs;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.security.listener.ListenerSecurity.LoginLimits;
import io.barnabas.server.security.plugin.ListenerPlugins;
import io.barnabas.server.security.sasl.BrokerLogins;
import io.barnabas.server.security.sasl.SaslServerFactory;
import io.barnabas.server.security.sasl.SaslServerFactory.ScramAccounts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The protection of all listeners and of the links to other brokers, from the configuration. Thread-safe. */
public final class BrokerSecurity {
    /** The start of the {@link WatchedCertificate#use} of a listener's certificate. The listener's name follows. */
    public static final String LISTENER = "listener ";

    private static final Logger LOG = LoggerFactory.getLogger(BrokerSecurity.class);

    private final ScramAccounts accounts;
    private final PluginHost host;

    @GuardedBy("this")
    private final Map<String, TlsRenewal> renewals = new HashMap<>();

    private volatile Map<String, ListenerSecurity> listeners = Map.of();
    /** The protection of the links, by the names of the listeners that brokers use among themselves. */
    private final Map<String, ClientSecurity> links;

    @GuardedBy("this")
    private KafkaConfig config;

    /** Sets up the protection without running plugins. Logins that need one fail. */
    public BrokerSecurity(KafkaConfig config, ScramAccounts accounts) {
        this(config, accounts, null);
    }

    /**
     * Sets up the protection of all listeners and links. Blocks while plugins start.
     *
     * @param accounts finds SCRAM credentials
     * @throws ConfigException if settings, certificates or login entries cannot be used; the message names the setting
     */
    public BrokerSecurity(KafkaConfig config, ScramAccounts accounts, PluginHost host) {
        this.config = config;
        this.host = host;
        this.accounts = accounts;
        this.listeners = listeners(config);
        this.links = links(config);
        listeners.forEach((name, security) -> {
            if (security.tls() != null) {
                LOG.info("Listener {} encrypts with {}", name, security.tls().isNative() ? "BoringSSL" : "the JDK");
            }
        });
    }

    /**
     * The protection of the listeners in a changed configuration, by their names. Listeners that exist keep theirs. It blocks
     * while plugins start, and so holds no lock: make one change at a time, and end it with {@link #closeUnused}.
     *
     * @throws ConfigException if a new one cannot be protected as its settings say
     */
    public Map<String, ListenerSecurity> listeners(KafkaConfig changed) {
        // Apache's brokers and tools can store names of third-party plugins in ZooKeeper.
        changed.throwIfRefused();
        Map<String, ListenerSecurity> protections = new LinkedHashMap<>();
        try {
            for (Listener listener : changed.listeners().listeners()) {
                ListenerSecurity present = listeners.get(listener.name());
                boolean stays = present != null && present.protocol() == listener.securityProtocol();
                protections.put(listener.name(), stays ? present : listenerSecurity(changed, listener));
            }
        } catch (RuntimeException e) {
            closeUnused(protections.values());
            throw e;
        }
        return protections;
    }

    /** Closes the plugins of those protections that no present listener has. */
    public void closeUnused(Collection<ListenerSecurity> protections) {
        protections.stream().filter(each -> !listeners.containsValue(each)).forEach(each -> each.plugins()
                .close());
    }

    /** Replaces the listeners after a change of the configuration. */
    public synchronized void updateListeners(KafkaConfig newConfig, Map<String, ListenerSecurity> protections) {
        config = newConfig;
        listeners = Map.copyOf(protections);
        renewals.keySet().retainAll(listeners.keySet());
    }

    /** The protection of a listener. */
    public ListenerSecurity listener(String name) {
        return listeners.get(name);
    }

    /** The protection of all present listeners, by their names. */
    public Map<String, ListenerSecurity> allListeners() {
        return listeners;
    }

    /** The protection of connections to this listener of other brokers. */
    public ClientSecurity link(String listenerName) {
        return links.get(listenerName);
    }

    /** The settings that {@link #reconfigure} follows. */
    public synchronized Set<String> reconfigurableConfigs() {
        Set<String> keys = new TreeSet<>();
        for (String key : new ListenerSettings(config, "any").tls().keySet()) {
            keys.add(key);
            listeners.keySet().forEach(listener -> keys.add(ListenerSettings.prefix(listener) + key));
        }
        return keys;
    }

    /** Takes changed settings, and {@link #renewCertificates renews the certificates} with them. */
    public synchronized void reconfigure(KafkaConfig newConfig, long nowMs) {
        config = newConfig;
        renewCertificates(nowMs);
    }

    /**
     * Reads the certificates again whose files, variables or settings have changed. One that cannot be used leaves the present one in
     * place. Call it every few seconds.
     */
    public synchronized void renewCertificates(long nowMs) {
        for (Listener listener : config.listeners().listeners()) {
            ListenerSecurity security = listeners.get(listener.name());
            if (security != null && security.tls() != null) {
                renew(config, listener.name(), security, nowMs);
            }
        }
    }

    @GuardedBy("this")
    private void renew(KafkaConfig config, String listener, ListenerSecurity security, long nowMs) {
        TlsContext present = security.tls();
        TlsContext renewed = renewals.computeIfAbsent(
                        listener, name -> new TlsRenewal(use(name), TlsContext::forServer))
                .renew(
                        present,
                        () -> serverTls(new ListenerSettings(config, listener), security.protocol()),
                        next -> TlsChangeRules.throwIfNoReplacement(config, listener, present.ownCertificates(), next),
                        nowMs);
        if (renewed != present) {
            // The links share the checked context. The files could change before a second read.
            links.computeIfPresent(
                    listener, (name, link) -> new ClientSecurity(link.protocol(), renewed, link.login()));
            security.replaceTls(renewed);
        }
    }

    /** The certificates that the listeners present. The links to other brokers and the HTTP listener present the same ones. */
    public List<WatchedCertificate> certificates() {
        List<WatchedCertificate> certificates = new ArrayList<>();
        new TreeMap<>(listeners).forEach((name, security) -> {
            if (security.tls() != null) {
                certificates.addAll(security.tls().watched(use(name)));
            }
        });
        return certificates;
    }

    private static String use(String listener) {
        return LISTENER + listener;
    }

    private ListenerSecurity listenerSecurity(KafkaConfig config, Listener listener) {
        ListenerPlugins plugins = new ListenerPlugins(config, listener.name(), host);
        try {
            plugins.loadBuilder();
            return listenerSecurity(config, listener, plugins);
        } catch (RuntimeException e) {
            plugins.close();
            throw e;
        }
    }

    private ListenerSecurity listenerSecurity(KafkaConfig config, Listener listener, ListenerPlugins plugins) {
        SecurityProtocol protocol = listener.securityProtocol();
        if (protocol == SecurityProtocol.PLAINTEXT && !plugins.hasBuilder()) {
            return ListenerSecurity.PLAINTEXT;
        }
        ListenerSettings settings = new ListenerSettings(config, listener.name());
        return new ListenerSecurity(
                protocol,
                protocol.usesTls() ? initialTls(config, listener) : null,
                protocol == SecurityProtocol.SSL
                        ? new CertificateNames(settings.get(SslConfigs.SSL_PRINCIPAL_MAPPING_RULES))
                        : UnaryOperator.identity(),
                protocol.usesSasl()
                        ? new SaslServerFactory(settings, new BrokerLogins(config, listener.name()), accounts)
                                .create(plugins)
                        : null,
                new LoginLimits(
                        settings.get(SaslConfigs.SASL_SERVER_MAX_RECEIVE_SIZE),
                        config.get(SecurityConfigs.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS)),
                plugins);
    }

    /**
     * Reads the certificates of a listener that opens. If other brokers would refuse the certificate of the listener between brokers,
     * this broker must not start: otherwise a rolling restart would give it to all brokers, and replication would stop. Like Apache
     * Kafka, it checks no other listener, because their clients may have other trust stores.
     */
    private static TlsContext initialTls(KafkaConfig config, Listener listener) {
        TlsConfig settings = serverTls(new ListenerSettings(config, listener.name()), listener.securityProtocol());
        if (listener.name().equals(config.listeners().interBrokerListenerName())) {
            TlsContext tls = TlsContext.forServer(settings);
            TrustCheck.throwIfNotTrusted(listener.name(), tls);
            return tls;
        }
        // Apache Kafka starts without a key store here, and only a client's context allows that. All handshakes of the
        // listener then fail, which ConfigAdvice warns of.
        return settings.keyStore().isPresent() ? TlsContext.forServer(settings) : TlsContext.forClient(settings);
    }

    /** Returns a listener's TLS settings. Clients of SASL_SSL need no certificate unless their own listener requires it. */
    private static TlsConfig serverTls(ListenerSettings settings, SecurityProtocol protocol) {
        TlsConfig tls = TlsConfig.of(settings.currentTls());
        return protocol == SecurityProtocol.SASL_SSL && !settings.isOwn(SslConfigs.SSL_CLIENT_AUTH)
                ? tls.withClientAuth(ClientAuth.NONE)
                : tls;
    }

    private Map<String, ClientSecurity> links(KafkaConfig config) {
        Map<String, ClientSecurity> links = new ConcurrentHashMap<>();
        for (String listener : Set.copyOf(config.listeners().betweenBrokers())) {
            links.put(listener, clientSecurity(config, listener));
        }
        return links;
    }

    private ClientSecurity clientSecurity(KafkaConfig config, String listener) {
        SecurityProtocol protocol = config.listeners().securityProtocol(listener);
        if (protocol == SecurityProtocol.PLAINTEXT) {
            return ClientSecurity.PLAINTEXT;
        }
        return new ClientSecurity(
                protocol,
                protocol.usesTls()
                        ? TlsContext.forClient(TlsConfig.of(new ListenerSettings(config, listener).currentTls()))
                        : null,
                protocol.usesSasl()
                        ? new BrokerLogins(config, listener)
                                .toOtherBrokers(
                                        config.get(SaslConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL),
                                        new ListenerPlugins(config, listener, host))
                        : null);
    }
}
