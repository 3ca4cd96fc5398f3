package io.barnabas.clients.admin;

/**
 * A new level for a feature of the cluster (KIP-584).
 *
 * @param level the highest level that may be used from now on; 0 to stop using the feature
 * @param type whether the level may be lower than now
 */
public record FeatureUpdate(short level, Type type) {
    /** What an update may do, in the order of its numbers in the protocol, which begin with 1. */
    public enum Type {
        UPGRADE,
        /** A downgrade that is allowed only if no metadata is lost. */
        SAFE_DOWNGRADE,
        /** A downgrade that is allowed even if metadata is lost. */
        UNSAFE_DOWNGRADE;

        byte id() {
            return (byte) (ordinal() + 1);
        }
    }

    /** @throws IllegalArgumentException if the level is negative, or 0 in an upgrade */
    public FeatureUpdate {
        if (level == 0 && type == Type.UPGRADE) {
            throw new IllegalArgumentException(
                    "The upgradeType flag should be set to SAFE_DOWNGRADE or UNSAFE_DOWNGRADE"
                            + " when the provided maxVersionLevel:0 is < 1.");
        }
        if (level < 0) {
            throw new IllegalArgumentException("Cannot specify a negative version level.");
        }
    }
}
