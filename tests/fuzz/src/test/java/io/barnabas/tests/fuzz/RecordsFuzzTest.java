package io.barnabas.tests.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.TimestampType;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.storage.validation.AppendOrigin;
import io.barnabas.storage.validation.LogValidator;
import io.barnabas.storage.validation.ProduceRequestRecords;
import io.barnabas.storage.validation.RecordSchemas;
import io.barnabas.storage.validation.SchemaFields;
import io.barnabas.storage.validation.SchemaIds;
import io.barnabas.storage.validation.ValidatedRecords;
import io.barnabas.storage.validation.ValidationConfig;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Passes record batches through the checks of a produce request. The bits of an input's first byte select the topic's settings
 * and the request's version. {@link Batches} describes the rest.
 */
@Tag("slow")
class RecordsFuzzTest {
    /** Small, so that inputs reach it. */
    private static final int MAX_BATCH_BYTES = 16 * 1024;

    private static final long NOW_MS = 10_000;
    private static final BufferSupplier BUFFERS = new BufferSupplier(4);
    private static final LogValidator VALIDATOR = new LogValidator(new TopicPartition("t", 0), BUFFERS);

    @Timeout(Findings.HANG_S)
    @MethodSource("io.barnabas.tests.fuzz.Batches#seeds")
    @FuzzTest
    void shouldAcceptOnlyReadableBatches(byte[] input) throws Throwable {
        ValidatedRecords[] accepted = new ValidatedRecords[1];
        Findings.expectNone(8, () -> accepted[0] = validate(input.length == 0 ? 0 : input[0], Batches.of(input)));
        if (accepted[0] != null) {
            expectReadableByApache(accepted[0]);
        }
    }

    /** Returns null if the records are refused. */
    private static ValidatedRecords validate(int settings, MemoryRecords received) {
        int codec = (settings & 7) - 1;
        ValidationConfig config = new ValidationConfig(
                MAX_BATCH_BYTES,
                codec < 0 || codec > 4 ? null : Compression.of(CompressionType.forId(codec)),
                (settings & 8) == 0 ? TimestampType.CREATE_TIME : TimestampType.LOG_APPEND_TIME,
                (settings & 16) == 0 ? Long.MAX_VALUE : NOW_MS,
                NOW_MS,
                (settings & 32) != 0);
        try {
            ProduceRequestRecords.batchOf((short) (3 * (settings >> 6 & 3)), received);
            RecordSchemas.read(
                    "t", received, SchemaFields.KEY_AND_VALUE, SchemaIds.UNAVAILABLE, MAX_BATCH_BYTES, BUFFERS);
            return VALIDATOR.validate(received, config, AppendOrigin.CLIENT, NOW_MS);
        } catch (ApiException e) {
            return null;
        }
    }

    /** Consumers stop for ever at a batch that they cannot read. */
    private static void expectReadableByApache(ValidatedRecords accepted) {
        accepted.assignOffsets(0, 0);
        ByteBuffer bytes = accepted.records().buffer();
        long offset = 0;
        for (var batch : org.apache.kafka.common.record.MemoryRecords.readableRecords(bytes)
                .batches()) {
            batch.ensureValid();
            for (var record : batch) {
                assertEquals(offset++, record.offset());
            }
        }
        assertEquals(accepted.count(), offset);
    }
}
