package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.connect.elasticsearch.SearchClient.Response;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.ConnectException;

/** Creates missing indexes with the types of a record's schema. Indexes that exist stay as they are. */
final class IndexCreator {
    private static final int LONGEST_KEYWORD = 256;
    /** A few types that refer to each other can stand for billions of fields. By default, the server allows 1,000. */
    private static final int MAX_FIELDS = 100_000;

    private final SearchClient client;
    private final Set<String> existing = new HashSet<>();

    /** The fields in the mapping that is being made. */
    private int fields;

    IndexCreator(SearchClient client) {
        this.client = client;
    }

    /** @throws UnavailableException if the server cannot tell now whether the index exists, or cannot create it now */
    void createIfMissing(String index, Schema schema) throws UnavailableException {
        if (existing.contains(index)) {
            return;
        }
        int status = client.send("HEAD", SearchClient.path(index), "application/json", List.of())
                .status();
        if (status == 404) {
            ObjectNode settings = JsonNodeFactory.instance.objectNode();
            fields = 0;
            settings.set("mappings", mapping(schema, new HashSet<>()));
            Response response = client.send(
                    "PUT",
                    SearchClient.path(index),
                    "application/json",
                    List.of(settings.toString().getBytes(StandardCharsets.UTF_8)));
            String error = response.body().path("error").path("type").asText();
            // Another task may have created it in the meantime.
            if (response.status() != 200 && !error.equals("resource_already_exists_exception")) {
                throw response.failure("to create index " + index);
            }
        }
        existing.add(index);
    }

    /**
     * The mapping of a field. Dates are text in the formats that {@link ConnectJson} writes.
     *
     * @param path the fields of each struct around it
     */
    private ObjectNode mapping(Schema schema, Set<List<Field>> path) {
        if (schema.name() != null) {
            switch (schema.name()) {
                case Decimal.LOGICAL_NAME:
                    return type("double");
                case Date.LOGICAL_NAME, Timestamp.LOGICAL_NAME:
                    return type("date");
                case Time.LOGICAL_NAME:
                    return type("keyword");
                default:
                    break;
            }
        }
        return switch (schema.type()) {
            case INT8 -> type("byte");
            case INT16 -> type("short");
            case INT32 -> type("integer");
            case INT64 -> type("long");
            case FLOAT32 -> type("float");
            case FLOAT64 -> type("double");
            case BOOLEAN -> type("boolean");
            case BYTES -> type("binary");
            case STRING -> text();
            case ARRAY -> mapping(schema.valueSchema(), path);
            case MAP -> type("object");
            case STRUCT -> object(schema, path);
        };
    }

    private static ObjectNode type(String name) {
        return JsonNodeFactory.instance.objectNode().put("type", name);
    }

    /** Text that can be searched, sorted and counted, as the server itself maps it. */
    private static ObjectNode text() {
        ObjectNode text = type("text");
        text.putObject("fields").set("keyword", type("keyword").put("ignore_above", LONGEST_KEYWORD));
        return text;
    }

    private ObjectNode object(Schema schema, Set<List<Field>> path) {
        if (!path.add(schema.fields())) {
            // The struct contains itself. The server maps the deeper levels when it sees them.
            return type("object");
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        ObjectNode properties = object.putObject("properties");
        for (Field field : schema.fields()) {
            if (++fields > MAX_FIELDS) {
                throw new ConnectException("The mapping for the schema of a record would have more than " + MAX_FIELDS
                        + " fields. Create the index yourself, or set schema.ignore=true.");
            }
            properties.set(field.name(), mapping(field.schema(), path));
        }
        path.remove(schema.fields());
        return object;
    }
}
