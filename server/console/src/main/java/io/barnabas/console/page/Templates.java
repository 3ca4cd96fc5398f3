package io.barnabas.console.page;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.barnabas.http.Response;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/** Renders the templates in {@code src/main/jte}, which were compiled with this module. They escape all values. */
public final class Templates {
    /** The path at which a login with a password ends. */
    public static final String SIGN_OUT = "/sign-out";

    /** The security headers of every page. The CSP forbids resources from other origins, inline scripts and framing. */
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self';" + " frame-ancestors 'none'",
            "Referrer-Policy",
            "same-origin");

    /** A larger page is a long response. The server limits their number, so that slow clients cannot hold many in memory. */
    private static final int PART_BYTES = 1 << 20;

    private final TemplateEngine engine =
            TemplateEngine.createPrecompiled(null, ContentType.Html, null, "io.barnabas.console.templates");
    private final String cluster;
    private final PathPrefix prefix;
    private final Set<Section> off;
    private final String signOutPath;

    /** For a cluster without a name, and a console at the root with all features. */
    public Templates() {
        this("", PathPrefix.NONE, Set.of(), "");
    }

    /**
     * @param cluster its name or id, which every page shows
     * @param off the features that are turned off, in the order of the sidebar
     * @param signOutPath the path at which a proxy ends the user's session; empty if there is none
     */
    public Templates(String cluster, PathPrefix prefix, Set<Section> off, String signOutPath) {
        this.signOutPath = signOutPath;
        this.off = off;
        this.cluster = cluster;
        this.prefix = prefix;
    }

    /**
     * Renders a page.
     *
     * @param template the name of its file without the ending
     * @param page its parameter {@code page}
     */
    public Response render(String template, Frame frame, Object page) {
        return render(
                template,
                Map.of("frame", frame.in(cluster, off, signOutPath(frame.user().hasPassword())), "page", page));
    }

    /** The target of the link "Sign out"; empty if there is none. */
    String signOutPath(boolean hasPassword) {
        return signOutPath.isEmpty() && hasPassword ? SIGN_OUT : signOutPath;
    }

    Response render(String template, Map<String, Object> parameters) {
        StringOutput html = new StringOutput();
        engine.render(template + ".jte", parameters, html);
        byte[] bytes = prefix.addTo(html.toString()).getBytes(StandardCharsets.UTF_8);
        ByteArrayInputStream rest = new ByteArrayInputStream(bytes);
        return new Response(200, "text/html; charset=utf-8", HEADERS, out -> {
            out.write(rest.readNBytes(PART_BYTES));
            return rest.available() > 0;
        });
    }
}
