package io.barnabas.sql.connector;

import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.RecordText;
import io.barnabas.schema.serde.SchemaPrefix;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Shows the keys of one topic as text. An instance belongs to one thread. */
final class KeyText {
    private static final String BINARY = "base64:";

    private final RecordText decoder;
    private final BiPredicate<String, SchemaId> isSubject;
    /** Null until a key looks as if it had a schema. Binary numbers look the same, so the subject decides. */
    private Boolean hasSubject;

    KeyText(Function<SchemaId, SchemaText> schemas, BiPredicate<String, SchemaId> isSubject) {
        this.decoder = new RecordText((id, subject) -> schemas.apply(id));
        this.isSubject = isSubject;
    }

    /** JSON if the key has a schema, or else {@link #ofBytes}. */
    String of(ConsumerRecord<byte[], byte[]> record) {
        Header header = record.headers().lastHeader(SchemaPrefix.KEY_HEADER);
        byte[] key = SchemaPrefix.join(header == null ? null : header.value(), record.key());
        if (SchemaPrefix.isPresent(key) && (header != null || hasSubject(record.topic(), key))) {
            try {
                return decoder.decode(null, key).json();
            } catch (RecordFormatException e) {
                return ofBytes(record.key());
            } catch (SchemaRegistryException e) {
                if (!e.isUnknownSchema()) {
                    throw e;
                }
            }
        }
        return ofBytes(record.key());
    }

    private boolean hasSubject(String topic, byte[] key) {
        if (hasSubject == null) {
            hasSubject = isSubject.test(topic + "-key", SchemaPrefix.schemaId(key));
        }
        return hasSubject;
    }

    /** The text if the bytes are UTF-8, or else Base64. Different bytes never have the same result. Null stays null. */
    static String ofBytes(byte[] bytes) {
        if (bytes == null) {
            return null;
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes) && !text.startsWith(BINARY)
                ? text
                : BINARY + Base64.getEncoder().encodeToString(bytes);
    }
}
