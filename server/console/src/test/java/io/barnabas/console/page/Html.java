package io.barnabas.console.page;

import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Requests pages and reads them. */
public final class Html {
    private Html() {}

    /** A request with parameters: names, each followed by its value. */
    public static Request request(String... parameters) {
        Map<String, List<String>> values = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            values.put(parameters[i], List.of(parameters[i + 1]));
        }
        return new Request("GET", "/", values, name -> null, InetAddress.getLoopbackAddress(), null);
    }

    /** The text of a response. */
    public static String of(Response response) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            while (response.body().writePart(out)) {
                // There are more parts.
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    /** The text of a page's content as a browser shows it, with one space between its parts. */
    public static String visible(Response response) {
        String html = of(response);
        return html.substring(Math.max(0, html.indexOf("<main>")))
                .replaceAll("<[^>]*>", " ")
                .replaceAll("\\s+", " ")
                .strip();
    }

    /** The request for an address in a page. The first group of the pattern matches the address. */
    public static Request link(String pattern, String html) {
        Matcher link = Pattern.compile(pattern).matcher(html);
        if (!link.find()) {
            throw new AssertionError("No " + pattern + " in " + html);
        }
        return request(Stream.of(link.group(1).replaceFirst(".*?[?]", "").split("&amp;|="))
                .map(part -> URLDecoder.decode(part, StandardCharsets.UTF_8))
                .toArray(String[]::new));
    }
}
