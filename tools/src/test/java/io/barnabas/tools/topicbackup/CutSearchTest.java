package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tools.topicbackup.FakeTransactions.Transaction;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CutSearchTest {
    private static final long SEED = Long.getLong("seed", 1);

    private static CutSearch.Result search(FakeTransactions cluster) throws InterruptedException {
        return new CutSearch(cluster, cluster.offsets(), cluster::nowMs).run();
    }

    @Test
    void shouldSplitNoTransactionHoweverTheRequestsAndTheMarkersInterleave() throws Exception {
        int withOpen = 0;
        for (int history = 0; history < 3_000; history++) {
            // Given
            FakeTransactions cluster = new FakeTransactions(new Random(SEED * 1_000_000 + history));
            cluster.mayDescribeTransactions = history % 4 > 0;

            // When
            CutSearch.Moment cut = search(cluster).cut();

            // Then
            if (cut != null) {
                withOpen += cut.open().isEmpty() ? 0 : 1;
                for (Transaction transaction : cluster.transactions) {
                    Set<Boolean> sides = new HashSet<>();
                    transaction.records.forEach((partition, offset) ->
                            sides.add(offset < cut.openIn(partition).getOrDefault(transaction.producer, Long.MAX_VALUE)
                                    && offset < cut.ends().get(partition)));
                    if (!sides.isEmpty()) {
                        sides.add(transaction.isCommittedIn(cut.offsets()));
                    }
                    assertTrue(sides.size() <= 1, "history " + history);
                }
            }
        }
        assertTrue(withOpen > 500, withOpen + " cuts have passed an open transaction");
    }

    @Test
    void shouldNeedThePermissionForTransactionalIdsOnlyWhileATransactionIsOpen() throws Exception {
        FakeTransactions cluster = new FakeTransactions(new Random(SEED));
        cluster.mayDescribeTransactions = false;

        cluster.pauseWhen(false);
        assertNotNull(search(cluster).cut());

        cluster.pauseWhen(true);
        CutSearch.Result result = search(cluster);
        assertNull(result.cut());
        assertTrue(result.obstacle().contains("lacks the permission Describe"), result.obstacle());
    }
}
