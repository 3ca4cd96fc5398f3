package io.barnabas.registry.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.http.Request;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.service.RegistryError;
import io.barnabas.registry.service.RegistryException;
import io.barnabas.registry.service.Schemas;
import java.io.IOException;
import java.util.List;

/**
 * A request for one of the routes.
 *
 * @param context the context of all subjects without one; null unless the path begins with {@code /contexts/NAME}
 * @param arguments the parts of the path that differ between requests for the same route
 */
record Call(Request request, String context, List<String> arguments) {
    /** The most JSON tokens in a request. A schema is one token, and a tree of millions would take thirty times the memory of its text. */
    private static final int MAX_TOKENS = 50_000;

    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(MAX_TOKENS)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final int NO_LIMIT = -1;
    private static final String LATEST = "latest";

    /** The subject that is the first argument. */
    Subject subject() {
        return subject(arguments.get(0));
    }

    Subject subject(String text) {
        return wholeContext().resolve(text);
    }

    /** The scope of settings without a subject: everything, or the context. */
    Subject scope() {
        return arguments.isEmpty() ? wholeContext() : subject();
    }

    private Subject wholeContext() {
        return context == null ? Subject.GLOBAL : new Subject(context, "");
    }

    /** The version that is the second argument; {@link Schemas#LATEST} for the latest. */
    int version() {
        String text = arguments.get(1);
        if (text.equals(LATEST)) {
            return Schemas.LATEST;
        }
        try {
            int version = Integer.parseInt(text);
            if (version > 0 || version == Schemas.LATEST) {
                return version;
            }
        } catch (NumberFormatException e) {
            // It gets the same response as a number that is not allowed.
        }
        throw new RegistryException(
                RegistryError.INVALID_VERSION,
                "The specified version '" + text
                        + "' is not a valid version id. Allowed values are between [1, 2^31-1] and the string"
                        + " \"latest\"");
    }

    /** The id that is the first argument. */
    int id() {
        try {
            return Integer.parseInt(arguments.get(0));
        } catch (NumberFormatException e) {
            throw new RegistryException(RegistryError.NOT_FOUND, "HTTP 404 Not Found");
        }
    }

    /** All values of a parameter of the query. */
    List<String> parameters(String name) {
        return request.parameters().getOrDefault(name, List.of());
    }

    boolean flag(String name) {
        return request.parameter(name).equalsIgnoreCase("true");
    }

    /** The part of a list that the client wants. */
    <T> List<T> page(List<T> all) {
        int offset = Math.min(Math.max(0, number("offset", 0)), all.size());
        int limit = number("limit", NO_LIMIT);
        return all.subList(offset, limit <= 0 || limit > all.size() - offset ? all.size() : offset + limit);
    }

    private int number(String name, int defaultValue) {
        String text = request.parameter(name);
        try {
            return text.isEmpty() ? defaultValue : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new RegistryException(RegistryError.NOT_FOUND, "HTTP 404 Not Found");
        }
    }

    /** The content as a JSON object. */
    ObjectNode content() {
        JsonNode content;
        try {
            content = JSON.readTree(request.content());
        } catch (JsonProcessingException e) {
            throw new RegistryException(RegistryError.BAD_REQUEST, e.getOriginalMessage());
        } catch (IOException e) {
            throw new RegistryException(RegistryError.BAD_REQUEST, "The content of the request is not JSON");
        }
        if (content.isMissingNode() || content.isNull()) {
            throw new RegistryException(
                    RegistryError.UNPROCESSABLE_CONTENT, "The content of the request must not be null");
        }
        if (content instanceof ObjectNode object) {
            return object;
        }
        throw new RegistryException(RegistryError.BAD_REQUEST, "The content of the request must be a JSON object");
    }
}
