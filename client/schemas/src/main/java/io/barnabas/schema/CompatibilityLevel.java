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

    /**
     * Returns the reasons why a new schema is not allowed.
     *
     * @param previous the schemas of the subject, the oldest first
     * @return one message for each reason; empty if it is allowed
     */
    public List<String> reasonsAgainst(ParsedSchema candidate, List<ParsedSchema> previous) {
        List<String> reasons = new ArrayList<>();
        int last = previous.size() - 1;
        for (int i = last; i >= (transitive ? 0 : last) && i >= 0 && reasons.isEmpty(); i--) {
            ParsedSchema old = previous.get(i);
            if (newReadsOld) {
                candidate
                        .reasonsAgainstReading(old)
                        .forEach(reason -> reasons.add("The new schema cannot read existing records: " + reason));
            }
            if (oldReadsNew) {
                old.reasonsAgainstReading(candidate)
                        .forEach(reason -> reasons.add("An existing schema cannot read new records: " + reason));
            }
        }
        return reasons;
    }
}
