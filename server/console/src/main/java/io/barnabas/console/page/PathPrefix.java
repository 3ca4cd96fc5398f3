package io.barnabas.console.page;

import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path under which a proxy serves the console. Pages and templates do not know it. They write addresses from the root, in
 * double quotes, and scripts take their addresses from attributes.
 *
 * @param path empty, or with a slash at the start and none at the end. It needs no escaping
 */
public record PathPrefix(String path) {
    /** The console is at the root. */
    public static final PathPrefix NONE = new PathPrefix("");

    /**
     * Matches an HTML start tag. Templates escape {@code <} in all values, and quotes in attributes, so a message that looks like a link is
     * left alone.
     */
    private static final Pattern TAG = Pattern.compile("<[a-z](?:[^\">]++|\"[^\"]*+\")*+>");

    private static final Pattern ADDRESS = Pattern.compile(
            "\\s(?:href|src|(?:form)?action|hx-(?:get|post|put|patch|delete|push-url)|sse-connect|data-url)=\"(?=/(?!/))");
    private static final List<String> HEADERS = List.of("Location", "HX-Redirect", "HX-Location", "HX-Push-Url");

    /** Returns the request without the prefix. It is optional, because some proxies remove it, and Prometheus needs none. */
    public Request removeFrom(Request request) {
        if (path.isEmpty() || !(request.path() + "/").startsWith(path + "/")) {
            return request;
        }
        return new Request(
                request.method(),
                request.uri(),
                request.path().equals(path) ? "/" : request.path().substring(path.length()),
                request.parameters(),
                request.headers(),
                request.clientAddress(),
                request.clientPort(),
                request.tls(),
                request.content());
    }

    /** Adds the prefix to the address of a redirect. */
    public Response addTo(Response response) {
        Map<String, String> headers = new HashMap<>(response.headers());
        HEADERS.forEach(name -> headers.computeIfPresent(name, (same, to) -> to.startsWith("/") ? path + to : to));
        return response.withHeaders(headers);
    }

    /** Adds the prefix to all addresses in the output of a template. */
    String addTo(String html) {
        return path.isEmpty()
                ? html
                : TAG.matcher(html)
                        .replaceAll(tag -> Matcher.quoteReplacement(
                                ADDRESS.matcher(tag.group()).replaceAll("$0" + path)));
    }
}
