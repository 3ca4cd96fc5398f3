package io.barnabas.console.page;

import io.barnabas.console.access.User;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** A page whose errors a browser shows inside the layout, so that the user can go on from there. Other clients get the plain text. */
public record ErrorPages(Page page, int brokerId, Templates templates) implements Page {
    @Override
    public Response show(Request request, User user) {
        Response response = page.show(request, user);
        String accepted = request.header("Accept");
        if (response.status() < 400
                || !response.contentType().startsWith("text/plain")
                || accepted == null
                || !accepted.startsWith("text/html")) {
            return response;
        }
        String title =
                switch (response.status()) {
                    case 403 -> "No permission";
                    case 404 -> "Not found";
                    default -> "This page cannot be shown";
                };
        Response html = templates.render("error", new Frame(title, Section.SEARCH, user, brokerId), textOf(response));
        Map<String, String> headers = new HashMap<>(response.headers());
        headers.putAll(html.headers());
        return new Response(response.status(), html.contentType(), headers, html.body());
    }

    private static String textOf(Response response) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            // A plain text has one part.
            response.body().writePart(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
