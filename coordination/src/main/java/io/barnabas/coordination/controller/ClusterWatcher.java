package io.barnabas.coordination.controller;

import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.controller.BrokerStarts;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Watch;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.metadata.TopicImage;
import io.barnabas.metadata.UncleanStart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows brokers, topics and topic deletions. A watch only reports that something has changed, so the node is read
 * again. The state with which the term begins was read without watches, so every node is read once more with one.
 */
final class ClusterWatcher {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.KafkaController");

    private static final long PROBE_INTERVAL_MS = 1_000;
    /** The topics that are read at the same time. The controller's writes wait behind them. */
    private static final int TOPICS_PER_STEP = 200;

    private final int brokerId;
    private final String listenerName;
    private final BrokerProbe probe;
    private final TermContext term;
    private final ClusterReader reader;
    private final DurabilityReader durability;
    private final MetadataStore store;
    /** The paths with a watch that has not fired. A second watch would double all later reads. */
    private final Set<String> watched = new HashSet<>();

    private List<BrokerRegistration> registered = List.of();
    /** The registered brokers that do not answer the controller's requests. */
    private final Map<Integer, BrokerRegistration> unreachable = new TreeMap<>();

    /** The unclean starts that have been submitted, and may not be deleted yet. */
    private List<UncleanStart> marks = List.of();

    private int brokerReads;
    private int lastBrokerRead;

    ClusterWatcher(
            ControllerConfig config,
            ControllerTerm.Dependencies dependencies,
            TermContext term,
            ClusterReader reader,
            DurabilityReader durability) {
        this.brokerId = config.brokerId();
        this.listenerName = config.interBrokerListenerName();
        this.probe = dependencies.probe();
        this.store = dependencies.store();
        this.term = term;
        this.reader = reader;
        this.durability = durability;
    }

    /**
     * The brokers with which the term begins. If this broker has just crashed, the others may have too, and their
     * registrations can outlast a power cut. They would fill the in-sync sets, and the replicas that have returned would
     * be no candidates any more. So a broker counts as {@link #onUnreachable unreachable} then until it answers. Thread-safe.
     */
    CompletableFuture<List<BrokerRegistration>> reachable(List<BrokerRegistration> brokers, BrokerStarts starts) {
        if (starts.unclean().stream().noneMatch(start -> start.brokerId() == brokerId)) {
            return CompletableFuture.completedFuture(brokers);
        }
        List<CompletableFuture<BrokerProbe.Finding>> findings = brokers.stream()
                .map(broker -> broker.endPoint(listenerName)
                        .filter(endPoint -> broker.id() != brokerId)
                        .map(probe::probe)
                        .orElse(CompletableFuture.completedFuture(BrokerProbe.Finding.RESPONDS)))
                .toList();
        return Futures.values(findings).thenApply(found -> {
            List<BrokerRegistration> live = new ArrayList<>();
            for (int i = 0; i < brokers.size(); i++) {
                BrokerRegistration broker = brokers.get(i);
                if (found.get(i) == BrokerProbe.Finding.RESPONDS) {
                    live.add(broker);
                } else {
                    LOG.warn(
                            "[Controller id={}] Broker {} is registered, but accepts no connection. It is treated as"
                                    + " offline until it does",
                            brokerId,
                            broker.id());
                    term.execute(() -> unreachable.put(broker.id(), broker));
                }
            }
            return live;
        });
    }

    /** Begins to follow the brokers, the names of the topics, and their deletions. */
    void start(List<BrokerRegistration> brokers) {
        registered =
                Stream.concat(brokers.stream(), unreachable.values().stream()).toList();
        List.copyOf(unreachable.values()).forEach(this::probe);
        onBrokersChanged();
        readTopicsAndDeletions();
    }

    /** Reads the topic names, and then the deletion marks. The order matters, because the mark of an unknown topic is removed. */
    void readTopicsAndDeletions() {
        readTopicNames(this::onDeletionsChanged);
    }

    /** Begins to follow the assignments of the topics with which the term began. That takes a request for each. */
    void watchAssignments(List<String> topics) {
        if (topics.isEmpty()) {
            return;
        }
        int step = Math.min(TOPICS_PER_STEP, topics.size());
        term.read(reader.readTopics(topics.subList(0, step), this::topicWatch), found -> {
            found.stream()
                    .filter(this::differs)
                    .forEach(topic -> term.submit(new ControllerEvent.PartitionModifications(topic)));
            watchAssignments(topics.subList(step, topics.size()));
        });
    }

    private boolean differs(TopicAssignment topic) {
        TopicImage known = term.kafka().context().image().topic(topic.topic());
        return known == null
                || known.partitionCount() != topic.partitions().size()
                || !known.topicId().equals(topic.topicId().orElse(Uuid.ZERO_UUID));
    }

    /** Returns a watch for the path, or null if it has one. */
    private @Nullable Watch watch(String path, Runnable onChange) {
        if (!watched.add(path)) {
            return null;
        }
        return changed -> term.execute(() -> {
            watched.remove(path);
            onChange.run();
        });
    }

    private Watch topicWatch(String name) {
        return path -> term.execute(() -> onTopicChanged(name));
    }

    private void onBrokersChanged() {
        term.read(store.children(BrokerIdZNode.PARENT, watch(BrokerIdZNode.PARENT, this::onBrokersChanged)), names -> {
            Set<Integer> ids = ClusterView.brokerIds(names);
            // A broker can change its listeners. These watches are set before the registrations are read.
            List<CompletableFuture<?>> watches = new ArrayList<>();
            for (int id : ids) {
                Watch watch = watch(BrokerIdZNode.path(id), this::onBrokersChanged);
                if (watch != null) {
                    watches.add(store.exists(BrokerIdZNode.path(id), watch));
                }
            }
            int read = ++brokerReads;
            term.read(
                    Futures.all(watches).thenCombine(ClusterView.brokers(store, ids), (nothing, found) -> found),
                    brokers -> onRegistrations(read, brokers));
        });
    }

    private void onRegistrations(int read, List<BrokerRegistration> brokers) {
        List<Integer> started = brokers.stream()
                .filter(broker -> registered.stream().noneMatch(known -> isSameRegistration(known, broker)))
                .map(BrokerRegistration::id)
                .toList();
        if (started.isEmpty()) {
            onBrokersRead(read, brokers, null);
        } else {
            term.read(durability.readStarts(started, brokers), starts -> onBrokersRead(read, brokers, starts));
        }
    }

    private void onBrokersRead(int read, List<BrokerRegistration> brokers, @Nullable BrokerStarts starts) {
        // Reads can end in another order.
        if (read < lastBrokerRead) {
            return;
        }
        lastBrokerRead = read;
        if (starts != null) {
            List<UncleanStart> fresh = starts.unclean().stream()
                    .filter(mark -> !marks.contains(mark))
                    .toList();
            marks = starts.unclean();
            term.submit(new ControllerEvent.StartsPublished(
                    new BrokerStarts(starts.minIsrDefaults(), starts.foreign(), fresh)));
        }
        if (!brokers.equals(registered)) {
            registered = brokers;
            submitBrokers();
        }
    }

    private void submitBrokers() {
        unreachable.values().removeIf(lost -> registered.stream()
                .noneMatch(broker -> isSameRegistration(broker, lost)));
        term.submit(new ControllerEvent.BrokerChange(registered.stream()
                .filter(broker -> !unreachable.containsKey(broker.id()))
                .toList()));
    }

    private static boolean isSameRegistration(BrokerRegistration one, BrokerRegistration other) {
        return one.id() == other.id() && one.epoch() == other.epoch();
    }

    /**
     * Treats a registered broker that does not respond as offline, so that it does not lead partitions without knowing it. When it responds
     * again it gets the full state, like a broker that has just started.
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
                    if (thrown != null || finding != BrokerProbe.Finding.RESPONDS) {
                        term.executeLater(() -> probe(broker), PROBE_INTERVAL_MS);
                    } else if (unreachable.remove(broker.id(), broker)) {
                        LOG.info("[Controller id={}] Broker {} responds again", brokerId, broker.id());
                        submitBrokers();
                    }
                })));
    }

    private void readTopicNames(Runnable then) {
        Watch watch = watch(TopicZNode.PARENT, () -> readTopicNames(() -> {}));
        term.read(store.children(TopicZNode.PARENT, watch), names -> {
            List<String> unknown = names.stream()
                    .filter(name -> !term.kafka().context().hasTopic(name))
                    .sorted()
                    .toList();
            term.read(reader.readTopics(unknown, this::topicWatch), topics -> {
                term.submit(new ControllerEvent.TopicChange(new HashSet<>(names), topics));
                then.run();
            });
        });
    }

    private void onTopicChanged(String name) {
        if (!term.kafka().context().hasTopic(name)) {
            // It could not be read before.
            readTopicNames(() -> {});
            return;
        }
        term.read(
                reader.readTopics(List.of(name), this::topicWatch),
                topics -> topics.forEach(topic -> term.submit(new ControllerEvent.PartitionModifications(topic))));
    }

    private void onDeletionsChanged() {
        term.read(
                store.children(DeleteTopicsZNode.PARENT, watch(DeleteTopicsZNode.PARENT, this::onDeletionsChanged)),
                marked -> {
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
