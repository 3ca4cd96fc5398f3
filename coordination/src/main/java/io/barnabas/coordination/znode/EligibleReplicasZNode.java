package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.EligibleReplicas;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * {@code /barnabas/eligible_replicas/BUCKET/TOPIC-PARTITION}: the {@link EligibleReplicas} of a partition. It is written in one transaction
 * with the partition's state, and is <em>valid only if both nodes have the same mzxid</em>: Apache's controllers write states without it.
 */
public final class EligibleReplicasZNode {
    public static final String PARENT = BarnabasZNode.PATH + "/eligible_replicas";

    /**
     * The folders over which the nodes are spread. After a power cut every partition has a node, and one response could not list them all.
     */
    public static final List<String> BUCKETS =
            IntStream.range(0, 16).mapToObj(bucket -> PARENT + "/" + bucket).toList();

    private static final Pattern PATH = Pattern.compile(PARENT + "/\\d+/([^/]+)-(\\d{1,9})");

    private EligibleReplicasZNode() {}

    public static String path(TopicPartition partition) {
        String name = partition.topic() + "-" + partition.partition();
        return BUCKETS.get(Math.floorMod(name.hashCode(), BUCKETS.size())) + "/" + name;
    }

    /** The partition whose node has this path; empty for any other path. */
    public static Optional<TopicPartition> ofPath(String path) {
        Matcher matcher = PATH.matcher(path);
        return matcher.matches()
                ? Optional.of(new TopicPartition(matcher.group(1), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }

    public static byte[] encode(EligibleReplicas replicas) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("leader", replicas.leader());
        json.put("min_isr", replicas.minIsr());
        json.put("config_version", replicas.configVersion());
        json.put("eligible", replicas.eligible());
        json.put("unverified", replicas.unverified());
        json.put("uncounted", replicas.uncounted());
        json.put("empty", replicas.empty());
        json.put("killed", replicas.killed());
        json.put("awaits_leader", replicas.awaitsLeader());
        return Json.bytes(json);
    }

    /**
     * Decodes the eligible replicas of a partition.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static EligibleReplicas decode(TopicPartition partition, byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(path(partition), data);
        return new EligibleReplicas(
                fields.integer("leader"),
                fields.integer("min_isr"),
                fields.integer("config_version"),
                fields.integers("eligible"),
                fields.integers("unverified"),
                // Earlier versions did not store why a replica is unverified.
                fields.integers(fields.has("uncounted") ? "uncounted" : "unverified"),
                fields.has("empty") ? fields.integers("empty") : List.of(),
                fields.has("killed") ? fields.integers("killed") : List.of(),
                fields.has("awaits_leader") && fields.flag("awaits_leader"));
    }
}
