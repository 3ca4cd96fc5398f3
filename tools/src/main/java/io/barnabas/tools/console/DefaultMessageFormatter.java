package io.barnabas.tools.console;

import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.serialization.Deserializer;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.common.record.DeserializerAdapter;
import io.barnabas.common.record.DeserializerAdapter.Loaded;
import io.barnabas.common.record.Header;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Prints a record on a line with the requested parts. By default this is the value. */
public final class DefaultMessageFormatter implements MessageFormatter {
    static final List<String> PROPERTIES = List.of(
            "print.key",
            "print.value",
            "print.headers",
            "print.offset",
            "print.partition",
            "print.timestamp",
            "print.epoch",
            "print.delivery",
            "key.separator",
            "line.separator",
            "headers.separator",
            "null.literal",
            "key.deserializer",
            "value.deserializer",
            "headers.deserializer");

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
    private final Loaded keyDeserializer;
    private final Loaded valueDeserializer;
    private final Loaded headersDeserializer;
    private final Decoder usualDecoder;

    /** Converts the key or the value of a record into text. */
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

    /**
     * Returns the deserializer that a setting names, or null. As in Apache's formatter, it gets the settings that begin with the name of
     * this one and a dot, without that prefix.
     *
     * @throws io.barnabas.common.config.ConfigException if the class cannot be used
     */
    private Loaded deserializer(String setting) {
        String name = settings.get(setting);
        if (name == null || name.isEmpty()) {
            return null;
        }
        Map<String, String> own = new HashMap<>();
        settings.forEach((key, value) -> {
            if (key.startsWith(setting + ".")) {
                own.put(key.substring(setting.length() + 1), value);
            }
        });
        Deserializer<?> builtIn = NamedDeserializers.get(name);
        // The built-in deserializers for text read only UTF-8.
        if (builtIn != null && own.keySet().stream().noneMatch(key -> key.endsWith("deserializer.encoding"))) {
            return (topic, headers, data) -> builtIn.deserialize(topic, data);
        }
        return PluginAdapters.find(DeserializerAdapter.class, setting, name)
                .load(setting, name, own, setting.equals("key.deserializer"));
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
            output.write(shown(record, header.value(), headersDeserializer));
            if (headers.hasNext()) {
                output.write(headersSeparator);
            }
        }
    }

    private byte[] shownOrUsual(ConsumerRecord<byte[], byte[]> record, boolean isKey) {
        byte[] data = isKey ? record.key() : record.value();
        Loaded deserializer = isKey ? keyDeserializer : valueDeserializer;
        return deserializer == null && data != null && usualDecoder != null
                ? bytes(usualDecoder.decode(record, isKey))
                : shown(record, data, deserializer);
    }

    /** A null is passed to the deserializer as the literal that represents it, like in Kafka's formatter. */
    private byte[] shown(ConsumerRecord<byte[], byte[]> record, byte[] data, Loaded deserializer) {
        byte[] present = data == null ? nullLiteral : data;
        if (deserializer == null) {
            return present;
        }
        try {
            return bytes(String.valueOf(deserializer.deserialize(record.topic(), record.headers(), present)));
        } catch (LinkageError e) {
            throw new FormatterUnavailableException(
                    "The deserializer cannot run: " + e + ". Put the jars that it needs on CLASSPATH.", e);
        }
    }
}
