package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code /brokers/topics/T/partitions/N/state}: the leader and the ISR of a partition. Its version is the partition epoch. */
public final class TopicPartitionZNode {
    private static final int VERSION = 1;
    private static final Pattern STATE_PATH =
            Pattern.compile(TopicZNode.PARENT + "/([^/]+)/partitions/(\\d{1,9})/state");

    private TopicPartitionZNode() {}

    /** Parent of a topic's partitions. */
    public static String partitionsPath(String topic) {
        return TopicZNode.path(topic) + "/partitions";
    }

    public static String partitionPath(TopicPartition partition) {
        return partitionsPath(partition.topic()) + "/" + partition.partition();
    }

    public static String statePath(TopicPartition partition) {
        return partitionPath(partition) + "/state";
    }

    /** The partition whose state has this path; empty for any other path. */
    public static Optional<TopicPartition> ofStatePath(String path) {
        Matcher state = STATE_PATH.matcher(path);
        return state.matches()
                ? Optional.of(new TopicPartition(state.group(1), Integer.parseInt(state.group(2))))
                : Optional.empty();
    }

    public static byte[] encode(PartitionRegistration registration) {
        LeaderAndIsr leaderAndIsr = registration.leaderAndIsr();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("controller_epoch", registration.controllerEpoch());
        json.put("leader", leaderAndIsr.leader());
        json.put("version", VERSION);
        json.put("leader_epoch", leaderAndIsr.leaderEpoch());
        json.put("isr", leaderAndIsr.isr());
        // Written only while recovering: brokers before 3.2 do not know the field, and recovered is the default.
        if (leaderAndIsr.leaderRecoveryState() != LeaderAndIsr.RECOVERED) {
            json.put("leader_recovery_state", (int) leaderAndIsr.leaderRecoveryState());
        }
        return Json.bytes(json);
    }

    /**
     * Decodes the state of a partition.
     *
     * @param version version of the znode
     * @throws IllegalArgumentException if the data is invalid
     */
    public static PartitionRegistration decode(TopicPartition partition, byte @Nullable [] data, int version) {
        Fields fields = Fields.of(statePath(partition), data);
        LeaderAndIsr leaderAndIsr = new LeaderAndIsr(
                fields.integer("leader"),
                fields.integer("leader_epoch"),
                fields.integers("isr"),
                (byte) fields.integer("leader_recovery_state", LeaderAndIsr.RECOVERED),
                version);
        if (leaderAndIsr.leader() < LeaderAndIsr.NO_LEADER) {
            throw new IllegalArgumentException(statePath(partition) + ": not a leader: " + leaderAndIsr.leader());
        }
        return new PartitionRegistration(leaderAndIsr, fields.integer("controller_epoch"));
    }
}
