package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.coordination.EncryptionRules.KeySample;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /barnabas/master_key}: the name of the master key that the cluster uses, and a sample that it has wrapped. */
public final class MasterKeyZNode {
    public static final String PATH = "/barnabas/master_key";
    public static final List<String> FOLDERS = List.of("/barnabas");

    private MasterKeyZNode() {}

    public static byte[] encode(KeySample sample) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("name", sample.masterKey());
        json.put("sample", sample.ciphertext());
        return Json.bytes(json);
    }

    /** @throws IllegalArgumentException if the data is invalid */
    public static KeySample decode(byte @Nullable [] data) {
        Fields fields = Fields.of(PATH, data);
        return new KeySample(fields.text("name"), fields.text("sample"));
    }
}
