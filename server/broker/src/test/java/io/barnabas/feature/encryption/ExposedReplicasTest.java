package io.barnabas.feature.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.EncryptionRules.Limits;
import io.barnabas.server.handler.FakeCluster;
import io.barnabas.server.metadata.MetadataCache;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.PatternLayout;
import org.apache.log4j.WriterAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExposedReplicasTest {
    private final MetadataCache metadata = new MetadataCache();
    private final Metrics metrics = new Metrics();
    private final StringWriter log = new StringWriter();
    private final WriterAppender appender = new WriterAppender(new PatternLayout("%p %m%n"), log);
    private Limits stored = Limits.NONE;
    private int reads;

    private final ExposedReplicas exposed = new ExposedReplicas(
            (EncryptionRules) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {EncryptionRules.class}, (proxy, method, args) -> {
                        reads++;
                        return CompletableFuture.completedFuture(stored);
                    }),
            metadata);

    @BeforeEach
    void start() {
        Logger.getLogger(ExposedReplicas.class).addAppender(appender);
        Logger.getLogger(ExposedReplicas.class).setLevel(Level.WARN);
        // The test makes the ticks itself.
        ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
        exposed.start(new FakeCluster(Runnable::run), scheduler, metrics);
        scheduler.shutdownNow();
    }

    @AfterEach
    void stop() {
        Logger.getLogger(ExposedReplicas.class).removeAppender(appender);
    }

    /** Returns the gauge after an UpdateMetadata with one partition. */
    private Object update(String topic, List<Integer> replicas, Integer... live) {
        var partition = new UpdateMetadataPartitionState().setReplicas(replicas).setIsr(replicas);
        metadata.update(new UpdateMetadataRequestData()
                .setLiveBrokers(Stream.of(live)
                        .map(id -> new UpdateMetadataBroker().setId(id))
                        .toList())
                .setTopicStates(List.of(
                        new UpdateMetadataTopicState().setTopicName(topic).setPartitionStates(List.of(partition)))));
        exposed.tick();
        return ((Gauge) metrics.get(MetricName.of("kafka.server", "Encryption", "ExposedReplicas"))).value();
    }

    @Test
    void shouldWarnOnceAndCountTheReplicasOnABrokerThatCannotEncrypt() {
        assertEquals(0L, update("secret", List.of(0, 1), 0));

        stored = new Limits(Set.of("secret"), Map.of(1, "broker 1 runs Apache Kafka"));

        assertEquals(1L, update("plain", List.of(0, 1), 0, 1));
        assertEquals(0L, update("secret", List.of(0), 0, 1));
        assertEquals(1, log.toString().lines().count(), log::toString);
        assertTrue(
                log.toString().startsWith("WARN Encryption is on, but broker 1 runs Apache Kafka. It has 1 replicas"),
                log::toString);
    }

    @Test
    void shouldReadOnceAMinuteWhileAllBrokersCanEncrypt() {
        update("secret", List.of(0), 0);
        for (int second = 0; second < 60; second++) {
            update("t" + second, List.of(0), 0);
        }
        assertEquals(2, reads);
    }
}
