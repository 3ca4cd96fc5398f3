package io.barnabas.common.security.scram;

import java.util.Optional;

/** The SCRAM mechanisms of Kafka, with their code in the credential APIs (KIP-554). */
public enum ScramMechanism {
    SCRAM_SHA_256(1, "SCRAM-SHA-256", "SHA-256", "HmacSHA256"),
    SCRAM_SHA_512(2, "SCRAM-SHA-512", "SHA-512", "HmacSHA512");

    /** The fewest iterations that are accepted. */
    public static final int MIN_ITERATIONS = 4096;

    /** The most iterations that are accepted, because a client has to compute them for each login. */
    public static final int MAX_ITERATIONS = 16384;

    private final byte type;
    private final String mechanismName;
    private final String hashAlgorithm;
    private final String macAlgorithm;

    ScramMechanism(int type, String mechanismName, String hashAlgorithm, String macAlgorithm) {
        this.type = (byte) type;
        this.mechanismName = mechanismName;
        this.hashAlgorithm = hashAlgorithm;
        this.macAlgorithm = macAlgorithm;
    }

    /** The code in the credential APIs. */
    public byte type() {
        return type;
    }

    /** The name in SASL and in settings, for example {@code SCRAM-SHA-256}. */
    public String mechanismName() {
        return mechanismName;
    }

    String hashAlgorithm() {
        return hashAlgorithm;
    }

    String macAlgorithm() {
        return macAlgorithm;
    }

    /** The mechanism with this name in SASL. */
    public static Optional<ScramMechanism> forName(String mechanismName) {
        for (ScramMechanism each : values()) {
            if (each.mechanismName.equals(mechanismName)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** The mechanism with this code in the credential APIs. */
    public static Optional<ScramMechanism> forType(byte type) {
        for (ScramMechanism each : values()) {
            if (each.type == type) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }
}
