package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /cluster/id}: the id of the cluster. */
public final class ClusterIdZNode {
    public static final String PARENT = "/cluster";
    public static final String PATH = "/cluster/id";

    private ClusterIdZNode() {}

    public static byte[] encode(String clusterId) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", "1");
        json.put("id", clusterId);
        return Json.bytes(json);
    }

    public static String decode(byte @Nullable [] data) {
        return Fields.of(PATH, data).text("id");
    }
}
