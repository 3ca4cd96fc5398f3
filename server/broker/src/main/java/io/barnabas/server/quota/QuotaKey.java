package io.barnabas.server.quota;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.ConfigEntity;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The quotas of Kafka, as they are stored and as clients name them. */
public enum QuotaKey {
    /** Bytes per second that the client may produce to each broker. */
    PRODUCER_BYTE_RATE("producer_byte_rate", Format.LONG),
    /** Bytes per second that the client may fetch from each broker. */
    CONSUMER_BYTE_RATE("consumer_byte_rate", Format.LONG),
    /** The client's share of the time of each broker's network and validation threads. 100 means one whole thread. */
    REQUEST_PERCENTAGE("request_percentage", Format.DOUBLE),
    /** Partitions per second that the client may create or delete. */
    CONTROLLER_MUTATION_RATE("controller_mutation_rate", Format.DOUBLE),
    /** New connections per second to each broker. */
    CONNECTION_CREATION_RATE("connection_creation_rate", Format.INT);

    /** How values are stored. */
    private enum Format {
        DOUBLE,
        LONG,
        INT
    }

    private static final Logger LOG = LoggerFactory.getLogger(QuotaKey.class);

    /** The tolerance for whole numbers. Clients send all values as floating-point numbers, which are not always exact. */
    private static final double ROUNDING = 1e-6;

    private final String text;
    private final Format format;

    QuotaKey(String text, Format format) {
        this.text = text;
        this.format = format;
    }

    /** The key with this name, or null. */
    public static QuotaKey of(String text) {
        for (QuotaKey key : values()) {
            if (key.text.equals(text)) {
                return key;
            }
        }
        return null;
    }

    /** Whether it limits addresses. The others limit users and client ids. */
    public boolean isForIps() {
        return this == CONNECTION_CREATION_RATE;
    }

    /**
     * A value as it is stored.
     *
     * @throws ApiException INVALID_REQUEST if it is not a number of the right type
     */
    public String toStored(double value) {
        if (format == Format.DOUBLE && !Double.isNaN(value)) {
            return Double.toString(value);
        }
        long whole = format == Format.INT ? (int) (value + ROUNDING) : (long) (value + ROUNDING);
        if (Double.isNaN(value) || Math.abs(whole - value) > ROUNDING) {
            throw new ApiException(Errors.INVALID_REQUEST, "Configuration " + text + " must be a " + format + " value");
        }
        return Long.toString(whole);
    }

    /** The value stored for an entity; null if there is none, or if it is not a number and has no effect. */
    public Double valueOf(ConfigEntity entity, Map<String, String> configs) {
        String value = configs.get(text);
        try {
            return value == null ? null : Double.valueOf(value);
        } catch (NumberFormatException e) {
            LOG.error("{}={} of {} has no effect, because it is not a number", text, value, entity.path());
            return null;
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
