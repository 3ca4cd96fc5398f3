package io.barnabas.tools.resources;

import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import java.util.List;
import java.util.stream.Stream;

/** Resources and ACLs in a short notation. */
final class Samples {
    private Samples() {}

    static String topic(String name, String spec) {
        return resource("KafkaTopic", name, spec);
    }

    static String user(String name, String spec) {
        return resource("KafkaUser", name, spec);
    }

    /** Four lines and a separator. The fourth has the spec. */
    private static String resource(String kind, String name, String spec) {
        return "apiVersion: kafka.strimzi.io/v1beta2\nkind: " + kind + "\nmetadata: {name: " + name + "}\nspec: {"
                + spec + "}\n---\n";
    }

    /** Parses ACLs such as {@code alice ALLOW Read Topic orders [HOST]}, separated by semicolons. A name with ... is a prefix. */
    static List<AclBinding> acls(String text) {
        return text == null
                ? List.of()
                : Stream.of(text.split("; ")).map(acl -> acl(acl.split(" "))).toList();
    }

    private static AclBinding acl(String[] words) {
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.ofName(words[3]),
                        words.length > 4 ? words[4].replace("...", "") : ResourceType.CLUSTER_NAME,
                        words.length > 4 && words[4].endsWith("...") ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        words[0].contains(":") ? words[0] : "User:" + words[0],
                        words.length > 5 ? words[5] : "*",
                        AclOperation.ofTitle(words[2]),
                        AclPermissionType.valueOf(words[1])));
    }

    static ConfigEntry setting(String name, String value, boolean isOwn, ConfigEntry.Type type) {
        ConfigEntry.Source source = isOwn ? ConfigEntry.Source.DYNAMIC_TOPIC_CONFIG : ConfigEntry.Source.DEFAULT_CONFIG;
        return new ConfigEntry(name, value, source, value == null, false, List.of(), type, null);
    }
}
