package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.common.Uuid;
import io.barnabas.metadata.KRaftExport;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code /cluster/id}: the id of the cluster. */
public final class ClusterIdZNode {
    public static final String PARENT = "/cluster";
    public static final String PATH = "/cluster/id";

    private static final String UNFINISHED =
            "zookeeper-backup.sh has not finished writing this cluster's znodes. Wait for it, or run it again.";

    private static final String EXPORTED =
            "kafka-kraft-export.sh has exported this cluster to KRaft, so no broker may use its"
                    + " znodes. Go on with Apache Kafka 4, or return with kafka-kraft-export.sh --undo. See docs/migrate/kafka-4-export.md.";

    private ClusterIdZNode() {}

    public static byte[] encode(String clusterId) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", "1");
        json.put("id", clusterId);
        return Json.bytes(json);
    }

    /** Encodes the mark of a restore that has not finished. It has no id, so Apache's brokers do not start with it either. */
    public static byte[] encodeUnfinished() {
        return Json.bytes(Map.of("unfinished", UNFINISHED));
    }

    public static boolean isUnfinished(byte @Nullable [] data) {
        return Arrays.equals(data, encodeUnfinished());
    }

    /** Encodes the mark of an export. It has no field {@code id}, so Apache's brokers do not start with it either. */
    public static byte[] encode(KRaftExport export) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("exported", EXPORTED);
        json.put("export_id", export.id().toString());
        json.put("time_ms", export.timeMs());
        json.put("original", export.original());
        json.put("controller_epoch", export.controllerEpoch());
        json.put("controllers", List.copyOf(export.controllers()));
        json.put("lost", List.copyOf(export.lost()));
        json.put("digest", export.digest());
        json.put("to_undo", List.copyOf(export.toUndo()));
        return Json.bytes(json);
    }

    /**
     * Decodes the mark of an export; empty if the data is no such mark.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static Optional<KRaftExport> decodeExport(byte @Nullable [] data) {
        Fields fields = Fields.of(PATH, data);
        if (!fields.has("exported")) {
            return Optional.empty();
        }
        return Optional.of(new KRaftExport(
                Uuid.fromString(fields.text("export_id")),
                fields.number("time_ms"),
                fields.text("original"),
                fields.integer("controller_epoch"),
                Set.copyOf(fields.integers("controllers")),
                Set.copyOf(fields.integers("lost")),
                fields.text("digest"),
                Set.copyOf(fields.integers("to_undo"))));
    }

    /**
     * Decodes the id.
     *
     * @throws IllegalArgumentException if the data is invalid, or the mark of an unfinished restore or of an export
     */
    public static String decode(byte @Nullable [] data) {
        if (isUnfinished(data)) {
            throw new IllegalArgumentException(UNFINISHED);
        }
        Fields fields = Fields.of(PATH, data);
        if (fields.has("exported")) {
            throw new IllegalArgumentException(EXPORTED);
        }
        return fields.text("id");
    }
}
