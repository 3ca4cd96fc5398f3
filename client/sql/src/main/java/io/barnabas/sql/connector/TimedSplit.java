package io.barnabas.sql.connector;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.core.io.SimpleVersionedSerializer;

/** A partition in a checkpoint, with its watermark. Without that, windows would stay open after a restart until the next record. */
final class TimedSplit extends KafkaPartitionSplit {
    private final long watermark;

    TimedSplit(KafkaPartitionSplit split, long watermark) {
        super(split.getTopicPartition(), split.getStartingOffset());
        this.watermark = watermark;
    }

    static long watermark(KafkaPartitionSplit split) {
        return split instanceof TimedSplit timed ? timed.watermark : Long.MIN_VALUE;
    }

    record Serializer(SimpleVersionedSerializer<KafkaPartitionSplit> kafka)
            implements SimpleVersionedSerializer<KafkaPartitionSplit> {
        @Override
        public int getVersion() {
            return kafka.getVersion();
        }

        @Override
        public byte[] serialize(KafkaPartitionSplit split) throws IOException {
            byte[] plain = kafka.serialize(split);
            return ByteBuffer.allocate(Long.BYTES + plain.length)
                    .putLong(watermark(split))
                    .put(plain)
                    .array();
        }

        @Override
        public KafkaPartitionSplit deserialize(int version, byte[] bytes) throws IOException {
            return new TimedSplit(
                    kafka.deserialize(version, Arrays.copyOfRange(bytes, Long.BYTES, bytes.length)),
                    ByteBuffer.wrap(bytes).getLong());
        }
    }
}
