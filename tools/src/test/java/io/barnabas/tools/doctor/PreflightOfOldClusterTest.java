package io.barnabas.tools.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.tools.doctor.Finding.Verdict;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the whole preflight for a stopped broker with the topic t. Each test has its own chroot. */
@Tag("slow")
class PreflightOfOldClusterTest {
    private static TestingServer server;
    private static CuratorFramework client;

    @TempDir
    Path work;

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
        put("/cluster/id", "{`version`:`1`,`id`:`c`}");
        put("/brokers/ids", "");
        put("/admin/delete_topics", "");
        put("/brokers/topics/t", "{`version`:1,`partitions`:{`0`:[1]}}");
        Files.writeString(work.resolve("meta.properties"), "version=0\nbroker.id=1\ncluster.id=c\n");
    }

    @ParameterizedTest
    @CsvSource({
        "/config/topics/t, {, FAIL, /config/topics/t",
        "/config/topics/t, {`config`:{`min.insync.replicas`:`two`}}, FAIL, min.insync.replicas",
        "/config/topics/t, {`config`:{`retention.ms`:null}}, FAIL, null",
        "/config/topics/t, {`config`:{`forgotten.setting`:`1`}}, OK, can be used",
        "/config/topics/gone, {, WARN, /config/topics/gone",
        "/config/brokers/1, {hunter2, FAIL, /config/brokers/1",
        "/config/brokers/9, {, WARN, /config/brokers/9",
        "/config/clients/app, {`config`:{`producer_byte_rate`:`1M`}}, WARN, producer_byte_rate of clients/app",
        "/config/users/ann, {hunter2, WARN, /config/users/ann",
        "/config/users/ann, {`config`:{`SCRAM-SHA-256`:`hunter2`}}, WARN, SCRAM-SHA-256 of users/ann",
        "/config/users/ann/clients/app, {, WARN, ann/clients/app",
        "/kafka-acl/Topic/t, {, FAIL, /kafka-acl/Topic/t",
        "/kafka-acl-extended/prefixed/Group/g, {, FAIL, Group/g"
    })
    void shouldJudgeAZnodeAsTheBrokerDoes(String path, String data, Verdict verdict, String text) throws Exception {
        put(path, data);

        Finding finding = preflight("znodes", "authorizer.class.name=kafka.security.authorizer.AclAuthorizer");

        assertEquals(verdict, finding.verdict());
        assertTrue(finding.text().contains(text), finding::text);
    }

    @ParameterizedTest
    @CsvSource({"\\, FAIL", "\\\\, OK"})
    void shouldRefuseAnAclThatOnlyOurBrokerWouldApply(String backslash, Verdict verdict) throws Exception {
        put(
                "/kafka-acl/Topic/t",
                "{`version`:1,`acls`:[{`principal`:`User:O=Shop" + backslash
                        + ", Inc.`,`permissionType`:`Allow`,`operation`:`Read`,`host`:`*`}]}");

        Finding finding = preflight("znodes", "authorizer.class.name=kafka.security.authorizer.AclAuthorizer");

        assertEquals(verdict, finding.verdict());
    }

    @ParameterizedTest
    @CsvSource({
        "Deny, 127.0.0.0/8, WARN",
        "Deny, db.example.com, WARN",
        "Deny, ::1, WARN",
        "Deny, 10.0.0.*, WARN",
        "Deny, 10.0.0.7, OK",
        "Deny, 2001:db8:0:0:0:0:0:7, OK",
        "Deny, *, OK",
        "Allow, 127.0.0.0/8, OK"
    })
    void shouldWarnOfADenialThatMatchesNoClient(String permission, String host, Verdict verdict) throws Exception {
        put(
                "/kafka-acl/Topic/t",
                "{`version`:1,`acls`:[{`principal`:`User:*`,`permissionType`:`" + permission
                        + "`,`operation`:`Read`,`host`:`" + host + "`}]}");

        Finding finding = preflight("znodes", "authorizer.class.name=kafka.security.authorizer.AclAuthorizer");

        assertEquals(verdict, finding.verdict());
        assertEquals(verdict == Verdict.WARN, finding.text().endsWith(host + " on Topic t"));
    }

    @ParameterizedTest
    @CsvSource({"2.8, 2.8, 0.10.2, FAIL", "2.8, 0.9.0, 2.8, FAIL", "2.8, 2.8, 0.11.0, OK", "3.0, 0.10.2, 0.10.2, OK"})
    void shouldRefuseAnOldFormatWhereItHasAnEffect(String protocol, String ofBroker, String ofTopic, Verdict verdict)
            throws Exception {
        put("/config/topics/t", "{`config`:{`message.format.version`:`" + ofTopic + "`}}");

        Finding finding = preflight(
                "format", "inter.broker.protocol.version=" + protocol, "log.message.format.version=" + ofBroker);

        assertEquals(verdict, finding.verdict());
    }

    @ParameterizedTest
    @CsvSource({
        "good good, true, OK",
        "good zeros, true, OK",
        "good half, true, WARN",
        "good half zeros, true, WARN",
        "good half, false, FAIL",
        "flipped good, true, FAIL",
        "good flipped, true, FAIL",
        "flipped good zeros, true, FAIL",
        "good zeros good, true, FAIL",
        "good long good, true, FAIL",
        "good good early, true, FAIL"
    })
    void shouldTellDamageFromAnUnfinishedBatch(String parts, boolean isActive, Verdict verdict) throws Exception {
        // Given
        put("/brokers/topics/__consumer_offsets", "{`version`:1,`partitions`:{`0`:[1]}}");
        Path folder = Files.createDirectory(work.resolve("__consumer_offsets-0"));
        try (OutputStream segment = Files.newOutputStream(folder.resolve("00000000000000000000.log"))) {
            long offset = 0;
            for (String part : parts.split(" ", -1)) {
                segment.write(bytesOf(part, offset++));
            }
        }
        if (parts.contains("long")) {
            ByteBuffer third = ByteBuffer.allocate(8).putInt(2).putInt(2 * bytesOf("good", 0).length);
            Files.write(folder.resolve("00000000000000000000.index"), third.array());
        }
        if (!isActive) {
            Files.createFile(folder.resolve("00000000000000000009.log"));
        }

        // When
        Finding finding = preflight("records");

        // Then
        assertEquals(verdict, finding.verdict(), finding::text);
    }

    private static byte[] bytesOf(String part, long offset) {
        RecordSerde serde = new RecordSerde(GroupRecords::newKey, GroupRecords::newValue);
        CoordinatorRecord commit = GroupRecords.offsetCommit("g", new TopicPartition("t", 0), new OffsetCommitValue());
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE);
        builder.append(0, serde.writeKey(commit), serde.writeValue(commit));
        ByteBuffer built = builder.build().buffer();
        int size = built.remaining();
        ByteBuffer batch = ByteBuffer.allocate(size).put(built).putLong(0, offset);
        return switch (part) {
            case "zeros" -> new byte[1_000];
            case "half" -> Arrays.copyOf(batch.array(), size / 2);
            case "flipped" ->
                batch.put(size - 3, (byte) (batch.get(size - 3) ^ 1)).array();
            case "long" -> batch.putInt(8, 1 << 20).array();
            case "early" -> batch.putLong(0, 0).array();
            default -> batch.array();
        };
    }

    private void put(String path, String data) throws Exception {
        client.create()
                .creatingParentsIfNeeded()
                .forPath("/" + work.getFileName() + path, data.replace('`', '"').getBytes(UTF_8));
    }

    /** Returns the only finding of an area. */
    private Finding preflight(String area, String... settings) throws IOException {
        Path file = Files.write(work.resolve("server.properties"), List.of(settings));
        String zooKeeper = "zookeeper.connect=" + server.getConnectString() + "/" + work.getFileName();
        var results = new Preflight(30_000).run(file, List.of(zooKeeper, "log.dirs=" + work), Map.of());
        assertFalse(results.toString().contains("hunter2"), results::toString);
        var found = results.stream().filter(each -> each.name().equals(area)).toList();
        assertEquals(1, found.size(), results::toString);
        return found.get(0).finding();
    }
}
