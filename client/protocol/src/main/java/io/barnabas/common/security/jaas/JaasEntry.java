package io.barnabas.common.security.jaas;

import io.barnabas.common.config.ConfigException;
import java.util.Map;

/**
 * One login module of a JAAS section, with its options.
 *
 * @param loginModule the class name. Kafka's own modules are names of mechanisms for Barnabas, and are never loaded
 * @param controlFlag "required", "requisite", "sufficient" or "optional"
 */
public record JaasEntry(String loginModule, String controlFlag, Map<String, String> options) {
    /** Copies the options. */
    public JaasEntry {
        options = Map.copyOf(options);
    }

    /** The value of an option, or null. */
    public String option(String name) {
        return options.get(name);
    }

    /**
     * The value of an option that must be there.
     *
     * @throws ConfigException if it is not
     */
    public String required(String name) {
        String value = option(name);
        if (value == null) {
            throw new ConfigException("The JAAS configuration with " + loginModule + " lacks the option " + name);
        }
        return value;
    }

    /** Formats the entry without its options, which contain passwords. */
    @Override
    public String toString() {
        return loginModule + " " + controlFlag;
    }
}
