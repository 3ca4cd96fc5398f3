package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the transactions of the clients with the logs, by name. */
final class TransactionLedger {
    private final Map<String, Entry> entries = new TreeMap<>();
    private long committed;

    /** A partition whose offset a group commits. */
    record GroupPartition(String group, TopicPartition partition) {}

    /** The expected and the actual records of a transaction in one partition. */
    static final class Part {
        /** Whether it is a group's offset, not a partition's records. */
        boolean isOffset;

        /** The number of records that the client has sent, acknowledged or not. */
        int sent;
        /** Records within the markers. */
        int found;
        /** Null as long as no marker is committed there. */
        Boolean outcome;
    }

    /** A transaction. */
    static final class Entry {
        final String name;
        final Map<String, Part> parts = new TreeMap<>();
        /** The group offsets that the transaction commits. */
        final Map<GroupPartition, Long> offsets = new LinkedHashMap<>();
        /** Whether the client has requested a commit. Null before it has decided. */
        Boolean decision;
        /** Whether the first partition with a known result has committed it. */
        Boolean outcome;

        String outcomeSeenAt;

        private Entry(String name) {
            this.name = name;
        }

        Part part(TopicPartition partition) {
            return parts.computeIfAbsent(partition.toString(), key -> new Part());
        }

        /** The client is going to commit an offset with it. */
        void onOffset(String where, String group, TopicPartition partition, long offset) {
            part(where).sent = 1;
            part(where).isOffset = true;
            offsets.put(new GroupPartition(group, partition), offset);
        }

        Part part(String what) {
            return parts.computeIfAbsent(what, key -> new Part());
        }
    }

    Entry of(String name) {
        return entries.computeIfAbsent(name, Entry::new);
    }

    Collection<Entry> all() {
        return entries.values();
    }

    /** The number of committed transactions in the logs. */
    long committed() {
        return committed;
    }

    /** Records the result of a transaction in a partition. */
    void onOutcome(Entry entry, String where, boolean commit) {
        if (entry.outcome == null) {
            entry.outcome = commit;
            entry.outcomeSeenAt = where;
            committed += commit ? 1 : 0;
        }
    }

    /** Describes the missing parts of partly committed transactions. */
    List<String> incomplete() {
        List<String> missing = new ArrayList<>();
        for (Entry entry : entries.values()) {
            if (Boolean.TRUE.equals(entry.outcome)) {
                entry.parts.forEach((where, part) -> {
                    if (part.outcome == null && part.sent > 0) {
                        missing.add("transaction " + entry.name + " is committed at " + entry.outcomeSeenAt
                                + ", but not at " + where);
                    }
                });
            }
        }
        return missing;
    }
}
