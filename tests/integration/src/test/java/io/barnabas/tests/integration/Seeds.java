package io.barnabas.tests.integration;

import java.util.concurrent.ThreadLocalRandom;

/** The seeds of tests that choose faults or data at random. They are fixed, so that every build makes the same choices. */
public final class Seeds {
    private Seeds() {}

    /** Returns 1, unless the system property gives another number or says {@code random}. Prints how to repeat the run. */
    public static long of(String property) {
        String value = System.getProperty(property, "1");
        long seed = value.equals("random") ? ThreadLocalRandom.current().nextLong() : Long.parseLong(value);
        System.out.println("To repeat these choices: -D" + property + "=" + seed);
        return seed;
    }
}
