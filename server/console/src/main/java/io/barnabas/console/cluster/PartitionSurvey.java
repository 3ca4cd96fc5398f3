package io.barnabas.console.cluster;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the partitions of the cluster by their state, in one pass over its metadata. */
public final class PartitionSurvey {
    private final MetadataImage metadata;
    private final List<Integer> demoted;
    private final Map<Integer, Load> loads = new TreeMap<>();
    private final List<TopicPartition> withoutLeader = new ArrayList<>();
    private final List<TopicPartition> catchingUp = new ArrayList<>();
    private final List<TopicPartition> incomplete = new ArrayList<>();
    private int partitions;
    private int ledByOthers;

    /** The numbers of a broker's replicas, by their role and state. */
    public static final class Load {
        private int replicas;
        private int leaders;
        private int outOfSync;
        private int withoutLeader;

        /** Partitions of which it has a replica. */
        public int replicas() {
            return replicas;
        }

        /** Partitions that it leads. */
        public int leaders() {
            return leaders;
        }

        /** Replicas that are not in the ISR. */
        public int outOfSync() {
            return outOfSync;
        }

        /** Replicas of partitions that have no leader. An empty replica in place of one of them may be elected. */
        public int withoutLeader() {
            return withoutLeader;
        }
    }

    private PartitionSurvey(MetadataImage metadata, List<Integer> demoted) {
        this.metadata = metadata;
        this.demoted = demoted;
    }

    /** Counts all partitions. It takes some milliseconds for a hundred thousand. */
    public static PartitionSurvey of(MetadataImage metadata) {
        return of(metadata, List.of());
    }

    /** The same, if these brokers are not meant to lead. */
    public static PartitionSurvey of(MetadataImage metadata, List<Integer> demoted) {
        PartitionSurvey survey = new PartitionSurvey(metadata, demoted);
        metadata.brokers().keySet().forEach(survey::load);
        metadata.forEachTopic(survey::add);
        return survey;
    }

    private Load load(int brokerId) {
        return loads.computeIfAbsent(brokerId, id -> new Load());
    }

    private void add(TopicImage topic) {
        for (PartitionImage partition : topic.partitions()) {
            add(new TopicPartition(topic.name(), partition.partitionIndex()), partition);
        }
    }

    private void add(TopicPartition name, PartitionImage partition) {
        partitions++;
        boolean isCatchingUp = false;
        boolean isIncomplete = false;
        for (int replica : partition.replicas()) {
            Load load = load(replica);
            load.replicas++;
            isIncomplete |= !partition.isr().contains(replica) || !isAlive(replica);
            if (!partition.isr().contains(replica)) {
                load.outOfSync++;
                isCatchingUp |= isAlive(replica) && !partition.offlineReplicas().contains(replica);
            }
        }
        if (!isAlive(partition.leader())) {
            withoutLeader.add(name);
            partition.replicas().forEach(replica -> load(replica).withoutLeader++);
            return;
        }
        load(partition.leader()).leaders++;
        if (isIncomplete) {
            incomplete.add(name);
        }
        if (isCatchingUp) {
            catchingUp.add(name);
        }
        int preferred = partition.replicas().get(0);
        if (partition.leader() != preferred && partition.isr().contains(preferred) && !demoted.contains(preferred)) {
            ledByOthers++;
        }
    }

    private boolean isAlive(int brokerId) {
        return metadata.brokers().containsKey(brokerId);
    }

    /** The load of each broker that is alive or has replicas. */
    public Map<Integer, Load> loads() {
        return loads;
    }

    /** All partitions. */
    public int partitions() {
        return partitions;
    }

    /** The offline partitions. */
    public List<TopicPartition> withoutLeader() {
        return withoutLeader;
    }

    /** The partitions that have a leader, and a replica that is out of sync or on a stopped broker. */
    public List<TopicPartition> incomplete() {
        return incomplete;
    }

    /** The under-replicated partitions with an out-of-sync replica on a live broker and a working disk. */
    public List<TopicPartition> catchingUp() {
        return catchingUp;
    }

    /** The partitions whose preferred replica could lead, but does not. */
    public int ledByOthers() {
        return ledByOthers;
    }
}
