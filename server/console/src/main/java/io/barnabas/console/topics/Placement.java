package io.barnabas.console.topics;

import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The picture of the brokers that hold and lead the partitions of a topic. It has a row for each broker, with a mark for each replica.
 *
 * @param brokers the brokers with a replica, by id
 * @param drawn the number of partitions that have marks
 * @param isDense whether there are so many marks that they are small, have no numbers, and are grouped by their state
 */
public record Placement(List<Broker> brokers, int drawn, boolean isDense) {
    static final int MAX_DRAWN = 1_000;
    /** Up to this number, each partition has a column. The gaps would make a larger picture too wide. */
    private static final int MAX_COLUMNS = 24;

    private static final int MAX_NUMBERED = 200;

    /** The state of a replica. */
    public enum State {
        LEADER,
        IN_SYNC,
        OUT_OF_SYNC,
        /** Its broker is stopped, or its disk has failed. */
        OFFLINE;

        /** For example {@code out of sync}. */
        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }

        public String cssClass() {
            return words().replace(' ', '-');
        }
    }

    /**
     * A replica, or a gap.
     *
     * @param state null if the broker has no replica of the partition
     */
    public record Mark(int partition, State state) {}

    /**
     * A row.
     *
     * @param rack empty if it has none, or is stopped
     * @param replicas the number of its replicas in all partitions, also in those that are not drawn. The same holds
     *     for {@code leaders}
     */
    public record Broker(int id, boolean isRunning, String rack, int replicas, int leaders, List<Mark> marks) {}

    /** @param partitions the partitions, of which the first {@value #MAX_DRAWN} are drawn */
    static Placement of(List<PartitionImage> partitions, MetadataImage image) {
        Map<Integer, List<PartitionImage>> held = new TreeMap<>();
        for (PartitionImage partition : partitions) {
            partition.replicas().forEach(id -> held.computeIfAbsent(id, first -> new ArrayList<>())
                    .add(partition));
        }
        List<PartitionImage> drawn = partitions.subList(0, Math.min(partitions.size(), MAX_DRAWN));
        boolean isDense = drawn.stream()
                        .mapToInt(partition -> partition.replicas().size())
                        .sum()
                > MAX_NUMBERED;
        Comparator<Mark> order = isDense ? Comparator.comparing(Mark::state) : Comparator.comparing(Mark::partition);
        List<Broker> brokers = new ArrayList<>();
        held.forEach((id, own) -> {
            BrokerRegistration running = image.brokers().get(id);
            List<Mark> marks = drawn.stream()
                    .map(partition -> new Mark(partition.partitionIndex(), state(partition, id, running != null)))
                    .filter(mark -> mark.state() != null || (!isDense && drawn.size() <= MAX_COLUMNS))
                    .sorted(order)
                    .toList();
            long leaders = own.stream()
                    .filter(partition -> state(partition, id, running != null) == State.LEADER)
                    .count();
            String rack = running == null ? "" : running.rack().orElse("");
            brokers.add(new Broker(id, running != null, rack, own.size(), (int) leaders, marks));
        });
        return new Placement(brokers, drawn.size(), isDense);
    }

    private static State state(PartitionImage partition, int broker, boolean isRunning) {
        if (!partition.replicas().contains(broker)) {
            return null;
        } else if (!isRunning || partition.offlineReplicas().contains(broker)) {
            // The last replica in sync stays in the ISR when it fails.
            return State.OFFLINE;
        } else if (partition.leader() == broker) {
            return State.LEADER;
        }
        return partition.isr().contains(broker) ? State.IN_SYNC : State.OUT_OF_SYNC;
    }
}
