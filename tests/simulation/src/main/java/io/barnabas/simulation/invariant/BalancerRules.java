package io.barnabas.simulation.invariant;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimOperator;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Checks the balancer from outside. It finds the author of each change in ZooKeeper among the open requests.
 *
 * <p>Kafka's protocol has no compare-and-set. So the balancer need not know what has changed during the round trip to ZooKeeper that
 * ends right before its request. It must know everything that is older.
 */
public final class BalancerRules extends Invariant {
    private final EventQueue queue;
    private final List<Request> open = new ArrayList<>();
    private final Map<TopicPartition, Change> lastChanges = new HashMap<>();
    private final Map<String, Long> writtenNs = new HashMap<>();
    private final Map<Integer, Long> drainedNs = new TreeMap<>();
    private final Map<Setting, List<String>> throttles = new LinkedHashMap<>();
    private final Map<Setting, Set<String>> operatorsValues = new HashMap<>();
    private final List<Setting> deletions = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    /** Each topic with each replication factor that was ever ordered for it. A request may arrive after its order has ended. */
    private final Set<Map.Entry<String, Integer>> orderedFactors = new HashSet<>();

    private long haltedNs = Long.MAX_VALUE;
    private BalancerState stored = BalancerState.INITIAL;
    private BiConsumer<Integer, TopicPartition> listener = (broker, partition) -> {};

    private enum Author {
        OPERATOR,
        BALANCER,
        UNKNOWN
    }

    private record Setting(String entity, String name) {}

    /**
     * @param target null to cancel
     * @param knownNs the balancer must know all changes before this time
     */
    private record Request(TopicPartition partition, List<Integer> target, Author author, long knownNs) {}

    private record Change(Author author, long atNs, long knownNs) {
        static final Change NONE = new Change(Author.UNKNOWN, 0, 0);
    }

    BalancerRules(Histories histories, EventQueue queue) {
        super(histories);
        this.queue = queue;
    }

    /** The listener gets the balancer's broker and a partition that it is about to move. */
    public void setListener(BiConsumer<Integer, TopicPartition> newListener) {
        listener = newListener;
    }

    /** How often each case has occurred. */
    public Map<String, Integer> counts() {
        return counts;
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    /** See {@link SimNetwork.CallObserver}. */
    public Runnable onCall(SimProcess client, ApiMessage message) {
        List<Request> requests = new ArrayList<>();
        if (message instanceof AlterPartitionReassignmentsRequestData request) {
            boolean isBroker = client.node() < histories.brokers().size();
            long knownNs =
                    isBroker ? histories.brokers().get(client.node()).session().roundTripStartNs() : 0;
            request.topics().forEach(topic -> topic.partitions().forEach(each -> {
                TopicPartition partition = new TopicPartition(topic.name(), each.partitionIndex());
                queue.note(client + " asks to reassign " + partition + " to " + each.replicas());
                requests.add(
                        new Request(partition, each.replicas(), isBroker ? Author.BALANCER : Author.OPERATOR, knownNs));
            }));
            open.addAll(requests);
        } else if (message instanceof IncrementalAlterConfigsRequestData request) {
            request.resources().forEach(resource -> resource.configs().forEach(config -> {
                Setting setting = new Setting(
                        resource.resourceName().isEmpty() ? ConfigEntity.DEFAULT : resource.resourceName(),
                        config.name());
                if (config.value() == null) {
                    deletions.add(setting);
                } else {
                    operatorsValues
                            .computeIfAbsent(setting, s -> new HashSet<>())
                            .addAll(entries(config.value()));
                }
            }));
        }
        return () -> requests.forEach(open::remove);
    }

    private static List<String> entries(String list) {
        return list == null || list.isBlank()
                ? List.of()
                : Arrays.asList(list.trim().split("\\s*,\\s*"));
    }

    @Override
    void onWrites(List<Write> writes) {
        for (Write write : writes) {
            String[] path = write.path().split("/", -1);
            Node node = histories.store().peek(write.path());
            if (write instanceof Write.Check || path.length != 4) {
                continue;
            }
            if (node == null) {
                // A deleted topic takes its settings with it.
                throttles.keySet().removeIf(setting -> write.path().equals("/config/topics/" + setting.entity));
            } else if (write.path().equals(TopicZNode.path(path[3]))
                    && histories.topics().containsKey(path[3])) {
                TopicAssignment before = histories.topics().get(path[3]);
                TopicZNode.decode(path[3], node.data())
                        .partitions()
                        .forEach((index, now) -> onAssignment(
                                new TopicPartition(path[3], index),
                                before.partitions().get(index),
                                now));
            } else if (write.path().matches("/config/(topics|brokers)/.*")) {
                onSettings(path[3], ConfigZNode.decode(new ConfigEntity(path[2] + "/" + path[3]), node.data()));
            } else if (write.path().equals(BalancerZNode.STATE)) {
                onState(BalancerZNode.decode(node.data()));
            } else if (write.path().equals(BalancerZNode.LEADER) && write instanceof Write.Create && isMoving()) {
                count("successions during a move");
            }
        }
        writes.stream()
                .filter(write -> !(write instanceof Write.Check))
                .forEach(write -> writtenNs.put(write.path(), queue.nowNs()));
    }

    private void onState(BalancerState state) {
        if (!state.equals(stored)) {
            queue.note("the balancer stores " + state.orders() + " and " + state.moves());
        }
        boolean halted = state.orders().paused() || state.orders().mode() == BalancerState.Mode.OFF;
        haltedNs = halted ? Math.min(haltedNs, queue.nowNs()) : Long.MAX_VALUE;
        state.orders().factors().forEach((topic, factor) -> orderedFactors.add(Map.entry(topic, factor.replicas())));
        drainedNs.keySet().retainAll(state.orders().drained());
        state.orders().drained().forEach(broker -> drainedNs.putIfAbsent(broker, queue.nowNs()));
        for (Move move : state.moves()) {
            if (!stored.moves().contains(move)) {
                Node leader = histories.store().peek(BalancerZNode.LEADER);
                listener.accept(BalancerZNode.decodeLeader(leader.data()), move.partition());
                move.betweenDirs().forEach(broker -> count("moves between directories"));
            }
        }
        stored = state;
    }

    private boolean isMoving() {
        return histories.topics().values().stream().anyMatch(topic -> topic.partitions().entrySet().stream()
                .anyMatch(entry -> entry.getValue().isBeingReassigned()
                        && last(new TopicPartition(topic.topic(), entry.getKey())).author == Author.BALANCER));
    }

    private Change last(TopicPartition partition) {
        return lastChanges.getOrDefault(partition, Change.NONE);
    }

    /** Records a change, and closes the requests that have asked for it. */
    private Change change(TopicPartition partition, List<Integer> target, boolean cancels) {
        List<Request> causes = open.stream()
                .filter(each -> each.partition.equals(partition)
                        && (each.target == null ? cancels : each.target.equals(target)))
                .toList();
        open.removeAll(causes);
        Set<Author> authors = causes.stream().map(Request::author).collect(Collectors.toSet());
        if (!causes.isEmpty()
                && stored.moves().stream()
                        .anyMatch(move ->
                                move.partition().equals(partition) && move.to().equals(target))) {
            // A successor cannot tell a stored move from the same one of the operator.
            authors.add(Author.BALANCER);
        }
        Change change = new Change(
                authors.size() == 1 ? authors.iterator().next() : Author.UNKNOWN,
                queue.nowNs(),
                causes.stream().mapToLong(Request::knownNs).min().orElse(0));
        lastChanges.put(partition, change);
        return change;
    }

    private void onAssignment(TopicPartition partition, ReplicaAssignment before, ReplicaAssignment now) {
        Change last = last(partition);
        List<Integer> target = now.targetReplicas();
        if (target.equals(before.targetReplicas())) {
            if (before.isBeingReassigned() && !now.isBeingReassigned() && last.author == Author.BALANCER) {
                count("completed moves");
            }
            return;
        }
        boolean cancels = before.isBeingReassigned() && target.equals(before.originReplicas());
        Change change = change(partition, target, cancels);
        queue.note(partition + " goes from " + before + " to " + now + ", asked for by " + change.author);
        if (change.author != Author.BALANCER) {
            if (before.isBeingReassigned() && last.author == Author.BALANCER) {
                count("moves that the operator has overruled");
            }
        } else if (last.atNs >= change.knownNs) {
            count("races");
        } else if (before.isBeingReassigned() && last.author == Author.OPERATOR) {
            violated("the balancer has changed the operator's reassignment of " + partition + " to " + target);
        } else if (cancels) {
            count("cancelled moves");
        } else {
            // A running move that gives up a drained broker ends, and starts no copy.
            boolean ends = before.isBeingReassigned() && before.replicas().containsAll(target);
            checkMove(partition, before.originReplicas(), target, change.knownNs, ends);
        }
    }

    private void checkMove(TopicPartition partition, List<Integer> from, List<Integer> to, long knownNs, boolean ends) {
        String move = "the balancer moves " + partition + " from " + from + " to " + to;
        if (haltedNs < knownNs && !ends) {
            violated(move + ", although it is paused or off");
        }
        // A drained broker that is down has no known rack, and its replicas must be replaced all the same.
        List<Integer> known = from.stream()
                .filter(id -> !drainedNs.containsKey(id) || existedBefore(BrokerIdZNode.path(id), knownNs))
                .toList();
        if (to.size() != from.size() && orderedFactors.contains(Map.entry(partition.topic(), to.size()))) {
            count(to.size() < from.size() ? "lowered replication factors" : "raised replication factors");
            if (!from.containsAll(to) && !to.containsAll(from)) {
                violated(move + ", which is more than a change of the replication factor");
            }
        } else if (to.size() != from.size() || racks(to) < racks(known)) {
            violated(move + ", which has another number of replicas, or fewer racks");
        }
        for (int id : to) {
            if (!from.contains(id) && drainedNs.getOrDefault(id, knownNs) < knownNs) {
                violated(move + ", but broker " + id + " is drained");
            }
        }
        for (int id : from) {
            // A replica on a drained broker may never catch up, because its disk may have failed.
            if (!drainedNs.containsKey(id)
                    && existedBefore(TopicPartitionZNode.statePath(partition), knownNs)
                    && existedBefore(BrokerIdZNode.path(id), knownNs)
                    && !histories.of(partition).state.leaderAndIsr().isr().contains(id)) {
                violated(move + ", but the live broker " + id + " is not in sync");
            }
        }
        if (from.stream().anyMatch(id -> !to.contains(id) && drainedNs.containsKey(id))) {
            count("moves from drained brokers");
        }
    }

    /** Whether the znode exists, and has not changed since that time. */
    private boolean existedBefore(String path, long ns) {
        return histories.store().peek(path) != null && writtenNs.getOrDefault(path, 0L) < ns;
    }

    private long racks(List<Integer> replicas) {
        return replicas.stream()
                .map(id -> histories.brokers().get(id).rack())
                .distinct()
                .count();
    }

    /** The balancer writes settings with ZooKeeper's compare-and-set, so no race is tolerated. A rate is a list of one entry here. */
    private void onSettings(String entity, Map<String, String> settings) {
        for (String name : SimOperator.THROTTLES) {
            Setting setting = new Setting(entity, name);
            List<String> now = entries(settings.get(name));
            List<String> before = Objects.requireNonNullElse(throttles.put(setting, now), List.of());
            boolean byOperator = now.isEmpty()
                    ? !before.isEmpty() && deletions.remove(setting)
                    : !name.endsWith(".replicas") && isOperators(setting, now.get(0));
            for (String entry : before) {
                if (!byOperator && isOperators(setting, entry) && !now.contains(entry)) {
                    violated("the operator's " + entry + " has gone from " + setting + ", which is now " + now);
                }
            }
            if (!now.isEmpty()
                    && !byOperator
                    && !throttles
                            .getOrDefault(new Setting(ConfigEntity.DEFAULT, name), List.of())
                            .isEmpty()) {
                violated("the balancer's " + setting + " hides the operator's default");
            }
        }
    }

    private boolean isOperators(Setting setting, String entry) {
        return operatorsValues.getOrDefault(setting, Set.of()).contains(entry);
    }

    /** Describes the balancer's throttles that are still set. */
    public List<String> leftThrottles() {
        List<String> left = new ArrayList<>();
        throttles.forEach((setting, entries) -> entries.stream()
                .filter(entry -> !isOperators(setting, entry))
                .forEach(entry -> left.add(setting + " still has " + entry)));
        return left;
    }

    /** Describes the replicas on drained brokers that another broker could take without a loss of racks. */
    public List<String> leftReplicas() {
        List<String> left = new ArrayList<>();
        for (TopicAssignment topic : histories.topics().values()) {
            topic.partitions().forEach((index, partition) -> drainedNs.keySet().stream()
                    .filter(drained -> canLeave(drained, partition.replicas()))
                    .forEach(drained ->
                            left.add("the drained broker " + drained + " still has " + topic.topic() + "-" + index)));
        }
        return left;
    }

    private boolean canLeave(int drained, List<Integer> from) {
        return from.contains(drained)
                && histories.brokers().stream()
                        .map(SimBroker::id)
                        .filter(id -> !from.contains(id) && !drainedNs.containsKey(id))
                        .map(id -> from.stream()
                                .map(each -> each == drained ? id : each)
                                .toList())
                        .anyMatch(to -> racks(to) >= racks(from));
    }
}
