package io.barnabas.tests.integration.accident;

import java.util.Set;

/**
 * The state of a cluster after an accident. A record is named by its value.
 *
 * @param kept the acknowledged records that are in a segment of any broker, also in a stray log
 * @param readable the acknowledged records that the leaders return
 * @param writable the partitions that acknowledge a write with acks=all
 * @param intact the writable partitions whose leaders return all acknowledged records
 */
record Outcome(Set<String> kept, Set<String> readable, Set<Integer> writable, Set<Integer> intact) {
    @Override
    public String toString() {
        return kept.size() + " records kept, " + readable.size() + " readable, writable " + writable + ", intact "
                + intact;
    }
}
