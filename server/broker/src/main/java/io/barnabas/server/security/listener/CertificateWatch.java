package io.barnabas.server.security.listener;

import io.barnabas.common.Failures;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.tls.ExpiryLog;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.zookeeper.ZooKeeperCertificates;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.MasterKeyConfigs;
import io.barnabas.server.config.keys.SchemaConfigs;
import io.barnabas.server.security.sasl.BrokerLogins;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All certificates whose expiry would break connections of this broker. Those of the listeners are in memory. Those of the outgoing
 * connections to ZooKeeper, Vault, an OAuth provider and the schema registry are read from files and servers from time to time.
 */
public final class CertificateWatch {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
    private static final long READ_INTERVAL_MS = TimeUnit.MINUTES.toMillis(10);
    /** The interval while a certificate is reported, so that the report ends soon after its renewal. */
    private static final long DUE_INTERVAL_MS = TimeUnit.MINUTES.toMillis(1);

    private final Supplier<List<WatchedCertificate>> listeners;
    private final List<Supplier<List<WatchedCertificate>>> readers;
    private final Executor blocking;
    private volatile List<WatchedCertificate> outgoing = List.of();
    /** When the outgoing certificates are read next. It is the largest number during a read, so that reads never queue up. */
    private volatile long nextReadMs;
    /** Created by the first check, because a broker without TLS never needs it. */
    private ExpiryLog log;

    /**
     * Creates a watch that has read nothing yet.
     *
     * @param listeners returns the certificates of the listeners
     * @param blocking may wait for files, DNS and ZooKeeper's servers
     */
    public CertificateWatch(KafkaConfig config, Supplier<List<WatchedCertificate>> listeners, Executor blocking) {
        this(listeners, readers(config), blocking);
    }

    CertificateWatch(
            Supplier<List<WatchedCertificate>> listeners,
            List<Supplier<List<WatchedCertificate>>> readers,
            Executor blocking) {
        this.listeners = listeners;
        this.readers = readers;
        this.blocking = blocking;
    }

    private static List<Supplier<List<WatchedCertificate>>> readers(KafkaConfig config) {
        List<Supplier<List<WatchedCertificate>>> readers = new ArrayList<>();
        if (config.zooKeeper().tls()) {
            readers.add(() -> ZooKeeperCertificates.read(config.zooKeeper()));
        }
        readers.addAll(ofHttpClient(config, MasterKeyConfigs.VAULT_PREFIX, "Vault"));
        readers.addAll(ofHttpClient(config, SchemaConfigs.PREFIX, "the schema registry"));
        config.listeners().listeners().stream()
                .filter(listener -> listener.securityProtocol().usesSasl())
                .flatMap(listener -> new BrokerLogins(config, listener.name()).tlsToIdentityProvider().stream())
                .filter(tls -> tls.keyStore().isPresent())
                .forEach(tls -> readers.add(
                        () -> TlsContext.forClient(tls).watched("the broker's connection to the OAuth provider")));
        return readers;
    }

    /** Returns the reader of an HTTP client's key store, if it has one. The client reads the same files for each new connection. */
    private static List<Supplier<List<WatchedCertificate>>> ofHttpClient(
            KafkaConfig config, String prefix, String server) {
        if (config.originals().keySet().stream().noneMatch(name -> name.startsWith(prefix + "ssl.keystore."))) {
            return List.of();
        }
        return List.of(() -> TlsContext.forClient(
                        TlsConfig.withPrefix(prefix, config.originals()).orElseThrow())
                .watched("the broker's connection to " + server));
    }

    /** Whether there is something to watch even if no listener has TLS. */
    public boolean hasOutgoing() {
        return !readers.isEmpty();
    }

    /** The certificates as they were last seen. It does not block, and any thread may call it. */
    public List<WatchedCertificate> all() {
        List<WatchedCertificate> all = new ArrayList<>(listeners.get());
        all.addAll(outgoing);
        return all;
    }

    /** Starts a read of the outgoing certificates if it is time, and logs the warnings. Call it every few seconds, on one thread. */
    public void check(long nowMs) {
        if (hasOutgoing() && nowMs >= nextReadMs) {
            nextReadMs = Long.MAX_VALUE;
            blocking.execute(Failures.guarded(() -> read(nowMs)));
        }
        if (log == null) {
            log = new ExpiryLog();
        }
        log.warn(all(), nowMs);
    }

    private void read(long nowMs) {
        try {
            outgoing = readers.stream().flatMap(reader -> read(reader).stream()).toList();
        } finally {
            nextReadMs = nowMs + intervalMs(nowMs);
        }
    }

    private static List<WatchedCertificate> read(Supplier<List<WatchedCertificate>> reader) {
        try {
            return reader.get();
        } catch (ConfigException | CoordinationException e) {
            LOG.warn("The expiry of certificates cannot be checked: {}", e.getMessage());
            return List.of();
        }
    }

    /**
     * Returns the time until the next read. It shrinks as a certificate gets near its due time. Otherwise a short-lived certificate would
     * be reported although it has been renewed since the last read.
     */
    private long intervalMs(long nowMs) {
        return outgoing.stream()
                .mapToLong(each -> each.dueMs() <= nowMs ? DUE_INTERVAL_MS : (each.dueMs() - nowMs) / 2)
                .reduce(READ_INTERVAL_MS, Math::min);
    }
}
