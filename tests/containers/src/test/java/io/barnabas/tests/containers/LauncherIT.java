package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
