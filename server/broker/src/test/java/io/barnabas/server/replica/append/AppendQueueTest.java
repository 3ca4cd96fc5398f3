package io.barnabas.server.replica.append;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.ReplicaFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests that arrive in one turn of an event loop, for partitions that broker 0 leads alone. */
class AppendQueueTest {
    private final ReplicaFixture broker = new ReplicaFixture();

    AppendQueueTest() {
        broker.endsTurns = true;
        broker.lead(List.of(0), 0, 1);
    }

    @Test
    void shouldAppendTheRequestsOfOneTurnTogetherAndInOrder() {
        // When
        var first = broker.produce(1, 0);
        var second = broker.produce(1, 0, 1);
        assertEquals(0, first.completed);
        assertEquals(0, broker.log(0).logEndOffset());
        broker.loop.run();

        // Then
        assertEquals(1, broker.log(0).groups());
        assertEquals(List.of(Errors.NONE), first.errors());
        assertEquals(0, first.appends().get(0).info().firstOffset());
        assertEquals(1, second.appends().get(0).info().firstOffset());
        assertEquals(0, second.appends().get(1).info().firstOffset());
    }

    @Test
    void shouldNotDelayRecordsThatNobodyAcknowledges() {
        // When
        broker.produce(0, 0);

        // Then
        assertEquals(1, broker.log(0).logEndOffset());
    }

    @Test
    void shouldAnswerEveryRequestAndContinueAfterAnError() {
        // Given
        broker.log(0).failNextGroup(new UnsatisfiedLinkError("expected by the test"));

        // When
        var first = broker.produce(1, 0);
        var second = broker.produce(1, 0);
        broker.loop.run();
        var later = broker.produce(1, 0);
        broker.loop.run();

        // Then
        assertEquals(List.of(1, 1, 1), List.of(first.completed, second.completed, later.completed));
        assertEquals(List.of(Errors.UNKNOWN_SERVER_ERROR), second.errors());
        assertEquals(List.of(Errors.NONE), later.errors());
    }
}
