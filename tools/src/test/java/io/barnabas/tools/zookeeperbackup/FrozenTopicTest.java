package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.tools.zookeeperbackup.Fixtures.CHECK_MS;
import static io.barnabas.tools.zookeeperbackup.Fixtures.CLUSTER;
import static io.barnabas.tools.zookeeperbackup.Fixtures.DAY_MS;
import static io.barnabas.tools.zookeeperbackup.Fixtures.ID;
import static io.barnabas.tools.zookeeperbackup.Fixtures.SETTINGS;
import static io.barnabas.tools.zookeeperbackup.Fixtures.log;
import static io.barnabas.tools.zookeeperbackup.Fixtures.on;
import static io.barnabas.tools.zookeeperbackup.Fixtures.segment;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.tools.zookeeperbackup.Inventory.Segment;
import io.barnabas.tools.zookeeperbackup.RestorePlan.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The plan of a restore says what the confirmation would delete, and which settings the disks contradict. */
class FrozenTopicTest extends RestorePlanFixture {

    /** Retention has seen all that is older. */
    private static final long CHECKED = NOW - 2 * CHECK_MS;

    private static final Map<String, String> ONE_DAY = Map.of("retention.ms", "86400000");
    private static final Map<String, String> COMPACT = Map.of("cleanup.policy", "compact");

    @Test
    void shouldDoubtARetentionOnlyIfTheBrokerHadTimeToApplyIt() {
        restore(ONE_DAY, false, segment(1_000, CHECKED - DAY_MS), segment(500, NOW));
        assertEquals(List.of("t (1.5 kB, oldest record 2027-01-14T07:50:00Z): up to 1 kB"), losses());
        assertEquals(List.of(), doubts());

        restore(ONE_DAY, false, segment(1_000, CHECKED - DAY_MS - 1));
        assertEquals(List.of("t: The brokers kept its records for 24 h, but retention.ms allows 24 h."), doubts());
    }

    @Test
    void shouldNotDoubtARetentionThatHasPassedDuringTheOutage() {
        saveTopic(ONE_DAY, on(1));
        long stopMs = NOW - 3 * DAY_MS;
        inventories.add(new Inventory(
                new Inventory.Broker(1, CLUSTER, NOW, stopMs, 1, List.of(), SETTINGS),
                List.of(log("t", false, segment(1_000, stopMs)))));

        plan();

        assertLoses("up to ALL 1 kB");
        assertEquals(List.of(), doubts());
    }

    @Test
    void shouldLoseNothingOfAnEmptyCompactedTopic() {
        restore(COMPACT, false, segment(0, NOW));

        assertEquals(List.of(), losses());
    }

    @Test
    void shouldDropTheSummariesThatAnEarlierRestoreHasLeftInTheBackup() {
        restore(ONE_DAY, false, segment(1_000, NOW));
        save(UnconfirmedZNode.disksPath("deleted"), data(UnconfirmedZNode.disksPath("t")));

        plan();

        assertFalse(has(UnconfirmedZNode.disksPath("deleted")));
    }

    @Test
    void shouldCountNoOldSegmentBehindAYoungOne() {
        restore(ONE_DAY, false, segment(1_000, NOW - DAY_MS), segment(1_000, 1));

        assertEquals(List.of(), losses());
    }

    @Test
    void shouldDoubtASizeLimitOnlyIfTheBrokerHadTimeToApplyIt() {
        Map<String, String> limit = Map.of("retention.bytes", "1000");
        restore(limit, false, segment(700, CHECKED - 2), segment(1_000, CHECKED - 1), segment(300, CHECKED));
        assertLoses("up to 1 kB");
        assertEquals(List.of(), doubts());

        restore(limit, false, segment(700, CHECKED - 2), segment(2_000, CHECKED - 1));
        assertEquals(
                List.of("t: The brokers kept more than 2 kB of a partition, but retention.bytes allows 1 kB."),
                doubts());
    }

    @Test
    void shouldDoubtThePolicyOfACompactedLogUnlessTheBackupCompactsIt() {
        restore(COMPACT, true, segment(1_000, 1));
        assertLoses("older values of keys");
        assertEquals(List.of(), doubts());

        restore(Map.of("cleanup.policy", "delete"), true, segment(1_000, NOW));
        assertEquals(List.of("t: It is compacted, or once was. Check its cleanup.policy."), doubts());

        restore(Map.of(), true, segment(1_000, NOW));
        assertEquals(List.of("t: It is compacted, or once was. Set its cleanup.policy."), doubts());
    }

    @Test
    void shouldDoubtACompactionThatTheBrokerHasNotCarriedOut() {
        Segment cleaned = new Segment(1_000, 1, 1, true);
        restore(COMPACT, true, cleaned, segment(1_000, 2), segment(9_000, 3));
        assertEquals(List.of(), doubts());

        restore(COMPACT, true, cleaned, segment(3_000, 2), segment(1, 3));
        assertEquals(
                List.of("t: Its cleanup.policy has compact, but the brokers left 75% of a partition uncompacted."),
                doubts());
    }

    @Test
    void shouldNotDoubtACompactionThatWaitsForItsLag() {
        Map<String, String> lag = Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "86400000");
        restore(lag, false, segment(1_000, CHECKED - DAY_MS), segment(1, NOW));
        assertEquals(List.of(), doubts());

        restore(lag, false, segment(1_000, CHECKED - DAY_MS - 1), segment(1, NOW));
        assertEquals(1, doubts().size());
    }

    @Test
    void shouldNotCallAConfirmationHarmlessInAClusterWithoutInventories() {
        // MirrorMaker copies the retention freeze to another cluster.
        FrozenTopic topic =
                new FrozenTopic("t", RetentionFreeze.SETTINGS, new BrokerDefaults(Map.of()), path -> Optional.empty());

        assertEquals(Optional.of("records that no inventory shows"), topic.loss(NOW));
    }

    @Test
    void shouldApplyTheDynamicDefaultsOfTheStrictestBroker() {
        Segment old = segment(1_000, NOW - 30 * DAY_MS);
        restore(Map.of(), false, old);
        assertLoses("up to ALL 1 kB");

        save("/config/brokers/<default>", ConfigZNode.encode(Map.of("log.retention.ms", "-1")));
        plan();
        assertEquals(List.of(), losses());

        save("/config/brokers/2", ConfigZNode.encode(Map.of("log.retention.ms", "${env:RETENTION}")));
        disk(2);
        plan();
        assertLoses("up to ALL 1 kB");
    }

    @Test
    void shouldDoubtAnyRetentionOfRecordsThatNoInventoryShows() {
        var content = new Inventory.Content(0, NOW, 400, List.of(segment(1_000, NOW)), List.of());
        disk(1, new Inventory.Log("t", 0, ID.toString(), new Inventory.End(1, 0, 0, -1), false, false, content, null));
        lost.add(2);

        saveTopic(ONE_DAY, on(1), on(2));
        plan();
        assertLoses("up to 400 remote records and records that no inventory shows");
        assertEquals(2, doubts().size());

        saveTopic(Map.of("retention.ms", "-1"), on(1), on(2));
        plan();
        assertEquals(List.of(), losses());
        assertEquals(List.of(), doubts());
    }

    @Test
    void shouldKeepTheZnodeSmallAndNeverCountTooLittle() {
        // Given 10,000 segments, of which 150 have expired
        Segment[] segments = IntStream.range(0, 10_000)
                .mapToObj(i -> segment(1, NOW - DAY_MS - 150 + i))
                .toArray(Segment[]::new);

        restore(ONE_DAY, false, segments);

        assertLoses("up to 200 B");
        assertTrue(data(UnconfirmedZNode.disksPath("t")).length < 5_000);
    }

    private void restore(Map<String, String> settings, boolean compacted, Segment... segments) {
        saveTopic(settings, on(1));
        inventories.clear();
        disk(1, log("t", compacted, segments));
        plan();
    }

    private void assertLoses(String text) {
        assertEquals(
                List.of(text),
                losses().stream().map(line -> line.split("\\): ", 2)[1]).toList());
    }

    private List<String> losses() {
        return plan.findings(Finding.EXPIRING);
    }

    private List<String> doubts() {
        return plan.findings(Finding.IN_DOUBT);
    }
}
