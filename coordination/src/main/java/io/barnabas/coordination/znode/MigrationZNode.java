package io.barnabas.coordination.znode;

import org.jspecify.annotations.Nullable;

/** {@code /migration} (KIP-866): a migration of this cluster to KRaft has started. */
public final class MigrationZNode {
    public static final String PATH = "/migration";

    private MigrationZNode() {}

    /** Node id of the KRaft controller that owns the cluster's metadata, -1 when none has taken it. */
    public static int kraftControllerId(byte @Nullable [] data) {
        return Fields.of(PATH, data).integer("kraft_controller_id", -1);
    }
}
