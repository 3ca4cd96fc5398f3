package io.barnabas.console.action;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.barnabas.common.Time;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingPlansTest {
    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "alice");
    private static final KafkaPrincipal BOB = new KafkaPrincipal("User", "bob");

    private long nowMs;
    private final PendingPlans plans = new PendingPlans(new Time() {
        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            throw new UnsupportedOperationException();
        }
    });

    private static ActionPlan plan(String title) {
        return new ActionPlan(null, title, List.of(), List.of(), List.of(), "/", user -> List.of());
    }

    @Test
    void shouldReturnEachPlanOnceAndToItsUserOnly() {
        ActionPlan plan = plan("first");
        String token = plans.add(plan, ALICE);
        assertNull(plans.take(token, BOB));
        assertNull(plans.take("", ALICE));
        assertSame(plan, plans.take(token, ALICE));
        assertNull(plans.take(token, ALICE));
    }

    @Test
    void shouldForgetOldPlans() {
        // Given
        ActionPlan plan = plan("second");
        String first = plans.add(plan("first"), ALICE);
        nowMs = 1;
        String second = plans.add(plan, ALICE);

        // When
        nowMs = PendingPlans.MAX_AGE_MS + 1;

        // Then
        assertNull(plans.take(first, ALICE));
        assertSame(plan, plans.take(second, ALICE));
    }

    @Test
    void shouldEvictThePlansOfTheUserWhoHasTheMost() {
        // Given
        ActionPlan plan = plan("first");
        String ofAlice = plans.add(plan, ALICE);
        String ofBob = plans.add(plan, BOB);

        // When
        for (int i = 0; i < 2 * PendingPlans.MAX_PLANS; i++) {
            plans.add(plan("more"), BOB);
        }
        String later = plans.add(plan, ALICE);

        // Then
        assertSame(plan, plans.take(ofAlice, ALICE));
        assertSame(plan, plans.take(later, ALICE));
        assertNull(plans.take(ofBob, BOB));
    }

    @Test
    void shouldKeepAFewPlans() {
        // Given
        String first = plans.add(plan("first"), ALICE);
        ActionPlan plan = plan("second");
        String second = plans.add(plan, ALICE);

        // When
        for (int i = 0; i < PendingPlans.MAX_PLANS - 1; i++) {
            plans.add(plan("more"), new KafkaPrincipal("User", "user" + i));
        }

        // Then
        assertNull(plans.take(first, ALICE));
        assertSame(plan, plans.take(second, ALICE));
    }
}
