package io.barnabas.tools.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
import io.barnabas.tools.DecodedJson;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The settings of one connector in a file: properties, a JSON object, or the JSON that the REST API takes, with the fields
 * {@code name} and {@code config}.
 */
final class ConnectorFile {
    private static final String FILE = "file";

    private ConnectorFile() {}

    /**
     * The settings by name.
     *
     * @param folder the connectors for files read and write their files here, unless the path is absolute
     */
    static Map<String, String> read(Path path, Path folder) {
        Map<String, String> settings;
        try {
            String text = TextFiles.read(path, UTF_8);
            settings = text.stripLeading().startsWith("{") ? json(path, text) : properties(path, text);
        } catch (InvalidTextException e) {
            throw new TerseException(e.getMessage());
        } catch (IOException e) {
            throw new TerseException(path + " cannot be read: " + e);
        }
        String connector = settings.get("connector.class");
        if (connector == null) {
            throw new TerseException(path + " has no connector.class, which every connector needs.");
        }
        if (connector.contains("FileStream")) {
            // The worker runs elsewhere, and would look for a relative path there.
            settings.computeIfPresent(FILE, (key, file) -> folder.resolve(file).toString());
        }
        return settings;
    }

    private static Map<String, String> properties(Path path, String text) throws IOException {
        Properties properties = TextFiles.properties(path.toString(), text);
        Map<String, String> settings = new TreeMap<>();
        properties
                .stringPropertyNames()
                .forEach(key -> settings.put(key, properties.getProperty(key).trim()));
        return settings;
    }

    private static Map<String, String> json(Path path, String text) {
        try {
            JsonNode object = DecodedJson.parse(text);
            JsonNode config = object.path("config").isObject() ? object.get("config") : object;
            Map<String, String> settings = new TreeMap<>();
            for (Map.Entry<String, JsonNode> field : config.properties()) {
                JsonNode value = field.getValue();
                if (value.isContainerNode()) {
                    throw new TerseException(path + ": the value of " + field.getKey() + " is an "
                            + (value.isArray() ? "array" : "object") + ", but Connect takes only strings."
                            + " Write a list as \"a,b\", and other JSON inside a string.");
                }
                settings.put(field.getKey(), value.isNull() ? null : value.asText());
            }
            return settings;
        } catch (JsonProcessingException e) {
            throw new TerseException(path + " is not valid JSON: " + DecodedJson.reason(e));
        }
    }
}
