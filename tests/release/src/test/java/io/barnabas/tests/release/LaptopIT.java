package io.barnabas.tests.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the tarball's scripts on a machine that has BusyBox instead of GNU's programs, the C locale, and a name that does not resolve.
 * The path of the installation has a space, and a letter that is not ASCII.
 */
@Tag("thorough")
class LaptopIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String START_BROKER = "bin/kafka-server-start.sh -daemon config/server.properties";

    /** The mounts vanish with the machine. JUnit would warn of each link, and could not delete such a name in every locale. */
    private static final String SET_UP =
            """
            set -e
            printf '127.0.0.1 localhost\\n::1 localhost\\n' > /tmp/hosts
            echo 'hosts: files' > /tmp/nsswitch.conf
            mount --bind /tmp/nsswitch.conf /etc/nsswitch.conf
            mkdir /tmp/home /tmp/bin
            mount -t tmpfs home /tmp/home
            mount -t tmpfs bin /tmp/bin
            cp -R . /tmp/home/$'jos\\303\\251 luis'
            "$(type -P busybox)" --install -s /tmp/bin
            ln -s "$BASH" "$(type -P java)" "$(type -P keytool)" "$(type -P kcat)" /tmp/bin
            """;

    private PrivateMachine machine;

    @BeforeEach
    void install(@TempDir Path tmp) {
        machine = new PrivateMachine(Build.unpack(tmp));
        RunningProcess check = machine.start("type busybox java keytool kcat");
        assumeTrue(check.awaitExit(LIMIT) == 0, () -> "a program is missing: " + check.out());
        outputOf(machine.start(SET_UP));
    }

    @AfterEach
    void stop() {
        if (machine != null) {
            machine.close();
        }
    }

    @Test
    void shouldRunTheQuickstartAndStopItsServers() {
        // When
        String output = run("bin/quickstart.sh");

        // Then
        assertTrue(output.contains("'orders' holds 5 events"), output);
        assertEquals(
                "700", run("ls data/{zookeeper/version-2,kafka-logs/meta.properties} > /dev/null; stat -c %a data"));
        assertEquals("", run("netstat -tln | awk '/LISTEN/ && $4 !~ /^(::ffff:)?127.0.0.1:|^::1:/'"));
        run("bin/kafka-server-stop.sh --node-id=0");
        Await.until("only ZooKeeper is left", LIMIT, () -> countJvms() == 1);
        run("bin/zookeeper-server-stop.sh");
        Await.until("ZooKeeper has ended", LIMIT, () -> countJvms() == 0);
    }

    @Test
    void shouldKeepTheRecordsWithTheStepsOfTheChangeLog() {
        // Given: a record in the former default directories
        run("sed 's|${barnabas.data}|/tmp|' config/zookeeper.properties > former.properties");
        run("bin/zookeeper-server-start.sh -daemon former.properties");
        run(START_BROKER + " --override log.dirs=/tmp/kafka-logs");
        awaitBroker();
        run("echo tea | kcat -b 127.0.0.1:9092 -P -t orders");
        stop("kafka", 1);

        // When the broker has refused to start without it
        String refusal = run("! bin/kafka-server-start.sh config/server.properties");
        assertTrue(refusal.contains("\tmv /tmp/kafka-logs '/tmp/home/"), refusal);
        stop("zookeeper", 0);
        run("eval \"$(sed -n '/^    mkdir -p data$/,/```/{/```/!p;}' CHANGELOG.md)\"");
        run("bin/zookeeper-server-start.sh -daemon config/zookeeper.properties; " + START_BROKER);
        awaitBroker();

        // Then
        assertEquals("tea", run("kcat -b 127.0.0.1:9092 -C -t orders -c 1 -q"));
    }

    @Test
    void shouldKeepTheFilesOfAClusterInItsFolder() {
        // When
        String status = run("scripts/cluster 1 --secure");

        // Then
        assertTrue(status.contains("unavailable  none"), status);
        run("ls target/cluster/{zookeeper/data/version-2,broker-1/data/meta.properties}");
        run("scripts/cluster reset");
        assertEquals("", run("find /tmp/home -name meta.properties -o -name version-2"));
    }

    @Test
    void shouldServeBothAddressesOfLocalhost() {
        assumeTrue(run("ip address").contains("::1/128"), "this machine has no IPv6");
        for (String start : List.of("scripts/cluster 1", "scripts/cluster stop; bin/barnabas start kafka")) {
            // Given
            run(start);

            // When
            run("echo tea | kcat -b '[::1]:9092' -P -t orders");

            // Then
            assertTrue(
                    run("bin/zookeeper-shell.sh '[::1]:2181' ls /brokers/topics")
                            .contains("[orders]"),
                    start);
            assertEquals("tea", run("kcat -b 127.0.0.1:9092 -C -t orders -c 1 -q"), start);
        }
    }

    @Test
    void shouldGiveAnAddedBrokerTheListenersOfTheOthersAndItsOwnFolder() {
        // Given
        assumeTrue(run("ip address").contains("::1/128"), "this machine has no IPv6");
        run("scripts/cluster 1");

        // When
        run("scripts/cluster 2 --override listener.name.plaintext.max.connections=99 --override \"log.dirs=$PWD/two\"");

        // Then
        Await.until(
                "both are on ::1", LIMIT, () -> run("kcat -b '[::1]:9092' -L").contains("2 brokers"));
        run("ls two/meta.properties");
    }

    private void awaitBroker() {
        Await.until("the broker has started", LIMIT, () -> run("cat logs/kafkaServer.out")
                .contains("] started"));
    }

    private void stop(String server, int jvmsLeft) {
        run("bin/" + server + "-server-stop.sh");
        Await.until(server + " has ended", LIMIT, () -> countJvms() == jvmsLeft);
    }

    private int countJvms() {
        return Integer.parseInt(run("pidof java | wc -w"));
    }

    private String run(String commands) {
        return outputOf(machine.start(
                "set -e; cd /tmp/home/*; export BARNABAS_DIR=$PWD/stack PATH=/tmp/bin BARNABAS_NO_CDS=1; " + commands));
    }

    private static String outputOf(RunningProcess process) {
        assertEquals(0, process.awaitExit(LIMIT), process::transcript);
        return String.join("\n", process.out());
    }
}
