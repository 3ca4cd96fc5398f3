package io.barnabas.console.action;

import io.barnabas.console.access.User;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;

/** Says how to turn actions on. Their forms stand beside the things that they change. */
public record ActionsPage(int brokerId, Templates templates) implements Page {
    @Override
    public Response show(Request request, User user) {
        return templates.render(
                "actions", new Frame(Section.ACTIONS.title(), Section.ACTIONS, user, brokerId), brokerId);
    }
}
