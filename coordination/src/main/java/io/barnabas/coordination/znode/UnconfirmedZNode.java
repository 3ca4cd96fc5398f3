package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.metadata.RetentionFreeze;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code /barnabas/unconfirmed/TOPIC}: the overrides that a {@link RetentionFreeze} has replaced. A topic whose settings were lost has no
 * such znode.
 */
public final class UnconfirmedZNode {

    public static final String PARENT = BarnabasZNode.PATH + "/unconfirmed";

    /**
     * The parent of the summaries of the frozen topics' logs. Its data are the brokers' defaults. Only {@code
     * zookeeper-backup.sh} reads and writes these znodes, and defines their JSON.
     */
    public static final String DISKS = BarnabasZNode.PATH + "/unconfirmed_disks";

    private UnconfirmedZNode() {}

    public static String disksPath(String topic) {
        return DISKS + "/" + topic;
    }

    public static String path(String topic) {
        return PARENT + "/" + topic;
    }

    /** Encodes those of a topic's overrides that the retention freeze replaces. */
    public static byte[] encode(Map<String, String> overrides) {
        Map<String, String> replaced = new TreeMap<>(overrides);
        replaced.keySet().retainAll(RetentionFreeze.settingsOf(overrides).keySet());
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("config", replaced);
        return Json.bytes(json);
    }

    /**
     * Decodes the replaced overrides.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static Map<String, String> decode(String topic, byte @Nullable [] data) {
        return Fields.ofBarnabas(path(topic), data).textMap("config");
    }
}
