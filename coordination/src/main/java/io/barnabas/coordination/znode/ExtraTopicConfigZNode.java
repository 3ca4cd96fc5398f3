package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.common.Uuid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code /barnabas/topic_config/<topic>}: the settings of a topic that Apache Kafka does not have. Apache's brokers do not
 * use this folder. If one of them deletes the topic, the znode stays. The topic id tells whether it is about the present
 * topic of that name. {@code <default>} has the defaults of all topics, and the id 0.
 */
public final class ExtraTopicConfigZNode {
    public static final String PARENT = BarnabasZNode.PATH + "/topic_config";

    /** The folders that must exist before the first znode, parents first. */
    public static final List<String> FOLDERS = List.of(BarnabasZNode.PATH, PARENT);

    private static final int VERSION = 1;

    private ExtraTopicConfigZNode() {}

    public static String path(String topic) {
        return PARENT + "/" + topic;
    }

    public static byte[] encode(Uuid topicId, Map<String, String> configs) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", VERSION);
        json.put("topic_id", topicId.toString());
        json.put("config", configs);
        return Json.bytes(json);
    }

    /**
     * Returns the settings, or none if they were those of an earlier topic.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static Map<String, String> decode(String topic, Uuid topicId, byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(path(topic), data);
        return Uuid.fromString(fields.text("topic_id")).equals(topicId) ? fields.textMap("config") : Map.of();
    }
}
