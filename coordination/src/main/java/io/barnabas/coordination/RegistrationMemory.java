package io.barnabas.coordination;

import java.util.OptionalLong;

/**
 * Remembers the broker epoch of the last registration, also after a crash. It is kept in a log directory, which only
 * one process can lock. So it proves that a registration found in the store belongs to the crashed predecessor and not
 * to another live broker.
 */
public interface RegistrationMemory {
    OptionalLong lastBrokerEpoch();

    /** Best effort. If the write fails, the next restart only has to wait longer. */
    void remember(long brokerEpoch);

    /** Remembers nothing. */
    static RegistrationMemory none() {
        return new RegistrationMemory() {
            @Override
            public OptionalLong lastBrokerEpoch() {
                return OptionalLong.empty();
            }

            @Override
            public void remember(long brokerEpoch) {
                // There is nowhere to keep it.
            }
        };
    }
}
