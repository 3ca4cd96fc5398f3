package io.barnabas.tests.integration.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Json;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SmallDisk;
import io.barnabas.tests.integration.SteadyProducer;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Rolls three brokers under load with kafka-rolling-restart.sh. Its restart command waits until the test has restarted the broker. */
@Tag("slow")
class RollingRestartIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 6;
    private static final String COMMAND = "--command=printf 'Restart %s now\\n' {id}; read done";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    private final List<AutoCloseable> resources = new ArrayList<>();
    private ZooKeeperEnsemble zooKeeper;
    private BrokerCluster cluster;
    private ClusterAdmin admin;
    private SteadyProducer producer;
    /** The controller comes last. */
    private List<Integer> order;

    private <T extends AutoCloseable> T closedLater(T resource) {
        resources.add(0, resource);
        return resource;
    }

    private void start(Product... kinds) {
        zooKeeper = closedLater(ZooKeeperEnsemble.started(work, 1));
        cluster = closedLater(new BrokerCluster(work, zooKeeper, 3));
        // Broker 1 becomes the controller.
        for (int id = 1; id <= kinds.length; id++) {
            cluster.broker(id).start(kinds[id - 1]);
        }
        admin = closedLater(new ClusterAdmin(cluster));
        admin.create(TOPIC, PARTITIONS, 3, Map.of());
        order = controllerLast();
        producer = closedLater(SteadyProducer.apache(cluster.bootstrap(), TOPIC, PARTITIONS, 200));
        producer.awaitMore(50, cluster);
    }

    private List<Integer> controllerLast() {
        int controller = admin.controller();
        return Stream.concat(Stream.of(1, 2, 3).filter(id -> id != controller), Stream.of(controller))
                .toList();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void shouldRollThreeBrokersWithoutAFailedWrite() throws Exception {
        // Given
        start(Product.BARNABAS, Product.BARNABAS, Product.BARNABAS);
        int last = order.get(2);

        // When its only bootstrap server is restarted first
        RunningProcess roll = roll(cluster.broker(order.get(0)).address(), "--execute", "--json");
        awaitTurn(roll, order.get(0));
        expect(1, roll(cluster.bootstrap(), "--execute"), "is running. It restarts broker " + order.get(0));
        expect(2, mayStop(last), "(broker " + order.get(0) + " is being restarted): orders-0");
        for (int id : order) {
            awaitTurn(roll, id);
            restart(roll, id);
        }

        // Then
        assertFinished(roll);
        // What the restart command prints must not mix with the JSON.
        assertEquals(1, roll.out().size(), roll::transcript);
        assertTrue(roll.out().get(0).startsWith("{\"state\":\"FINISHED\""), roll::transcript);
        expect(0, mayStop(last), "yes: broker " + last + " may be stopped");
    }

    @Test
    @Tag("thorough")
    void shouldResumeInAMixedCluster() throws Exception {
        // Given
        start(Product.APACHE, Product.BARNABAS, Product.APACHE);
        admin.create("single", List.of(List.of(3)));
        expect(3, mayStop(3), "Would go offline (never safe with 1 replica): single-0");
        expect(1, mayStop(4), "unknown");
        cluster.broker(3).pause();
        expect(2, tool("kafka-doctor.sh", cluster.broker(2).address(), "--may-stop=1"), "not yet");
        cluster.broker(3).resume();
        expect(0, mayStop(1, "--wait=120"), "yes");
        // The pause may have ended the session of the controller.
        admin.awaitBrokers(1, 2, 3);
        order = controllerLast();

        // When
        RunningProcess first = roll(cluster.bootstrap(), "--execute", "--accept-never-safe");
        awaitTurn(first, order.get(0));
        restart(first, order.get(0));
        awaitTurn(first, order.get(1));
        first.signal("TERM");
        expect(143, first, "has stopped at broker " + order.get(1));
        RunningProcess second = roll(cluster.bootstrap(), "--resume", "--accept-never-safe");
        for (int id : order.subList(1, 3)) {
            awaitTurn(second, id);
            restart(second, id);
        }

        // Then
        assertFinished(second);
    }

    /** A file of the log is a named pipe, so its loading waits for the test. */
    @Test
    @Tag("thorough")
    @EnabledOnOs(OS.LINUX)
    void shouldWaitForTheRecoveryOfAnOnlyReplicaUnderApachesController() throws Exception {
        // Given
        start(Product.APACHE, Product.BARNABAS, Product.BARNABAS);
        admin.create("single", List.of(List.of(2)));
        Path file = cluster.broker(2).dataDir().resolve("single-0/partition.metadata");
        Path saved = work.resolve("saved");
        Path pipe = work.resolve("pipe");
        SmallDisk.run("mkfifo", pipe.toString());
        RunningProcess roll = roll(cluster.bootstrap(), "--execute", "--accept-never-safe");
        awaitTurn(roll, 2);

        // When
        cluster.broker(2).terminate();
        Files.move(file, saved);
        Files.createLink(file, pipe);
        roll.say("\n");
        cluster.broker(2).launch(Product.BARNABAS);
        cluster.broker(2).process().awaitLine("Loading logs from log dirs", LIMIT);

        // Then
        roll.awaitLine("Waiting: broker 2 has not registered again.", LIMIT);
        expect(2, mayStop(3), "orders-0");
        SmallDisk.run("cp", saved.toString(), pipe.toString());
        Files.move(saved, file, StandardCopyOption.ATOMIC_MOVE);
        for (int id : List.of(3, 1)) {
            awaitTurn(roll, id);
            restart(roll, id);
        }
        assertFinished(roll);
    }

    private void awaitTurn(RunningProcess roll, int id) {
        roll.awaitLine("Restart " + id + " now", LIMIT);
    }

    /** The command ends before the broker has started, like one that starts a daemon. */
    private void restart(RunningProcess roll, int id) throws Exception {
        // The producer retries, and would hide a restart that comes too early. Unlike metadata, ZooKeeper is not
        // behind.
        for (int partition = 0; partition < PARTITIONS; partition++) {
            Map<String, Object> state = Json.object(
                    zooKeeper.data("/brokers/topics/" + TOPIC + "/partitions/" + partition + "/state"), "the state");
            assertEquals(3, ((List<?>) state.get("isr")).size(), state::toString);
            assertNotEquals((long) id, state.get("leader"), state::toString);
        }
        ClusterBroker broker = cluster.broker(id);
        broker.terminate();
        roll.say("\n");
        broker.start(broker.product());
    }

    private void assertFinished(RunningProcess roll) {
        expect(0, roll, "Restarted brokers: " + order.get(0) + ", " + order.get(1) + ", " + order.get(2) + ".");
        expect(0, tool("kafka-balance.sh", cluster.bootstrap(), "--status"), "Demoted:   none");
        producer.awaitMore(50, cluster);
        Ledger ledger = producer.finish();
        assertEquals(List.of(), ledger.failures());
        ledger.assertHeldBy(Events.read(cluster.bootstrap(), TOPIC));
        cluster.assertNoErrorsOfOurs();
    }

    private RunningProcess roll(String servers, String... arguments) {
        return tool("kafka-rolling-restart.sh", servers, with(COMMAND, arguments));
    }

    private RunningProcess mayStop(int id, String... arguments) {
        return tool("kafka-doctor.sh", cluster.bootstrap(), with("--may-stop=" + id, arguments));
    }

    private RunningProcess tool(String script, String servers, String... arguments) {
        return closedLater(Installation.start(work, script, with("--bootstrap-server=" + servers, arguments)));
    }

    private static String[] with(String first, String... others) {
        return Stream.concat(Stream.of(first), Stream.of(others)).toArray(String[]::new);
    }

    private static void expect(int exitCode, RunningProcess command, String text) {
        assertEquals(exitCode, command.awaitExit(LIMIT), command::transcript);
        assertTrue(command.said(text), command::transcript);
    }
}
