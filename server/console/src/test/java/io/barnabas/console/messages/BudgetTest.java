package io.barnabas.console.messages;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BudgetTest {
    private final ManualTime time = new ManualTime();
    private int classes;

    private boolean isSpentAfter(Budget budget, int seconds, int newClasses) {
        time.pass(seconds, TimeUnit.SECONDS);
        classes += newClasses;
        return budget.isSpent();
    }

    @Test
    void shouldNotCountTheTimeThatLoadsLibraries() {
        Budget budget = new Budget(time, 1, 4_000, () -> classes);

        assertFalse(isSpentAfter(budget, 3, 0));
        assertFalse(isSpentAfter(budget, 8, 500));
        assertTrue(isSpentAfter(budget, 1, 0));
    }

    @Test
    void shouldEndADownloadInTimeWhileLibrariesLoad() {
        Budget budget = new Budget(time, 1, 45_000, () -> classes);

        assertFalse(isSpentAfter(budget, 44, 1));
        assertTrue(isSpentAfter(budget, 1, 1));
    }
}
