package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.tools.zookeeperbackup.Fixtures.DAY_MS;
import static io.barnabas.tools.zookeeperbackup.Fixtures.log;
import static io.barnabas.tools.zookeeperbackup.Fixtures.on;
import static io.barnabas.tools.zookeeperbackup.Fixtures.segment;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.coordination.zookeeper.ClusterZnodes;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.tools.CapturedResult;
import io.barnabas.tools.TerseException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The topic {@code t} waits with restored settings, and {@code newer} with lost ones. {@code free} does not wait. */
class ConfirmationTest extends RestorePlanFixture {

    private static TestingServer server;
    private static int clusters;

    private ClusterZnodes zooKeeper;
    private String output;
    private String json;

    @BeforeAll
    static void start() throws Exception {
        server = new TestingServer();
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    @BeforeEach
    void restore() {
        saveTopic(Map.of("retention.ms", "5", "segment.ms", "7"), on(1));
        disk(1, log("t", false, segment(2_000, NOW - 60_000)), log("newer", 0, 0, 1));
        write();
    }

    private void write() {
        plan();
        plan.put("/config/topics/free", ConfigZNode.encode(Map.of()));
        plan.put("/config/changes", null);
        clusters++;
        zooKeeper = new ClusterZnodes(
                new ZooKeeperConfig(server.getConnectString() + "/" + clusters, 30_000, 30_000, false, Map.of()));
        zooKeeper.write(plan.znodes());
    }

    @AfterEach
    void disconnect() {
        zooKeeper.close();
    }

    @Test
    void shouldOnlyShowTheSettingsWithoutExecute() {
        confirm(Set.of(), false, false);

        assertSaid("The settings after the confirmation.");
        assertSaid("t restored default 5 default segment.ms=7");
        assertSaid("newer lost default default default");
        assertSaid("\n\nWhat they delete from each replica.");
        assertSaid("t 2 kB 2027-01-15T07:59:00Z up to ALL 2 kB\n");
        assertSaid("newer 0 B none nothing\n");
        assertSaid("applies at once");
        assertSaid("\n\nNothing was changed. --all --execute confirms 1 topic.");
        assertSaid("Left out: 1 topic with lost settings.");
        assertTrue(RetentionFreeze.isIn(stored("t")));
    }

    @Test
    void shouldConfirmRestoredSettingsTogetherAndLostOnesByName() {
        confirm(Set.of(), false, true);
        assertEquals(Map.of("retention.ms", "5", "segment.ms", "7"), stored("t"));
        assertEquals(RetentionFreeze.SETTINGS, stored("newer"));
        assertEquals(
                """
                {"topics":[{"topic":"newer","settingsRestored":false,"settings":{},"sizeBytes":0,\
                "oldestTimestampMs":null,"expiredBytes":0,"deletes":null,"doubts":[]},{"topic":"t",\
                "settingsRestored":true,"settings":{"retention.ms":"5","segment.ms":"7"},"sizeBytes":2000,\
                "oldestTimestampMs":1799999940000,"expiredBytes":2000,"deletes":"up to ALL 2 kB","doubts":[]}],\
                "chosen":["t"],"executed":true}""",
                json);

        confirm(Set.of("newer"), false, true);
        assertEquals(Map.of(), stored("newer"));
        assertTrue(output.endsWith("Confirmed 1 topic. Retention and compaction resume.\n"), output);

        confirm(Set.of(), false, false);
        assertEquals("No topic of the cluster cluster-a waits for a confirmation.\n", output);
        assertEquals(List.of(), zooKeeper.await(zooKeeper.store().children(UnconfirmedZNode.DISKS)));
    }

    @Test
    void shouldChangeNothingIfANamedTopicDoesNotWait() {
        assertThrows(TerseException.class, () -> confirm(Set.of("t", "free"), false, true));

        assertTrue(RetentionFreeze.isIn(stored("t")));
    }

    @Test
    void shouldIncludeLostSettingsIfTheDefaultsAreAccepted() {
        confirm(Set.of(), true, false);

        assertSaid("--execute confirms 2 topics.");
    }

    @Test
    void shouldConfirmATopicWhoseDisksContradictItsSettingsOnlyByName() {
        restoreWith(log("t", false, segment(2_000, NOW - 30 * DAY_MS)));

        confirm(Set.of(), true, true);
        assertSaid("t: The brokers kept its records for 29 days, but retention.ms allows 5 ms.");
        assertSaid("Left out: 1 topic whose settings may be wrong.");
        assertFalse(output.contains("with lost settings"), output);
        assertTrue(RetentionFreeze.isIn(stored("t")));

        confirm(Set.of("t"), false, true);
        assertEquals(Map.of("retention.ms", "5", "segment.ms", "7"), stored("t"));
    }

    @Test
    void shouldIncludeATopicOnceItsRetentionIsCorrected() {
        restoreWith(log("t", false, segment(2_000, NOW - 30 * DAY_MS)));
        alter("t", "retention.ms", "-1");

        confirm(Set.of(), false, true);

        assertSaid("t 2 kB 2026-12-16T08:00:00Z nothing\n");
        assertEquals(Map.of("retention.ms", "-1", "segment.ms", "7"), stored("t"));
    }

    @Test
    void shouldConfirmAOnceCompactedTopicOnlyByNameAndWithAPolicy() {
        restoreWith(log("newer", true, segment(2_000, NOW)));

        assertThrows(TerseException.class, () -> confirm(Set.of("newer"), false, true));
        assertEquals(RetentionFreeze.SETTINGS, stored("newer"));

        alter("newer", "cleanup.policy", "compact");
        confirm(Set.of(), true, true);
        assertTrue(RetentionFreeze.isIn(stored("newer")));

        confirm(Set.of("newer"), false, true);
        assertEquals(Map.of("cleanup.policy", "compact"), stored("newer"));
    }

    private void restoreWith(Inventory.Log log) {
        zooKeeper.close();
        inventories.clear();
        disk(1, log);
        write();
    }

    private void alter(String topic, String name, String value) {
        Map<String, String> changed = new TreeMap<>(stored(topic));
        changed.put(name, value);
        var write = MetadataStore.Write.setData(
                "/config/topics/" + topic, ConfigZNode.encode(changed), MetadataStore.ANY_VERSION);
        zooKeeper.await(zooKeeper.store().multi(List.of(write)));
    }

    private void confirm(Set<String> topics, boolean acceptDefaults, boolean execute) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        CapturedResult captured = new CapturedResult(text);
        new Confirmation(zooKeeper, captured.result).run(topics, acceptDefaults, execute, NOW);
        json = captured.json();
        output = text.toString(UTF_8).replaceAll(" +", " ").replace("\r", "");
    }

    private Map<String, String> stored(String topic) {
        byte[] data = zooKeeper
                .await(zooKeeper.store().get("/config/topics/" + topic))
                .data();
        return ConfigZNode.decode(ConfigEntity.topic(topic), data);
    }

    private void assertSaid(String text) {
        assertTrue(output.contains(text), output);
    }
}
