package io.barnabas.registry.api;

import io.barnabas.common.concurrent.GuardedScheduler;
import io.barnabas.common.security.tls.ExpiryLog;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.common.security.tls.TlsRenewal;
import io.barnabas.registry.config.RegistryConfig;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The certificates of the registry. A thread takes renewed ones by the same rules as a broker, and warns before they expire. */
final class RegistryTls implements AutoCloseable {
    private static final String USE = "the schema registry";
    private static final int CHECK_S = 10;

    private final RegistryConfig config;
    private final TlsRenewal renewal = new TlsRenewal(USE, TlsContext::forServer);
    private final ExpiryLog log = new ExpiryLog();
    private final ScheduledExecutorService thread = new GuardedScheduler("registry-certificates", 1);
    private volatile TlsContext context;

    /**
     * Reads the certificates.
     *
     * @throws io.barnabas.common.config.ConfigException if they cannot be used
     */
    RegistryTls(RegistryConfig config) {
        this.config = config;
        this.context = TlsContext.forServer(config.tls());
    }

    /** The context for a new connection. */
    TlsContext context() {
        return context;
    }

    void start() {
        thread.scheduleWithFixedDelay(() -> check(System.currentTimeMillis()), 0, CHECK_S, TimeUnit.SECONDS);
    }

    void check(long nowMs) {
        if (config.reloadsCertificates()) {
            context = renewal.renew(context, config::tls, any -> {}, nowMs);
        }
        log.warn(context.watched(USE), nowMs);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
