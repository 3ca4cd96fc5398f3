package io.barnabas.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
    @Test
    void shouldWriteAllTypesInTheOrderOfTheMap() {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("z", Arrays.asList(1, -2L, 1e21, true, null, Thread.State.NEW, new byte[] {-1, -1}));
        object.put("a", Map.of(7, List.of(Map.of())));

        assertEquals("{\"z\":[1,-2,1.0E21,true,null,\"NEW\",\"//8=\"],\"a\":{\"7\":[{}]}}", Json.text(object));
    }

    @Test
    void shouldEscapeOnlyQuotesBackslashesAndControlCharacters() {
        byte[] written = Json.bytes(Map.of("\n", "\"\\\u001f/é😀\ud800"));

        assertArrayEquals("{\"\\n\":\"\\\"\\\\\\u001F/é😀?\"}".getBytes(UTF_8), written);
    }

    @Test
    void shouldReadAllTypesAndTheLastValueOfARepeatedName() {
        var object = (Map<?, ?>) read(" {\"z\":0, \"a\":{}, \"z\":[1,1e0,\"\\u00e9\",false,null]}\n");

        assertEquals(List.of("z", "a"), List.copyOf(object.keySet()));
        assertEquals(Map.of("z", Arrays.asList(1L, 1.0, "é", false, null), "a", Map.of()), object);
    }

    @Test
    void shouldReadTheMistakesOfAnEditByHand() {
        assertEquals(List.of(7L, 1L, 0.5, 2.0, "a\nb"), read("[007,+1,.5,2.,\"a\nb\"]"));
        assertEquals("\ufffd", Json.value("\"é\"".getBytes(ISO_8859_1), "test"));
    }

    @Test
    void shouldReadHalfASurrogatePair() {
        assertEquals(Map.of("\ud800", "\udc00\\ud800"), read("{\"\\uD800\":\"\\udc00\\\\ud800\"}"));
    }

    @Test
    void shouldReadLongerTokensThanJacksonDoesByDefault() {
        String name = "n".repeat(50_001);
        String text = "t".repeat(20_000_001);

        assertEquals(Map.of(name, text), read("{\"" + name + "\":\"" + text + "\"}"));
        assertEquals(0.5, read("0.5" + "0".repeat(2_000)));
    }

    @Test
    void shouldReadNamesWhoseHashesCollide() {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 1024; i < 2048; i++) {
            // Both pairs have the same hash in Jackson's table of names.
            object.put(Integer.toBinaryString(i).replace("0", "Ab").replace("1", "BA"), true);
        }

        assertEquals(object, Json.object(Json.bytes(object), "test"));
    }

    @Test
    void shouldReadAtMost32Levels() {
        String deepest = "[".repeat(31) + "1" + "]".repeat(31);

        assertEquals(deepest, read(deepest).toString());
        assertThrows(IllegalArgumentException.class, () -> read("[" + deepest + "]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}{}", "{} x", "[1", "{\"a\":", "[1,]", "{a:1}", "NaN", "9223372036854775808"})
    void shouldRefuse(String text) {
        var refusal = assertThrows(IllegalArgumentException.class, () -> read(text));

        assertEquals("test holds no JSON: " + text, refusal.getMessage());
    }

    @Test
    void shouldRefuseUtf16() {
        assertThrows(IllegalArgumentException.class, () -> Json.value("{}".getBytes(UTF_16BE), "test"));
    }

    private static Object read(String text) {
        return Json.value(text.getBytes(UTF_8), "test");
    }
}
