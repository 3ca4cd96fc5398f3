package io.barnabas.console.page;

import io.barnabas.console.access.HttpLogins;
import io.barnabas.console.access.User;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.http.Site;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;

/** Turns errors into pages for a browser, so that the user can go on from there. Other clients get the plain text. */
public record ErrorPages(int brokerId, Templates templates) {

    /**
     * The content of a page for anybody. It says nothing about the cluster.
     *
     * @param signOutPath empty if there is no login to end
     */
    public record Notice(String title, String text, int status, String signOutPath) {}

    /** For a user whom the console has admitted. */
    Response inLayout(Response response, Request request, User user) {
        if (!needsPage(response, request)) {
            return response;
        }
        Frame frame = new Frame(title(response.status()), Section.SEARCH, user, brokerId);
        return withBody(response, templates.render("error", frame, textOf(response)));
    }

    /** Gives pages to the site's remaining errors, whose user is unknown or not admitted. */
    public Site around(Site site) {
        return new Site() {
            @Override
            public void handle(Request request, Consumer<Response> reply) {
                site.handle(
                        request,
                        response -> reply.accept(needsPage(response, request) ? notice(response, request) : response));
            }

            /** Only forms have content, so a browser has sent a request that is too large. */
            @Override
            public Response refusal(int status, String message) {
                Response text = Response.text(status, message);
                String advice = ". Nothing has changed. Go back and shorten the text, or use a client for it.";
                return status == 413 ? notice(text, title(status), message + advice, "") : text;
            }
        };
    }

    /**
     * Ends a login with a password. A browser that runs {@code sign-out.js} has replaced the password already. Any
     * other forgets it when it is rejected, and then asks for a new one.
     */
    public void signOut(Request request, Consumer<Response> reply) {
        String text = "The browser has forgotten your password. On a shared computer, also close the browser.";
        Response response =
                HttpLogins.isSignedOut(request) ? Response.text(200, text) : HttpLogins.passwordRequired(text);
        reply.accept(notice(response, "You have signed out", text, ""));
    }

    private Response notice(Response error, Request request) {
        String signOut = error.status() == 403 ? templates.signOutPath(HttpLogins.hasPassword(request)) : "";
        return notice(error, title(error.status()), textOf(error), signOut);
    }

    private Response notice(Response response, String title, String text, String signOut) {
        return withBody(
                response,
                templates.render("notice", Map.of("page", new Notice(title, text, response.status(), signOut))));
    }

    private static boolean needsPage(Response response, Request request) {
        String accepted = request.header("Accept");
        return response.status() >= 400
                && response.contentType().startsWith("text/plain")
                && accepted != null
                && accepted.startsWith("text/html");
    }

    private static String title(int status) {
        return switch (status) {
            case 401 -> "Sign in to the console";
            case 403 -> "No permission";
            case 404 -> "Not found";
            case 413 -> "The form is too large";
            default -> "This page cannot be shown";
        };
    }

    private static Response withBody(Response response, Response html) {
        return new Response(response.status(), html.contentType(), response.headers(), html.body())
                .withHeaders(html.headers());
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
