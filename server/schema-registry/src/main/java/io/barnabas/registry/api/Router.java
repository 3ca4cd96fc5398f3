package io.barnabas.registry.api;

import io.barnabas.http.Request;
import io.barnabas.registry.service.RegistryError;
import io.barnabas.registry.service.RegistryException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Finds the handler of a request by its method and path. */
final class Router {
    /** Handles the requests of one route. It may wait for Kafka. */
    @FunctionalInterface
    interface Handler {
        ApiResponse handle(Call call);
    }

    private static final String ARGUMENT = "*";
    private static final String CONTEXTS = "contexts";

    private record Route(String method, List<String> path, Handler handler) {
        /** Returns the arguments in a path, or null if it is not this route's. */
        List<String> arguments(List<String> segments) {
            if (segments.size() != path.size()) {
                return null;
            }
            List<String> arguments = new ArrayList<>(2);
            for (int i = 0; i < segments.size(); i++) {
                if (path.get(i).equals(ARGUMENT)) {
                    arguments.add(segments.get(i));
                } else if (!path.get(i).equals(segments.get(i))) {
                    return null;
                }
            }
            return arguments;
        }
    }

    private final List<Route> routes = new ArrayList<>();
    private volatile boolean isComplete;

    /**
     * Adds a route.
     *
     * @param path the path with an asterisk for each argument. The first route that fits is taken.
     */
    void add(String method, String path, Handler handler) {
        routes.add(new Route(method, segments(path), handler));
    }

    /** Notes that all routes are added. Until then, requests get an error that clients retry. */
    void complete() {
        isComplete = true;
    }

    private static List<String> segments(String path) {
        return Arrays.stream(path.split("/"))
                .filter(segment -> !segment.isEmpty())
                .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8))
                .toList();
    }

    /**
     * Passes a request to the handler of its route.
     *
     * @throws RegistryException if there is no such route
     */
    ApiResponse handle(Request request) {
        if (!isComplete) {
            throw new RegistryException(
                    RegistryError.STARTING, "The schema registry is starting. Try again in a second.");
        }
        int query = request.uri().indexOf('?');
        List<String> segments =
                segments(query < 0 ? request.uri() : request.uri().substring(0, query));
        String context = null;
        if (segments.size() > 2 && segments.get(0).equals(CONTEXTS)) {
            context = context(segments.get(1));
            segments = segments.subList(2, segments.size());
        }
        String method = request.method().equals("HEAD") ? "GET" : request.method();
        boolean isKnownPath = false;
        for (Route route : routes) {
            List<String> arguments = route.arguments(segments);
            if (arguments != null && route.method().equals(method)) {
                return route.handler().handle(new Call(request, context, arguments));
            }
            isKnownPath |= arguments != null;
        }
        throw isKnownPath
                ? new RegistryException(RegistryError.METHOD_NOT_ALLOWED, "HTTP 405 Method Not Allowed")
                : new RegistryException(RegistryError.NOT_FOUND, "HTTP 404 Not Found");
    }

    /** Returns the context that {@code :.name:}, {@code .name} or {@code name} stands for. */
    private static String context(String text) {
        String name = text.replace(":", "");
        return name.startsWith(".") ? name : "." + name;
    }
}
