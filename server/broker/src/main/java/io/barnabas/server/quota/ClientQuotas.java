package io.barnabas.server.quota;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.metrics.Meter;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The quotas of this broker's clients (KIP-13, KIP-55, KIP-124, KIP-599, KIP-612). Without limits at first. */
public final class ClientQuotas {
    private static final Logger LOG = LoggerFactory.getLogger(ClientQuotas.class);

    private final RateQuota produce;
    private final RateQuota fetch;
    private final RateQuota requestTime;
    private final Meter exemptTimeNs = new Meter("time", TimeUnit.NANOSECONDS);
    private final MutationQuota mutations;
    private final ConnectionRateQuota connections;
    private final QuotaCallback callback;
    private volatile boolean active;

    /**
     * @param windows the windows of all quotas but that on changes of topics
     * @param mutationWindows the windows of the quota on changes of topics
     */
    public ClientQuotas(QuotaWindows windows, QuotaWindows mutationWindows, Time time) {
        this(windows, mutationWindows, time, null);
    }

    /** @param callback gets the stored limits of users and client ids, and decides instead of them; null for none */
    public ClientQuotas(QuotaWindows windows, QuotaWindows mutationWindows, Time time, QuotaCallback callback) {
        this.callback = callback;
        LongSupplier clockMs = () -> TimeUnit.NANOSECONDS.toMillis(time.nanoseconds());
        this.produce = new RateQuota(windows, Delay.UNBOUNDED, clockMs);
        this.fetch = new RateQuota(windows, Delay.UNBOUNDED, clockMs);
        this.requestTime = new RateQuota(windows, windows.lengthMs(), clockMs);
        this.mutations = new MutationQuota(mutationWindows, clockMs);
        this.connections = new ConnectionRateQuota(windows, clockMs);
    }

    public boolean hasCallback() {
        return callback != null;
    }

    /** The quotas of a client. With a callback, call it on a plugin's thread. */
    public ClientAccounts accountsOf(KafkaPrincipal principal, String clientId) {
        if (callback != null) {
            return new ClientAccounts(
                    produce.ofCallback(callback.limitOf(QuotaKey.PRODUCER_BYTE_RATE, principal, clientId)),
                    fetch.ofCallback(callback.limitOf(QuotaKey.CONSUMER_BYTE_RATE, principal, clientId)),
                    requestTime.ofCallback(callback.limitOf(QuotaKey.REQUEST_PERCENTAGE, principal, clientId)),
                    mutations.ofCallback(callback.limitOf(QuotaKey.CONTROLLER_MUTATION_RATE, principal, clientId)));
        }
        String user = principal.name();
        return new ClientAccounts(
                produce.of(user, clientId),
                fetch.of(user, clientId),
                requestTime.of(user, clientId),
                mutations.of(user, clientId));
    }

    /** Whether a stored limit applies to any user or client id. */
    public boolean isActive() {
        return active;
    }

    /** The quota on bytes of Produce requests per second. */
    public RateQuota produce() {
        return produce;
    }

    /** The quota on bytes of records per second for consumers. */
    public RateQuota fetch() {
        return fetch;
    }

    /** The quota on time on this broker's threads, in percent of one thread. */
    public RateQuota requestTime() {
        return requestTime;
    }

    /** Time on threads for requests that do not count against {@link #requestTime}, nanoseconds. Not measured without limits on it. */
    public Meter exemptTimeNs() {
        return exemptTimeNs;
    }

    /** The quota on partitions created and deleted per second. */
    public MutationQuota mutations() {
        return mutations;
    }

    /** The quota on new connections per second and address. */
    public ConnectionRateQuota connections() {
        return connections;
    }

    /**
     * Sets the limits of an entity. Looks up host names, so it may block. One thread at a time.
     *
     * @param configs everything stored for the entity; a limit that is not in it is removed
     */
    public void update(ConfigEntity stored, Map<String, String> configs) {
        QuotaEntity entity = QuotaEntity.of(stored);
        if (entity == null) {
            return;
        }
        if (entity.has(QuotaEntity.IP)) {
            updateIp(entity, QuotaKey.CONNECTION_CREATION_RATE.valueOf(stored, configs));
            return;
        }
        if (callback != null) {
            for (QuotaKey key : QuotaKey.values()) {
                if (!key.isForIps()) {
                    callback.onStoredLimit(key, entity, key.valueOf(stored, configs));
                }
            }
            return;
        }
        produce.setLimit(entity, QuotaKey.PRODUCER_BYTE_RATE.valueOf(stored, configs));
        fetch.setLimit(entity, QuotaKey.CONSUMER_BYTE_RATE.valueOf(stored, configs));
        requestTime.setLimit(entity, QuotaKey.REQUEST_PERCENTAGE.valueOf(stored, configs));
        mutations.setLimit(entity, QuotaKey.CONTROLLER_MUTATION_RATE.valueOf(stored, configs));
        active = produce.isActive() || fetch.isActive() || requestTime.isActive() || mutations.isActive();
    }

    private void updateIp(QuotaEntity entity, Double perSecond) {
        assert ThreadRules.mayBlock();
        String host = entity.name(QuotaEntity.IP);
        try {
            connections.setLimit(
                    host == null ? null : InetAddress.getByName(host), perSecond == null ? null : perSecond.intValue());
        } catch (UnknownHostException e) {
            LOG.error("The connection quota of the host {} has no effect, because its address is unknown", host);
        }
    }
}
