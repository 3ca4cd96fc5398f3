package io.barnabas.coordination.controller;

import io.barnabas.controller.ClusterState;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.metadata.BrokerRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows brokers, topics and topic deletions. A watch only reports that something has changed, so the node is read
 * again. Changes during the initial read are applied after it.
 */
final class ClusterNews {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.KafkaController");

    private static final long PROBE_INTERVAL_MS = 1_000;

    private final int brokerId;
    private final String listenerName;
    private final BrokerProbe probe;
    private final TermContext term;
    private final ClusterReader reader;
    private final List<Runnable> early = new ArrayList<>();
    private List<BrokerRegistration> registered = List.of();
    /** The registered brokers that do not answer the controller's requests. */
    private final Map<Integer, BrokerRegistration> unreachable = new TreeMap<>();

    private boolean loaded;

    ClusterNews(
            ControllerConfig config,
            ControllerTerm.Outside outside,
            TermContext term,
            ClusterReader.TopicIdentifier identifier) {
        this.brokerId = config.brokerId();
        this.listenerName = config.interBrokerListenerName();
        this.probe = outside.probe();
        this.term = term;
        this.reader = new ClusterReader(
                outside.store(),
                new ClusterReader.Watches(
                        () -> onceLoaded(this::onBrokersChanged),
                        () -> onceLoaded(this::onTopicsChanged),
                        topic -> onceLoaded(() -> onTopicChanged(topic)),
                        () -> onceLoaded(this::onDeletionsChanged)),
                identifier);
    }

    CompletableFuture<ClusterState> readAll(int controllerEpoch) {
        return reader.readAll(controllerEpoch);
    }

    /** Everything has been read. Called on the controller's thread. */
    void loaded(List<BrokerRegistration> brokers) {
        loaded = true;
        registered = brokers;
        List<Runnable> missed = new ArrayList<>(early);
        early.clear();
        missed.forEach(Runnable::run);
    }

    private void onceLoaded(Runnable work) {
        term.execute(() -> {
            if (loaded) {
                work.run();
            } else {
                early.add(work);
            }
        });
    }

    private void onBrokersChanged() {
        term.read(reader.readBrokers(), brokers -> {
            registered = brokers;
            submitBrokers();
        });
    }

    private void submitBrokers() {
        unreachable.values().removeIf(lost -> registered.stream().noneMatch(broker -> isSameLife(broker, lost)));
        term.submit(new ControllerEvent.BrokerChange(registered.stream()
                .filter(broker -> !unreachable.containsKey(broker.id()))
                .toList()));
    }

    private static boolean isSameLife(BrokerRegistration one, BrokerRegistration other) {
        return one.id() == other.id() && one.epoch() == other.epoch();
    }

    /**
     * The broker is registered but does not answer requests. It is treated as offline until it answers, so that it does
     * not lead partitions without knowing it. Then it gets the full state, like a broker that has just started.
     */
    void onUnreachable(BrokerRegistration broker) {
        unreachable.put(broker.id(), broker);
        submitBrokers();
        probe(broker);
    }

    private void probe(BrokerRegistration broker) {
        if (unreachable.get(broker.id()) != broker) {
            return;
        }
        broker.endPoint(listenerName).ifPresent(endPoint -> probe.probe(endPoint)
                .whenComplete((finding, thrown) -> term.execute(() -> {
                    if (thrown != null || finding != BrokerProbe.Finding.ANSWERS) {
                        term.executeLater(() -> probe(broker), PROBE_INTERVAL_MS);
                    } else if (unreachable.remove(broker.id(), broker)) {
                        LOG.info("[Controller id={}] Broker {} responds again", brokerId, broker.id());
                        submitBrokers();
                    }
                })));
    }

    private void onTopicsChanged() {
        term.read(reader.readTopicNames(), names -> {
            Set<String> known = term.kafka().context().topics().keySet();
            List<String> unknown = names.stream()
                    .filter(name -> !known.contains(name))
                    .sorted()
                    .toList();
            term.read(
                    reader.readTopics(unknown), topics -> term.submit(new ControllerEvent.TopicChange(names, topics)));
        });
    }

    private void onTopicChanged(String name) {
        if (!term.kafka().context().topics().containsKey(name)) {
            // It could not be read before.
            onTopicsChanged();
            return;
        }
        term.read(
                reader.readTopics(List.of(name)),
                topics -> topics.forEach(topic -> term.submit(new ControllerEvent.PartitionModifications(topic))));
    }

    private void onDeletionsChanged() {
        term.read(reader.readDeletions(), marked -> {
            Set<String> fresh = new TreeSet<>(marked);
            fresh.removeAll(term.kafka().context().topicsToDelete());
            if (!fresh.isEmpty()) {
                LOG.info(
                        "[Topic Deletion Manager {}] Handling deletion for topics {}",
                        brokerId,
                        String.join(",", fresh));
                term.submit(new ControllerEvent.TopicDeletion(fresh));
            }
        });
    }
}
