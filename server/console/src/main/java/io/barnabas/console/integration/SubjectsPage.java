package io.barnabas.console.integration;

import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The subjects of the schema registry that the user may see. */
public final class SubjectsPage implements Page {
    private static final String SEARCH = "search";
    /** The most subjects whose versions are shown. The registry returns a version only with its text, so a longer list has only names. */
    private static final int MAX_DESCRIBED = 1_000;

    private final JsonSource registry;
    private final int brokerId;
    private final Templates templates;

    /** @param registry null if the broker has none */
    public SubjectsPage(JsonSource registry, int brokerId, Templates templates) {
        this.registry = registry;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /** A subject with its latest version, whose parts are null if they are unknown. */
    public record SubjectRow(String name, String type, Long version, Long id) {}

    /**
     * The content of the page.
     *
     * @param register the subject for which the form is open; empty for none
     * @param problem the reason why there are no rows; empty if there is none
     * @param rows null if there is a problem
     */
    public record Subjects(
            boolean hasRegistry,
            String search,
            String register,
            String problem,
            Sorting<SubjectRow> by,
            Slice<SubjectRow> rows) {}

    @Override
    public Response show(Request request, User user) {
        Frame frame = new Frame(Section.SCHEMAS.title(), Section.SCHEMAS, user, brokerId);
        return templates.render("subjects", frame, subjects(request, user));
    }

    private Subjects subjects(Request request, User user) {
        String search = request.parameter(SEARCH).strip();
        String sort = request.parameter(Sorting.SORT);
        String register = request.parameter("register");
        String path = Section.SCHEMAS.path();
        Sorting<SubjectRow> by = new Sorting<SubjectRow>(
                        sort.isEmpty() ? "name" : sort, value -> Address.of(path, SEARCH, search, Sorting.SORT, value))
                .text("name", SubjectRow::name)
                .text("type", SubjectRow::type)
                .number("version", SubjectRow::version)
                .id("id", SubjectRow::id);
        if (registry == null) {
            return new Subjects(false, search, register, "", by, null);
        }
        String wanted = search.toLowerCase(Locale.ROOT);
        try {
            List<String> names = JsonValues.strings(registry.get("/subjects"));
            Map<String, SubjectRow> described = names.size() <= MAX_DESCRIBED ? latestVersions() : Map.of();
            List<SubjectRow> found = names.stream()
                    .filter(name -> name.toLowerCase(Locale.ROOT).contains(wanted))
                    .filter(name -> SubjectPage.isVisible(name, user))
                    .sorted()
                    .map(name -> described.getOrDefault(name, new SubjectRow(name, null, null, null)))
                    .toList();
            Slice<SubjectRow> rows = Slice.of(
                    by.sort(found),
                    request.parameter(Slice.FROM),
                    index -> Address.of(path, SEARCH, search, Sorting.SORT, sort, Slice.FROM, index));
            return new Subjects(true, search, register, "", by, rows);
        } catch (IOException e) {
            return new Subjects(true, search, register, JsonSource.reason(e, user), by, null);
        }
    }

    private Map<String, SubjectRow> latestVersions() {
        Map<String, SubjectRow> rows = new HashMap<>();
        try {
            for (Object each : JsonValues.list(registry.get("/schemas?latestOnly=true"))) {
                Map<String, Object> schema = JsonValues.object(each);
                String name = JsonValues.text(schema, "subject");
                if (schema.get("version") instanceof Long version && schema.get("id") instanceof Long id) {
                    rows.put(name, new SubjectRow(name, SubjectClient.type(schema), version, id));
                }
            }
        } catch (IOException e) {
            // Not every registry has this resource. The list then has only names.
        }
        return rows;
    }
}
