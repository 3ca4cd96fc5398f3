package io.barnabas.tools.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.coordination.zookeeper.ClusterZnodes;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.TopicHold;
import io.barnabas.tools.TerseException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The topic {@code t} waits with restored settings, and {@code newer} with lost ones. {@code free} does not wait. */
class ConfirmationTest {

    private static TestingServer server;
    private static int clusters;

    private ClusterZnodes zooKeeper;
    private String output;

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
        Map<String, String> held = new HashMap<>(TopicHold.SETTINGS);
        held.put("segment.ms", "7");
        Plan plan = new Plan(Backup.NONE);
        plan.put(ClusterIdZNode.PATH, ClusterIdZNode.encode(Fixtures.CLUSTER));
        plan.put("/config/topics/t", ConfigZNode.encode(held));
        plan.put(UnconfirmedZNode.path("t"), UnconfirmedZNode.encode(Map.of("retention.ms", "5")));
        plan.put("/config/topics/newer", ConfigZNode.encode(TopicHold.SETTINGS));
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
        assertSaid("\n\nNothing was changed. --all --execute confirms 1 topic.");
        assertSaid("Left out: 1 topic with lost settings.");
        assertTrue(TopicHold.isIn(configs("t")));
    }

    @Test
    void shouldConfirmRestoredSettingsTogetherAndLostOnesByName() {
        confirm(Set.of(), false, true);
        assertEquals(Map.of("retention.ms", "5", "segment.ms", "7"), configs("t"));
        assertEquals(TopicHold.SETTINGS, configs("newer"));

        confirm(Set.of("newer"), false, true);
        assertEquals(Map.of(), configs("newer"));
        assertTrue(output.endsWith("Confirmed 1 topic. Retention and compaction resume.\n"), output);

        confirm(Set.of(), false, false);
        assertEquals("No topic of the cluster cluster-a waits for a confirmation.\n", output);
    }

    @Test
    void shouldChangeNothingIfANamedTopicDoesNotWait() {
        assertThrows(TerseException.class, () -> confirm(Set.of("t", "free"), false, true));

        assertTrue(TopicHold.isIn(configs("t")));
    }

    @Test
    void shouldIncludeLostSettingsIfTheDefaultsAreAccepted() {
        confirm(Set.of(), true, false);

        assertSaid("--execute confirms 2 topics.");
    }

    private void confirm(Set<String> topics, boolean acceptDefaults, boolean execute) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        new Confirmation(zooKeeper, new PrintStream(text, true, UTF_8)).run(topics, acceptDefaults, execute);
        output = text.toString(UTF_8).replaceAll(" +", " ").replace("\r", "");
    }

    private Map<String, String> configs(String topic) {
        byte[] data = zooKeeper
                .await(zooKeeper.store().get("/config/topics/" + topic))
                .data();
        return ConfigZNode.decode(ConfigEntity.topic(topic), data);
    }

    private void assertSaid(String text) {
        assertTrue(output.contains(text), output);
    }
}
