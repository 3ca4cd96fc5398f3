package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /cluster/id}: the id of the cluster. */
public final class ClusterIdZNode {
    public static final String PARENT = "/cluster";
    public static final String PATH = "/cluster/id";

    private static final String UNFINISHED =
            "zookeeper-backup.sh has not finished writing this cluster's znodes. Wait for it, or run it again.";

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

    /**
     * Decodes the id.
     *
     * @throws IllegalArgumentException if the data is invalid, or the mark of an unfinished restore
     */
    public static String decode(byte @Nullable [] data) {
        if (isUnfinished(data)) {
            throw new IllegalArgumentException(UNFINISHED);
        }
        return Fields.of(PATH, data).text("id");
    }
}
