package io.barnabas.feature.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.CreateTopicsRequestData;
import io.barnabas.common.message.CreateTopicsRequestData.CreatableTopic;
import io.barnabas.common.message.CreateTopicsResponseData;
import io.barnabas.common.message.CreateTopicsResponseData.CreatableTopicResult;
import io.barnabas.common.message.DeleteGroupsRequestData;
import io.barnabas.common.message.DeleteGroupsResponseData;
import io.barnabas.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import io.barnabas.common.message.DeleteRecordsRequestData;
import io.barnabas.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import io.barnabas.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import io.barnabas.common.message.DeleteRecordsResponseData;
import io.barnabas.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import io.barnabas.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import io.barnabas.common.message.DeleteTopicsRequestData;
import io.barnabas.common.message.DeleteTopicsResponseData;
import io.barnabas.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of the audit log under floods and failures. */
class AuditLogTest {
    private static final String CHANGES = "changes.log";
    private static final String OVERFLOW = "overflow.log";
    private static final String REFUSALS = "refusals.log";
    private static final String LONG = "x".repeat(200);

    @TempDir
    Path work;

    private TestAuditor log;

    @BeforeEach
    void open() throws IOException {
        log = new TestAuditor(work.resolve("audit"));
    }

    @AfterEach
    void close() {
        log.close();
    }

    private void deleteGroup(String user, String group, Errors error) {
        var result = new DeletableGroupResult().setGroupId(group).setErrorCode(error.code());
        log.serve(
                user,
                new DeleteGroupsRequestData().setGroupsNames(List.of(group)),
                new DeleteGroupsResponseData().setResults(List.of(result)));
    }

    /** Adds at least this many bytes of different lines. */
    private void flood(String user, Errors error, long bytes, boolean isWritten) {
        for (int i = 0; i < bytes / 600; i++) {
            deleteGroup(user + LONG, i + LONG, error);
            if (isWritten && i % 1_000 == 0) {
                log.write();
            }
        }
    }

    private long bytesOf(String name) throws IOException {
        try (Stream<Path> files = Files.list(log.dir)) {
            return files.filter(file -> file.getFileName().toString().startsWith(name))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    @Test
    void shouldWriteOneLineOfAsciiWhateverAClientCallsItsGroup() throws IOException {
        String forged = "g\"}\n{\"user\":\"User:root\"}\r\u2028\u0085\u001b[2J\ud800";

        deleteGroup("alice", forged, Errors.NONE);

        assertEquals(
                List.of("User:alice 127.0.0.1 DeleteGroups " + forged + " OK"),
                log.entries(CHANGES, "user", "address", "operation", "resource", "result"));
        assertTrue(log.text(CHANGES).chars().allMatch(c -> c == '\n' || (c >= ' ' && c < 128)));
    }

    @Test
    void shouldKeepChangesAndTheLimitUnderAFloodOfRefusals() throws IOException {
        deleteGroup("alice", "before", Errors.NONE);

        flood("eve", Errors.GROUP_AUTHORIZATION_FAILED, 12 << 20, true);

        assertEquals(List.of("before"), log.entries(CHANGES, "resource"));
        assertTrue(bytesOf(REFUSALS) <= TestAuditor.MAX_BYTES && Files.exists(log.dir.resolve(REFUSALS + ".9")));
    }

    @Test
    void shouldMoveAFloodOfSuccessfulChangesAsideForADay() throws IOException {
        deleteGroup("alice", "before", Errors.NONE);

        flood("eve", Errors.NONE, 12 << 20, true);
        deleteGroup("alice", "after", Errors.NONE);
        log.time.pass(1, TimeUnit.DAYS);
        deleteGroup("eve" + LONG, "tomorrow", Errors.NONE);

        List<String> entries = log.entries(CHANGES, "resource");
        entries = entries.stream()
                .filter(name -> !name.endsWith(LONG) && !name.equals("*"))
                .toList();
        assertEquals(List.of("before", OVERFLOW, "after", "tomorrow"), entries);
        assertTrue(bytesOf(OVERFLOW) > TestAuditor.MAX_BYTES / 2 && bytesOf(OVERFLOW) <= TestAuditor.MAX_BYTES);
        assertEquals(0, log.lost(OVERFLOW));
    }

    private void createTopic(String name) {
        log.serve(
                "alice",
                new CreateTopicsRequestData().setTopics(List.of(new CreatableTopic().setName(name))),
                new CreateTopicsResponseData().setTopics(List.of(new CreatableTopicResult().setName(name))));
    }

    private void deleteTopic(String name) {
        log.serve(
                "bob",
                new DeleteTopicsRequestData().setTopicNames(List.of(name)),
                new DeleteTopicsResponseData().setResponses(List.of(new DeletableTopicResult().setName(name))));
    }

    @Test
    void shouldWriteARepeatedChangeAtOnceIfItsResourceHasChangedInBetween() throws IOException {
        createTopic("t");
        deleteTopic("t");
        createTopic("t");
        deleteTopic("t");

        assertEquals(
                List.of("CreateTopics 1", "DeleteTopics 1", "CreateTopics 1", "DeleteTopics 1"),
                log.entries(CHANGES, "operation", "count"));
    }

    @Test
    void shouldWriteTheCountOfAChangeBeforeTheNextChangeOfItsResource() throws IOException {
        for (int i = 0; i < 3; i++) {
            createTopic("t");
            createTopic("other");
        }
        deleteTopic("t");
        log.endMinute();

        assertEquals(
                List.of(
                        "CreateTopics t 1",
                        "CreateTopics other 1",
                        "CreateTopics t 2",
                        "DeleteTopics t 1",
                        "CreateTopics other 2"),
                log.entries(CHANGES, "operation", "resource", "count"));
    }

    private void deleteRecords(long offset, long lowWatermark) {
        var asked = new DeleteRecordsTopic()
                .setName("t")
                .setPartitions(List.of(new DeleteRecordsPartition().setOffset(offset)));
        var result = new DeleteRecordsTopicResult()
                .setName("t")
                .setPartitions(List.of(new DeleteRecordsPartitionResult().setLowWatermark(lowWatermark)));
        log.serve(
                "eve",
                new DeleteRecordsRequestData().setTopics(List.of(asked)),
                new DeleteRecordsResponseData().setTopics(List.of(result)));
    }

    @Test
    void shouldFoldDeletionsOfRecordsThatAreRepeatedOrHaveNoEffect() throws IOException {
        for (int offset = 0; offset < 1_000; offset++) {
            deleteRecords(offset, 1_000);
            deleteRecords(1_000, 1_000);
        }
        deleteRecords(1_001, 1_001);
        deleteRecords(-1, 2_000);
        log.endMinute();

        assertEquals(
                List.of(
                        "1 {effect=false}",
                        "1 {partition=0, offset=1000}",
                        "1 {partition=0, offset=1001}",
                        "1 {partition=0, offset=-1}",
                        "999 {effect=false}",
                        "999 {partition=0, offset=1000}"),
                log.entries(CHANGES, "count", "details"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void shouldKeepASummaryOfAChangeThatItsUserHasRotatedAway(boolean stops) throws IOException {
        // Given a user who has used up the quota
        flood("eve", Errors.NONE, TestAuditor.MAX_BYTES / 100 + 10_000, true);

        // When
        for (int i = 0; i < 3; i++) {
            deleteGroup("eve" + LONG, "victim", Errors.NONE);
        }
        log.endMinute();
        flood("eve", Errors.NONE, 14 << 20, true);
        if (stops) {
            log.close();
        } else {
            log.time.pass(1, TimeUnit.DAYS);
            log.endMinute();
        }

        // Then
        List<String> entries = log.entries(CHANGES, "resource", "type", "count");
        assertEquals(
                List.of("victim summary 1", "victim summary 2"),
                entries.stream().filter(each -> each.startsWith("victim")).toList());
        assertEquals(
                2, entries.stream().filter(each -> each.startsWith("* summary")).count());
        assertTrue(bytesOf(CHANGES) < TestAuditor.MAX_BYTES / 50);
    }

    @Test
    void shouldQueueChangesBesideFloodsWhileTheDiskHangs() throws IOException {
        flood("eve", Errors.GROUP_ID_NOT_FOUND, 2 << 20, false);
        flood("eve", Errors.NONE, 9 << 20, false);
        deleteGroup("alice", "wanted", Errors.NONE);
        log.time.pass(11, TimeUnit.SECONDS);

        assertEquals("The disk does not respond", log.problem());
        assertTrue(log.entries(CHANGES, "resource").contains("wanted"));
        assertEquals(0, log.lost(CHANGES));
        for (String file : List.of(OVERFLOW, REFUSALS)) {
            assertTrue(log.lost(file) > 0);
            assertTrue(log.entries(file, "operation", "count").contains("LostLines " + log.lost(file)), file);
        }
    }

    @Test
    void shouldKeepLinesUntilTheFileCanBeWrittenAgain() throws IOException {
        Files.delete(log.dir.resolve(CHANGES));
        Files.createDirectory(log.dir.resolve(CHANGES));
        deleteGroup("alice", "g", Errors.NONE);
        log.write();
        assertNotNull(log.problem());

        Files.delete(log.dir.resolve(CHANGES));

        assertEquals(List.of("g"), log.entries(CHANGES, "resource"));
        assertNull(log.problem());
    }

    @Test
    void shouldBeginANewLineAfterACutOne() throws IOException {
        Files.writeString(log.dir.resolve(CHANGES), "{\"time");

        assertTrue(log.text(CHANGES).startsWith("{\"time\n{\"time\":"));
    }

    @Test
    void shouldCountRepeatedRefusals() throws IOException {
        for (int i = 0; i < 5; i++) {
            log.auditor.onFailedLogin(InetAddress.getLoopbackAddress(), "SASL", "PLAIN", "bob");
        }
        assertEquals(List.of("login User:bob 1"), log.entries(REFUSALS, "type", "user", "count"));

        log.endMinute();
        log.endMinute();

        assertEquals(List.of("1", "4"), log.entries(REFUSALS, "count"));
    }

    @Test
    void shouldWriteCountsAndOpenRequestsAtTheStop() throws IOException {
        deleteGroup("bob", "g", Errors.NON_EMPTY_GROUP);
        deleteGroup("bob", "g", Errors.NON_EMPTY_GROUP);
        log.auditor.onRequest(
                TestAuditor.context("alice", ApiKeys.DELETE_TOPICS),
                new DeleteTopicsRequestData().setTopicNames(List.of("t")));

        log.close();

        assertEquals(3, Files.readAllLines(log.dir.resolve(CHANGES)).size());
        assertEquals(2, Files.readAllLines(log.dir.resolve(REFUSALS)).size());
        assertEquals(
                List.of("DeleteTopics t UNKNOWN", "Stop changes.log OK"),
                log.entries(CHANGES, "operation", "resource", "result"));
    }

    @Test
    void shouldLetOnlyTheOwnerRead() throws IOException {
        Assumptions.assumeTrue(
                work.getFileSystem().supportedFileAttributeViews().contains("posix"));
        log.close();
        Files.setPosixFilePermissions(log.dir.resolve(CHANGES), PosixFilePermissions.fromString("rw-r--r--"));

        log = new TestAuditor(log.dir);
        Files.delete(log.dir.resolve(REFUSALS));
        deleteGroup("bob", "g", Errors.NON_EMPTY_GROUP);
        log.write();

        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(log.dir)));
        for (String file : List.of(CHANGES, OVERFLOW, REFUSALS)) {
            assertEquals(
                    "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(log.dir.resolve(file))));
        }
    }

    @ParameterizedTest
    @CsvSource({"audit, Another broker", "missing/audit, NoSuchFile", "file, FileAlreadyExists", "data, inside log.dirs"
    })
    void shouldRefuseAWrongDirectory(String path, String reason) throws IOException {
        Files.createFile(work.resolve("file"));

        String message = assertThrows(IOException.class, () -> new TestAuditor(work.resolve(path)))
                .getMessage();

        assertTrue(message.contains("barnabas.audit.log.dir=") && message.contains(reason), message);
    }
}
