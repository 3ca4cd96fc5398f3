package io.barnabas.http;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An HTTP response, whose body is written in parts.
 *
 * @param headers the headers in addition to those that every response has
 */
public record Response(int status, String contentType, Map<String, String> headers, Body body) {
    /** The same response with more headers. They replace those of the same name. */
    public Response withHeaders(Map<String, String> more) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.putAll(more);
        return new Response(status, contentType, all, body);
    }

    /** Creates a response with one line of plain text. */
    public static Response text(int status, String text) {
        return text(status, text, Map.of());
    }

    /** Creates a response with one line of plain text and more headers. */
    public static Response text(int status, String text, Map<String, String> headers) {
        return new Response(status, "text/plain; charset=utf-8", headers, out -> {
            out.write((text + "\n").getBytes(StandardCharsets.UTF_8));
            return false;
        });
    }
}
