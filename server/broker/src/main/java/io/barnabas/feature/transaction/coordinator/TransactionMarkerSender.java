package io.barnabas.feature.transaction.coordinator;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.message.WriteTxnMarkersResponseData;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.feature.transaction.coordinator.MarkerRequests.Lane;
import io.barnabas.feature.transaction.rules.TransactionMarker;
import io.barnabas.feature.transaction.rules.TransactionMarkers;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.BatchingSender;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.metadata.MetadataCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the markers of ended transactions to the leaders of their partitions, including this broker. It retries until the marker
 * is written, the partition is deleted, or the coordinator's term ends. Each transactional id ends one transaction at a time,
 * which limits the number of waiting markers.
 *
 * <p>One executor routes the markers and reads the responses. Each broker has one request in flight. Nothing blocks.
 */
public final class TransactionMarkerSender {
    private static final Logger LOG =
            LoggerFactory.getLogger("kafka.coordinator.transaction.TransactionMarkerChannelManager");

    private static final long RETRY_BACKOFF_MS = 100;
    private static final short FIRST_WITH_TRANSACTION_VERSION = 2;

    /**
     * The settings of the sender.
     *
     * @param brokerId this broker's
     * @param version the version of WriteTxnMarkers, which follows from inter.broker.protocol.version
     * @param requestTimeoutMs request.timeout.ms: after which an answer counts as lost
     */
    public record Settings(int brokerId, short version, int requestTimeoutMs) {}

    private final Settings settings;
    private final String prefix;
    private final BrokerClient client;
    private final BatchingSender<Lane, OutgoingMarker> sender;
    private final MetadataCache metadataCache;
    private final ScheduledExecutorService executor;

    /** Markers without a reachable leader. They are tried again after a backoff, or when the cluster has changed. */
    private volatile List<OutgoingMarker> waiting = new ArrayList<>();

    private boolean wakeScheduled;
    private boolean closed;

    /**
     * Creates the sender, which follows the changes of the metadata.
     *
     * @param endPoints the address of a broker's inter-broker listener, null if the broker is not known to be alive
     * @param executor runs one task at a time
     */
    public TransactionMarkerSender(
            Settings settings,
            BrokerLinks links,
            IntFunction<EndPoint> endPoints,
            MetadataCache metadataCache,
            ScheduledExecutorService executor) {
        this.settings = settings;
        this.prefix = "[Transaction Marker Channel Manager " + settings.brokerId() + "]: ";
        this.client = new BrokerClient(
                links, endPoints, "broker-" + settings.brokerId() + "-txn-marker-sender", settings.requestTimeoutMs());
        this.sender = new BatchingSender<>(
                client, new BatchingSender.Settings(1, Integer.MAX_VALUE, Map.of(), false), new Batcher());
        this.metadataCache = metadataCache;
        this.executor = executor;
        metadataCache.addListener((image, delta) -> execute(this::onMetadataChange));
    }

    /**
     * Returns the marker sender for one term of a shard.
     *
     * @param written receives partitions that have their marker or no longer need one; on the executor
     * @param outdated receives a marker whose epoch is too old for a partition, before {@code written} receives that partition
     */
    public TransactionMarkers open(
            BiConsumer<TransactionMarker, List<TopicPartition>> written, Consumer<TransactionMarker> outdated) {
        return new MarkerTerm(this, written, outdated);
    }

    /** Publishes how many markers wait for a leader. */
    public void register(Metrics metrics) {
        metrics.gauge(
                MetricName.of(
                        "kafka.coordinator.transaction",
                        "TransactionMarkerChannelManager",
                        "UnknownDestinationQueueSize"),
                () -> waiting.size());
    }

    /** Stops sending markers. Those under way may still be written. */
    public void close() {
        execute(() -> {
            closed = true;
            waiting.clear();
            client.close();
        });
    }

    void send(OutgoingMarker marker) {
        execute(() -> route(marker));
    }

    private void execute(Runnable task) {
        Loop.tryExecute(executor, task);
    }

    /** Groups the marker's partitions by leader and queues them for those brokers. */
    private void route(OutgoingMarker marker) {
        assert ThreadRules.isOn(executor);
        if (closed || marker.term().isOver()) {
            return;
        }
        MetadataImage image = metadataCache.image();
        boolean informed = image.topic(InternalTopics.TRANSACTION_STATE) != null;
        Map<Integer, List<TopicPartition>> byLeader = new TreeMap<>();
        List<TopicPartition> leaderless = new ArrayList<>();
        List<TopicPartition> deleted = new ArrayList<>();
        for (TopicPartition partition : marker.partitions()) {
            PartitionImage state = image.partition(partition.topic(), partition.partition());
            if (state == null) {
                // No partition is known before the first UpdateMetadata. That does not mean it was deleted.
                (informed ? deleted : leaderless).add(partition);
            } else if (!client.isAlive(state.leader())) {
                leaderless.add(partition);
            } else {
                byLeader.computeIfAbsent(state.leader(), id -> new ArrayList<>())
                        .add(partition);
            }
        }
        byLeader.forEach((leader, partitions) -> {
            if (!sender.add(leader, new Lane(marker.term(), marker.marker()), marker.to(partitions))) {
                leaderless.addAll(partitions);
            }
        });
        if (!leaderless.isEmpty()) {
            waitFor(marker.to(leaderless));
        }
        if (!deleted.isEmpty()) {
            LOG.info(
                    "{}Couldn't find leader endpoint for partitions {}. They count as deleted and get no transaction"
                            + " marker for {}",
                    prefix,
                    deleted,
                    marker.marker().transactionalId());
            marker.term().onWritten(marker.marker(), deleted);
        }
    }

    private void waitFor(OutgoingMarker marker) {
        assert ThreadRules.isOn(executor);
        waiting.add(marker);
        if (wakeScheduled) {
            return;
        }
        wakeScheduled = true;
        Loop.trySchedule(
                executor,
                () -> {
                    wakeScheduled = false;
                    wake();
                },
                RETRY_BACKOFF_MS);
    }

    private void wake() {
        List<OutgoingMarker> again = waiting;
        waiting = new ArrayList<>();
        again.forEach(this::route);
    }

    /** Finds another leader for the markers of a stopped broker. */
    private void onMetadataChange() {
        assert ThreadRules.isOn(executor);
        if (closed) {
            return;
        }
        client.closeOutdated();
        if (!waiting.isEmpty()) {
            wake();
        }
    }

    /** Hands the results of the links over to the executor. */
    private final class Batcher implements BatchingSender.Batcher<Lane, OutgoingMarker> {
        @Override
        public List<OutgoingMarker> take(Map<Lane, Queue<OutgoingMarker>> lanes) {
            return MarkerRequests.take(lanes);
        }

        @Override
        public ApiMessage request(List<OutgoingMarker> batch) {
            return MarkerRequests.request(batch);
        }

        @Override
        public short version(List<OutgoingMarker> batch) {
            boolean raisesEpochs = batch.stream().anyMatch(each -> each.marker().version() == TransactionVersion.V2);
            return raisesEpochs ? FIRST_WITH_TRANSACTION_VERSION : settings.version();
        }

        /** One of Apache's brokers may lead a partition again before the last transaction of version 2 has ended. */
        @Override
        public short fallbackVersion(List<OutgoingMarker> batch) {
            return settings.version();
        }

        @Override
        public void onResponse(int broker, List<OutgoingMarker> batch, ApiMessage response) {
            Map<Long, Map<TopicPartition, Errors>> answers =
                    MarkerRequests.errorsOf((WriteTxnMarkersResponseData) response);
            forEach(
                    batch,
                    each -> handleResponse(
                            each, answers.getOrDefault(each.marker().producer().producerId(), Map.of())));
        }

        @Override
        public void onFailure(int broker, List<OutgoingMarker> markers, Errors error, String reason) {
            if (error == Errors.NETWORK_EXCEPTION) {
                LOG.debug("{}Broker {} did not answer; its markers are sent again", prefix, broker);
                forEach(markers, TransactionMarkerSender.this::waitFor);
            } else {
                forEach(markers, TransactionMarkerSender.this::route);
            }
        }

        private void forEach(List<OutgoingMarker> markers, Consumer<OutgoingMarker> action) {
            execute(() -> {
                if (!closed) {
                    markers.forEach(action);
                }
            });
        }
    }

    private void handleResponse(OutgoingMarker sent, Map<TopicPartition, Errors> errors) {
        if (sent.term().isOver()) {
            LOG.info(
                    "{}I am no longer the coordinator for {}; cancel sending transaction markers {} to the brokers",
                    prefix,
                    sent.marker().transactionalId(),
                    sent.marker());
            return;
        }
        List<TopicPartition> done = new ArrayList<>();
        List<TopicPartition> again = new ArrayList<>();
        boolean givenUp = false;
        for (TopicPartition partition : sent.partitions()) {
            Errors error = errors.getOrDefault(partition, Errors.UNKNOWN_SERVER_ERROR);
            switch (MarkerErrors.of(error)) {
                case DONE -> done.add(partition);
                case OUTDATED -> {
                    sent.term().onOutdated(sent.marker());
                    done.add(partition);
                }
                case RETRY -> {
                    logRetry(sent, partition, error);
                    again.add(partition);
                }
                case GIVE_UP -> {
                    logGivenUp(sent, partition, error);
                    givenUp = true;
                }
            }
        }
        if (!done.isEmpty()) {
            sent.term().onWritten(sent.marker(), done);
        }
        if (!again.isEmpty() && !givenUp) {
            waitFor(sent.refused(again));
        }
    }

    /** Logs repeated failures at DEBUG, because the cause may last. */
    private void logRetry(OutgoingMarker sent, TopicPartition partition, Errors error) {
        String text = prefix + "Sending " + sent.marker().transactionalId() + "'s transaction marker for partition "
                + partition + " has failed with error " + error + ", retrying with current coordinator epoch "
                + sent.marker().coordinatorEpoch();
        if (sent.refused()) {
            LOG.debug("{}", text);
        } else {
            LOG.info("{}", text);
        }
    }

    private void logGivenUp(OutgoingMarker sent, TopicPartition partition, Errors error) {
        LOG.info(
                "{}Sending {}'s transaction marker for partition {} has permanently failed with error {}. Coordinator"
                        + " epoch {} gives up on {}",
                prefix,
                sent.marker().transactionalId(),
                partition,
                error,
                sent.marker().coordinatorEpoch(),
                sent.marker());
    }
}
