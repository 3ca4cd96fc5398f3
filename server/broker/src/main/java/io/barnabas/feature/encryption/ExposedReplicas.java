package io.barnabas.feature.encryption;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.EncryptionRules.Limits;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.metadata.MetadataCache;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the brokers that cannot encrypt in a cluster with encrypted topics. Nothing can keep them from joining. */
public final class ExposedReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(ExposedReplicas.class);

    /**
     * The most seconds between two checks. A broker may join while encryption is turned on, and then the check that it causes comes too
     * early.
     */
    private static final int MAX_QUIET_TICKS = 60;

    private final EncryptionRules rules;
    private final MetadataCache metadata;

    private volatile Limits limits = Limits.NONE;
    private volatile long count;
    private volatile boolean changed = true;
    private volatile boolean reading;
    private int quietTicks;

    public ExposedReplicas(EncryptionRules rules, MetadataCache metadata) {
        this.rules = rules;
        this.metadata = metadata;
    }

    /** Starts the checks. Call it once, when this broker is registered. It reads from the store at most once a second. */
    public void start(ConfigStore configs, ScheduledExecutorService scheduler, Metrics metrics) {
        metrics.gauge(MetricName.of("kafka.server", "Encryption", "ExposedReplicas"), () -> count);
        metadata.addListener((image, delta) -> onChange(delta.hasBrokerChanges()));
        configs.addListener((entity, overrides) -> onChange(false));
        scheduler.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
    }

    private void onChange(boolean ofBrokers) {
        if (ofBrokers || reading || !limits.brokers().isEmpty()) {
            changed = true;
        }
    }

    void tick() {
        if (reading || (!changed && ++quietTicks < MAX_QUIET_TICKS)) {
            return;
        }
        reading = true;
        changed = false;
        quietTicks = 0;
        MetadataImage image = metadata.image();
        Set<Integer> brokers = new HashSet<>(image.brokers().keySet());
        image.forEachTopic(topic -> topic.partitions().forEach(partition -> brokers.addAll(partition.replicas())));
        rules.limits(image.topicNames(), brokers).whenComplete((found, thrown) -> {
            if (thrown == null) {
                report(image, found);
            } else {
                LOG.warn(
                        "Could not check whether all brokers can encrypt. Retrying in a minute: {}", thrown.toString());
            }
            reading = false;
        });
    }

    private void report(MetadataImage image, Limits found) {
        Map<Integer, String> known = limits.brokers();
        limits = found;
        count = replicas(image, found).filter(found.brokers()::containsKey).count();
        found.brokers().forEach((id, reason) -> {
            if (!reason.equals(known.get(id))) {
                LOG.warn(
                        "Encryption is on, but {}. It has {} replicas of encrypted topics, and our brokers give it no"
                                + " further ones. Apache Kafka stores them readable, and Barnabas without a master key"
                                + " keeps them offline. Run it with Barnabas and a master key, or drain it. See"
                                + " docs/secure/encryption.md",
                        reason,
                        replicas(image, found).filter(id::equals).count());
            }
        });
    }

    /** The broker of each replica of the encrypted topics. */
    private static Stream<Integer> replicas(MetadataImage image, Limits limits) {
        return limits.topics().stream()
                .flatMap(topic -> requireNonNull(image.topic(topic)).partitions().stream())
                .flatMap(partition -> partition.replicas().stream());
    }
}
