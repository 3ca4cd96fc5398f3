package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.CleanStop;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code /barnabas/clean_stops/BROKER}: the broker's last {@link CleanStop}. Each clean stop of the broker replaces or deletes it. */
public final class CleanStopZNode {
    public static final String PARENT = BarnabasZNode.PATH + "/clean_stops";

    private static final int MAX_BYTES = 256 * 1024;

    private CleanStopZNode() {}

    public static String path(int brokerId) {
        return PARENT + "/" + brokerId;
    }

    public static byte[] encode(long brokerEpoch, Set<TopicPartition> partitions) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("broker_epoch", brokerEpoch);
        json.put("partitions", Fields.byTopic(partitions));
        if (Json.bytes(json).length > MAX_BYTES) {
            json.remove("partitions");
        }
        return Json.bytes(json);
    }

    /**
     * Decodes a broker's clean stop.
     *
     * @param latestEpoch the epoch of the broker's latest registration
     * @throws IllegalArgumentException if the data is invalid
     */
    public static CleanStop decode(int brokerId, long latestEpoch, byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(path(brokerId), data);
        long epoch = fields.number("broker_epoch");
        return new CleanStop(
                epoch, epoch == latestEpoch, fields.has("partitions") ? fields.partitions("partitions") : null);
    }
}
