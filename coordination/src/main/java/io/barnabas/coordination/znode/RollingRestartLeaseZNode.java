package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.coordination.RestartStore.StoredLease;
import io.barnabas.metadata.RollingRestartLease;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /barnabas/roll}: the last rolling restart. It is never deleted, so that its version fences all earlier holders of the lease. */
public final class RollingRestartLeaseZNode {
    public static final String PATH = BarnabasZNode.PATH + "/roll";

    private RollingRestartLeaseZNode() {}

    public static byte[] encode(StoredLease stored) {
        RollingRestartLease lease = stored.lease();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("holder", lease.holder());
        json.put("released", lease.released());
        json.put("done", lease.done());
        json.put("remaining", lease.remaining());
        json.put("step", lease.step().name());
        json.put("epoch", lease.epoch());
        json.put("demoted", lease.demoted());
        json.put("user", stored.user());
        json.put("timestamp", stored.storedMs());
        return Json.bytes(json);
    }

    /**
     * Decodes a lease.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static StoredLease decode(byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(PATH, data);
        RollingRestartLease lease = new RollingRestartLease(
                fields.text("holder"),
                fields.flag("released"),
                fields.integers("done"),
                fields.integers("remaining"),
                RollingRestartLease.Step.valueOf(fields.text("step")),
                fields.number("epoch"),
                fields.flag("demoted"));
        return new StoredLease(lease, fields.text("user"), fields.number("timestamp"));
    }
}
