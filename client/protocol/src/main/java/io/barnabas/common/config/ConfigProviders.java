package io.barnabas.common.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.io.function.IOFunction;
import org.slf4j.LoggerFactory;

/**
 * Replaces variables such as {@code ${file:/etc/secrets.properties:password}} in settings (KIP-297, KIP-421). Apache Kafka's
 * providers for files, directories and the environment are built in, under their class names. Other classes are plugins.
 */
public final class ConfigProviders {
    private static final String PREFIX = "config.providers";
    private static final String PACKAGE = "org.apache.kafka.common.config.provider.";
    private static final String ENVIRONMENT = PACKAGE + "EnvVarConfigProvider";
    private static final String FILE = PACKAGE + "FileConfigProvider";
    private static final String DIRECTORY = PACKAGE + "DirectoryConfigProvider";
    private static final Set<String> BUILT_IN = Set.of(ENVIRONMENT, FILE, DIRECTORY);
    private static final String ALLOWED_PATHS = "allowed.paths";
    private static final String ALLOWED_NAMES = "allowlist.pattern";
    /** The system property with which Apache Kafka restricts the classes of providers. */
    private static final String ALLOWED_CLASSES = "org.apache.kafka.automatic.config.providers";
    /** On Windows, the colon of a drive is part of a path. */
    private static final String DRIVE = File.separatorChar == '\\' ? "(?:[A-Za-z]:[/\\\\])?" : "";
    /** {@code ${provider:path:key}} or {@code ${provider:key}}. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}:]*+):(?:(" + DRIVE + "[^}:]*+):)?([^}]*+)}");

    /** A source of configuration values outside the file. */
    @FunctionalInterface
    public interface Provider {
        /**
         * Returns the values of those keys that exist and may be read.
         *
         * @throws ConfigException if the source fails
         */
        Map<String, String> get(String path, Set<String> keys);

        /** Releases the provider's resources. It must not throw. */
        default void close() {}
    }

    /** Creates and configures third-party providers. */
    public interface Loader {
        /**
         * Creates a provider of this class and configures it.
         *
         * @throws ConfigException if the class cannot be used, or if it fails
         */
        Provider load(String setting, String className, Map<String, String> parameters);
    }

    private ConfigProviders() {}

    /**
     * Returns the settings with the variables of all configured {@code config.providers} replaced. Other variables stay. It
     * blocks, and it reads files and runs classes: never call it on an event loop.
     *
     * @throws ConfigException if a provider cannot be loaded, or if it fails
     */
    public static Map<String, String> resolve(Map<String, String> settings) {
        return resolve(settings, System::getenv);
    }

    static Map<String, String> resolve(Map<String, String> settings, UnaryOperator<String> environment) {
        Map<String, String> classes = classes(settings);
        if (classes.isEmpty()) {
            return settings;
        }
        Map<String, String> resolved = new HashMap<>(settings);
        resolved.entrySet()
                .removeIf(each -> each.getValue() == null || each.getKey().startsWith(PREFIX));
        List<MatchResult> variables = resolved.values().stream()
                .flatMap(value -> VARIABLE.matcher(value).results())
                .toList();
        Map<String, String> values = new HashMap<>();
        classes.forEach((name, className) -> {
            Provider provider = provider(settings, name, className, environment);
            try {
                read(provider, name, variables, values);
            } finally {
                provider.close();
            }
        });
        resolved.replaceAll((key, value) -> VARIABLE.matcher(value)
                .replaceAll(
                        variable -> Matcher.quoteReplacement(values.getOrDefault(variable.group(), variable.group()))));
        settings.forEach(resolved::putIfAbsent);
        return resolved;
    }

    /**
     * Reads a provider's variables with one request for all keys of a path, because a vault may create a new user and password for each
     * request.
     */
    private static void read(Provider provider, String name, List<MatchResult> variables, Map<String, String> values) {
        variables.stream()
                .filter(variable -> variable.group(1).equals(name))
                .collect(Collectors.groupingBy(variable -> Objects.requireNonNullElse(variable.group(2), "")))
                .forEach((path, ofPath) -> {
                    Map<String, String> found = provider.get(
                            path, ofPath.stream().map(each -> each.group(3)).collect(Collectors.toSet()));
                    ofPath.forEach(each -> values.computeIfAbsent(each.group(), text -> found.get(each.group(3))));
                });
    }

    /** The third-party classes among the providers, by the names of their settings. */
    public static Map<String, String> plugins(Map<String, String> settings) {
        Map<String, String> plugins = new LinkedHashMap<>();
        classes(settings).forEach((name, className) -> plugins.put(classSetting(name), className));
        plugins.values().removeAll(BUILT_IN);
        return plugins;
    }

    /**
     * Replaces the variables in dynamic settings of a broker. They can use the built-in providers, as in Apache Kafka. But they
     * cannot use a plugin, which would block the thread that applies or checks the change.
     *
     * @param own the settings of the broker's file
     * @throws ConfigException if a setting names a plugin or has one of its variables
     */
    public static Map<String, String> resolveDynamic(Map<String, String> dynamic, Map<String, String> own) {
        Map<String, String> settings = new HashMap<>(own);
        settings.keySet().removeIf(key -> !key.startsWith(PREFIX));
        settings.putAll(dynamic);
        classes(settings).forEach((name, className) -> {
            if (BUILT_IN.contains(className)) {
                return;
            }
            dynamic.forEach((key, value) -> {
                if (key.equals(classSetting(name)) || value.contains("${" + name + ":")) {
                    throw new ConfigException(key + " uses the configuration provider " + className
                            + ". Only server.properties can use a provider that is a plugin.");
                }
            });
            settings.remove(classSetting(name));
        });
        Map<String, String> resolved = new HashMap<>(resolve(settings));
        resolved.keySet().retainAll(dynamic.keySet());
        return resolved;
    }

    /**
     * Returns the values that settings with variables have now, for example after a secret was renewed. A setting with a plugin's variable
     * is left out, because a plugin can block for long, and a vault may create new credentials for each request.
     *
     * @param unresolved settings as they were written
     * @param all the settings that configure the providers
     * @throws ConfigException if a file cannot be read
     */
    public static Map<String, String> resolveAgain(Map<String, String> unresolved, Map<String, String> all) {
        Map<String, String> builtIn = new HashMap<>(unresolved);
        classes(all).forEach((name, className) -> {
            if (!BUILT_IN.contains(className)) {
                builtIn.values().removeIf(value -> value.contains("${" + name + ":"));
            }
        });
        return builtIn.isEmpty() ? builtIn : resolveDynamic(builtIn, all);
    }

    /**
     * Checks a dynamic setting that a client wants to add or change. The client must not choose what the broker reads, so it cannot
     * configure providers, and its variables must be within the limits that the file sets. This reads nothing.
     *
     * @param isPassword whether the value may look like a variable by chance
     * @param file the settings of the broker's file
     * @param inEffect those with the stored settings, which can have further providers
     * @throws ConfigException if the setting is refused; the message has no part of the value
     */
    public static void throwIfNotAllowed(
            String key, String value, boolean isPassword, Map<String, String> file, Map<String, String> inEffect) {
        // With a prefix, the key would configure the providers of a plugin.
        if (key.contains(PREFIX) && !value.equals(file.get(key))) {
            throw new ConfigException(key + " can only be set in server.properties.");
        }
        for (MatchResult variable : VARIABLE.matcher(value).results().toList()) {
            String name = variable.group(1);
            boolean isText = isPassword && !inEffect.containsKey(classSetting(name));
            if (!isText && !isWithinLimits(variable, file)) {
                throw new ConfigException(key + " has a variable that server.properties does not allow. It needs a"
                        + " built-in provider there, whose " + ALLOWED_PATHS + " or " + ALLOWED_NAMES + " covers it.");
            }
        }
    }

    private static boolean isWithinLimits(MatchResult variable, Map<String, String> file) {
        Map<String, String> parameters = parameters(file, variable.group(1));
        List<Path> allowed = allowedPaths(parameters.get(ALLOWED_PATHS));
        String names = parameters.get(ALLOWED_NAMES);
        return switch (classes(file).getOrDefault(variable.group(1), "")) {
            case ENVIRONMENT -> names != null && variable.group(3).matches(names);
            case FILE, DIRECTORY ->
                !allowed.isEmpty() && isAllowed(Objects.requireNonNullElse(variable.group(2), ""), allowed);
            default -> false;
        };
    }

    /** The class names by the names of the providers. */
    private static Map<String, String> classes(Map<String, String> settings) {
        Map<String, String> classes = new LinkedHashMap<>();
        for (String name : settings.getOrDefault(PREFIX, "").split(",")) {
            String className = settings.get(classSetting(name.trim()));
            if (className != null) {
                classes.put(name.trim(), className.trim());
            }
        }
        return classes;
    }

    private static String classSetting(String name) {
        return PREFIX + "." + name + ".class";
    }

    private static Provider provider(
            Map<String, String> settings, String name, String className, UnaryOperator<String> environment) {
        String setting = classSetting(name);
        String allowedClasses = System.getProperty(ALLOWED_CLASSES, className);
        if (!List.of(allowedClasses.trim().split("\\s*,\\s*")).contains(className)) {
            throw ConfigException.invalidValue(setting, className, "-D" + ALLOWED_CLASSES + " does not list it");
        }
        Map<String, String> parameters = parameters(settings, name);
        List<Path> allowed = allowedPaths(parameters.get(ALLOWED_PATHS));
        return switch (className) {
            case ENVIRONMENT -> {
                Pattern names = Pattern.compile(parameters.getOrDefault(ALLOWED_NAMES, ".*"));
                yield byKey((path, key) -> names.matcher(key).matches() ? environment.apply(key) : null);
            }
            case FILE ->
                byKey((path, key) ->
                        isAllowed(path, allowed) ? property(path, key, isKeyMaterial(settings, path, key)) : null);
            case DIRECTORY ->
                byKey((path, key) -> isAllowed(path, allowed)
                        ? content(normalized(path), key, isKeyMaterial(settings, path, key))
                        : null);
            default -> PluginAdapters.find(Loader.class, setting, className).load(setting, className, parameters);
        };
    }

    private static Map<String, String> parameters(Map<String, String> settings, String name) {
        String prefix = PREFIX + "." + name + ".param.";
        Map<String, String> parameters = new HashMap<>();
        settings.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                parameters.put(key.substring(prefix.length()), value);
            }
        });
        return parameters;
    }

    private static Provider byKey(BinaryOperator<String> valueOfPathAndKey) {
        return (path, keys) -> {
            Map<String, String> found = new HashMap<>();
            keys.forEach(key -> found.put(key, valueOfPathAndKey.apply(path, key)));
            return found;
        };
    }

    private static List<Path> allowedPaths(String text) {
        List<Path> allowed = new ArrayList<>();
        if (text != null && !text.isBlank()) {
            for (String path : text.split(",")) {
                allowed.add(normalized(path.trim()));
            }
        }
        return allowed;
    }

    private static boolean isAllowed(String path, List<Path> allowed) {
        return !path.isEmpty() && (allowed.isEmpty() || allowed.stream().anyMatch(normalized(path)::startsWith));
    }

    /** The path that is both checked and read. The file system would follow {@code link/..} out of an allowed directory. */
    private static Path normalized(String path) {
        return Path.of(path).toAbsolutePath().normalize();
    }

    private static boolean isKeyMaterial(Map<String, String> settings, String path, String key) {
        return settings.entrySet().stream()
                .anyMatch(setting -> String.valueOf(setting.getValue()).contains(":" + path + ":" + key + "}")
                        && SettingFiles.isKeyMaterial(setting.getKey()));
    }

    private static String property(String file, String key, boolean isKeyMaterial) {
        try {
            return value(normalized(file), isKeyMaterial, text -> TextFiles.properties(file, text)
                    .getProperty(key));
        } catch (InvalidTextException e) {
            throw new ConfigException("Could not read properties from file " + e.getMessage());
        } catch (IOException e) {
            throw new ConfigException("Could not read properties from file " + file);
        }
    }

    private static String content(Path directory, String name, boolean isKeyMaterial) {
        Path file = directory.resolve(name).normalize();
        if (!file.startsWith(directory) || !Files.isRegularFile(file)) {
            return null;
        }
        try {
            return value(file, isKeyMaterial, text -> text);
        } catch (InvalidTextException e) {
            throw new ConfigException("Could not read file " + e.getMessage());
        } catch (IOException e) {
            throw new ConfigException("Could not read file " + file + " for property " + name);
        }
    }

    /** Finds a value in a file's text. {@link SettingFiles#isKeyMaterial} says why key material keeps its byte order mark. */
    private static String value(Path file, boolean isKeyMaterial, IOFunction<String, String> find) throws IOException {
        byte[] content = Files.readAllBytes(file);
        String value = find.apply(TextFiles.decode(file.toString(), content, UTF_8));
        String withMarks = new String(content, UTF_8);
        if (!isKeyMaterial || !withMarks.contains("\uFEFF")) {
            return value;
        }
        String inUse = find.apply(withMarks);
        if (!Objects.equals(inUse, value)) {
            LoggerFactory.getLogger(ConfigProviders.class)
                    .warn(
                            "A byte order mark in {} {}. That stays so, because stored passwords or tokens depend on it."
                                    + " Removing the mark changes the secret.",
                            file,
                            inUse == null
                                    ? "hides a secret, so the name of its variable serves as the secret"
                                    : "is a part of a secret");
        }
        return inUse;
    }
}
