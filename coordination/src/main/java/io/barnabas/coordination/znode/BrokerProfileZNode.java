package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.metadata.BrokerStart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code /barnabas/brokers/N}: what Apache's registration has no room for. It is written in the transaction of every
 * registration, and stays afterwards. So a registration that is newer than this node belongs to one of Apache's brokers.
 */
public final class BrokerProfileZNode {
    public static final String PARENT = BarnabasZNode.PATH + "/brokers";

    private BrokerProfileZNode() {}

    public static String path(int brokerId) {
        return PARENT + "/" + brokerId;
    }

    public static byte[] encode(BrokerStart start) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("min_insync_replicas", start.minIsr());
        json.put("log_dirs", start.paths());
        json.put("features", start.features());
        json.put(
                "runs",
                start.logDirs().stream()
                        .flatMap(dir -> Stream.ofNullable(dir.run()))
                        .toList());
        return Json.bytes(json);
    }

    /**
     * Decodes {@link BrokerStart#minIsr}.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static int minIsr(int brokerId, byte @Nullable [] data) {
        return Fields.ofBarnabas(path(brokerId), data).integer("min_insync_replicas");
    }

    /**
     * Decodes {@link BrokerStart#features}.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static List<String> features(int brokerId, byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(path(brokerId), data);
        return fields.has("features") ? fields.texts("features") : List.of();
    }

    public static List<String> logDirs(int brokerId, byte @Nullable [] data) {
        return Fields.ofBarnabas(path(brokerId), data).texts("log_dirs");
    }

    /**
     * Decodes the {@link BrokerStart.LogDir#run runs} of the log directories.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static List<String> runs(int brokerId, byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(path(brokerId), data);
        return fields.has("runs") ? fields.texts("runs") : List.of();
    }
}
