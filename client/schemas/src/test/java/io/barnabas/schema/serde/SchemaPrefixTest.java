package io.barnabas.schema.serde;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaPrefixTest {
    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    @ParameterizedTest
    @CsvSource({"0000000102, 258", "0100112233445566778899aabbccddeeff, 00112233-4455-6677-8899-aabbccddeeff"})
    void shouldReadAndWriteIdsAndGuids(String prefix, String schema) {
        byte[] data = bytes(prefix + "07");

        assertTrue(SchemaPrefix.isPresent(bytes(prefix)));
        assertEquals(data.length - 1, SchemaPrefix.size(data));
        assertEquals(schema, SchemaPrefix.schemaId(data).toString());
        assertArrayEquals(bytes(prefix), SchemaPrefix.of(SchemaPrefix.schemaId(data)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00000001", "0100112233445566778899aabbccddee", "0200112233445566778899aabbccddeeff"})
    void shouldFindNoPrefixInOtherData(String data) {
        assertFalse(SchemaPrefix.isPresent(bytes(data)));
    }

    @Test
    void shouldPutAHeaderWithItsMessageIndexesInFront() {
        assertArrayEquals(bytes("00000000010202ff"), SchemaPrefix.join(bytes("00000000010202"), bytes("ff")));
        assertArrayEquals(bytes("ff"), SchemaPrefix.join(null, bytes("ff")));
        assertNull(SchemaPrefix.join(bytes("0000000001"), null));
    }
}
