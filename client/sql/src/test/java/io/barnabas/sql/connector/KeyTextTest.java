package io.barnabas.sql.connector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.fail;

import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.serde.SchemaPrefix;
import java.util.HexFormat;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class KeyTextTest {
    private static final SchemaText INT = SchemaText.of(SchemaType.AVRO, "\"int\"");

    private static ConsumerRecord<byte[], byte[]> record(String hexKey) {
        return new ConsumerRecord<>("t", 0, 0, HexFormat.of().parseHex(hexKey), null);
    }

    @Test
    void shouldDecodeAKeyWithASchema() {
        ConsumerRecord<byte[], byte[]> withHeader = record("d804");
        withHeader.headers().add(SchemaPrefix.KEY_HEADER, SchemaPrefix.of(SchemaId.of(1)));

        assertEquals(
                "300", new KeyText(id -> INT, (subject, id) -> subject.equals("t-key")).of(record("0000000001d804")));
        assertEquals("300", new KeyText(id -> INT, (subject, id) -> false).of(withHeader));
    }

    @Test
    void shouldKeepAllBytesOfOtherKeys() {
        KeyText keys = new KeyText(id -> fail("The topic has no subject for keys"), (subject, id) -> false);

        assertEquals("ab", keys.of(record("6162")));
        assertEquals("base64:AAAAAAHYBA==", keys.of(record("0000000001d804")));
        assertEquals("base64:YmFzZTY0Og==", keys.of(record("6261736536343a")));
        assertNull(KeyText.ofBytes(null));
    }
}
