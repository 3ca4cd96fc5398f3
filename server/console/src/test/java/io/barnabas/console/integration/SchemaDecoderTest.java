package io.barnabas.console.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.ManualTime;
import io.barnabas.console.integration.SchemaDecoder.Decoded;
import io.barnabas.storage.validation.SchemaId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SchemaDecoderTest {
    private static final byte[] WITH_SCHEMA = {0, 0, 0, 1, 2, 7};
    private static final byte[] NO_HEADER = {};

    private final ManualTime time = new ManualTime();

    @Test
    void shouldDecodeOnlyWhatHasASchema() {
        SchemaDecoder decoder = new SchemaDecoder(bytes -> "{}", time);

        assertEquals(new Decoded(SchemaId.of(258), "{}", null), decoder.decode(NO_HEADER, WITH_SCHEMA));
        assertNull(decoder.decode(NO_HEADER, new byte[] {0, 0, 0, 1}));
        assertNull(decoder.decode(NO_HEADER, new byte[] {1, 0, 0, 1, 2}));
        assertNull(SchemaDecoder.NONE.decode(NO_HEADER, WITH_SCHEMA));
    }

    @Test
    void shouldGoOnAfterDataThatDoesNotFit() {
        AtomicInteger calls = new AtomicInteger();
        SchemaDecoder decoder = new SchemaDecoder(
                bytes -> {
                    calls.incrementAndGet();
                    throw new IllegalStateException("too short");
                },
                time);

        assertEquals(new Decoded(SchemaId.of(258), null, "too short"), decoder.decode(NO_HEADER, WITH_SCHEMA));
        decoder.decode(NO_HEADER, WITH_SCHEMA);

        assertEquals(2, calls.get());
    }

    @Test
    void shouldNotWaitForASilentRegistryAgainAndAgain() {
        // Given
        AtomicInteger calls = new AtomicInteger();
        SchemaDecoder decoder = new SchemaDecoder(
                bytes -> {
                    calls.incrementAndGet();
                    throw new UncheckedIOException("no answer", new IOException());
                },
                time);

        // When
        decoder.decode(NO_HEADER, WITH_SCHEMA);
        decoder.decode(NO_HEADER, WITH_SCHEMA);

        // Then
        assertEquals(1, calls.get());
        time.pass(10, TimeUnit.SECONDS);
        decoder.decode(NO_HEADER, WITH_SCHEMA);
        assertEquals(2, calls.get());
    }
}
