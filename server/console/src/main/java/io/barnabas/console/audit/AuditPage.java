package io.barnabas.console.audit;

import io.barnabas.common.Json;
import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.diagnosis.AuditLogs;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PrivateApis;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The state of the brokers' audit logs. Administrators also see their latest entries. */
public final class AuditPage implements Page {
    private static final int MAX_ROWS = 100;
    private static final int MAX_DETAIL_CHARS = 300;

    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;
    private final int brokerId;
    private final Templates templates;

    /** One line of an audit log. */
    public record Row(Map<String, Object> json) {
        /** The text of a field; empty if it has none. */
        public String get(String field) {
            return Objects.toString(json.get(field), "");
        }

        public String time() {
            return Format.time(Instant.parse(get("time")).toEpochMilli());
        }

        public String details() {
            String text = get("details");
            return Format.cut(text.substring(1, text.length() - 1), MAX_DETAIL_CHARS);
        }
    }

    /** The entries of one file of all brokers, newest first. */
    public record Table(String file, List<Row> rows) {}

    /** The content of the page. */
    public record Audit(AuditLogs logs, boolean maySeeEntries, List<Table> tables) {}

    public AuditPage(BrokerClient brokers, Supplier<MetadataImage> metadata, int brokerId, Templates templates) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    @Override
    public Response show(Request request, User user) {
        boolean maySeeEntries = user.isAdministrator();
        var describe = new DescribeAuditLogRequestData().setIncludeLines(maySeeEntries);
        var responses = PrivateApis.<DescribeAuditLogResponseData>sendToAll(
                        brokers, metadata.get().brokers().keySet(), describe)
                .join();
        AuditLogs logs = new AuditLogs();
        Map<String, List<Row>> byFile = new TreeMap<>();
        responses.failed().keySet().forEach(id -> logs.addUnknown(id, "it does not respond"));
        responses.unsupported().forEach(logs::addUnsupported);
        responses.received().forEach((id, response) -> {
            logs.add(id, response);
            for (DescribedAuditFile file : response.files()) {
                new String(file.lines(), StandardCharsets.UTF_8).lines().forEach(line -> byFile.computeIfAbsent(
                                file.name(), name -> new ArrayList<>())
                        .add(0, new Row(Json.object(line.getBytes(StandardCharsets.UTF_8), file.name()))));
            }
        });
        List<Table> tables = byFile.entrySet().stream()
                .map(file -> new Table(file.getKey(), newest(file.getValue())))
                .toList();
        return templates.render(
                "audit",
                new Frame(Section.AUDIT.title(), Section.AUDIT, user, brokerId),
                new Audit(logs, maySeeEntries, tables));
    }

    private static List<Row> newest(List<Row> rows) {
        return rows.stream()
                .sorted(Comparator.comparing((Row row) -> row.get("time")).reversed())
                .limit(MAX_ROWS)
                .toList();
    }
}
