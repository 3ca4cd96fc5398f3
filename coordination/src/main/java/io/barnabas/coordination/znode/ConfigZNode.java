package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.metadata.ConfigEntity;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code /config/<type>/<name>}: an entity's dynamic configuration. The types that Apache's brokers with ZooKeeper do not know
 * are in {@code /barnabas/config}, with notifications of their own, because those brokers log an error for each.
 */
public final class ConfigZNode {
    public static final String PARENT = "/config";
    public static final String OUR_PARENT = BarnabasZNode.PATH + "/config";

    private ConfigZNode() {}

    public static String path(ConfigEntity entity) {
        return parent(entity.type()) + "/" + entity.path();
    }

    public static String typePath(String type) {
        return parent(type) + "/" + type;
    }

    static String parent(String type) {
        return type.equals(ConfigEntity.FEATURES) || type.equals(ConfigEntity.GROUPS) ? OUR_PARENT : PARENT;
    }

    public static byte[] encode(Map<String, String> configs) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("config", configs);
        return Json.bytes(json);
    }

    /**
     * Decodes an entity's settings. Empty for a node without data, which is only the parent of another entity, such as users/alice/clients.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static Map<String, String> decode(ConfigEntity entity, byte @Nullable [] data) {
        if (data == null || data.length == 0) {
            return Map.of();
        }
        String path = path(entity);
        return (path.startsWith(OUR_PARENT) ? Fields.ofBarnabas(path, data) : Fields.of(path, data)).textMap("config");
    }
}
