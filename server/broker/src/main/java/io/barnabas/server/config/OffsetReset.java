package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Validator;
import java.time.Duration;
import java.time.format.DateTimeParseException;

/**
 * A value of {@code share.auto.offset.reset}.
 *
 * @param age the age of the oldest record at which the group may start with {@code BY_DURATION}; otherwise zero
 */
public record OffsetReset(Strategy strategy, Duration age) {
    static final Validator VALIDATOR = new Validator() {
        @Override
        public void ensureValid(String name, Object value) {
            try {
                parse((String) value);
            } catch (IllegalArgumentException | DateTimeParseException e) {
                throw ConfigException.invalidValue(name, value, "it must be " + allowed());
            }
        }

        @Override
        public String allowed() {
            return "earliest, latest, or by_duration: with an ISO 8601 duration, such as by_duration:PT1H";
        }
    };

    private static final String DURATION_PREFIX = "by_duration:";
    private static final int MAX_LENGTH = 64;
    private static final Duration MAX_AGE = Duration.ofMillis(Long.MAX_VALUE);

    public enum Strategy {
        EARLIEST,
        LATEST,
        BY_DURATION
    }

    /**
     * Reads a value that the settings have accepted.
     *
     * @throws IllegalArgumentException if the text has another form, or its duration is out of range
     * @throws DateTimeParseException if the duration is malformed
     */
    public static OffsetReset parse(String text) {
        if (text.equals("earliest") || text.equals("latest")) {
            return new OffsetReset(text.equals("latest") ? Strategy.LATEST : Strategy.EARLIEST, Duration.ZERO);
        }
        if (text.startsWith(DURATION_PREFIX) && text.length() <= MAX_LENGTH) {
            Duration age = Duration.parse(text.substring(DURATION_PREFIX.length()));
            if (!age.isNegative() && age.compareTo(MAX_AGE) <= 0) {
                return new OffsetReset(Strategy.BY_DURATION, age);
            }
        }
        throw new IllegalArgumentException("Not a value of share.auto.offset.reset: " + text);
    }
}
