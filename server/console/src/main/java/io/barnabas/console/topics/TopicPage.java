package io.barnabas.console.topics;

import io.barnabas.console.access.User;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.console.page.TopicTab;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.Locale;
import java.util.function.Supplier;

/** One tab of a topic. It checks the permissions, and renders a template such as {@code topicsettings} with the topic as the title. */
record TopicPage(TopicTab tab, Reader reader, Supplier<MetadataImage> metadata, int brokerId, Templates templates)
        implements Page {
    /** Asks the cluster for what a tab shows, and returns the parameter {@code page} of its template. */
    @FunctionalInterface
    interface Reader {
        Object read(TopicImage topic, Request request, User user);
    }

    @Override
    public Response show(Request request, User user) {
        String name = request.parameter(tab.parameter());
        TopicImage topic = metadata.get().topic(name);
        if (topic == null || !user.maySeeTopic(name)) {
            return Response.text(404, "There is no topic " + name + ", or " + user.principal() + " may not see it.");
        }
        String refusal = tab.refusalToOpen(name, user);
        if (refusal != null) {
            return Response.text(403, refusal);
        }
        return templates.render(
                "topic" + tab.name().toLowerCase(Locale.ROOT),
                new Frame(name, Section.TOPICS, user, brokerId),
                reader.read(topic, request, user));
    }
}
