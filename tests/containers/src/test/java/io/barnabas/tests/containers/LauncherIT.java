package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.RunningProcess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of the start scripts that need a real container: users, permissions, mounts and host names. */
@Tag("containers")
class LauncherIT {
    @RegisterExtension
    final Docker docker = new Docker();

    private String image;

    @BeforeEach
    void buildImage() {
        image = Images.build(docker.engine(), "broker");
    }

    @ParameterizedTest
    @CsvSource({"1001:0, 1001:0, 0:0", "0:0, 1000:1000, 1000:1000"})
    void shouldRunAsTheOwnerOfTheFilesAndChangeOnlyWhatItCannotWrite(String files, String server, String folder) {
        // Given
        String volume = "mkdir -p /bitnami/zookeeper/data; cd /bitnami/zookeeper/data; chmod 775 .;"
                + " mkdir version-2 lost+found; echo 1 > myid; touch lost+found/{1..9};"
                + " chown -R 7:7 lost+found; chown " + files + " myid version-2";

        // When
        startZooKeeperAfter(volume);

        // Then
        assertEquals(
                String.join(" ", server, server, folder, "7:7"),
                exec("cd /bitnami/zookeeper/data; stat -c %u:%g version-2/snapshot.0 myid . lost+found | xargs"));
    }

    @Test
    void shouldNotStartZooKeeperOnTopOfAVolumeThatItHides() {
        // When
        RunningProcess container = docker.run("broker", "--volume=/var/lib", "-eZOO_MY_ID=1");

        // Then
        assertEquals(1, container.awaitExit(Engine.LIMIT));
        assertTrue(container.said("Mount only its folder zookeeper, at /var/lib/zookeeper"), container::transcript);
    }

    @ParameterizedTest
    @CsvSource({"false, PLAIN", "true, SCRAM-SHA-256"})
    void shouldLogCommandsInAfterARestartInThePodsOfBitnamisOlderCharts(boolean readOnly, String mechanism) {
        // Given
        String pod = "docker run --detach --network=host --user=1001 --tmpfs=/tmp --read-only=" + readOnly;
        docker.shell(pod + " --name=zookeeper -eZOO_ENABLE_AUTH=yes -eZOO_{SERVER_USERS,CLIENT_USER}=kafka"
                + " -eZOO_{SERVER_PASSWORDS,CLIENT_PASSWORD}='a\"b\\c' " + image);
        awaitZooKeeper("zookeeper");
        docker.shell(pod + " --name=server -eKAFKA_CFG_ZOOKEEPER_CONNECT=127.0.0.1:2181"
                + " -eKAFKA_OPTS=-Djava.security.auth.login.config=/opt/bitnami/kafka/config/kafka_jaas.conf"
                + " -eKAFKA_ZOOKEEPER_{USER=kafka,PASSWORD='a\"b\\c'} -eKAFKA_CLIENT_{USERS=app,PASSWORDS=x}"
                + " -eKAFKA_CFG_LISTENERS=SASL_PLAINTEXT://127.0.0.1:9092 -eKAFKA_INTER_BROKER_PASSWORD=y"
                + " -eKAFKA_CFG_SECURITY_INTER_BROKER_PROTOCOL=SASL_PLAINTEXT"
                + " -eKAFKA_CFG_SASL_{ENABLED_MECHANISMS,MECHANISM_INTER_BROKER_PROTOCOL}=" + mechanism + " " + image);
        exec("wait-for-port --timeout=300 9092");

        // When
        docker.shell("docker restart -t 120 server");
        exec("wait-for-port --timeout=300 9092");

        // Then the commands work. With a read-only root, they need the variable that the log names.
        String advice = readOnly ? docker.shell("docker logs server | grep -o 'KAFKA_OPTS=.*' | uniq") : "";
        exec(advice + " kafka-topics.sh --bootstrap-server 127.0.0.1:9092 --create --topic orders"
                + " --command-config <(echo security.protocol=SASL_PLAINTEXT; echo sasl.mechanism=" + mechanism + ")");
        String topics = "[orders]";
        assertTrue(exec(advice + " zookeeper-shell.sh 127.0.0.1 ls /brokers/topics")
                .contains(topics));
        assertTrue(docker.shell("docker exec zookeeper zkCli.sh ls /brokers/topics")
                .contains(topics));
    }

    @Test
    void shouldWaitUntilTheNameOfAZooKeeperServerIsKnown() {
        // Given more failures than ZooKeeper allows by default
        RunningProcess late = docker.run(
                "broker",
                "--name=server",
                "--network=none",
                "-eZOO_LISTEN_ALLIPS_ENABLED=no",
                "-eZOO_SERVERS=late:2888:3888,127.0.0.1:2889:3889");
        Await.until(
                "the fourth attempt fails",
                Engine.LIMIT,
                () -> !late.isAlive()
                        || late.out().stream()
                                        .filter(line -> line.contains("Exception while listening"))
                                        .count()
                                > 3);

        // When
        exec("echo 127.0.0.1 late >> /etc/hosts");
        docker.run(
                "broker",
                "--network=container:server",
                "-eZOO_MY_ID=2",
                "-eZOO_PORT=2182",
                "-eZOO_SERVERS=late:2888:3888,127.0.0.1:2889:3889");

        // Then
        docker.await("docker exec server zkServer.sh status", "Mode: ");
    }

    @Test
    void shouldLetComposeFilesButNotTheServerChangeWhatRootRuns() {
        // Given a server in root's group, which leaves links for the next start
        String edit = "sed -i '$ a echo edited' /etc/confluent/docker/ensure";
        docker.engine().docker("run", "--rm", "--user=1234:1234", image, "bash", "-c", edit);
        startZooKeeperAfter(edit + "; chown 1001:0 /var/lib/zookeeper/data");
        String asServer = "docker exec --user=1001:0 server ";
        docker.shell(asServer + "ln -s /run.sh /etc/kafka");
        docker.shell(asServer + "ln -s /etc/confluent /var/lib/zookeeper/data");

        // When
        docker.shell("docker restart -t 120 server");
        awaitZooKeeper("server");

        // Then
        assertEquals("3", docker.shell("docker logs server | grep -c ^edited"));
        assertEquals(
                "/opt/barnabas/config/certs",
                docker.shell(
                        asServer + "sh -c 'find /*.sh /opt /etc/confluent /etc/kafka/docker -writable -o -uid 1001'"));
        docker.shell("! " + asServer + "mv /etc/kafka/docker /etc/kafka/replaced");
    }

    @Test
    void shouldNotGiveTheServerAFolderThatItNamesInSettingsOnItsVolume() {
        // Given such settings, and a hook that ends the start after root was dropped
        String line = "mkdir -p /bitnami/kafka/config; printf '%s\\n' zookeeper.connect=zk"
                + " log.dirs=/bitnami/kafka/data,/etc/confluent > /bitnami/kafka/config/server.properties;"
                + " echo false > /docker-entrypoint-initdb.d/stop.sh;";

        // When
        line += " /run.sh &> /dev/null; stat -c %u /bitnami/kafka/data /etc/confluent | xargs";

        // Then
        assertEquals("1000 0", docker.engine().docker("run", "--rm", image, "bash", "-c", line));
    }

    /** Runs a command line as root before each start of the server, as compose files do. */
    private void startZooKeeperAfter(String line) {
        String command = line + "; exec /etc/confluent/docker/run";
        docker.engine().docker("run", "--detach", "--name=server", "-eZOO_MY_ID=1", image, "bash", "-ec", command);
        awaitZooKeeper("server");
    }

    private void awaitZooKeeper(String container) {
        // Unlike the next line, this one fails at once if the container ends.
        docker.shell("docker exec " + container + " wait-for-port --timeout=300 2181");
        docker.await("docker exec " + container + " zkServer.sh status", "Mode: standalone");
    }

    private String exec(String line) {
        return docker.engine().docker("exec", "server", "bash", "-ec", line);
    }
}
