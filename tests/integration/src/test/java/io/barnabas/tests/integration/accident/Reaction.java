package io.barnabas.tests.integration.accident;

import static io.barnabas.tests.integration.accident.Site.VICTIM;

/** An operator's answer to a {@link Fault}. */
enum Reaction {
    RESTART,
    REPLACE,
    /** Restarts all brokers one at a time, the victim last, and waits only for their ports. */
    ROLL,
    SHUT_DOWN;

    void happen(Site site) {
        switch (this) {
            case RESTART -> site.restart(VICTIM);
            case REPLACE -> site.replaceVictim();
            case ROLL -> site.cluster.brokers().forEach(broker -> site.restart(broker.id()));
            case SHUT_DOWN -> site.stop(VICTIM);
        }
    }

    /** Whether the victim is a working broker again after this reaction. */
    boolean cures(Fault fault) {
        return this == REPLACE || (this != SHUT_DOWN && !fault.survivesRestart);
    }
}
