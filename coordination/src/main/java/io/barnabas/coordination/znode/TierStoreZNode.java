package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.coordination.TierRegistry.Entry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /barnabas/tier_store}: the marker of the cluster's built-in store, its locations, its generation, and the brokers that reach it. */
public final class TierStoreZNode {
    public static final String PATH = BarnabasZNode.PATH + "/tier_store";
    public static final List<String> FOLDERS = List.of(BarnabasZNode.PATH);

    private static final int MAX_LOCATIONS = 100;

    private TierStoreZNode() {}

    /** Encodes an entry. Leaves out the oldest locations beyond {@value #MAX_LOCATIONS}. */
    public static byte[] encode(Entry entry) {
        List<String> locations = entry.locations();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("marker", entry.marker());
        json.put("locations", locations.subList(Math.max(0, locations.size() - MAX_LOCATIONS), locations.size()));
        json.put("brokers", entry.brokers());
        json.put("generation", entry.generation());
        return Json.bytes(json);
    }

    /**
     * Decodes an entry.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static Entry decode(byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(PATH, data);
        return new Entry(
                fields.text("marker"),
                fields.texts("locations"),
                fields.integers("brokers"),
                fields.has("generation") ? fields.number("generation") : 0);
    }
}
