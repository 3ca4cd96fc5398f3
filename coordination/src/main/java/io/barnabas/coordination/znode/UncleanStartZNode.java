package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.UncleanStart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * {@code /barnabas/unclean_starts/BROKER-N}: the mark of an {@link UncleanStart}. The broker creates the sequential node in the transaction
 * of its registration, and the controller deletes it.
 */
public final class UncleanStartZNode {
    public static final String PARENT = BarnabasZNode.PATH + "/unclean_starts";

    /** The size of a mark above which its lists of replicas are left out, so that the registration fits into one request. */
    private static final int MAX_BYTES = 256 * 1024;

    private static final Pattern NAME = Pattern.compile("(\\d{1,9})-\\d+");

    private UncleanStartZNode() {}

    /** The path with which a mark is created as a sequential node. */
    public static String createPath(int brokerId) {
        return path(brokerId + "-");
    }

    public static String path(String name) {
        return PARENT + "/" + name;
    }

    /** The broker in the name of a node; empty for any other name. */
    public static OptionalInt brokerId(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches() ? OptionalInt.of(Integer.parseInt(matcher.group(1))) : OptionalInt.empty();
    }

    /**
     * Encodes the mark of an unclean start.
     *
     * @param logDirs the directories that may have lost records, for operators
     * @param lacksDisk whether a directory is empty, outdated or removed. If the logs are too many to list, this decides whether none of
     *     them counts as found, or all
     * @param killed see {@link UncleanStart#killed}. It is left out together with the list of the logs
     */
    public static byte[] encode(
            List<String> logDirs,
            int lastMinIsr,
            Set<TopicPartition> intact,
            @Nullable Set<TopicPartition> found,
            boolean lacksDisk,
            boolean killed) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("log_dirs", logDirs);
        json.put("last_min_insync_replicas", lastMinIsr);
        json.put("intact", Fields.byTopic(intact));
        json.put("found", Fields.byTopic(found == null ? Set.of() : found));
        json.put("all_found", found == null);
        if (Json.bytes(json).length > MAX_BYTES) {
            json.put("intact", Map.of());
            json.put("found", Map.of());
            json.put("all_found", found == null || !lacksDisk);
        } else if (killed) {
            json.put("killed", true);
        }
        return Json.bytes(json);
    }

    /**
     * Decodes the mark of an unclean start.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static UncleanStart decode(String name, int brokerId, long czxid, byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(path(name), data);
        return new UncleanStart(
                name,
                brokerId,
                czxid,
                fields.integer("last_min_insync_replicas"),
                fields.partitions("intact"),
                fields.has("all_found") && fields.flag("all_found") ? null : fields.partitions("found"),
                fields.has("killed") && fields.flag("killed"));
    }
}
