package io.barnabas.tools.console;

import io.barnabas.cli.UsageException;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.common.record.Header;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.FieldFormat;
import io.barnabas.common.search.JsonLines;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.Message.Field;
import io.barnabas.common.search.Message.MessageHeader;
import io.barnabas.common.search.MessageDecoder;
import io.barnabas.common.search.Schemas;
import io.barnabas.feature.search.CoordinatorJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decodes records for the filters of a search, and prints them in the web console's two formats. */
final class RecordDecoding {
    private final FieldFormat keys;
    private final FieldFormat values;
    private final Schemas schemas;
    private final Map<String, MessageDecoder> decoders = new HashMap<>();

    /** @throws UsageException if a format is unknown, or needs a registry and there is none */
    RecordDecoding(SearchOptions options, Schemas schemas) {
        this.schemas = schemas;
        try {
            keys = FieldFormat.of(options.keyFormat);
            values = FieldFormat.of(options.valueFormat);
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    e.getMessage(), "the formats are " + String.join(", ", new SearchOptions.Formats()) + ".");
        }
        if (!hasRegistry() && (keys == FieldFormat.REGISTRY || values == FieldFormat.REGISTRY)) {
            throw new UsageException("The format registry needs --property schema.registry.url=URL.");
        }
    }

    boolean hasRegistry() {
        return schemas != Schemas.NONE;
    }

    MessageDecoder decoder(String topic) {
        return decoders.computeIfAbsent(
                topic, name -> new MessageDecoder(name, keys, values, schemas, CoordinatorJson.of(name)));
    }

    /** The formatter for "Exact bytes", or else for "JSON Lines". */
    MessageFormatter lines(boolean exactBytes, boolean namesTopics) {
        return (record, output) -> output.write(JsonLines.line(
                        namesTopics ? record.topic() : null,
                        message(record),
                        exactBytes ? null : decoder(record.topic()))
                .getBytes(StandardCharsets.UTF_8));
    }

    private static Message message(ConsumerRecord<byte[], byte[]> record) {
        List<MessageHeader> headers = new ArrayList<>();
        boolean isWhole = true;
        for (Header stored : record.headers()) {
            MessageHeader header = new MessageHeader(stored.key(), Field.of(stored.value()));
            headers.add(header);
            isWhole &= header.hasExactName();
        }
        return new Message(
                record.partition(),
                record.offset(),
                record.timestamp(),
                Field.of(record.key()),
                Field.of(record.value()),
                headers,
                "",
                isWhole,
                CommitState.COMMITTED);
    }
}
