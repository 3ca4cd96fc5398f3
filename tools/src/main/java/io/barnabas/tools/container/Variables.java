package io.barnabas.tools.container;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The environment variables of a container. */
final class Variables {
    /** Kubernetes describes every service to every container: KAFKA_PORT=tcp://10.0.0.1:9092 and similar ones. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("\\w+_(SERVICE_HOST|SERVICE_PORT\\w*|PORT_\\d+_(TCP|UDP)\\w*)=.*|\\w+_PORT=(tcp|udp)://.*");

    /** X_FILE names a file with the value of X. The names of some settings end in the same way. */
    private static final Pattern FILE_OF_VALUE =
            Pattern.compile("(KAFKA|ZOO|ZOOKEEPER|SCHEMA_REGISTRY|CONNECT)_\\w*(?<!_KEYSTORE|_TRUSTSTORE|_TRACE)_FILE");

    private final Map<String, String> values = new TreeMap<>();

    /** @throws TerseException if the file that a variable names cannot be read */
    Variables(Map<String, String> environment) {
        environment.forEach((name, value) -> {
            if (!SERVICE_LINK.matcher(name + "=" + value).matches()) {
                values.put(name, value);
            }
        });
        for (String name : environment.keySet()) {
            if (values.containsKey(name) && FILE_OF_VALUE.matcher(name).matches()) {
                values.put(name.substring(0, name.length() - "_FILE".length()), content(name, values.remove(name)));
            }
        }
    }

    private static String content(String name, String file) {
        try {
            return Files.readString(Path.of(file)).strip();
        } catch (IOException e) {
            throw new TerseException(name + " is " + file + ", but this file cannot be read.");
        }
    }

    /** Null if the variable is not set. */
    String get(String name) {
        return values.get(name);
    }

    String get(String name, String otherwise) {
        return values.getOrDefault(name, otherwise);
    }

    /** Whether a variable with this pattern as its whole name is set. */
    boolean has(String pattern) {
        return values.keySet().stream().anyMatch(name -> name.matches(pattern));
    }

    /** The variables whose names begin like this, without that beginning. */
    Map<String, String> startingWith(String prefix) {
        Map<String, String> found = new TreeMap<>();
        values.forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), value);
            }
        });
        return found;
    }

    /**
     * The variables whose names begin like this, as properties: ABC__DEF_GHI___X is abc_def.ghi-x.
     *
     * @param ignored names of variables that are not properties
     */
    Map<String, String> properties(String prefix, Pattern ignored) {
        Map<String, String> properties = new TreeMap<>();
        startingWith(prefix).forEach((name, value) -> {
            if (!ignored.matcher(name).matches()) {
                String property = name.toLowerCase(Locale.ROOT)
                        .replace("___", "-")
                        .replace("__", "\0")
                        .replace('_', '.')
                        .replace('\0', '_');
                properties.put(property, value);
            }
        });
        return properties;
    }
}
