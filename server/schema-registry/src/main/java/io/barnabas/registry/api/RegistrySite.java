package io.barnabas.registry.api;

import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.http.Site;
import io.barnabas.registry.access.Cors;
import io.barnabas.registry.access.Users;
import io.barnabas.registry.config.ResponseHeaders;
import io.barnabas.registry.service.RegistryError;
import io.barnabas.registry.service.RegistryException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles requests on a few threads, because most of them may wait for Kafka. */
final class RegistrySite implements Site, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RegistrySite.class);
    /** The content types of responses, the preferred one first. */
    private static final List<String> TYPES = List.of(
            "application/vnd.schemaregistry.v1+json", "application/vnd.schemaregistry+json", "application/json");

    private static final String ANY_BYTES = "application/octet-stream";
    private static final int THREADS = 8;
    private static final int MAX_WAITING = 200;
    private static final long IDLE_S = 30;

    private final Router router;
    private final Cors cors;
    private final ResponseHeaders headers;
    /** The users who may log in; null if no login is necessary. */
    private final Users users;

    private final ThreadPoolExecutor readers = DaemonThreads.pool("registry-reads", THREADS, MAX_WAITING, IDLE_S);
    /** The threads for requests other than GET and HEAD. These may wait for an election, which must not delay reads. */
    private final ThreadPoolExecutor changers = DaemonThreads.pool("registry-changes", THREADS, MAX_WAITING, IDLE_S);

    RegistrySite(Router router, Cors cors, ResponseHeaders headers, Users users) {
        this.router = router;
        this.cors = cors;
        this.headers = headers;
        this.users = users;
    }

    @Override
    public void handle(Request request, Consumer<Response> reply) {
        // Clients without a login must not take the places of others in the queues.
        Response unadmitted = unlessAdmitted(request);
        if (unadmitted != null) {
            reply.accept(unadmitted);
            return;
        }
        boolean isRead = request.method().equals("GET") || request.method().equals("HEAD");
        try {
            (isRead ? readers : changers)
                    .execute(() -> reply.accept(respond(request).withHeaders(cors.headers(request))));
        } catch (RejectedExecutionException e) {
            reply.accept(refusal(503, "Too many requests wait. Try again in a second.")
                    .withHeaders(Map.of("Retry-After", "1")));
        }
    }

    @Override
    public Response refusal(int status, String message) {
        return response(ApiResponse.error(status, status, message), TYPES.get(0));
    }

    private Response response(ApiResponse response, String type) {
        return new Response(response.status(), type, headers.at(Instant.now()), response.body());
    }

    /** The response to a request that gets no thread, or null. Does not block. */
    private Response unlessAdmitted(Request request) {
        String refusal = cors.refusal(request);
        if (refusal != null) {
            return refusal(403, refusal);
        }
        if (cors.isPreflight(request)) {
            return Response.text(200, "", headers.at(Instant.now())).withHeaders(cors.headers(request));
        }
        if (users != null && !users.accept(request.header("Authorization"))) {
            return refusal(401, "Unauthorized")
                    .withHeaders(Map.of("WWW-Authenticate", "Basic realm=\"Schema Registry\", charset=\"UTF-8\""));
        }
        return null;
    }

    private Response respond(Request request) {
        String type = acceptedType(request.header("Accept"));
        if (type == null) {
            return refusal(406, "HTTP 406 Not Acceptable");
        }
        boolean hasContent = request.method().equals("POST") || request.method().equals("PUT");
        if (hasContent && !isReadable(request.header("Content-Type"))) {
            return refusal(415, "HTTP 415 Unsupported Media Type");
        }
        return response(responseTo(request), type);
    }

    private ApiResponse responseTo(Request request) {
        try {
            return router.handle(request);
        } catch (RegistryException e) {
            return ApiResponse.error(e.error(), e.getMessage());
        } catch (TimeoutException e) {
            return ApiResponse.error(RegistryError.TIMED_OUT, "The operation timed out: " + e.getMessage());
        } catch (ApiException e) {
            return e.error() == Errors.MESSAGE_TOO_LARGE || e.error() == Errors.RECORD_LIST_TOO_LARGE
                    ? ApiResponse.error(
                            RegistryError.SCHEMA_TOO_LARGE, "The schema is larger than the topic's max.message.bytes")
                    : ApiResponse.error(
                            RegistryError.STORE_ERROR, "Error in the backend data store: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            return ApiResponse.error(RegistryError.BAD_REQUEST, "Invalid request: " + e.getMessage());
        } catch (StackOverflowError e) {
            return ApiResponse.error(RegistryError.INVALID_SCHEMA, "The schema is nested too deeply");
        } catch (RuntimeException | Error e) {
            LOG.error("The request {} {} failed", request.method(), request.path(), e);
            return ApiResponse.error(RegistryError.INTERNAL_SERVER_ERROR, "Internal Server Error");
        }
    }

    /** The type of the response; null if the client accepts none of them. */
    private static String acceptedType(String accept) {
        if (accept == null || accept.isBlank()) {
            return TYPES.get(0);
        }
        for (String type : TYPES) {
            if (accept.contains(type)) {
                return type;
            }
        }
        return accept.contains("*/*") || accept.contains("application/*") ? TYPES.get(0) : null;
    }

    private static boolean isReadable(String contentType) {
        if (contentType == null) {
            return true;
        }
        int parameters = contentType.indexOf(';');
        String type = (parameters < 0 ? contentType : contentType.substring(0, parameters)).trim();
        return type.equalsIgnoreCase(ANY_BYTES) || TYPES.stream().anyMatch(type::equalsIgnoreCase);
    }

    @Override
    public void close() {
        readers.shutdownNow();
        changers.shutdownNow();
    }
}
