package io.barnabas.schema.json;

/** Limits the time and the memory of one operation. A unit is about the work for one character. */
final class Budget {
    /** Enough to compare two ordinary schemas of 4 Mi characters. */
    private static final long MAX_UNITS = 50_000_000;

    private final long maxUnits;
    private long units;

    Budget() {
        this(MAX_UNITS);
    }

    Budget(long maxUnits) {
        this.maxUnits = maxUnits;
    }

    /** @throws UndecidableException if the budget is used up */
    void spend(long more) {
        units += more;
        if (units > maxUnits) {
            throw new UndecidableException("the work takes too long");
        }
    }
}
