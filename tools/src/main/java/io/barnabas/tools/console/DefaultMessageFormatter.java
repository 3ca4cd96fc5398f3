package io.barnabas.tools.console;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.serialization.Deserializer;
import io.barnabas.common.record.Header;
import io.barnabas.tools.ShownFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;

/** Prints a record on a line with the requested parts. By default this is the value. */
public final class DefaultMessageFormatter implements MessageFormatter {
    private static final String LOGGER = "org.apache.kafka.tools.consumer.DefaultMessageFormatter";
    private static final byte[] NO_HEADERS = bytes("NO_HEADERS");
    private static final String NOT_PRESENT = "NOT_PRESENT";

    private final Map<String, String> settings;
    private final boolean printTimestamp;
    private final boolean printKey;
    private final boolean printValue;
    private final boolean printPartition;
    private final boolean printOffset;
    private final boolean printDelivery;
    private final boolean printEpoch;
    private final boolean printHeaders;
    private final byte[] separator;
    private final byte[] lineSeparator;
    private final byte[] headersSeparator;
    private final byte[] nullLiteral;
    private final Deserializer<?> keyDeserializer;
    private final Deserializer<?> valueDeserializer;
    private final Deserializer<?> headersDeserializer;
    private final Decoder usualDecoder;

    /** Converts the key or the value of a record into text. Unlike a deserializer, it sees the headers. */
    @FunctionalInterface
    interface Decoder {
        String decode(ConsumerRecord<byte[], byte[]> record, boolean isKey);
    }

    public DefaultMessageFormatter(Map<String, String> settings) {
        this(settings, null);
    }

    /**
     * @param usualDecoder the decoder for keys and values without a deserializer in the settings, but never for nulls.
     *     Null to print them as they are.
     */
    DefaultMessageFormatter(Map<String, String> settings, Decoder usualDecoder) {
        this.settings = settings;
        this.printTimestamp = isTrue("print.timestamp", false);
        this.printKey = isTrue("print.key", false);
        this.printValue = isTrue("print.value", true);
        this.printPartition = isTrue("print.partition", false);
        this.printOffset = isTrue("print.offset", false);
        this.printDelivery = isTrue("print.delivery", false);
        this.printEpoch = isTrue("print.epoch", false);
        this.printHeaders = isTrue("print.headers", false);
        this.separator = bytes(settings.getOrDefault("key.separator", "\t"));
        this.lineSeparator = bytes(settings.getOrDefault("line.separator", "\n"));
        this.headersSeparator = bytes(settings.getOrDefault("headers.separator", ","));
        this.nullLiteral = bytes(settings.getOrDefault("null.literal", "null"));
        this.keyDeserializer = deserializer("key.deserializer");
        this.valueDeserializer = deserializer("value.deserializer");
        this.headersDeserializer = deserializer("headers.deserializer");
        this.usualDecoder = usualDecoder;
    }

    private boolean isTrue(String name, boolean otherwise) {
        String value = settings.get(name);
        return value == null ? otherwise : value.trim().equalsIgnoreCase("true");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Deserializer<?> deserializer(String setting) {
        String name = settings.get(setting);
        if (name == null || name.isEmpty()) {
            return null;
        }
        Deserializer<?> deserializer = NamedDeserializers.get(name);
        if (deserializer == null) {
            new ClientLogger("")
                    .error(
                            LOGGER,
                            "Unable to instantiate a deserializer from " + name,
                            ShownFailure.named("java.lang.ClassNotFoundException: " + name));
        }
        return deserializer;
    }

    @Override
    public void write(ConsumerRecord<byte[], byte[]> record, OutputStream output) throws IOException {
        boolean afterOffset = printDelivery || printEpoch || printHeaders || printKey || printValue;
        if (printTimestamp) {
            output.write(bytes(record.timestampType() + ":" + record.timestamp()));
            end(output, printPartition || printOffset || afterOffset);
        }
        if (printPartition) {
            output.write(bytes("Partition:" + record.partition()));
            end(output, printOffset || afterOffset);
        }
        if (printOffset) {
            output.write(bytes("Offset:" + record.offset()));
            end(output, afterOffset);
        }
        if (printDelivery) {
            output.write(bytes("Delivery:" + (record.deliveryCount() > 0 ? record.deliveryCount() : NOT_PRESENT)));
            end(output, printEpoch || printHeaders || printKey || printValue);
        }
        if (printEpoch) {
            output.write(bytes("Epoch:" + (record.leaderEpoch() >= 0 ? record.leaderEpoch() : NOT_PRESENT)));
            end(output, printHeaders || printKey || printValue);
        }
        if (printHeaders) {
            writeHeaders(record, output);
            end(output, printKey || printValue);
        }
        if (printKey) {
            output.write(shownOrUsual(record, true));
            end(output, printValue);
        }
        if (printValue) {
            output.write(shownOrUsual(record, false));
            output.write(lineSeparator);
        }
    }

    private void end(OutputStream output, boolean more) throws IOException {
        output.write(more ? separator : lineSeparator);
    }

    private void writeHeaders(ConsumerRecord<byte[], byte[]> record, OutputStream output) throws IOException {
        Iterator<Header> headers = record.headers().iterator();
        if (!headers.hasNext()) {
            output.write(NO_HEADERS);
        }
        while (headers.hasNext()) {
            Header header = headers.next();
            output.write(bytes(header.key() + ":"));
            output.write(shown(record.topic(), header.value(), headersDeserializer));
            if (headers.hasNext()) {
                output.write(headersSeparator);
            }
        }
    }

    private byte[] shownOrUsual(ConsumerRecord<byte[], byte[]> record, boolean isKey) {
        byte[] data = isKey ? record.key() : record.value();
        Deserializer<?> deserializer = isKey ? keyDeserializer : valueDeserializer;
        return deserializer == null && data != null && usualDecoder != null
                ? bytes(usualDecoder.decode(record, isKey))
                : shown(record.topic(), data, deserializer);
    }

    /** A null is passed to the deserializer as the literal that represents it, like in Kafka's formatter. */
    private byte[] shown(String topic, byte[] data, Deserializer<?> deserializer) {
        byte[] present = data == null ? nullLiteral : data;
        return deserializer == null ? present : bytes(String.valueOf(deserializer.deserialize(topic, present)));
    }
}
