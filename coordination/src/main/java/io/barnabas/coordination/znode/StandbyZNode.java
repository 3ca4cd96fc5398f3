package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code /barnabas/controller_standbys/N}: a slot for a standby controller. The node is ephemeral, and belongs to the
 * standby's session. The data is for operators. Apache's brokers do not use this folder.
 */
public final class StandbyZNode {
    static final String PARENT = BarnabasZNode.PATH + "/controller_standbys";

    /** The folders that must exist, parents first. */
    public static final List<String> FOLDERS = List.of(BarnabasZNode.PATH, PARENT);

    /** All slots. */
    public static final List<String> PATHS = List.of(PARENT + "/0", PARENT + "/1");

    private static final int VERSION = 1;

    private StandbyZNode() {}

    public static byte[] encode(int brokerId) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", VERSION);
        json.put("brokerid", brokerId);
        return Json.bytes(json);
    }
}
