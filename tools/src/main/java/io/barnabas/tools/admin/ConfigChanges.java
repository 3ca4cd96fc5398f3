package io.barnabas.tools.admin;

import io.barnabas.cli.UsageException;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Settings to add and settings to delete.
 *
 * @param added values by name
 * @param deleted names
 */
record ConfigChanges(Map<String, String> added, List<String> deleted) {
    /** Follows a comma or an equals sign that does not stand in square brackets. */
    private static final String OUTSIDE_BRACKETS = "(?=[^\\]]*(?:\\[|$))";

    private static final String MESSAGE_FORMAT_VERSION = "message.format.version";

    /**
     * Parses the settings on the command line. Values with commas stand in square brackets.
     *
     * @throws UsageException when a change has no value, or the name of an added setting has invalid characters
     */
    static ConfigChanges of(ConfigCommandOptions options) throws IOException {
        Map<String, String> added = new LinkedHashMap<>();
        if (options.addConfigFile != null) {
            added.putAll(Tool.propertiesFrom(options.addConfigFile));
        }
        if (options.addConfig != null) {
            List<String[]> pairs = new ArrayList<>();
            for (String each : options.addConfig.split("," + OUTSIDE_BRACKETS)) {
                pairs.add(each.split("\\s*=\\s*" + OUTSIDE_BRACKETS, -1));
            }
            for (String[] pair : pairs) {
                if (pair.length != 2) {
                    throw new UsageException(
                            "requirement failed: Invalid entity config: all configs to be "
                                    + "added must be in the format \"key=val\".",
                            "put a value with commas or equals signs in brackets: cleanup.policy=[compact,delete].");
                }
            }
            for (String[] pair : pairs) {
                added.put(pair[0].trim(), pair[1].replaceAll("\\[?\\]?", "").trim());
            }
        }
        List<String> deleted = new ArrayList<>();
        for (String argument : options.deleteConfig) {
            for (String name : argument.split(",")) {
                deleted.add(name.trim());
            }
        }
        added.keySet().forEach(ConfigChanges::throwIfNoName);
        return new ConfigChanges(added, deleted);
    }

    private static void throwIfNoName(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean allowed = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
            if (!allowed && c != '.' && c != '_' && c != '-') {
                throw HiddenArguments.mistake("Invalid character found for config key: " + name);
            }
        }
    }

    /** Returns a warning if the setting will be ignored, otherwise null. */
    String warning() {
        return !added.containsKey(MESSAGE_FORMAT_VERSION)
                ? null
                : "WARNING: The configuration " + MESSAGE_FORMAT_VERSION + "=" + added.get(MESSAGE_FORMAT_VERSION)
                        + " is specified. It is deprecated, and has no effect once inter.broker.protocol.version is 3.0 or later.";
    }
}
