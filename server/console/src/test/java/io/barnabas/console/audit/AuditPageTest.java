package io.barnabas.console.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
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
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Broker 1 has an audit log, 2 runs Apache Kafka, and 3 does not respond. */
class AuditPageTest {
    private static final String LINE =
            "{\"time\":\"2026-01-31T08:15:0%s.000Z\",\"user\":\"User:bob\",\"resource\":\"%s\",\"details\":{}}\n";

    private final FakeCluster cluster = new FakeCluster(1, 2, 3);

    AuditPageTest() {
        cluster.encryption.put(1, new DescribeEncryptionResponseData());
        cluster.silent.add(3);
        byte[] lines = (LINE.formatted(1, "older") + LINE.formatted(2, "<script>")).getBytes(UTF_8);
        cluster.sendResponse(DescribeAuditLogRequestData.class, request -> new DescribeAuditLogResponseData()
                .setFiles(List.of(new DescribedAuditFile()
                        .setName("changes.log")
                        .setLostLines(2)
                        .setLines(request.includeLines() ? lines : new byte[0]))));
    }

    private String show(String... denied) {
        return Html.of(new AuditPage(cluster.brokers, cluster.metadata::image, 1, new Templates())
                .show(Html.request(), FakeUser.without("alice", Set.of(denied))));
    }

    @Test
    void shouldShowAdministratorsTheNewestEntriesFirst() {
        String page = show();

        assertTrue(page.matches("(?s).*&lt;script&gt;.*older.*"), page);
    }

    @Test
    void shouldShowOthersOnlyWhereEventsMayBeMissing() {
        String page = show("ALTER CLUSTER kafka-cluster");

        assertFalse(page.contains("bob"), page);
        assertTrue(
                page.matches("(?s).*Broker 1 has lost 2 lines.*broker 3 is not known.*Broker 2 does not audit.*"),
                page);
    }
}
