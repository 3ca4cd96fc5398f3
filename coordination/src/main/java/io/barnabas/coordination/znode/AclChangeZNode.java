package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code /kafka-acl-changes/acl_changes_NNNNNNNNNN} and {@code /kafka-acl-extended-changes/acl_changes_NNNNNNNNNN},
 * sequential: the ACLs of this pattern have changed.
 */
public final class AclChangeZNode {
    public static final String NAME_PREFIX = "acl_changes_";

    private AclChangeZNode() {}

    /** The folder of the notifications for patterns of this type. */
    public static String folder(PatternType patternType) {
        return patternType == PatternType.PREFIXED ? "/kafka-acl-extended-changes" : "/kafka-acl-changes";
    }

    /** The path with which a notification is created as a sequential node. */
    public static String createPath(ResourcePattern pattern) {
        return folder(pattern.patternType()) + "/" + NAME_PREFIX;
    }

    /** Encodes a notification. Literal patterns have the short form that brokers before 2.0 understand. */
    public static byte[] encode(ResourcePattern pattern) {
        if (pattern.patternType() == PatternType.LITERAL) {
            return (pattern.resourceType() + ":" + pattern.name()).getBytes(StandardCharsets.UTF_8);
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("resourceType", pattern.resourceType());
        json.put("name", pattern.name());
        json.put("patternType", pattern.patternType());
        return Json.bytes(json);
    }

    /**
     * Decodes the pattern that a notification names.
     *
     * @throws IllegalArgumentException if the data names no pattern
     */
    public static ResourcePattern decode(PatternType patternType, byte @Nullable [] data) {
        String folder = folder(patternType);
        ResourcePattern pattern;
        if (patternType == PatternType.LITERAL) {
            String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
            int colon = text.indexOf(':');
            String type = text.substring(0, Math.max(0, colon));
            pattern = ResourcePattern.literal(ResourceType.ofName(type), text.substring(colon + 1));
        } else {
            Fields fields = Fields.of(folder, data);
            pattern = new ResourcePattern(
                    ResourceType.ofName(fields.text("resourceType")), fields.text("name"), patternType);
        }
        if (pattern.resourceType().operations().isEmpty() || pattern.name().isEmpty()) {
            throw new IllegalArgumentException(folder + " has a notification for an unknown pattern: " + pattern);
        }
        return pattern;
    }
}
