package io.barnabas.coordination.znode;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** {@code /controller_epoch}: counts controllers. Its version is the fence of everything a controller writes. */
public final class ControllerEpochZNode {
    public static final String PATH = "/controller_epoch";
    /** The epoch that is written in a new cluster. The first controller has epoch 1. */
    public static final int INITIAL_EPOCH = 0;

    private ControllerEpochZNode() {}

    public static byte[] encode(int epoch) {
        return Integer.toString(epoch).getBytes(StandardCharsets.UTF_8);
    }

    public static int decode(byte @Nullable [] data) {
        return Integer.parseInt(
                new String(requireNonNull(data, "The znode has no data"), StandardCharsets.UTF_8).strip());
    }
}
