package io.barnabas.schema;

import java.util.ArrayList;
import java.util.List;

/** Selects the older schemas of a subject that a new schema must be compatible with, and the direction. */
public enum CompatibilityLevel {
    NONE(false, false, false),
    BACKWARD(true, false, false),
    BACKWARD_TRANSITIVE(true, false, true),
    FORWARD(false, true, false),
    FORWARD_TRANSITIVE(false, true, true),
    FULL(true, true, false),
    FULL_TRANSITIVE(true, true, true);

    private final boolean newReadsOld;
    private final boolean oldReadsNew;
    private final boolean transitive;

    CompatibilityLevel(boolean newReadsOld, boolean oldReadsNew, boolean transitive) {
        this.newReadsOld = newReadsOld;
        this.oldReadsNew = oldReadsNew;
        this.transitive = transitive;
    }

    /** Whether all older schemas count, and not only the last one. */
    public boolean isTransitive() {
        return transitive;
    }

    /** Why a new schema must not follow an older one: one message for each reason; empty if it may. */
    public List<String> reasonsAgainst(ParsedSchema candidate, ParsedSchema old) {
        List<String> reasons = new ArrayList<>();
        if (newReadsOld) {
            candidate
                    .reasonsAgainstReading(old)
                    .forEach(reason -> reasons.add("The new schema cannot read existing records: " + reason));
        }
        if (oldReadsNew) {
            old.reasonsAgainstReading(candidate)
                    .forEach(reason -> reasons.add("An existing schema cannot read new records: " + reason));
        }
        return reasons;
    }
}
