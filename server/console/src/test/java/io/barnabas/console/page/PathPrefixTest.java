package io.barnabas.console.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PathPrefixTest {
    private final PathPrefix prefix = new PathPrefix("/kafka");

    @ParameterizedTest
    @CsvSource({"/kafka, /", "/kafka/, /", "/kafka/topics, /topics", "/topics, /topics", "/kafkas/a, /kafkas/a"})
    void shouldRemoveThePrefixIfARequestHasIt(String path, String expected) {
        Request request = new Request("GET", path, Map.of(), name -> null, InetAddress.getLoopbackAddress(), null);
        assertEquals(expected, prefix.removeFrom(request).path());
    }

    /** A star stands for the prefix. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<a href=\"*/\">a</a> <a title=\"a > $1 \\\" href=\"*/topic?name=a\">b</a>",
                "<form method=\"post\"\n action=\"*/a\" hx-post=\"*/b\"><button formaction=\"*/c\">",
                "<script src=\"*/assets/console.js\" defer></script>",
                "<a href=\"#self\"><a href=\"?a=/b\"><a href=\"//host/\"><a href=\"http://host/\">",
                "<code>&lt;a href=\"/in/a/message\"&gt;</code><input value=\"/a\">",
            })
    void shouldAddThePrefixToAddressesOnly(String html) {
        assertEquals(html.replace("*", "/kafka"), prefix.addTo(html.replace("*", "")));
    }

    @Test
    void shouldAddThePrefixToARedirect() {
        Response redirect = Response.text(303, "", Map.of("Location", "/topics", "Other", "/a"));
        assertEquals(
                Map.of("Location", "/kafka/topics", "Other", "/a"),
                prefix.addTo(redirect).headers());
    }

    @ParameterizedTest
    @ValueSource(strings = {"console.js", "console.css"})
    void shouldFindNoAddressInFilesThatGetNoPrefix(String name) throws IOException {
        String text = Files.readString(Path.of("src/main/resources/io/barnabas/console/assets", name));
        assertFalse(Pattern.compile("([\"'`]|url\\()/\\w").matcher(text).find());
    }
}
