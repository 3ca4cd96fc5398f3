package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /barnabas/progress/N}: a counter of the changes that a broker has seen. The broker's disk has a copy. */
public final class ProgressZNode {
    public static final String PARENT = BarnabasZNode.PATH + "/progress";

    /** The node that the first broker to notice a restore writes. The counters that are older belong to the backup. */
    public static final String RESTORE = PARENT + "/restore";

    private ProgressZNode() {}

    public static String path(int brokerId) {
        return PARENT + "/" + brokerId;
    }

    public static byte[] encode(long count) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("count", Long.toString(count));
        return Json.bytes(json);
    }

    /**
     * Decodes a broker's counter.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static long decode(int brokerId, byte @Nullable [] data) {
        return Fields.ofBarnabas(path(brokerId), data).number("count");
    }
}
