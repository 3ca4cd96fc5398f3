package io.barnabas.feature.balancer;

import static io.barnabas.feature.balancer.Moves.MB;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.balancer.Move;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MoveQueueTest {
    private final MoveQueue queue = new MoveQueue();

    private static List<Move> moves(int count, long bytes, List<Integer> to) {
        return IntStream.range(0, count)
                .mapToObj(i -> Moves.move(i, bytes, List.of(1, 2), to))
                .toList();
    }

    @Test
    void shouldStartFourCopiesPerBrokerWithThoseThatRun() {
        queue.replace(moves(10, MB, List.of(1, 3)), Map.of());
        assertEquals(4, queue.next(List.of()).size());
        assertEquals(
                3,
                queue.next(List.of(Moves.move(99, MB, List.of(1), List.of(4)))).size());

        queue.replace(moves(10, MB, List.of(1, 3)), Map.of(3, 3));
        assertEquals(1, queue.next(List.of()).size());
    }

    @Test
    void shouldStartMoreSmallCopiesAndLeaderChanges() {
        queue.replace(moves(300, 0, List.of(1, 3)), Map.of());
        assertEquals(20, queue.next(List.of()).size());

        queue.replace(moves(300, MB, List.of(2, 1)), Map.of(1, 100, 2, 100));
        assertEquals(200, queue.next(List.of()).size());
    }
}
