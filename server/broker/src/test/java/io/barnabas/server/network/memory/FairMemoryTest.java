package io.barnabas.server.network.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.server.security.KafkaPrincipal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairMemoryTest {
    private static final KafkaPrincipal ALICE = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "alice");
    private static final KafkaPrincipal BOB = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "bob");

    private final FairMemory memory = new FairMemory(100);
    private final List<String> woken = new ArrayList<>();

    private int takeAll(KafkaPrincipal user) {
        int taken = 0;
        while (memory.claim(user, 1).tryTake()) {
            taken++;
        }
        return taken;
    }

    @Test
    void shouldLeaveHalfOfTheRestToOtherUsers() {
        assertEquals(50, takeAll(ALICE));
        assertEquals(25, takeAll(BOB));
    }

    @Test
    void shouldGiveAUserALittleWhenOthersHaveTakenEverything() {
        assertTrue(memory.claim(ALICE, memory.share()).tryTake());
        assertTrue(memory.claim(BOB, memory.share()).tryTake());

        assertEquals(1, takeAll(KafkaPrincipal.ANONYMOUS));
    }

    @Test
    void shouldBoundTheSmallPartsOfManyUsers() {
        int taken = 0;
        for (int user = 0; user < 1_000; user++) {
            taken += takeAll(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "user-" + user));
        }

        assertEquals(112, taken);
    }

    @Test
    void shouldGrantTheLargestClaimBesideSmallOnes() {
        assertTrue(memory.claim(ALICE, 20).tryTake());
        assertTrue(memory.claim(ALICE, memory.share()).tryTake());
    }

    @Test
    void shouldWakeClaimsInTheirOrderUnlessTheyHaveGivenUp() {
        // Given
        FairMemory.Claim holder = memory.claim(ALICE, 50);
        holder.take();
        FairMemory.Claim gone = memory.claim(ALICE, 10);
        assertFalse(gone.takeOrWait(() -> woken.add("gone")));
        for (String name : List.of("first", "second", "third")) {
            assertFalse(memory.claim(ALICE, 30).takeOrWait(() -> woken.add(name)));
        }

        // When
        gone.release();
        holder.release();

        // Then
        assertEquals(List.of("first", "second"), woken);
        assertEquals(1, memory.waiting());
    }
}
