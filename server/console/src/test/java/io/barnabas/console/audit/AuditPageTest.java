package io.barnabas.console.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.feature.audit.AuditQuery;
import io.barnabas.http.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Broker 1 has an audit log, 2 runs Apache Kafka, and 3 does not respond. */
class AuditPageTest {
    /** The lines that fit into a response for one file. */
    private static final int LINES = 70;

    private final FakeCluster cluster = new FakeCluster(1, 2, 3);
    private final List<String> changes = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();

    AuditPageTest() {
        cluster.encryption.put(1, new DescribeEncryptionResponseData());
        cluster.silent.add(3);
        cluster.sendResponse(DescribeAuditLogRequestData.class, request -> new DescribeAuditLogResponseData()
                .setFiles(List.of(
                        file("changes.log", changes, request).setLostLines(2),
                        file("refusals.log", refusals, request))));
    }

    private static DescribedAuditFile file(String name, List<String> lines, DescribeAuditLogRequestData request) {
        List<String> found = lines.stream()
                .filter(line -> request.includeLines() && new AuditQuery(request).matches(line))
                .toList();
        return new DescribedAuditFile()
                .setName(name)
                .setHasOlderLines(found.size() > LINES)
                .setLines(String.join("\n", found.subList(Math.max(0, found.size() - LINES), found.size()))
                        .getBytes(UTF_8));
    }

    /** @param clientId null for an action in the console */
    private static String line(int ms, String user, String clientId, String topic) {
        return String.format(
                Locale.ROOT,
                "{\"time\":\"2026-01-31T08:15:00.%03dZ\",\"type\":\"change\",\"user\":\"User:%s\",\"clientId\":%s,"
                        + "\"operation\":\"DeleteTopics\",\"resource\":\"%s\",\"count\":1,\"details\":{%s}}",
                ms,
                user,
                clientId == null ? null : '"' + clientId + '"',
                topic,
                clientId == null ? "\"console\":\"Delete it\"" : "");
    }

    private Response show(Set<String> denied, String... parameters) {
        return new AuditPage(cluster.brokers, cluster.metadata::image, 1, new Templates())
                .show(Html.request(parameters), FakeUser.without("alice", denied));
    }

    private String show(String... parameters) {
        return Html.of(show(Set.of(), parameters));
    }

    /** The first groups of the matches on all pages. */
    private List<String> onAllPages(String regex) {
        List<String> found = new ArrayList<>();
        for (String before = ""; before != null; ) {
            String page = show("before", before);
            Pattern.compile(regex).matcher(page).results().forEach(match -> found.add(match.group(1)));
            Matcher older = Pattern.compile("before=([^\"]+)\">Older").matcher(page);
            before = older.find() ? older.group(1).replace("%3A", ":") : null;
        }
        return found;
    }

    @Test
    void shouldShowAdministratorsTheNewestEntriesFirstAndCountDamagedOnes() {
        changes.addAll(List.of(
                line(1, "bob", "", "older"), line(2, "bob", "", "cut").substring(0, 60), line(3, "bob", "", "<i>")));

        String page = show();

        assertTrue(page.matches("(?s).*leaves out 1 damaged line.*&lt;i&gt;.*older.*"), page);
    }

    @Test
    void shouldShowOthersOnlyWhereEventsMayBeMissing() {
        changes.add(line(1, "bob", "", "orders"));

        String page = Html.of(show(Set.of("ALTER CLUSTER kafka-cluster")));

        assertFalse(page.contains("bob"), page);
        assertTrue(
                page.matches("(?s).*Broker 1 has lost 2 lines.*broker 3 is not known.*Broker 2 does not audit.*"),
                page);
    }

    @Test
    void shouldSayThatAStoppedBrokerWasNotSearched() {
        cluster.topic("orders", List.of(1, 4));

        assertTrue(show("search", "zed").contains("The audit log of broker 4 is not known: it does not run."));
    }

    @Test
    void shouldPageThroughAllFilesWithoutGapsOrRepetitions() {
        IntStream.range(0, 500)
                .forEach(i -> (i > 200 && i % 2 == 0 ? refusals : changes).add(line(i, "bob", "", "topic-" + i)));

        assertEquals(IntStream.range(0, 500).mapToObj(i -> "" + (499 - i)).toList(), onAllPages("topic-(\\d+)"));
    }

    @Test
    void shouldSelectByWordsAndKind() {
        changes.addAll(List.of(line(1, "bob", "", "orders"), line(2, "bob", "", "refunds")));
        refusals.add(line(3, "eve", "", "orders"));

        String page = show("search", "orders", "kind", "changes");

        assertTrue(page.contains("User:bob") && !page.contains("refunds") && !page.contains("User:eve"), page);
        assertEquals(400, show(Set.of(), "before", "yesterday").status());
    }

    @Test
    void shouldShowAnActionOnceButHideNoClientThatCallsItselfConsole() {
        // Given actions with two requests each, so that a page would end within one
        changes.add(line(0, "eve", "console", "other"));
        for (int i = 1; i <= 50; i++) {
            changes.add(line(3 * i, "broker", "console", "t" + i));
            changes.add(line(3 * i + 1, "broker", "console", "t" + i));
            changes.add(line(3 * i + 2, "bob", null, "t" + i));
        }

        // When
        List<String> users = onAllPages("<td class=\"text\">User:(\\w+)");

        // Then
        assertEquals("bob ".repeat(50) + "eve", String.join(" ", users));
        assertTrue(show().contains("Sent as User:broker"));
    }
}
