package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.coordination.EncryptionRules.ClusterKeys;
import io.barnabas.coordination.EncryptionRules.KeySample;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /barnabas/master_key}: the name of the master key that the cluster uses, a sample that it has wrapped, and the names of retired keys. */
public final class MasterKeyZNode {
    public static final String PATH = BarnabasZNode.PATH + "/master_key";
    public static final List<String> FOLDERS = List.of(BarnabasZNode.PATH);

    private static final int MAX_RETIRED = 1_000;

    private MasterKeyZNode() {}

    /** Encodes the cluster's keys. Leaves out the oldest retired keys beyond {@value #MAX_RETIRED}. */
    public static byte[] encode(ClusterKeys keys) {
        List<String> retired = keys.retired();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("name", keys.inUse().masterKey());
        json.put("sample", keys.inUse().ciphertext());
        json.put("retired", retired.subList(Math.max(0, retired.size() - MAX_RETIRED), retired.size()));
        return Json.bytes(json);
    }

    /**
     * Decodes the cluster's keys.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static ClusterKeys decode(byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(PATH, data);
        return new ClusterKeys(
                new KeySample(fields.text("name"), fields.text("sample")),
                fields.has("retired") ? fields.texts("retired") : List.of());
    }
}
