package io.barnabas.tests.integration.comparison;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.apache.kafka.common.record.BaseRecords;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.MutableRecordBatch;
import org.apache.kafka.common.record.Record;

/** Formats record batches as text, with all header fields and all records. */
final class RecordsText {
    private static final int LONGEST = 12;

    private RecordsText() {}

    static String of(BaseRecords records) {
        StringBuilder text = new StringBuilder("<" + records.sizeInBytes() + " bytes");
        try {
            for (MutableRecordBatch batch : ((MemoryRecords) records).batches()) {
                text.append("; ").append(of(batch));
            }
        } catch (RuntimeException e) {
            text.append(" unreadable: ").append(e.getClass().getSimpleName());
        }
        return text.append('>').toString();
    }

    static String of(MutableRecordBatch batch) {
        StringBuilder text = new StringBuilder("batch ").append(header(batch));
        try {
            batch.forEach(record -> text.append(' ').append(of(record)));
        } catch (RuntimeException e) {
            text.append(" unreadable: ").append(e.getMessage());
        }
        return text.toString();
    }

    private static String header(MutableRecordBatch batch) {
        return batch.baseOffset() + "-" + batch.lastOffset() + " v" + batch.magic()
                + " " + batch.compressionType()
                + " " + batch.timestampType()
                + " until " + batch.maxTimestamp()
                + " epoch " + batch.partitionLeaderEpoch()
                + (batch.hasProducerId()
                        ? " producer " + batch.producerId() + "/" + batch.producerEpoch() + "/" + batch.baseSequence()
                        : "")
                + (batch.isTransactional() ? " transactional" : "")
                + (batch.isControlBatch() ? " control" : "")
                + (batch.deleteHorizonMs().isPresent() ? " horizon" : "")
                + (batch.isValid() ? "" : " invalid")
                + ":";
    }

    private static String of(Record record) {
        return record.offset() + "@" + record.timestamp() + "/" + of(record.key()) + "=" + of(record.value())
                + (record.headers().length == 0 ? "" : "+" + record.headers().length);
    }

    private static String of(ByteBuffer bytes) {
        if (bytes == null) {
            return "null";
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.duplicate().get(copy);
        String text = new String(copy, StandardCharsets.ISO_8859_1);
        if (copy.length <= LONGEST && text.chars().allMatch(Character::isLetterOrDigit)) {
            return text;
        }
        CRC32 sum = new CRC32();
        sum.update(copy);
        return copy.length + "#" + Long.toHexString(sum.getValue());
    }
}
