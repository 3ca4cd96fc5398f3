package io.barnabas.tests.integration.tier;

import static io.barnabas.tests.integration.TieredCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.KeyedCluster;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TieredCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tiered storage with the built-in store and a real S3 server. The first broker that starts installs the AWS SDK. */
class S3StoreIT {
    private static final String TOPIC = "history";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final String URL = "s3://" + S3Server.BUCKET + "/kafka/tier";
    private static final int EVENTS = 2_000;

    /** More bytes than the headers of a request, and fewer than the smallest copy. */
    private static final int INTO_FIRST_UPLOAD = 1_500;

    /** More bytes than the headers of some responses, and fewer than the records of the first segments. */
    private static final int INTO_FIRST_RECORDS = 10_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    @Tag("thorough")
    void shouldLoseNothingIfTheServerDiesDuringAnUploadOrARead() throws Exception {
        try (S3Server s3 = new S3Server(work);
                TieredCluster cluster = cluster(s3, 1)) {
            ClusterBroker broker = cluster.brokers.start(Product.BARNABAS).broker(1);
            broker.process().awaitLine("has passed its test", LIMIT);
            cluster.create(TOPIC, Map.of(0, List.of(1)));

            s3.uploadBudget.set(INTO_FIRST_UPLOAD);
            Events.write(broker.address(), TOPIC, 0, EVENTS, "none");
            s3.awaitKilled();
            broker.process().awaitLine("that the store runs", LIMIT);
            assertEquals(0, cluster.offset(PARTITION, OffsetSpec.earliestLocal()));

            // A store that is away at the start does not keep the broker from serving.
            broker.terminate();
            broker.start(Product.BARNABAS);
            Events.assertHolds(broker.address(), TOPIC, EVENTS);
            broker.process().awaitLine("Copying to the remote store is suspended", LIMIT);
            s3.start();
            cluster.awaitOnlyRemote(PARTITION, EVENTS * 3 / 4);

            s3.downloadBudget.set(INTO_FIRST_RECORDS);
            var read = CompletableFuture.runAsync(() -> Events.assertHolds(broker.address(), TOPIC, EVENTS));
            s3.awaitKilled();
            s3.start();
            read.get();
            assertFalse(broker.transcript().contains(S3Server.SECRET), broker::transcript);

            String[] verify = {
                "--bootstrap-server",
                broker.address(),
                "--broker-config",
                broker.properties().toString(),
                "--verify",
                "--checksums"
            };
            KeyedCluster.expect(0, Installation.start(work, S3Server.CREDENTIALS, "kafka-tier.sh", verify), "intact");
        }
    }

    @Test
    @Tag("thorough")
    void shouldNameAWrongBucketOrCredential() throws Exception {
        try (S3Server s3 = new S3Server(work);
                TieredCluster cluster = cluster(s3, 1)) {
            ClusterBroker broker = cluster.brokers.broker(1);
            broker.start(Product.BARNABAS, "barnabas.tier.url=s3://typo");
            broker.process().awaitLine("the bucket does not exist. Create it", LIMIT);

            assertPreflightSays(broker, Map.of(), "written, read and deleted");
            assertPreflightSays(
                    broker, Map.of("AWS_SECRET_ACCESS_KEY", S3Server.SECRET + "2"), "Correct AWS_SECRET_ACCESS_KEY");
            assertPreflightSays(broker, Map.of("AWS_ACCESS_KEY_ID", "nobody"), "Correct AWS_ACCESS_KEY_ID");
        }
    }

    @Test
    @Tag("rolls")
    void shouldRollToApacheWithOurJarAndBack() throws Exception {
        try (S3Server s3 = new S3Server(work);
                TieredCluster cluster = cluster(s3, 2)) {
            cluster.brokers.start(Product.BARNABAS);
            for (ClusterBroker broker : cluster.brokers.brokers()) {
                broker.process().awaitLine("has passed its test", LIMIT);
            }
            cluster.create(TOPIC, Map.of(0, List.of(1, 2)));
            int written = writeAndReadAll(cluster, 0);
            String[] forApache = settingsForApache(cluster, s3);

            // Broker 1 leads after each step, and the last step takes Apache's settings unchanged.
            for (Product kind : List.of(Product.APACHE, Product.BARNABAS)) {
                for (ClusterBroker broker : cluster.brokers.brokers()) {
                    broker.terminate();
                    broker.start(kind, forApache);
                    cluster.admin.awaitInSync(TOPIC, 2);
                    cluster.admin.awaitInSync("__remote_log_metadata", 2);
                    cluster.admin.electPreferred(TOPIC);
                    written = writeAndReadAll(cluster, written);
                }
            }

            assertFalse(cluster.brokers.broker(1).transcript().contains("SLF4J"), cluster.brokers::state);
        }
    }

    private static int writeAndReadAll(TieredCluster cluster, int written) {
        cluster.admin.awaitServed(TOPIC);
        Events.write(cluster.brokers.bootstrap(), TOPIC, written, written + EVENTS, "none");
        cluster.awaitOnlyRemote(PARTITION, written + EVENTS / 2);
        Events.assertHolds(cluster.brokers.bootstrap(), TOPIC, written + EVENTS);
        return written + EVENTS;
    }

    /** Those of the guide. */
    private String[] settingsForApache(TieredCluster cluster, S3Server s3) {
        RunningProcess install = Installation.run(work, "install-component.sh", "s3");
        assertFalse(install.said("Building"), "a full build has all our jars");
        String sdk = install.out().get(0);
        return new String[] {
            "remote.log.storage.system.enable=true",
            "remote.log.storage.manager.class.name=io.barnabas.tier.BuiltInStorageManager",
            "remote.log.storage.manager.class.path="
                    + Installation.HOME.resolve("scripts/distribution/target/libs/tier/*") + File.pathSeparator + sdk
                    + "/*",
            "remote.log.metadata.manager.listener.name=PLAINTEXT",
            "rlmm.config.remote.log.metadata.topic.replication.factor=2",
            "rsm.config.url=" + URL,
            "rsm.config.s3.endpoint=" + s3.endpoint(),
            "rsm.config.cluster.id="
                    + ClusterAdmin.get(cluster.admin.admin().describeCluster().clusterId())
        };
    }

    private TieredCluster cluster(S3Server s3, int size) throws IOException {
        TieredCluster cluster = TieredCluster.withStore(
                work, size, "barnabas.tier.url=" + URL, "barnabas.tier.s3.endpoint=" + s3.endpoint());
        logs.of(cluster.brokers).brokers().forEach(broker -> broker.setEnvironment(S3Server.CREDENTIALS));
        return cluster;
    }

    private void assertPreflightSays(ClusterBroker broker, Map<String, String> mistake, String text) {
        Map<String, String> environment = new HashMap<>(S3Server.CREDENTIALS);
        environment.putAll(mistake);
        RunningProcess doctor = Installation.start(
                work,
                environment,
                "kafka-doctor.sh",
                "--timeout-ms=30000",
                "--preflight",
                broker.properties().toString());
        doctor.awaitExit(LIMIT);
        assertTrue(doctor.transcript().replaceAll("\\s+", " ").contains(text), doctor::transcript);
        assertFalse(doctor.said(S3Server.SECRET), doctor::transcript);
    }
}
