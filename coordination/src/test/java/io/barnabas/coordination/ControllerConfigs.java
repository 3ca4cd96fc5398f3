package io.barnabas.coordination;

/** Settings of controllers for tests. */
public final class ControllerConfigs {
    private ControllerConfigs() {}

    /** With Kafka's defaults. */
    public static ControllerConfig of(int brokerId, String protocolVersion) {
        return new ControllerConfig(
                brokerId,
                "PLAINTEXT",
                protocolVersion,
                true,
                false,
                new ControllerConfig.LeaderRebalance(true, 300, 10),
                ControllerConfig.DEFAULT_CANDIDATE_WAIT_MS,
                30_000);
    }
}
