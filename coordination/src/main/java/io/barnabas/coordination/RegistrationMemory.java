package io.barnabas.coordination;

import java.util.OptionalLong;

/**
 * Remembers the broker epoch of the last registration, also after a crash. It is kept in a log directory, which only
 * one process can lock. So it proves that a registration found in the store belongs to the crashed predecessor and not
 * to another live broker.
 */
public interface RegistrationMemory {
    OptionalLong lastBrokerEpoch();

    /** Stores the broker epoch, as a best effort. If the write fails, the next restart only has to wait longer. */
    void remember(long brokerEpoch);

    /** The counter of the changes of the cluster that the broker has seen; 0 if that is unknown. */
    long progress();

    /**
     * Stores the counter of changes, as a best effort. A number that is too low can only hide that ZooKeeper was restored. May block on the
     * disk.
     */
    void rememberProgress(long count);
}
