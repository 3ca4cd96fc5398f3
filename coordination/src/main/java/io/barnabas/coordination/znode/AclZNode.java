package io.barnabas.coordination.znode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Json;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code /kafka-acl/<type>/<name>} and {@code /kafka-acl-extended/prefixed/<type>/<prefix>}: the ACLs of one resource
 * pattern. The folders exist only if an authorizer has run.
 */
public final class AclZNode {
    /** The types of resources that can have ACLs. */
    public static final List<ResourceType> RESOURCE_TYPES = List.of(
            ResourceType.TOPIC,
            ResourceType.GROUP,
            ResourceType.CLUSTER,
            ResourceType.TRANSACTIONAL_ID,
            ResourceType.DELEGATION_TOKEN,
            ResourceType.USER);

    private static final int VERSION = 1;

    private AclZNode() {}

    /** All folders an authorizer needs, parents first. */
    public static List<String> folders() {
        List<String> folders = new ArrayList<>();
        folders.add("/kafka-acl");
        RESOURCE_TYPES.forEach(type -> folders.add(folder(type, PatternType.LITERAL)));
        folders.add(AclChangeZNode.folder(PatternType.LITERAL));
        folders.add("/kafka-acl-extended");
        folders.add("/kafka-acl-extended/prefixed");
        RESOURCE_TYPES.forEach(type -> folders.add(folder(type, PatternType.PREFIXED)));
        folders.add(AclChangeZNode.folder(PatternType.PREFIXED));
        return folders;
    }

    /** The parent of all patterns of this kind. */
    public static String folder(ResourceType type, PatternType patternType) {
        String parent = patternType == PatternType.PREFIXED ? "/kafka-acl-extended/prefixed/" : "/kafka-acl/";
        return parent + type.title();
    }

    public static String path(ResourcePattern pattern) {
        return folder(pattern.resourceType(), pattern.patternType()) + "/" + pattern.name();
    }

    /** Encodes the entries of a pattern. The fields are in the order of Apache Kafka 3.9, which differs from earlier releases. */
    public static byte[] encode(Collection<AccessControlEntry> entries) {
        List<Map<String, String>> acls = new ArrayList<>();
        for (AccessControlEntry entry : entries) {
            Map<String, String> acl = new LinkedHashMap<>();
            acl.put("principal", entry.principal());
            acl.put("permissionType", entry.permissionType().title());
            acl.put("host", entry.host());
            acl.put("operation", entry.operation().title());
            acls.add(acl);
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("acls", acls);
        json.put("version", VERSION);
        return Json.bytes(json);
    }

    /**
     * The entries in their order; none for a node without data.
     *
     * @throws IllegalArgumentException if any part is unknown, because leaving it out could drop a denial
     */
    public static Set<AccessControlEntry> decode(ResourcePattern pattern, byte @Nullable [] data) {
        Set<AccessControlEntry> entries = new LinkedHashSet<>();
        if (data == null || data.length == 0) {
            return entries;
        }
        String path = path(pattern);
        Fields fields = fields(path, data);
        if (fields.integer("version") != VERSION || !fields.has("acls")) {
            throw new IllegalArgumentException(path + " has another format than version " + VERSION);
        }
        for (Fields acl : fields.objects("acls")) {
            AccessControlEntry entry = new AccessControlEntry(
                    acl.text("principal"),
                    acl.text("host"),
                    AclOperation.ofTitle(acl.text("operation")),
                    AclPermissionType.ofTitle(acl.text("permissionType")));
            if (!entry.isValid()) {
                throw new IllegalArgumentException(path + " has an unknown entry: " + entry);
            }
            entries.add(entry);
        }
        return entries;
    }

    /** Kafka before 1.1 did not escape the backslashes in the names of certificates, so its JSON can be invalid (KAFKA-6319). */
    private static Fields fields(String path, byte[] data) {
        try {
            return Fields.of(path, data);
        } catch (IllegalArgumentException e) {
            return Fields.of(path, new String(data, UTF_8).replace("\\", "\\\\").getBytes(UTF_8));
        }
    }
}
