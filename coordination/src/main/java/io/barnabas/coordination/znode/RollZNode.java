package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.coordination.RestartStore.StoredRoll;
import io.barnabas.metadata.Roll;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /barnabas/roll}: the last rolling restart. It is never deleted, so that its version fences all earlier holders of the lease. */
public final class RollZNode {
    public static final String PATH = "/barnabas/roll";

    private RollZNode() {}

    public static byte[] encode(StoredRoll stored) {
        Roll roll = stored.roll();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("holder", roll.holder());
        json.put("released", roll.released());
        json.put("done", roll.done());
        json.put("remaining", roll.remaining());
        json.put("step", roll.step().name());
        json.put("epoch", roll.epoch());
        json.put("demoted", roll.demoted());
        json.put("user", stored.user());
        json.put("timestamp", stored.storedMs());
        return Json.bytes(json);
    }

    /**
     * Decodes a roll.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static StoredRoll decode(byte @Nullable [] data) {
        Fields fields = Fields.of(PATH, data);
        Roll roll = new Roll(
                fields.text("holder"),
                fields.flag("released"),
                fields.integers("done"),
                fields.integers("remaining"),
                Roll.Step.valueOf(fields.text("step")),
                fields.number("epoch"),
                fields.flag("demoted"));
        return new StoredRoll(roll, fields.text("user"), fields.number("timestamp"));
    }
}
