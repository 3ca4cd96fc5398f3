package io.barnabas.console.page;

import io.barnabas.common.AppInfo;
import io.barnabas.http.Response;
import io.barnabas.http.Site;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The style sheets and scripts of the pages. They have no secrets, so they need no login. */
public final class Assets {
    /** A cache buster in the files' URLs, so that browsers load them again after an upgrade. */
    public static final String VERSION = AppInfo.barnabasCommit();

    private static final String FOLDER = "/io/barnabas/console/assets/";
    private static final String SCRIPT = "text/javascript; charset=utf-8";
    private static final String STYLE = "text/css; charset=utf-8";
    /** By file name. The minified ones are from other projects. */
    private static final Map<String, String> TYPES = Map.of(
            "console.js", SCRIPT,
            "console.css", STYLE,
            "theme.js", SCRIPT,
            "sign-out.js", SCRIPT,
            "icon.svg", "image/svg+xml",
            "icons.svg", "image/svg+xml",
            "htmx.min.js", SCRIPT,
            "uPlot.iife.min.js", SCRIPT,
            "uPlot.min.css", STYLE);

    private Assets() {}

    /** All files by their path on the server. */
    public static Map<String, Site> sites() {
        Map<String, Site> sites = new LinkedHashMap<>();
        TYPES.forEach((name, type) -> sites.put("/assets/" + name, (request, reply) -> reply.accept(file(name, type))));
        return sites;
    }

    private static Response file(String name, String type) {
        return new Response(200, type, Map.of("Cache-Control", "max-age=3600"), out -> {
            out.write(read(name));
            return false;
        });
    }

    private static byte[] read(String name) {
        try (InputStream file = Assets.class.getResourceAsStream(FOLDER + name)) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("The file " + name + " of the console cannot be read", e);
        }
    }
}
