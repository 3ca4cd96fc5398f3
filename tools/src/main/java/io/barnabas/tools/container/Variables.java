package io.barnabas.tools.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
import io.barnabas.common.config.SettingFiles;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The environment variables of a container. It notes which were read, so that no protection is dropped silently. */
final class Variables {
    /** Kubernetes describes every service to every container: KAFKA_PORT=tcp://10.0.0.1:9092 and similar ones. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("\\w+_(SERVICE_HOST|SERVICE_PORT\\w*|PORT_\\d+_(TCP|UDP)\\w*)=.*|\\w+_PORT=(tcp|udp)://.*");

    /** X_FILE names a file with the value of X. The names of some settings end in the same way. */
    private static final Pattern FILE_OF_VALUE =
            Pattern.compile("(KAFKA|ZOO|ZOOKEEPER|SCHEMA_REGISTRY|CONNECT)_\\w*(?<!_KEYSTORE|_TRUSTSTORE|_TRACE)_FILE");

    private static final Pattern PROTECTION = Pattern.compile(
            "SSL|TLS|SASL|JAAS|AUTH|ACL|USER|PASSWORD|SECUR|CREDENTIAL|(KEY|TRUST)STORE|FIPS|ZOOKEEPER_PROTOCOL");

    /** Security variables that may be ignored: they only grant rights, or tell the commands of the other images how to log in. */
    private static final Pattern NO_PROTECTION = Pattern.compile(
            "KAFKA_CFG_SUPER_USERS|KAFKA_CLIENT_SASL_MECHANISM|ZOOKEEPER_SASL_ENABLED|ZOO_CLIENT_(USER|PASSWORD)");

    private static final Pattern ON = Pattern.compile("(?i)yes|true|1");
    private static final Pattern OFF = Pattern.compile("(?i)no|false|0|");

    private final Map<String, String> values = new TreeMap<>();
    private final Set<String> read = new HashSet<>();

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
            Path path = Path.of(file);
            return (SettingFiles.isKeyMaterial(name) ? Files.readString(path) : TextFiles.read(path, UTF_8)).strip();
        } catch (InvalidTextException | CharacterCodingException e) {
            throw new TerseException(name + " is " + file + ", but this file is not valid UTF-8. Save it as UTF-8.");
        } catch (IOException e) {
            throw new TerseException(name + " is " + file + ", but this file cannot be read.");
        }
    }

    /** Null if the variable is not set. */
    String get(String name) {
        read.add(name);
        return values.get(name);
    }

    /** An empty variable counts as not set. Helm charts write those for values that the user has left out. */
    String get(String name, String otherwise) {
        String value = get(name);
        return value == null || value.isEmpty() ? otherwise : value;
    }

    /** @throws TerseException if the value is neither yes, true or 1, nor their opposite */
    boolean isOn(String name, boolean otherwise) {
        String value = Objects.toString(get(name), Boolean.toString(otherwise)).strip();
        if (!ON.matcher(value).matches() && !OFF.matcher(value).matches()) {
            throw new TerseException(name + " is '" + value + "'. It can be yes or no.");
        }
        return ON.matcher(value).matches();
    }

    /** Whether any variable passes an option that begins like this to the JVM. */
    boolean hasJvmOption(String option) {
        return values.values().stream().anyMatch(value -> value.contains(option));
    }

    /** Whether the name of a variable shows that it is about logins, permissions or encryption. */
    static boolean protects(String name) {
        return PROTECTION.matcher(name).find();
    }

    /**
     * @param prefixes the pattern with which the variables of this container's server begin
     * @throws TerseException if one of them protects something, and was not read
     */
    void throwIfProtectionIsUnread(String prefixes) {
        List<String> names = values.keySet().stream()
                .filter(name -> name.matches("(" + prefixes + ")_.*") && !read.contains(name))
                .filter(name -> !NO_PROTECTION.matcher(name).matches())
                .filter(this::asksForProtection)
                .toList();
        if (!names.isEmpty()) {
            throw new TerseException(String.join(", ", names) + " would have no effect, so the container does not"
                    + " start. Remove each, or set the protection up as docs/deploy/containers.md describes.");
        }
    }

    private boolean asksForProtection(String name) {
        String value = values.get(name).strip();
        if (name.contains("ALLOW_")) {
            // A variable that allows something protects when it is off.
            return OFF.matcher(value).matches();
        }
        return protects(name) && !value.matches(OFF + "|none|(,?(\\w+:)?plaintext)+");
    }

    /** Whether a variable with this pattern as its whole name is set. */
    boolean has(String pattern) {
        return values.keySet().stream().anyMatch(name -> name.matches(pattern));
    }

    /** The variables whose names begin like this, without that beginning. They do not count as read. */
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
        for (String name : startingWith(prefix).keySet()) {
            if (!ignored.matcher(name).matches()) {
                properties.put(property(name), get(prefix + name));
            }
        }
        return properties;
    }

    /** Counts a variable that begins like this as read if it only repeats one of the settings. */
    void acceptRepetitions(String prefix, Map<String, String> settings) {
        startingWith(prefix).forEach((name, value) -> {
            if (value.equals(settings.get(property(name)))) {
                read.add(prefix + name);
            }
        });
    }

    private static String property(String name) {
        return name.toLowerCase(Locale.ROOT)
                .replace("___", "-")
                .replace("__", "\0")
                .replace('_', '.')
                .replace('\0', '_');
    }
}
