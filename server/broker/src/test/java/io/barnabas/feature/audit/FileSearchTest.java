package io.barnabas.feature.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Json;
import io.barnabas.common.ManualTime;
import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.handler.Auditor.Outcome;
import io.barnabas.server.handler.Auditor.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSearchTest {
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

    @Test
    void shouldFindLinesFromBeforeARestartAndThoseThatAreNotWrittenYet() throws IOException {
        // Given
        delete("before");
        log.close();
        open();
        log.time.pass(1, TimeUnit.SECONDS);
        delete("queued");

        // Then
        assertEquals(List.of("before", "queued"), resources(search("alice", "")));
    }

    @Test
    void shouldReturnEachLineOnOnePageAlthoughTimesAreEqualOrOutOfOrder() throws IOException {
        // Given parts of several chunks, in which 250 lines share each time
        List<String> lines =
                IntStream.range(0, 3_000).mapToObj(i -> line(i % 12, "t" + i)).toList();
        Files.write(log.dir.resolve("changes.log.3"), lines.subList(0, 2_500));
        Files.write(log.dir.resolve("changes.log.1"), lines.subList(2_500, 3_000));

        // When
        List<String> found = new ArrayList<>();
        DescribedAuditFile page;
        do {
            page = search("alice", found.isEmpty() ? "" : AuditQuery.positionOf(found.get(0)));
            assertTrue(linesOf(page).size() <= FileSearch.MAX_LINES);
            found.addAll(0, linesOf(page));
        } while (page.hasOlderLines());

        // Then
        assertEquals(
                lines.stream().map(AuditQuery::positionOf).sorted().toList(),
                found.stream().map(AuditQuery::positionOf).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ORDERS delete|orders,orders-eu",
                "\"orders\"|orders",
                "\"alice\" eu|orders-eu",
                "\"lice\"|''",
                "address|address",
                "\"details\"|''",
                "größe|größe",
                "a\"b|a\"b",
                "retention.ms -eu|orders-eu",
                "orders bob|''"
            })
    void shouldFindLinesWithAllWordsInTheirValues(String words, String expected) throws IOException {
        List<String> names = List.of("orders", "orders-eu", "address", "größe", "a\"b");
        Files.write(
                log.dir.resolve("changes.log.1"),
                names.stream().map(name -> line(names.indexOf(name), name)).toList());

        assertEquals(expected, String.join(",", resources(search(words, ""))));
    }

    @Test
    void shouldReadPastDamageAndNameAPartThatCannotBeRead() throws IOException {
        Files.createDirectory(log.dir.resolve("changes.log.1"));
        Files.write(log.dir.resolve("changes.log.2"), List.of(line(1, "a"), "\0".repeat(600_000), "", line(2, "b")));

        DescribedAuditFile file = search("alice", "");

        assertEquals(List.of("a", "b"), resources(file));
        assertTrue(file.searchProblem().startsWith("changes.log.1 cannot be read"), file.searchProblem());
    }

    @Test
    void shouldSayWhereItRanOutOfTime() throws IOException {
        Path part = Files.write(log.dir.resolve("changes.log.1"), List.of(line(1, "a")));
        ManualTime time = new ManualTime();
        FileSearch search = new FileSearch(new AuditQuery(new DescribeAuditLogRequestData()), time);
        time.pass(FileSearch.MAX_SECONDS + 1, TimeUnit.SECONDS);

        String problem =
                search.run(List.of(), List.of(part), new DescribedAuditFile()).searchProblem();

        assertTrue(problem.startsWith("The search has ended in changes.log.1"), problem);
    }

    private void delete(String topic) {
        log.auditor.onConsoleAction(
                TestAuditor.context("alice", ApiKeys.DELETE_TOPICS),
                new Subject("DeleteTopics", "Topic", topic),
                "Delete",
                Outcome.OK);
    }

    private static String line(long timeMs, String topic) {
        var entry = new Entry(
                Entry.CHANGE,
                new Actor("User:alice", "127.0.0.1", "SSL", "admin"),
                new Subject("DeleteTopics", "Topic", topic),
                Entry.OK,
                Map.of("retention.ms", 1));
        return new String(entry.toJson(timeMs, 1, 1), UTF_8);
    }

    private DescribedAuditFile search(String words, String before) {
        var request = new DescribeAuditLogRequestData()
                .setIncludeLines(true)
                .setSearch(words)
                .setBefore(before);
        return log.auditor.describe(request).join().files().get(0);
    }

    private static List<String> linesOf(DescribedAuditFile file) {
        return new String(file.lines(), UTF_8).lines().toList();
    }

    private static List<String> resources(DescribedAuditFile file) {
        return linesOf(file).stream()
                .map(line -> (String) Json.object(line.getBytes(UTF_8), "line").get("resource"))
                .toList();
    }
}
