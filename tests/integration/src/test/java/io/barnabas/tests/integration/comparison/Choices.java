package io.barnabas.tests.integration.comparison;

import java.util.List;
import java.util.Random;

/** Random choices from a seed. */
final class Choices {
    private final Random random;

    Choices(long seed) {
        this.random = new Random(seed);
    }

    /** Both ends included. */
    int between(int least, int most) {
        return least + random.nextInt(most - least + 1);
    }

    boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    <T> T oneOf(List<T> things) {
        return things.get(random.nextInt(things.size()));
    }

    @SafeVarargs
    final <T> T oneOf(T... things) {
        return things[random.nextInt(things.length)];
    }
}
