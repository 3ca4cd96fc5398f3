package io.barnabas.tools.kraft;

import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests with a {@link StoppedFixture} in a ZooKeeper of this process. */
abstract class FixtureTest {

    static final String EXECUTE = "--execute";

    private static TestingServer server;
    private static CuratorFramework client;

    @TempDir
    Path dir;

    StoppedFixture cluster;

    @BeforeAll
    static void start() throws Exception {
        server = new TestingServer();
        client = CuratorFrameworkFactory.newClient(server.getConnectString(), new RetryOneTime(100));
        client.start();
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        server.close();
    }

    @BeforeEach
    void createCluster() throws Exception {
        Path files = Files.createTempDirectory(dir, "cluster");
        cluster = new StoppedFixture(client, files, files);
    }

    /** Creates another cluster, with its directories on the volume. */
    StoppedFixture createClusterOn(SimVolume volume) throws Exception {
        Path files = new SimFileSystem(volume).getPath("/cluster");
        return new StoppedFixture(client, Files.createTempDirectory(dir, "settings"), files);
    }
}
