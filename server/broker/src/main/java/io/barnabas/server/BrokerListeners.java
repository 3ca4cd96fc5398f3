package io.barnabas.server;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.feature.token.DelegationTokens;
import io.barnabas.server.config.BrokerReconfigurable;
import io.barnabas.server.config.DynamicBrokerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.network.SocketServer;
import io.barnabas.server.network.listener.SocketServerBindException;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.server.security.listener.CertificateWatch;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.server.security.listener.UserCredentials;
import io.barnabas.server.security.mechanism.ScramServer.Account;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners of a broker, which can change while it runs (KIP-226). Before a listener accepts clients, this has read what
 * their logins need.
 */
final class BrokerListeners implements BrokerReconfigurable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerListeners.class);
    private static final int CERTIFICATE_CHECK_S = 10;

    private final ClusterCoordination coordination;
    private final ScheduledExecutorService scheduler;
    private final Time time;
    private final long storeTimeoutMs;
    private final UserCredentials credentials;
    private final BrokerSecurity security;
    private final CertificateWatch certificates;
    private SocketServer socketServer;
    private DynamicBrokerConfig dynamicConfig;
    private CompletableFuture<?> lastChange = CompletableFuture.completedFuture(null);
    private boolean usesScram;
    private boolean usesTls;

    /**
     * Sets up the security of the configured listeners. Blocks until the credentials of users are read, if a listener needs them.
     *
     * @param tokens null if there are no delegation tokens
     * @param blocking reads the certificates of outgoing connections
     * @throws StartupException if a listener cannot be protected as its settings say
     */
    BrokerListeners(
            KafkaConfig config,
            ClusterCoordination coordination,
            Supplier<DelegationTokens> tokens,
            PluginHost plugins,
            ScheduledExecutorService scheduler,
            Executor blocking,
            Time time) {
        this.coordination = coordination;
        this.scheduler = scheduler;
        this.time = time;
        this.storeTimeoutMs = config.zooKeeper().connectionTimeoutMs();
        this.credentials = new UserCredentials(coordination.configStore());
        try {
            this.security = new BrokerSecurity(
                    config,
                    (mechanism, name, isToken) -> {
                        DelegationTokens present = isToken ? tokens.get() : null;
                        Account ofToken = present == null ? null : present.find(name, mechanism);
                        return isToken ? ofToken : credentials.find(name, mechanism);
                    },
                    plugins);
        } catch (ConfigException e) {
            throw new StartupException(e.getMessage(), e);
        }
        this.certificates = new CertificateWatch(config, security::certificates, blocking);
        prepare(security.listeners(config).values());
    }

    BrokerSecurity security() {
        return security;
    }

    CertificateWatch certificates() {
        return certificates;
    }

    /** Follows changed settings from now on. */
    void follow(DynamicBrokerConfig followed, SocketServer server) {
        dynamicConfig = followed;
        socketServer = server;
        dynamicConfig.addReconfigurable(BrokerReconfigurables.certificates(security, time));
        dynamicConfig.addReconfigurable(this);
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return Set.of("listeners", "advertised.listeners", "listener.security.protocol.map");
    }

    @Override
    public void reconfigure(KafkaConfig before, KafkaConfig after) {
        // A plugin can take long to start, and the scheduler must not wait for it. Changes stay in order.
        boolean waits = PluginAdapters.areAvailable();
        Executor loader =
                task -> DaemonThreads.named("listener-change").newThread(task).start();
        lastChange = lastChange
                .thenApplyAsync(done -> security.listeners(after), waits ? loader : Runnable::run)
                .thenAcceptAsync(protections -> apply(after, protections), waits ? scheduler : Runnable::run)
                .exceptionally(failure -> {
                    logFailure(failure.getCause());
                    return null;
                });
    }

    private void apply(KafkaConfig after, Map<String, ListenerSecurity> protections) {
        Collection<ListenerSecurity> previous = security.allListeners().values();
        try {
            prepare(protections.values());
            socketServer.updateListeners(Listeners.endpoints(after, protections));
            security.updateListeners(dynamicConfig.current().effective(), protections);
        } finally {
            security.closeUnused(previous);
            security.closeUnused(protections.values());
        }
        coordination.updateEndPoints(Listeners.advertised(after, socketServer::boundPort));
    }

    private static void logFailure(Throwable e) {
        if (e instanceof ConfigException || e instanceof StartupException || e instanceof SocketServerBindException) {
            LOG.error("Could not change the listeners. The previous ones stay in use: {}", e.getMessage());
        } else {
            LOG.error("Could not change the listeners", Failures.triage(e));
        }
    }

    private void prepare(Collection<ListenerSecurity> listeners) {
        if (!usesScram && listeners.stream().anyMatch(ListenerSecurity::usesScram)) {
            BrokerCoordination.awaitAll(
                    "the credentials of users", credentials.start(), storeTimeoutMs, coordination::connectionProblem);
            usesScram = true;
        }
        if (!usesTls
                && (certificates.hasOutgoing() || listeners.stream().anyMatch(listener -> listener.tls() != null))) {
            scheduler.scheduleWithFixedDelay(this::checkCertificates, 0, CERTIFICATE_CHECK_S, TimeUnit.SECONDS);
            usesTls = true;
        }
    }

    private void checkCertificates() {
        long nowMs = time.milliseconds();
        security.renewCertificates(nowMs);
        certificates.check(nowMs);
    }
}
