package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.metadata.ConfigEntity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /config/changes/config_change_NNNNNNNNNN}, sequential: whose configuration has changed. */
public final class ConfigChangeZNode {
    public static final String PARENT = "/config/changes";
    /** The folder of notifications for the types of entities in {@link ConfigZNode#OUR_PARENT}. */
    public static final String OUR_PARENT = ConfigZNode.OUR_PARENT + "/changes";

    /** The folders that must exist, parents first. */
    public static final List<String> OUR_FOLDERS = List.of(BarnabasZNode.PATH, ConfigZNode.OUR_PARENT, OUR_PARENT);

    public static final String NAME_PREFIX = "config_change_";

    private static final int VERSION = 2;

    private ConfigChangeZNode() {}

    /** The folder of the notifications about an entity. */
    public static String parent(ConfigEntity entity) {
        return ConfigZNode.parent(entity.type()) + "/changes";
    }

    /** The path with which a notification is created as a sequential node. */
    public static String createPath(ConfigEntity entity) {
        return parent(entity) + "/" + NAME_PREFIX;
    }

    public static String path(String name) {
        return PARENT + "/" + name;
    }

    public static byte[] encode(ConfigEntity entity) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", VERSION);
        json.put("entity_path", entity.path());
        return Json.bytes(json);
    }

    /**
     * Reads version 2 (entity_path) and version 1 (entity_type, entity_name) of old tools.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static ConfigEntity decode(String name, byte @Nullable [] data) {
        Fields fields = Fields.of(path(name), data);
        if (fields.integer("version") == 1) {
            return new ConfigEntity(fields.text("entity_type") + "/" + fields.text("entity_name"));
        }
        return new ConfigEntity(fields.text("entity_path"));
    }
}
