package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.simulation.world.SimNetwork;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A member of a consumer group. It reads its partitions from the committed offsets and commits. */
public final class SimConsumer extends SimClient implements Membership.Member {
    private static final int TIMEOUT = 6_000;

    private final Witnesses witnesses;
    private final Membership membership;
    private final Map<TopicPartition, SimReader> readers =
            new TreeMap<>(Comparator.comparing(TopicPartition::toString));

    public SimConsumer(
            SimNetwork network,
            String name,
            int node,
            List<Integer> brokers,
            String group,
            List<TopicPartition> partitions,
            Witnesses witnesses) {
        super(network, name, node, brokers);
        this.witnesses = witnesses;
        this.membership = new Membership(this, group, partitions, TIMEOUT, witnesses.plain(), this);
    }

    public void start() {
        membership.start();
    }

    /** How far it has read a partition it owns; -1 when it does not own it. */
    public long position(TopicPartition partition) {
        SimReader reader = readers.get(partition);
        return reader == null ? -1 : reader.position();
    }

    public String name() {
        return name;
    }

    public String state() {
        return name + " (" + membership.memberId() + ") in generation " + membership.generation() + " at coordinator "
                + membership.coordinator() + " reads " + readers.keySet();
    }

    @Override
    public void onAssigned(int attempt, Map<TopicPartition, Long> positions) {
        positions.forEach((tp, position) -> {
            SimReader reader = new SimReader(this, witnesses, tp, position, false, batch -> {});
            readers.put(tp, reader);
            reader.fetch();
        });
        commitLater(attempt);
    }

    @Override
    public boolean mayJoin() {
        return true;
    }

    @Override
    public void onRevoked() {
        readers.values().forEach(SimReader::stop);
        readers.clear();
    }

    private void commitLater(int ofAttempt) {
        later(200 + queue.random().nextInt(600), () -> commit(ofAttempt));
    }

    private void commit(int ofAttempt) {
        if (membership.isCurrent(ofAttempt)) {
            Map<TopicPartition, Long> positions = new LinkedHashMap<>();
            readers.forEach((tp, reader) -> positions.put(tp, reader.position()));
            membership.commit(ofAttempt, positions, () -> commitLater(ofAttempt));
        }
    }
}
