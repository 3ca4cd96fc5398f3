package io.barnabas.console;

import io.barnabas.console.page.PathPrefix;
import io.barnabas.console.page.Templates;
import io.barnabas.http.HostNames;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.http.Site;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Routes a broker's HTTP requests by their path. It refuses requests for another host, and cross-origin requests. */
final class BrokerSite implements Site {
    private static final Map<String, String> ALLOW_READ = Map.of("Allow", "GET, HEAD");
    private static final Map<String, String> ALLOW_POST = Map.of("Allow", "POST");
    /** The paths that are served for any Host header. Load balancers use any name, and the responses contain no secrets. */
    private static final Set<String> FOR_ANY_NAME = Set.of("/health", "/ready", "/caught-up");

    private final HostNames names;
    private final Map<String, Site> pages;
    private final Map<String, Site> changes;

    /**
     * @param pages the sites for GET and HEAD. They change nothing
     * @param changes the sites for POST only
     */
    BrokerSite(HostNames names, Map<String, Site> pages, Map<String, Site> changes) {
        this.names = names;
        this.pages = new TreeMap<>(pages);
        this.changes = Map.copyOf(changes);
    }

    /** This site under a prefix. */
    Site under(PathPrefix prefix) {
        return (request, reply) -> handle(prefix.removeFrom(request), response -> reply.accept(prefix.addTo(response)));
    }

    @Override
    public void handle(Request request, Consumer<Response> reply) {
        Site page = pages.get(request.path());
        Site change = changes.get(request.path());
        if (!names.areOwn(request.header("Host")) && !FOR_ANY_NAME.contains(request.path())) {
            reply.accept(Response.text(
                    403,
                    "The name in the address is not known to this broker. Use an IP address or localhost, or add"
                            + " the name to barnabas.http.host.names."));
        } else if (change != null) {
            handleChange(change, request, reply);
        } else if (page == null) {
            reply.accept(Response.text(404, "Not found. This broker has " + String.join(", ", pages.keySet()) + "."));
        } else if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            reply.accept(Response.text(405, "Only GET and HEAD are supported.", ALLOW_READ));
        } else if ((startsWork(request) || isEmbedded(request))
                && isCrossOrigin(request)
                && !"none".equals(request.header("Sec-Fetch-Site"))) {
            reply.accept(
                    Response.text(403, "Another web site cannot start this. Open the console, and start it there."));
        } else {
            page.handle(request, reply);
        }
    }

    /**
     * Whether a GET request has side effects or is expensive. Previews ask the controller and evict other previews. Downloads are limited
     * in number, and are logged with the user's name. A plan measures all partitions.
     */
    private static boolean startsWork(Request request) {
        return request.path().startsWith("/actions/")
                || !request.parameter("download").isEmpty()
                || request.isTrue("plan")
                || request.path().equals(Templates.SIGN_OUT);
    }

    /**
     * Whether a page loads this in the background. A foreign page cannot read the response, but can measure its time. With a filter,
     * that would reveal the content of messages.
     */
    private static boolean isEmbedded(Request request) {
        String destination = request.header("Sec-Fetch-Dest");
        return destination != null && !destination.equals("document") && !FOR_ANY_NAME.contains(request.path());
    }

    private static void handleChange(Site change, Request request, Consumer<Response> reply) {
        if (!request.method().equals("POST")) {
            reply.accept(Response.text(405, "Only POST is supported.", ALLOW_POST));
        } else if (isCrossOrigin(request)) {
            reply.accept(
                    Response.text(
                            403,
                            "Changes can only be made from a page of this console. A proxy must pass on the Host header with its port."));
        } else {
            change.handle(request, reply);
        }
    }

    /**
     * Whether this is a cross-origin request of a browser. This check protects against CSRF.
     *
     * <p>A browser adds the user's password, certificate or the cookie of a proxy also to requests that foreign pages make. SameSite
     * applies only to cookies, and lets them through from other hosts of the same domain. So a change
     * needs a CSRF token, which only the page that shows the change has, and which foreign pages cannot read. This check is the
     * second barrier: pages cannot forge these headers. Old browsers and other clients send neither of them, and depend on the token.
     */
    private static boolean isCrossOrigin(Request request) {
        String site = request.header("Sec-Fetch-Site");
        if (site != null) {
            return !site.equals("same-origin");
        }
        String origin = request.header("Origin");
        return origin != null && !origin.endsWith("://" + request.header("Host"));
    }
}
