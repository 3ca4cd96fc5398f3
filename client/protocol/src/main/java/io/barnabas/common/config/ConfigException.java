package io.barnabas.common.config;

import java.util.Objects;

/**
 * An invalid setting. {@link #getMessage()} is Apache Kafka's text, which clients receive. {@link #explanation()} adds
 * the allowed values for the operator. Both hide secrets inside URLs.
 */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String allowed;

    public ConfigException(String message) {
        this(message, "", null);
    }

    public ConfigException(String message, Throwable cause) {
        this(message, "", cause);
    }

    private ConfigException(String message, String allowed, Throwable cause) {
        super(UrlSecrets.hide(Objects.requireNonNull(message, "message")), cause);
        this.allowed = allowed;
    }

    /** Creates the exception "Invalid value V for configuration K: why". The value must not be a secret. */
    public static ConfigException invalidValue(String name, Object value, String reason) {
        String shown = UrlSecrets.hideInSetting(name, String.valueOf(value));
        return new ConfigException("Invalid value " + shown + " for configuration " + name + ": " + reason);
    }

    /** Returns the same failure with the allowed values added. */
    ConfigException withAllowed(String allowedValues) {
        return new ConfigException(getMessage(), allowedValues, getCause());
    }

    /** Returns one line: the message, followed by the allowed values if they are known and not yet in it. */
    public String explanation() {
        return allowed.isEmpty() ? getMessage() : getMessage() + " (" + allowed + ")";
    }
}
