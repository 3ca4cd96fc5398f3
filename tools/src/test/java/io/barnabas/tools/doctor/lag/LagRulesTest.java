package io.barnabas.tools.doctor.lag;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.ClientQuotaEntity;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.doctor.lag.Position.Content;
import io.barnabas.tools.doctor.lag.Sample.Throttle;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LagRulesTest {
    /** @param expected the seconds of observation, and each finding with its partitions */
    private static LagReport assertFinds(String expected, LagReport report) {
        String found = report.causes().stream()
                .map(cause -> " " + cause.kind()
                        + cause.partitions().stream()
                                .map(TopicPartition::partition)
                                .toList())
                .collect(Collectors.joining());
        assertEquals(expected, report.evidence().last().atMs() / 1000 + found);
        return report;
    }

    private static String text(LagReport report) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        report.printText(new PrintStream(out, true, UTF_8));
        return out.toString(UTF_8);
    }

    private static void assertSays(String part, LagReport report) {
        assertTrue(text(report).contains(part), () -> text(report));
    }

    private static Quota quota(String type, String name, String key, double value) {
        Map<String, String> entries = new HashMap<>();
        entries.put(type, name);
        return new Quota(new ClientQuotaEntity(entries), key, value);
    }

    @Test
    void shouldEndAtOnceWithoutLagOrWithOnlyMarkers() {
        assertFinds("0 NO_LAG[]", new Scene("a0").partition(t -> 7, t -> 7).observe());
        Scene markers = new Scene("a0").partition(t -> new Position(7, 0, 9, 9, Content.ONLY_MARKERS));
        assertEquals(0, assertFinds("0 ONLY_MARKERS[0]", markers.observe()).status().exitCode);
    }

    @Test
    void shouldNotBlameHealthyConsumersWhateverTheirCommitInterval() {
        assertFinds(
                "5 KEEPS_UP[0, 1]",
                new Scene("a0 b1").healthy(5, 0).healthy(5, 3).observe());
        assertFinds(
                "60 KEEPS_UP[0, 1]",
                new Scene("a0 b1").healthy(5, 0).healthy(5, 3).observe(60));
        assertFinds(
                "29 KEEPS_UP[0, 1]",
                new Scene("a0 b1").healthy(30, 1).healthy(30, 28).observe());
        assertFinds(
                "30 CAUSE_UNKNOWN[0]",
                new Scene("a0 b1").healthy(60, 1).healthy(60, 50).observe());
        assertFinds("3 CAUSE_UNKNOWN[0]", new Scene("").healthy(5, 0).observe(3));
    }

    @Test
    void shouldTellNoMembersFromConsumersWithoutMembership() {
        assertFinds("12 NO_MEMBERS[0]", new Scene("").behind(0, 10).observe());
        assertSays(
                "assign()",
                assertFinds("5 KEEPS_UP[0]", new Scene("").healthy(5, 0).observe()));
        assertFinds("30 TOO_SLOW[0]", new Scene("").behind(5, 10).observe());
    }

    @Test
    void shouldTellRepeatedRebalancesFromARestartAndFromALongOne() {
        Scene scene = new Scene("").behind(0, 10);
        scene.members = t -> "x " + (char) ('a' + t / 4) + "0";
        assertSays(
                "grep -F 'Preparing to rebalance group my group '",
                assertFinds("8 REPEATED_REBALANCES[0]", scene.observe()));
        scene.members = t -> t < 20 ? "x a0" : t < 22 ? "?x" : t < 24 ? "x0" : "x b0";
        assertFinds("30 CAUSE_UNKNOWN[0]", scene.observe());
        scene.members = t -> "?a";
        assertFinds("30 LONG_REBALANCE[0]", scene.observe());
        scene.members = t -> "a0";
        scene.epoch = t -> t / 4;
        assertFinds("12 REPEATED_REBALANCES[0]", scene.observe());
    }

    @Test
    void shouldFindEachKindOfStuckPartition() {
        LagReport stuck = assertFinds(
                "30 STUCK_PARTITION[1]",
                new Scene("a0 b1").healthy(5, 0).behind(0, 10).observe());
        assertSays("--topic orders --partition 1 --offset 0 --max-messages 1", stuck);
        assertFinds(
                "30 STUCK_PARTITION[1]",
                new Scene("a01").healthy(5, 0).behind(0, 0).observe());
        assertFinds(
                "30 STUCK_PARTITION[1]",
                new Scene("a0 b1").healthy(5, 0).partition(t -> -1, t -> 5 + t).observe());
        assertFinds(
                "12 UNASSIGNED[1]", new Scene("a0").healthy(5, 0).behind(0, 10).observe());
        assertFinds(
                "12 NO_LEADER[1]",
                new Scene("a01").healthy(5, 0).partition(t -> null).observe());
    }

    @Test
    void shouldNotCallAPartitionStuckWithoutProof() {
        // It waits for its turn, all partitions stand still, or the application commits the offset of its last record.
        assertFinds(
                "30 TOO_SLOW[0, 1]",
                new Scene("a01").behind(10, 10).behind(0, 10).observe());
        assertFinds(
                "30 CAUSE_UNKNOWN[0, 1]",
                new Scene("a0 b1").behind(0, 10).behind(0, 10).observe());
        assertFinds(
                "30 CAUSE_UNKNOWN[1]",
                new Scene("a01").healthy(5, 0).partition(t -> 6, t -> 7).observe());
        assertFinds(
                "12 LAG_UNKNOWN[1]",
                new Scene("a01").healthy(5, 0).partition(t -> -1, t -> 7).observe());

        Scene unreadable = new Scene("a01").healthy(5, 0).partition(t -> new Position(7, 0, 9, 9, Content.UNKNOWN));
        unreadable.unreadable = Set.of("orders");
        assertSays("permission Read on orders", assertFinds("30 CAUSE_UNKNOWN[1]", unreadable.observe()));
    }

    @Test
    void shouldNameTheTransactionAtWhichTheGroupStands() {
        Scene scene = new Scene("a0").partition(t -> new Position(49, 0, 50, 60 + t, Content.ONLY_MARKERS));
        assertSays(
                "describe-producers --topic orders --partition 0",
                assertFinds("12 OPEN_TRANSACTION[0]", scene.observe()));
        TopicPartition partition = new TopicPartition("orders", 0);
        scene.transactions = Map.of(partition, new OpenTransaction(7, null, null, null));
        assertSays("find-hanging --topic orders --partition 0", scene.observe());
        scene.transactions = Map.of(partition, new OpenTransaction(7, "my shop", 60_000L, 20_000L));
        assertSays("describe --transactional-id 'my shop'", scene.observe());
    }

    @Test
    void shouldNotBlameATransactionThatEndsOrThatTheGroupHasPassed() {
        Scene ending = new Scene("a0").partition(t -> new Position(t - t % 4, 0, t - t % 4, t + 1, Content.UNKNOWN));
        assertFinds("4 KEEPS_UP[0]", ending.observe());
        Scene uncommitted =
                new Scene("a0").partition(t -> new Position(51 + t - t % 5, 0, 50, 900 + 9 * t, Content.UNKNOWN));
        assertFinds("30 TOO_SLOW[0]", uncommitted.observe());
    }

    @Test
    void shouldBlameAQuotaOnlyIfItKeepsDelayingTheConsumer() {
        Scene scene = new Scene("a0").behind(5, 10);
        Map<String, Throttle> delayed = Map.of("a", new Throttle("alice", "a", 900));
        scene.throttles = t -> delayed;
        scene.quotas = List.of(
                quota("client-id", "a", "consumer_byte_rate", 1),
                quota("user", "bob", "consumer_byte_rate", 2),
                quota("user", null, "consumer_byte_rate", 1e7));
        assertSays(
                "--entity-type users --entity-default --add-config consumer_byte_rate=20000000",
                assertFinds("12 QUOTA[0]", scene.observe()));

        scene.throttles = t -> t < 5 ? delayed : Map.of();
        assertSays("It is not proven", assertFinds("30 TOO_SLOW[0]", scene.observe()));

        scene.throttles = t -> Map.of();
        scene.throttleBlindness = "broker 1 runs Apache Kafka";
        assertSays("A quota may be the reason", assertFinds("30 TOO_SLOW[0]", scene.observe()));

        scene.throttles = t -> delayed;
        scene.quotas = List.of(quota("client-id", "a", "producer_byte_rate", 1));
        assertFinds("30 TOO_SLOW[0]", scene.observe());
    }

    @Test
    void shouldJudgeTheSpeedOfEachMember() {
        LagReport report = assertFinds(
                "30 TOO_SLOW[0] CATCHING_UP[1]",
                new Scene("a0 b1 c").behind(5, 10).behind(60, 10).observe());
        assertSays("producers write 10 records/s and the group reads 5/s. The lag grows", report);
        assertSays("1 member without a partition", report);
        assertEquals(90_000L, report.causes().get(1).facts().get("catchUpMs"));
        assertFinds("30 STEADY_LAG[0]", new Scene("a0").behind(10, 10).observe());
    }

    @Test
    void shouldMeasureNoSpeedAcrossAResetOrAfterTheCommitsHaveStopped() {
        assertFinds(
                "30 CAUSE_UNKNOWN[0]",
                new Scene("a0").partition(t -> 100 + 9 * (t % 20), t -> 900).observe());
        assertFinds(
                "30 CAUSE_UNKNOWN[0]",
                new Scene("a0").partition(t -> 9 * Math.min(t, 10), t -> 900).observe());
    }

    @Test
    void shouldReportCommitsOutsideTheLog() {
        Scene scene = new Scene("")
                .partition(t -> new Position(5, 50, 60, 60, Content.RECORDS))
                .partition(t -> 9, t -> 3);
        assertSays(
                "--topic orders:0 --to-earliest --dry-run",
                assertFinds("12 OUT_OF_RANGE[0] OUT_OF_RANGE[1]", scene.observe()));
    }

    @Test
    void shouldPrintTextAndJson() {
        LagReport report = new Scene("a01").behind(5, 10).behind(5, 10).observe();
        String found =
                "In orders-0, orders-1, producers write 20 records/s and the group reads 10/s. The lag grows, so the group does not catch up.";
        String advice =
                "To read faster, speed up the processing in the client 'a' on 10.0.0.1, or add consumers: the group has 1 member for 2 partitions.";
        String command = "kafka-consumer-groups.sh --bootstrap-server b:1 --describe --group 'my group'";

        assertEquals(
                List.of(
                        "Group my group: Stable, 1 member, 2 partitions of orders.",
                        "Lag: 12,300. It was 12,000 when the observation began, 30 s ago.",
                        "",
                        "Too slow",
                        "  " + found,
                        "  " + advice,
                        "    " + command),
                text(report).lines().toList());
        assertEquals(
                """
                {"group":"my group","status":"LAGGING","state":"STABLE","type":"CLASSIC","memberCount":1,"durationMs":30000,\
                "rebalanceCount":0,"initialLag":12000,"lag":12300,"findings":[{"kind":"TOO_SLOW","text":"%s","advice":["%s"],\
                "command":"%s","partitions":[{"topic":"orders","partition":0,"offset":150,"lag":6150},\
                {"topic":"orders","partition":1,"offset":150,"lag":6150}],"producedPerSec":20.0,"consumedPerSec":10.0,"catchUpMs":null}]}"""
                        .formatted(found, advice, command),
                report.json().toString());
        assertEquals(2, report.status().exitCode);
    }
}
