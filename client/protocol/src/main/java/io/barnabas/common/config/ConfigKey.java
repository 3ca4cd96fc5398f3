package io.barnabas.common.config;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One setting. Made by the factory of its type and refined by the fluent methods, each of which returns a copy.
 *
 * @param <T> the class of its values, which {@link ConfigType#parse} gives
 * @param name the key as written in a properties file
 * @param type what its values are
 * @param defaultValue value when the key is absent; null for none
 * @param importance how likely an operator is to need it
 * @param doc one line: what it does, with its unit
 * @param validator the check of a value, if not all values of the type are accepted
 * @param dynamicMode whether it may change while the broker runs
 * @param internal left out of listings of all settings unless it is set
 * @param required there is no default: the key must be given
 */
public record ConfigKey<T>(
        String name,
        ConfigType type,
        T defaultValue,
        Importance importance,
        String doc,
        Optional<Validator> validator,
        DynamicMode dynamicMode,
        boolean internal,
        boolean required) {

    public ConfigKey {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(importance, "importance");
        Objects.requireNonNull(doc, "doc");
        Objects.requireNonNull(validator, "validator");
        Objects.requireNonNull(dynamicMode, "dynamicMode");
    }

    private static <T> ConfigKey<T> key(
            String name, ConfigType type, T defaultValue, Importance importance, String doc) {
        return new ConfigKey<>(
                name, type, defaultValue, importance, doc, Optional.empty(), DynamicMode.READ_ONLY, false, false);
    }

    public static ConfigKey<Boolean> bool(String name, boolean defaultValue, Importance importance, String doc) {
        return key(name, ConfigType.BOOLEAN, defaultValue, importance, doc);
    }

    /**
     * Defines a setting of type string.
     *
     * @param defaultValue may be null
     */
    public static ConfigKey<String> string(String name, String defaultValue, Importance importance, String doc) {
        return key(name, ConfigType.STRING, defaultValue, importance, doc);
    }

    /**
     * Defines a setting of type int.
     *
     * @param defaultValue may be null
     */
    public static ConfigKey<Integer> int32(String name, Integer defaultValue, Importance importance, String doc) {
        return key(name, ConfigType.INT, defaultValue, importance, doc);
    }

    public static ConfigKey<Short> int16(String name, int defaultValue, Importance importance, String doc) {
        return key(name, ConfigType.SHORT, (short) defaultValue, importance, doc);
    }

    /**
     * Defines a setting of type long.
     *
     * @param defaultValue may be null
     */
    public static ConfigKey<Long> int64(String name, Long defaultValue, Importance importance, String doc) {
        return key(name, ConfigType.LONG, defaultValue, importance, doc);
    }

    public static ConfigKey<Double> float64(String name, double defaultValue, Importance importance, String doc) {
        return key(name, ConfigType.DOUBLE, defaultValue, importance, doc);
    }

    /**
     * Defines a setting whose value is a comma-separated list.
     *
     * @param defaultValue may be null
     */
    public static ConfigKey<List<String>> list(
            String name, List<String> defaultValue, Importance importance, String doc) {
        return key(name, ConfigType.LIST, defaultValue, importance, doc);
    }

    /** Defines a setting whose value is the name of a class, which is not loaded. The default value may be null. */
    public static ConfigKey<String> className(String name, String defaultValue, Importance importance, String doc) {
        return key(name, ConfigType.CLASS, defaultValue, importance, doc);
    }

    /** Defines a secret setting without a default. */
    public static ConfigKey<Password> password(String name, Importance importance, String doc) {
        return key(name, ConfigType.PASSWORD, null, importance, doc);
    }

    public ConfigKey<T> validatedBy(Validator rule) {
        return new ConfigKey<>(
                name, type, defaultValue, importance, doc, Optional.of(rule), dynamicMode, internal, required);
    }

    public ConfigKey<T> atLeast(long min) {
        return validatedBy(Validators.atLeast(min));
    }

    public ConfigKey<T> between(double min, double max) {
        return validatedBy(Validators.between(min, max));
    }

    public ConfigKey<T> oneOf(String... values) {
        return validatedBy(Validators.oneOf(values));
    }

    /** Returns a copy that accepts only lists of these values. */
    public ConfigKey<T> eachOneOf(String... values) {
        return validatedBy(Validators.eachOneOf(values));
    }

    public ConfigKey<T> perBroker() {
        return dynamic(DynamicMode.PER_BROKER);
    }

    public ConfigKey<T> clusterWide() {
        return dynamic(DynamicMode.CLUSTER_WIDE);
    }

    private ConfigKey<T> dynamic(DynamicMode mode) {
        return new ConfigKey<>(name, type, defaultValue, importance, doc, validator, mode, internal, required);
    }

    public ConfigKey<T> named(String otherName) {
        return new ConfigKey<>(
                otherName, type, defaultValue, importance, doc, validator, dynamicMode, internal, required);
    }

    public ConfigKey<T> hidden() {
        return new ConfigKey<>(name, type, defaultValue, importance, doc, validator, dynamicMode, true, required);
    }

    /** Whether its values must never be shown. */
    public boolean sensitive() {
        return type == ConfigType.PASSWORD;
    }

    /** The default as text; null when there is none. */
    public String defaultText() {
        return type.format(defaultValue);
    }

    /**
     * Reads and checks one value.
     *
     * @throws ConfigException naming key, value and rule; its explanation names the allowed values
     */
    public T parse(String text) {
        try {
            T value = cast(type.parse(name, text));
            if (validator.isPresent()) {
                validator.get().ensureValid(name, value);
            }
            return value;
        } catch (ConfigException e) {
            throw e.withAllowed(explainAllowed());
        }
    }

    /**
     * The parsed and validated setting, or the default.
     *
     * @throws ConfigException if the value cannot be used, or a required one is missing
     */
    public T valueIn(Map<String, String> settings) {
        String text = settings.get(name);
        if (text == null && required) {
            throw new ConfigException("Missing required configuration \"" + name + "\" which has no default value.");
        }
        return text == null ? defaultValue : parse(text);
    }

    /** Gives a value that was parsed for this key its type. */
    @SuppressWarnings("unchecked")
    public T cast(Object value) {
        return (T) value;
    }

    /** The name, for messages. */
    @Override
    public String toString() {
        return name;
    }

    private String explainAllowed() {
        String values = validator.map(rule -> type + " in " + rule.allowed()).orElse(type.toString());
        return defaultValue == null ? "allowed: " + values : "allowed: " + values + ", default " + defaultText();
    }
}
