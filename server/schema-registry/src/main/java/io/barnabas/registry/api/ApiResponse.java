package io.barnabas.registry.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.barnabas.http.Body;
import io.barnabas.registry.service.RegistryError;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;

/** The status and the body of a response, without its content type. */
record ApiResponse(int status, Body body) {
    private static final ObjectMapper JSON = new ObjectMapper().disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);

    static ApiResponse json(JsonNode node) {
        return json(200, node);
    }

    static ApiResponse json(int status, JsonNode node) {
        return new ApiResponse(
                status,
                node instanceof ArrayNode array
                        ? new ArrayBody(array)
                        : out -> {
                            JSON.writeValue(out, node);
                            return false;
                        });
    }

    /** Returns a response whose whole body is this text, such as a schema. */
    static ApiResponse text(String text) {
        return new ApiResponse(200, out -> {
            out.write(text.getBytes(UTF_8));
            return false;
        });
    }

    /** Returns an error response, in the JSON format of all errors. */
    static ApiResponse error(RegistryError error, String message) {
        return error(error.status(), error.code(), message);
    }

    static ApiResponse error(int status, int code, String message) {
        return json(
                status,
                JsonNodeFactory.instance.objectNode().put("error_code", code).put("message", message));
    }

    /** Writes one element after the other, so that a long list takes little memory. */
    private static final class ArrayBody implements Body {
        private final Iterator<JsonNode> elements;
        private String separator = "[";

        ArrayBody(ArrayNode array) {
            this.elements = array.elements();
        }

        @Override
        public boolean writePart(OutputStream out) throws IOException {
            if (elements.hasNext()) {
                out.write(separator.getBytes(UTF_8));
                JSON.writeValue(out, elements.next());
                separator = ",";
                return true;
            }
            out.write((separator.equals("[") ? "[]" : "]").getBytes(UTF_8));
            return false;
        }
    }
}
