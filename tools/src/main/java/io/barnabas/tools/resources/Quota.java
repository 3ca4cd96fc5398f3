package io.barnabas.tools.resources;

import java.math.BigDecimal;
import java.util.Locale;

/** The quotas that a {@code KafkaUser} can have. */
enum Quota {
    PRODUCER_BYTE_RATE("producerByteRate"),
    CONSUMER_BYTE_RATE("consumerByteRate"),
    REQUEST_PERCENTAGE("requestPercentage"),
    CONTROLLER_MUTATION_RATE("controllerMutationRate");

    /** Brokers store a quota as a double, which holds every whole number up to here. */
    private static final long MAX_EXACT = 1L << 53;

    /** The name in the files. */
    final String field;

    Quota(String field) {
        this.field = field;
    }

    /** The name that brokers use. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a file can have this value. Strimzi's schema allows a fraction only for the rate of mutations. */
    boolean fits(double value) {
        return value >= 0 && value <= MAX_EXACT && (this == CONTROLLER_MUTATION_RATE || value == Math.rint(value));
    }

    double read(YamlNode value) {
        if (this != CONTROLLER_MUTATION_RATE) {
            return (double) value.wholeNumber(0, MAX_EXACT);
        } else if (!value.plainText().matches("\\d{1,15}(\\.\\d{1,30})?")) {
            throw value.mistake("must be a number, such as 2.5.");
        }
        return Double.parseDouble(value.plainText());
    }

    /** The value without an exponent or a needless fraction. */
    static String text(double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()
                : Double.toString(value);
    }
}
