package io.barnabas.connect.mirror;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.mirror.ConfigPropertyFilter;
import org.apache.kafka.connect.mirror.DefaultConfigPropertyFilter;
import org.apache.kafka.connect.mirror.DefaultTopicFilter;
import org.apache.kafka.connect.mirror.TopicFilter;

/** Puts our two filters in front of those that the user has chosen, so that a filter of the user's does not replace them. */
public final class MirrorFilters {
    private static final String TOPICS = "topic.filter.class";
    private static final String SETTINGS = "config.property.filter.class";
    private static final String USERS = "barnabas.";
    private static final ConfigDef USERS_FILTERS = new ConfigDef()
            .define(USERS + TOPICS, ConfigDef.Type.CLASS, DefaultTopicFilter.class, ConfigDef.Importance.LOW, "")
            .define(
                    USERS + SETTINGS,
                    ConfigDef.Type.CLASS,
                    DefaultConfigPropertyFilter.class,
                    ConfigDef.Importance.LOW,
                    "");

    private static final Map<String, String> OURS =
            Map.of(TOPICS, EncryptedTopicFilter.class.getName(), SETTINGS, PortableSettingsFilter.class.getName());
    /** The full name of the class, and the two aliases that a worker accepts. */
    private static final Pattern COPIER =
            Pattern.compile("(org\\.apache\\.kafka\\.connect\\.mirror\\.)?MirrorSource(Connector)?");

    private MirrorFilters() {}

    /** Returns the settings to add to those of a connector. */
    public static Map<String, String> around(Map<String, String> connector) {
        Map<String, String> added = new TreeMap<>(OURS);
        OURS.forEach((name, filter) -> {
            String users = connector.getOrDefault(name, filter).trim();
            if (!users.equals(filter)) {
                added.put(USERS + name, users);
            }
        });
        return added;
    }

    static boolean areIn(Map<String, String> connector) {
        return connector.entrySet().containsAll(OURS.entrySet());
    }

    /** Returns the reason to refuse a connector in an ordinary worker, which has no means to add the filters itself. */
    public static Optional<String> missingIn(Map<String, String> connector) {
        String type = String.valueOf(connector.get("connector.class")).trim();
        if (!COPIER.matcher(type).matches() || areIn(connector)) {
            return Optional.empty();
        }
        return Optional.of("This connector could store an encrypted topic in clear text, and lose a copy's retention."
                + " Give it these settings: " + around(connector));
    }

    static TopicFilter usersTopicFilter(Map<String, ?> connector) {
        return new AbstractConfig(USERS_FILTERS, connector, false)
                .getConfiguredInstance(USERS + TOPICS, TopicFilter.class);
    }

    static ConfigPropertyFilter usersSettingsFilter(Map<String, ?> connector) {
        return new AbstractConfig(USERS_FILTERS, connector, false)
                .getConfiguredInstance(USERS + SETTINGS, ConfigPropertyFilter.class);
    }
}
