package io.barnabas.console.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Templates;
import io.barnabas.diagnosis.AuditLogs;
import io.barnabas.feature.audit.AuditQuery;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PrivateApis;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The state of the brokers' audit logs. Administrators also search their entries. */
public final class AuditPage implements Page {
    /** A broker searches each of its three files for up to 3 s. */
    public static final int TIMEOUT_MS = 15_000;

    private static final Pattern POSITION = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d[-T:.Z\\da-f]{0,23})?");
    private static final Map<String, List<String>> FILES_BY_KIND = Map.of(
            "", List.of(), "changes", List.of("changes.log", "overflow.log"), "refusals", List.of("refusals.log"));

    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;
    private final int brokerId;
    private final Templates templates;

    /**
     * The parameters of the page. Each can be empty.
     *
     * @param kind {@code changes} or {@code refusals}
     * @param before the position of the last line of the previous page, or a time
     */
    public record Query(String search, String kind, String before) {
        public String address() {
            return Address.of(Section.AUDIT.path(), "search", search, "kind", kind, "before", before);
        }

        /** The address of the newest entries of this kind. */
        public String newest(String otherKind) {
            return new Query(search, otherKind, "").address();
        }

        /** The address of a page with the action that a request of the console belongs to. */
        public static String actionOf(AuditRow request) {
            return new Query(request.get("operation"), "", Format.iso(request.timeMs() + AuditRow.ACTION_MS)).address();
        }
    }

    /**
     * The content of the page.
     *
     * @param warnings the reasons why events may be missing, a sentence each
     * @param rows the newest first
     * @param older the address of the next page; null if this is the last one
     */
    public record Audit(
            boolean isOn,
            List<String> warnings,
            boolean maySeeEntries,
            Query query,
            List<AuditRow> rows,
            String older) {}

    /** @param brokers a client for this page alone, because other requests would wait behind a search */
    public AuditPage(BrokerClient brokers, Supplier<MetadataImage> metadata, int brokerId, Templates templates) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    @Override
    public Response show(Request request, User user) {
        Query query =
                new Query(request.parameter("search").strip(), request.parameter("kind"), request.parameter("before"));
        if (query.search().length() > AuditQuery.MAX_SEARCH_CHARS) {
            return Response.text(400, "A search has at most " + AuditQuery.MAX_SEARCH_CHARS + " characters.");
        }
        if (!FILES_BY_KIND.containsKey(query.kind())
                || !POSITION.matcher(query.before()).matches()) {
            return Response.text(400, "This address is not valid. Open the audit log in the sidebar.");
        }
        return templates.render(
                "audit",
                new Frame(Section.AUDIT.title(), Section.AUDIT, user, brokerId),
                search(query, user.isAdministrator()));
    }

    private Audit search(Query query, boolean maySeeEntries) {
        var describe = new DescribeAuditLogRequestData()
                .setIncludeLines(maySeeEntries)
                .setSearch(query.search())
                .setBefore(query.before())
                .setSearchedFiles(FILES_BY_KIND.get(query.kind()));
        var responses = PrivateApis.<DescribeAuditLogResponseData>sendToAll(
                        brokers, metadata.get().brokers().keySet(), describe)
                .join();
        AuditLogs logs = new AuditLogs();
        MetadataImage image = metadata.get();
        PartitionSurvey.of(image).loads().keySet().stream()
                .filter(id -> !image.brokers().containsKey(id))
                .forEach(id -> logs.addUnknown(id, "it does not run"));
        Lines lines = new Lines(describe);
        responses.failed().keySet().forEach(id -> logs.addUnknown(id, "it does not respond"));
        responses.unsupported().forEach(logs::addUnsupported);
        responses.received().forEach((id, response) -> {
            logs.add(id, response);
            response.files().forEach(lines::add);
        });
        List<AuditRow> parsed = lines.newest.descendingMap().entrySet().stream()
                .map(line -> AuditRow.parse(line.getKey(), line.getValue()))
                .filter(Objects::nonNull)
                .toList();
        List<String> warnings = new ArrayList<>(logs.warnings());
        if (parsed.size() < lines.newest.size()) {
            warnings.add("This page leaves out " + Format.count(lines.newest.size() - parsed.size(), "damaged line")
                    + ". A crash can cut a line.");
        }
        List<AuditRow> shown = lines.end.isEmpty() ? parsed : withWholeActions(parsed);
        String end = shown.size() < parsed.size() ? shown.get(shown.size() - 1).position() : lines.end;
        String older = end.isEmpty() ? null : new Query(query.search(), query.kind(), end).address();
        return new Audit(logs.isOn(), warnings, maySeeEntries, query, AuditRow.fold(shown), older);
    }

    /** Leaves the last action to the next page if some of its requests may be there. */
    private static List<AuditRow> withWholeActions(List<AuditRow> rows) {
        for (int i = rows.size() - 1; i > 0; i--) {
            AuditRow row = rows.get(i);
            if (row.isAction() && row.timeMs() - rows.get(rows.size() - 1).timeMs() <= AuditRow.ACTION_MS) {
                // Requests of the same millisecond can be sorted before their action.
                List<AuditRow> newer = rows.stream()
                        .takeWhile(other -> other.timeMs() > row.timeMs())
                        .toList();
                return newer.isEmpty() ? rows : newer;
            }
        }
        return rows;
    }

    /** Merges the newest lines of several files into one page that has no gaps. */
    private static final class Lines {
        private final NavigableMap<String, String> newest = new TreeMap<>();
        private final List<String> files;
        private final AuditQuery query;

        /** The position before which lines are left for the next page; empty if there are none. */
        private String end = "";

        Lines(DescribeAuditLogRequestData request) {
            files = request.searchedFiles();
            query = new AuditQuery(request);
        }

        void add(DescribedAuditFile file) {
            // A broker of an earlier release ignores the search, and sends its latest lines.
            List<String> lines = new String(file.lines(), ISO_8859_1)
                    .lines()
                    .filter(line -> (files.isEmpty() || files.contains(file.name())) && query.matches(line))
                    .toList();
            lines.forEach(line -> newest.put(AuditQuery.positionOf(line), line));
            if (file.hasOlderLines() && !lines.isEmpty()) {
                endAt(AuditQuery.positionOf(lines.get(0)));
            }
            newest.headMap(end).clear();
            while (newest.size() > Slice.ROWS) {
                newest.pollFirstEntry();
                endAt(newest.firstKey());
            }
        }

        private void endAt(String position) {
            end = position.compareTo(end) > 0 ? position : end;
        }
    }
}
