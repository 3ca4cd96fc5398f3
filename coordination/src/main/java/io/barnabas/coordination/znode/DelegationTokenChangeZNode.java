package io.barnabas.coordination.znode;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** {@code /delegation_token/token_changes/token_change_NNNNNNNNNN}, sequential: the id of a token that has changed. */
public final class DelegationTokenChangeZNode {
    public static final String PARENT = "/delegation_token/token_changes";
    public static final String NAME_PREFIX = "token_change_";

    private DelegationTokenChangeZNode() {}

    /** The path with which a notification is created as a sequential node. */
    public static String createPath() {
        return PARENT + "/" + NAME_PREFIX;
    }

    public static byte[] encode(String tokenId) {
        return tokenId.getBytes(StandardCharsets.UTF_8);
    }

    public static String decode(byte @Nullable [] data) {
        return new String(requireNonNull(data, "The znode has no data"), StandardCharsets.UTF_8);
    }
}
