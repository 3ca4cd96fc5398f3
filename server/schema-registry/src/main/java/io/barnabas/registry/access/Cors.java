package io.barnabas.registry.access;

import io.barnabas.http.HostNames;
import io.barnabas.http.Request;
import java.util.Map;

/**
 * The registry's CORS policy, and its protection against CSRF and DNS rebinding. A page in a user's browser can reach what the user
 * can reach, which includes a registry that only accepts connections from this machine.
 */
public final class Cors {
    private static final String ANY = "*";

    private final String allowedOrigin;
    private final String allowedMethods;
    private final HostNames ownNames;

    /**
     * Creates the policy.
     *
     * @param allowedOrigin the web site whose pages may use the registry; empty for none, an asterisk for all
     * @param allowedMethods the methods that they may use; empty for all
     * @param ownNames the names by which clients reach the registry; null if they are not known
     */
    public Cors(String allowedOrigin, String allowedMethods, HostNames ownNames) {
        this.allowedOrigin = allowedOrigin;
        this.allowedMethods = allowedMethods.isEmpty() ? "GET,POST,PUT,DELETE" : allowedMethods;
        this.ownNames = ownNames;
    }

    /** Returns the reason to refuse a request, or null. */
    public String refusal(Request request) {
        String host = request.header("Host");
        if (ownNames != null && !ownNames.areOwn(host)) {
            return "The registry does not know the host name " + host + ". Set host.name to it.";
        }
        String origin = request.header("Origin");
        boolean isRead = request.method().equals("GET") || request.method().equals("HEAD");
        boolean isCrossOrigin = origin != null && !origin.endsWith("://" + host);
        return isCrossOrigin && !isRead && !isAllowed(origin)
                ? "Pages of " + origin + " may not change schemas. Set access.control.allow.origin to allow it."
                : null;
    }

    private boolean isAllowed(String origin) {
        return allowedOrigin.equals(ANY) || allowedOrigin.equals(origin);
    }

    /** Whether this is a CORS preflight request from an allowed origin. */
    public boolean isPreflight(Request request) {
        return request.method().equals("OPTIONS")
                && request.header("Origin") != null
                && isAllowed(request.header("Origin"));
    }

    /** The CORS headers of the response; none if the origin is not allowed. */
    public Map<String, String> headers(Request request) {
        String origin = request.header("Origin");
        return origin == null || !isAllowed(origin)
                ? Map.of()
                : Map.of(
                        "Access-Control-Allow-Origin",
                        allowedOrigin,
                        "Access-Control-Allow-Methods",
                        allowedMethods,
                        "Access-Control-Allow-Headers",
                        "Accept,Authorization,Content-Type");
    }
}
