package io.barnabas.console.integration;

import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** The subjects of the schema registry that the user may see. */
public final class SubjectsPage implements Page {
    private static final String SEARCH = "search";

    private final JsonSource registry;
    private final int brokerId;
    private final Templates templates;

    /** @param registry null if the broker has none */
    public SubjectsPage(JsonSource registry, int brokerId, Templates templates) {
        this.registry = registry;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /** A subject and the page with its versions. */
    public record SubjectRow(String name, String address) {}

    /**
     * The content of the page.
     *
     * @param problem the reason why there are no rows; empty if there is none
     * @param rows null if there is a problem
     */
    public record Subjects(boolean hasRegistry, String search, String problem, Slice<SubjectRow> rows) {}

    @Override
    public Response show(Request request, User user) {
        Frame frame = new Frame(Section.SCHEMAS.title(), Section.SCHEMAS, user, brokerId);
        return templates.render("subjects", frame, subjects(request, user));
    }

    private Subjects subjects(Request request, User user) {
        String search = request.parameter(SEARCH).strip();
        if (registry == null) {
            return new Subjects(false, search, "", null);
        }
        String wanted = search.toLowerCase(Locale.ROOT);
        try {
            List<String> found = JsonValues.strings(registry.get("/subjects")).stream()
                    .filter(name -> name.toLowerCase(Locale.ROOT).contains(wanted))
                    .filter(name -> SubjectPage.isVisible(name, user))
                    .sorted()
                    .toList();
            Slice<SubjectRow> rows = Slice.of(
                            found,
                            request.parameter(Slice.FROM),
                            index -> Address.of(Section.SCHEMAS.path(), SEARCH, search, Slice.FROM, index))
                    .map(name -> new SubjectRow(name, SubjectPage.address(name, "")));
            return new Subjects(true, search, "", rows);
        } catch (IOException e) {
            return new Subjects(true, search, e.getMessage(), null);
        }
    }
}
