package io.barnabas.connect.removed;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings that Connect 4 ignores, so that it would copy the fields, topics or groups that they exclude. */
public final class RemovedSettings {
    private static final Pattern OF_MIRROR_MAKER =
            Pattern.compile("((?:.*->.*\\.)?(?:topics|groups|config\\.properties))\\.blacklist");
    private static final Pattern OF_TRANSFORMATION = Pattern.compile("(transforms\\.(.*))\\.(blacklist|whitelist)");
    /** A variable may stand for any class. */
    private static final Pattern REPLACE_FIELD =
            Pattern.compile("(org\\.apache\\.kafka\\.connect\\.transforms\\.)?ReplaceField.*|.*\\$\\{.*");

    private RemovedSettings() {}

    /** Returns the reason to refuse the settings of a connector. */
    public static Optional<String> inConnector(Map<String, String> settings) {
        return settings.keySet().stream()
                .map(OF_TRANSFORMATION::matcher)
                .filter(key -> key.matches() && isActiveReplaceField(settings, key))
                .flatMap(key -> refusal(settings, key, key.group(3).equals("whitelist") ? "include" : "exclude"))
                .findFirst()
                .or(() -> value(settings, "connector.class").contains("Mirror")
                        ? inMirrorMaker(settings)
                        : Optional.empty());
    }

    /** Returns the reason to refuse the settings of MirrorMaker, or of one of its connectors. */
    public static Optional<String> inMirrorMaker(Map<String, String> settings) {
        return settings.keySet().stream()
                .map(OF_MIRROR_MAKER::matcher)
                .filter(Matcher::matches)
                .flatMap(key -> refusal(settings, key, "exclude"))
                .findFirst();
    }

    private static boolean isActiveReplaceField(Map<String, String> settings, Matcher key) {
        String aliases = value(settings, "transforms");
        return REPLACE_FIELD.matcher(value(settings, key.group(1) + ".type")).matches()
                && (aliases.contains("${")
                        || Stream.of(aliases.split("\\s*,\\s*")).anyMatch(key.group(2)::equals));
    }

    /** Connect 3 ignored the old name too, if the new one was set. */
    private static Stream<String> refusal(Map<String, String> settings, Matcher key, String ending) {
        String newName = key.group(1) + "." + ending;
        return settings.containsKey(newName)
                ? Stream.empty()
                : Stream.of("Connect 4 ignores " + key.group()
                        + ", and would copy what this setting keeps back. Rename it to " + newName + ".");
    }

    private static String value(Map<String, String> settings, String name) {
        return String.valueOf(settings.get(name)).trim();
    }
}
