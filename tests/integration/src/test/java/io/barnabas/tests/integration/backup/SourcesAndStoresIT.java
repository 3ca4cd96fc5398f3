package io.barnabas.tests.integration.backup;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static io.barnabas.tests.integration.KeyedCluster.LIMIT;
import static io.barnabas.tests.integration.KeyedCluster.expect;
import static io.barnabas.tests.integration.Product.APACHE;
import static io.barnabas.tests.integration.Product.BARNABAS;
import static io.barnabas.tests.integration.backup.Outcome.ABORTED;
import static io.barnabas.tests.integration.backup.Outcome.COMMITTED;
import static io.barnabas.tests.integration.backup.Outcome.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.ExampleShell;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SecuredListeners;
import io.barnabas.tests.integration.TestSecurity;
import io.barnabas.tests.integration.tier.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Backs up Apache's brokers, a secured cluster and a large one, uses a real S3 server, and follows the drill of the guide. */
class SourcesAndStoresIT {
    private static final String TOPIC = "orders";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @Test
    @Tag("thorough")
    void shouldMigrateFromApacheKafka3ThroughS3() throws IOException {
        try (S3Server s3 = new S3Server(work);
                var source = BrokerOfProduct.start(APACHE, work, Site.NO_RETENTION)) {
            String store = "s3://" + S3Server.BUCKET + "/shop --s3-endpoint " + s3.endpoint();
            migrate(source, new Backup(work, store, S3Server.CREDENTIALS));
        }
    }

    @Test
    @Tag("comparison")
    void shouldMigrateFromApacheKafka4() throws IOException {
        try (var source = BrokerOfProduct.startKRaftNode(work, Site.NO_RETENTION)) {
            migrate(source, Backup.inFolder(work));
        }
    }

    /** Makes two runs and prunes the first. Then it restores the second into the source, and as a new cluster of Barnabas. */
    private void migrate(BrokerOfProduct source, Backup backup) throws IOException {
        try (Clients clients = new Clients(source.bootstrap());
                Site target = new Site(work, 1, 1)) {
            fill(clients);
            expect(0, backup.save(clients.bootstrap, ""));
            clients.write(COMMITTED, TOPIC, 10, 0, 1);
            clients.deleteBefore(TOPIC, 0, 3);
            List<Log> saved = clients.read(TOPIC);

            expect(0, backup.save(clients.bootstrap, ""));
            expect(0, backup.from("--prune --keep 0s --execute"), "Deleted 1 run");

            backup.assertRestores(saved, clients, TOPIC, "");
            target.restore(backup, "", 1);
            target.start(BARNABAS, 1);
            assertEquals(saved, target.clients.read(TOPIC));
            assertEquals("12345678", target.clients.configs(TOPIC).get("segment.bytes"));
        }
    }

    private static void fill(Clients clients) {
        Await.until(
                "the broker is registered",
                LIMIT,
                () -> !get(clients.admin.describeCluster().nodes()).isEmpty());
        clients.create(TOPIC, 2, 1, Map.of("segment.bytes", "12345678"));
        Stream.of(COMMITTED, ABORTED, PLAIN).forEach(outcome -> clients.write(outcome, TOPIC, 10, 0, 1));
        clients.commit(TOPIC, List.of(5L, 25L));
    }

    /** The permissions are exactly those of docs/operate/backup-topics.md. */
    @Test
    @Tag("thorough")
    void shouldNeedOnlyThePermissionsThatTheGuideNames() throws IOException {
        // Given
        Backup backup = Backup.inFolder(work);
        TestSecurity security = new TestSecurity(work);
        SecuredListeners listeners = new SecuredListeners();
        Properties settings = new Properties();
        settings.putAll(security.client("SASL_SSL", "PLAIN", "bob"));
        try (var file = Files.newOutputStream(work.resolve("bob.properties"))) {
            settings.store(file, null);
        }
        String secured = "127.0.0.1:" + listeners.saslSsl + " --command-config bob.properties";
        try (Site site = new Site(work, 1, 1, Site.NO_RETENTION)) {
            ClusterBroker broker = site.brokers.broker(1);
            broker.start(BARNABAS, listeners.settings(security, broker.address()));
            fill(site.clients);

            // When
            expect(1, backup.save(secured, ""), "this user may see none");
            allowBob(site, ResourceType.TOPIC, TOPIC, AclOperation.READ, AclOperation.DESCRIBE_CONFIGS);
            allowBob(site, ResourceType.GROUP, Clients.GROUP, AclOperation.DESCRIBE);
            expect(0, backup.save(secured, ""));
            allowBob(
                    site,
                    ResourceType.TOPIC,
                    "copy",
                    AclOperation.CREATE,
                    AclOperation.WRITE,
                    AclOperation.READ,
                    AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS);
            allowBob(site, ResourceType.GROUP, Clients.GROUP, AclOperation.READ);
            expect(0, backup.restore(secured, "--topic orders --as copy --all-groups"));

            // Then
            assertEquals(Log.renumbered(site.clients.read(TOPIC)), site.clients.read("copy"));

            // When the user can no longer see the group, then each run says so
            var ofGroups = new ResourcePatternFilter(ResourceType.GROUP, null, PatternType.ANY);
            get(site.clients
                    .admin
                    .deleteAcls(List.of(new AclBindingFilter(ofGroups, AccessControlEntryFilter.ANY)))
                    .all());
            for (int run = 0; run < 2; run++) {
                expect(2, backup.save(secured, ""), "needs the permission Describe on " + Clients.GROUP);
            }
        }
    }

    private static void allowBob(Site site, ResourceType type, String name, AclOperation... operations) {
        List<AclBinding> acls = Stream.of(operations)
                .map(operation -> new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry("User:bob", "*", operation, AclPermissionType.ALLOW)))
                .toList();
        get(site.clients.admin.createAcls(acls).all());
    }

    @Test
    @Tag("comparison")
    void shouldCopyAThousandPartitionsAndMoreRecordsThanFitIntoTheHeap() throws IOException {
        Backup backup = new Backup(work, Backup.inFolder(work).store(), Map.of("KAFKA_HEAP_OPTS", "-Xmx300m"));
        try (Site source = new Site(work, 1, 1, Site.NO_RETENTION);
                Site running = new Site(work, 1, 1);
                Site fresh = new Site(work, 1, 1)) {
            // Given
            source.start(BARNABAS, 1);
            source.clients.create("wide", 1_000, 1, Map.of());
            source.clients.write(
                    COMMITTED, "wide", 10, IntStream.range(0, 1_000).toArray());
            source.clients.commit("wide", Collections.nCopies(1_000, 5L));
            source.clients.create("deep", 4, 1, Map.of());
            Random random = new Random(1);
            byte[] bytes = new byte[7_500];
            try (var producer = source.clients.producer(Map.of("batch.size", "500000"))) {
                for (int i = 0; i < 40_000; i++) {
                    random.nextBytes(bytes);
                    var unused = producer.send(source.clients.record(
                            "deep", i % 4, null, Base64.getEncoder().encodeToString(bytes)));
                }
            }
            List<Log> wide = source.clients.read("wide");
            Map<Integer, Long> deep = hashes(source);
            assertEquals(Collections.nCopies(4, 10_000L), source.clients.ends("deep", IsolationLevel.READ_COMMITTED));

            // When
            expect(0, backup.save(source.clients.bootstrap, ""));
            running.start(BARNABAS, 1);
            expect(0, backup.restore(running.clients.bootstrap, "--all-groups"));
            fresh.restore(backup, "", 1);
            fresh.start(BARNABAS, 1);

            // Then
            assertEquals(Log.renumbered(wide), running.clients.read("wide"));
            assertEquals(wide, fresh.clients.read("wide"));
            assertEquals(deep, hashes(running));
            assertEquals(deep, hashes(fresh));
        }
    }

    private static Map<Integer, Long> hashes(Site site) {
        Map<Integer, Long> hashes = new HashMap<>();
        Events.forEach(
                site.clients.bootstrap,
                "deep",
                Map.of(),
                record -> hashes.merge(
                        record.partition(),
                        record.offset() + record.timestamp() + record.value().hashCode(),
                        (old, next) -> 31 * old + next));
        return hashes;
    }

    @Test
    @Tag("thorough")
    void shouldRunTheDrillOfTheGuide() throws IOException {
        String drill = Files.readAllLines(Installation.HOME.resolve("docs/operate/backup-topics.md")).stream()
                .dropWhile(line -> !line.equals("## A drill"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .collect(Collectors.joining("\n"));
        List<String> commands = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(drill)
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
        List<List<String>> consumed = new ArrayList<>();
        List<RunningProcess> servers = new ArrayList<>();
        try (LocalCluster cluster = LocalCluster.started(work)) {
            ExampleShell shell = new ExampleShell(
                    work,
                    Map.of(
                            "bin/",
                            "",
                            "localhost:9092",
                            cluster.bootstrap(),
                            "localhost:2181",
                            cluster.zooKeeperAddress(),
                            "localhost:9192",
                            "127.0.0.1:" + Ports.free()));
            for (String command : commands) {
                if (command.startsWith("bin/kafka-server-start.sh ")) {
                    servers.add(Installation.start(
                            work, "kafka-server-start.sh", command.substring(command.indexOf(' ') + 1)));
                    servers.get(0).awaitLine("started (kafka.server.KafkaServer)", LocalCluster.START_LIMIT);
                } else if (command.contains("console-consumer")) {
                    consumed.add(shell.succeed(command).out());
                } else {
                    shell.succeed(command);
                }
            }
        } finally {
            servers.forEach(RunningProcess::close);
        }
        assertEquals(
                List.of(
                        List.of("first", "second", "third"),
                        List.of("Offset:0\tfirst", "Offset:1\tsecond", "Offset:2\tthird")),
                consumed);
    }
}
