package io.barnabas.storage.tier;

import io.barnabas.common.Murmur2;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RawTaggedField;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.MetadataRecord.PartitionDeletion;
import io.barnabas.storage.tier.MetadataRecord.Segment;
import io.barnabas.storage.tier.MetadataRecord.Update;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The format and the partitioner of {@code __remote_log_metadata}, as in Apache Kafka 3.9. A record has no key. Its value is a frame
 * version, a type and a version, followed by a flexible message.
 *
 * <p>Apache's brokers stop reading the topic for good at a record that they do not understand. So only tagged fields may be added.
 */
public final class MetadataRecords {
    public static final String TOPIC = "__remote_log_metadata";

    private static final int FRAME_VERSION = 1;
    private static final int VERSION = 0;
    private static final int SEGMENT = 0;
    private static final int UPDATE = 1;
    private static final int PARTITION_DELETION = 2;
    private static final byte DELETION_MARKED = 0;
    private static final byte DELETION_FINISHED = 2;
    private static final int TXN_INDEX_EMPTY_TAG = 0;
    private static final int NO_TAGS = 0;
    private static final int EPOCH_BYTES = 13;

    private record Owner(Uuid topicId, TopicPartition partition) {}

    private MetadataRecords() {}

    /** Returns the partition of the metadata topic, out of {@code count}, that has the records about a partition. */
    public static int partitionFor(Uuid topicId, int partition, int count) {
        int hash = Objects.hash(topicId.leastSignificantBits(), topicId.mostSignificantBits(), partition);
        return Murmur2.partition(ByteBuffer.allocate(Integer.BYTES).putInt(hash).array(), count);
    }

    /**
     * Returns the value of a record.
     *
     * @throws SchemaException if Apache's brokers would refuse it
     */
    public static byte[] encode(MetadataRecord record) {
        check(record);
        return MessageWriter.toBytes(out -> {
            if (record instanceof Segment added) {
                writeSegment(out, added);
            } else if (record instanceof Update update) {
                writeUpdate(out, update);
            } else {
                writeDeletion(out, (PartitionDeletion) record);
            }
        });
    }

    /**
     * Reads the value of a record. The result shares no bytes with it.
     *
     * @throws SchemaException if it is damaged, or of an unknown version or type. Type 3 counts as unknown: it names no partition, and
     *     belongs into a file of older Apache brokers
     */
    public static MetadataRecord decode(@Nullable ByteBuffer value) {
        if (value == null) {
            throw new SchemaException("The record has no value");
        }
        MessageReader in = new MessageReader(value.duplicate());
        int frameVersion = in.readUnsignedVarint("frameVersion");
        int type = in.readUnsignedVarint("type");
        int version = in.readUnsignedVarint("version");
        if (frameVersion != FRAME_VERSION || version != VERSION) {
            throw new SchemaException("The record has the unknown version " + frameVersion + "." + version);
        }
        MetadataRecord record =
                switch (type) {
                    case SEGMENT -> readSegment(in);
                    case UPDATE -> readUpdate(in);
                    case PARTITION_DELETION -> readDeletion(in);
                    default -> throw new SchemaException("The record has the unknown type " + type);
                };
        if (in.remaining() > 0) {
            throw new SchemaException("The record has " + in.remaining() + " bytes after its end");
        }
        check(record);
        return record;
    }

    private static void check(MetadataRecord record) {
        if (record instanceof Segment added) {
            RemoteSegment segment = added.segment();
            if (segment.state() != State.COPY_STARTED
                    || segment.startOffset() < 0
                    || segment.endOffset() < segment.startOffset()
                    || segment.epochs().isEmpty()) {
                throw new SchemaException("The " + segment + " cannot begin with the state " + segment.state()
                        + " and the epochs " + segment.epochs());
            }
        } else if (record instanceof Update update && update.state() == State.COPY_STARTED) {
            throw new SchemaException("An update cannot have the state " + update.state());
        }
    }

    private static void writeStart(MessageWriter out, int type, MetadataRecord record) {
        out.writeUnsignedVarint(FRAME_VERSION);
        out.writeUnsignedVarint(type);
        out.writeUnsignedVarint(VERSION);
        out.writeString("name", record.partition().topic(), true, false);
        out.writeUuid(record.topicId());
        out.writeInt(record.partition().partition());
        out.writeUnsignedVarint(NO_TAGS);
    }

    private static Owner readOwner(MessageReader in) {
        String topic = in.readString("name", true, false);
        Owner owner = new Owner(in.readUuid("topicId"), new TopicPartition(topic, in.readInt("partition")));
        in.readUnknownTaggedFields("topicIdPartition");
        return owner;
    }

    private static void writeSegment(MessageWriter out, Segment record) {
        RemoteSegment segment = record.segment();
        writeStart(out, SEGMENT, record);
        out.writeUuid(segment.id());
        out.writeUnsignedVarint(NO_TAGS);
        out.writeLong(segment.startOffset());
        out.writeLong(segment.endOffset());
        out.writeInt(segment.brokerId());
        out.writeLong(segment.maxTimestampMs());
        out.writeLong(segment.eventTimestampMs());
        out.writeArrayCount("epochs", segment.epochs(), true, false);
        for (EpochEntry entry : segment.epochs()) {
            out.writeInt(entry.epoch());
            out.writeLong(entry.startOffset());
            out.writeUnsignedVarint(NO_TAGS);
        }
        out.writeInt(segment.sizeBytes());
        out.writeByteBuffer("customMetadata", segment.customMetadata(), true, true);
        out.writeByte((byte) segment.state().ordinal());
        Boolean isEmpty = segment.txnIndexEmpty();
        out.writeUnknownTaggedFields(
                isEmpty == null
                        ? List.of()
                        : List.of(new RawTaggedField(TXN_INDEX_EMPTY_TAG, new byte[] {(byte) (isEmpty ? 1 : 0)})));
    }

    private static Segment readSegment(MessageReader in) {
        Owner owner = readOwner(in);
        Uuid id = readId(in);
        long startOffset = in.readLong("startOffset");
        long endOffset = in.readLong("endOffset");
        int brokerId = in.readInt("brokerId");
        return new Segment(new RemoteSegment(
                owner.topicId(),
                owner.partition(),
                id,
                startOffset,
                endOffset,
                in.readLong("maxTimestampMs"),
                brokerId,
                in.readLong("eventTimestampMs"),
                readEpochs(in),
                in.readInt("sizeBytes"),
                readCustomMetadata(in),
                readState(in),
                readTxnIndexEmpty(in)));
    }

    private static void writeUpdate(MessageWriter out, Update update) {
        writeStart(out, UPDATE, update);
        out.writeUuid(update.id());
        out.writeUnsignedVarint(NO_TAGS);
        out.writeInt(update.brokerId());
        out.writeLong(update.eventTimestampMs());
        out.writeByteBuffer("customMetadata", update.customMetadata(), true, true);
        out.writeByte((byte) update.state().ordinal());
        out.writeUnsignedVarint(NO_TAGS);
    }

    private static Update readUpdate(MessageReader in) {
        Owner owner = readOwner(in);
        Update update = new Update(
                owner.topicId(),
                owner.partition(),
                readId(in),
                in.readInt("brokerId"),
                in.readLong("eventTimestampMs"),
                readCustomMetadata(in),
                readState(in));
        in.readUnknownTaggedFields("update");
        return update;
    }

    private static void writeDeletion(MessageWriter out, PartitionDeletion deletion) {
        writeStart(out, PARTITION_DELETION, deletion);
        out.writeInt(deletion.brokerId());
        out.writeLong(deletion.eventTimestampMs());
        out.writeByte(DELETION_MARKED);
        out.writeUnsignedVarint(NO_TAGS);
    }

    private static PartitionDeletion readDeletion(MessageReader in) {
        Owner owner = readOwner(in);
        PartitionDeletion deletion = new PartitionDeletion(
                owner.topicId(), owner.partition(), in.readInt("brokerId"), in.readLong("eventTimestampMs"));
        readCode(in, DELETION_FINISHED);
        in.readUnknownTaggedFields("deletion");
        return deletion;
    }

    private static Uuid readId(MessageReader in) {
        Uuid id = in.readUuid("id");
        in.readUnknownTaggedFields("segmentId");
        return id;
    }

    private static List<EpochEntry> readEpochs(MessageReader in) {
        List<EpochEntry> epochs = new ArrayList<>();
        for (int left = in.readArrayCount("epochs", true, false, EPOCH_BYTES); left > 0; left--) {
            epochs.add(new EpochEntry(in.readInt("epoch"), in.readLong("offset")));
            in.readUnknownTaggedFields("epoch");
        }
        // Apache's format promises no order.
        epochs.sort(Comparator.comparingInt(EpochEntry::epoch));
        return List.copyOf(epochs);
    }

    private static @Nullable ByteBuffer readCustomMetadata(MessageReader in) {
        byte[] bytes = in.readBytes("customMetadata", true, true);
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    private static State readState(MessageReader in) {
        return State.values()[readCode(in, State.DELETE_FINISHED.ordinal())];
    }

    private static int readCode(MessageReader in, int highest) {
        int code = in.readByte("state");
        if (code < 0 || code > highest) {
            throw new SchemaException("The record has the unknown state " + code);
        }
        return code;
    }

    private static @Nullable Boolean readTxnIndexEmpty(MessageReader in) {
        List<RawTaggedField> tags = in.readUnknownTaggedFields("segment");
        return tags == null
                ? null
                : tags.stream()
                        .filter(tag -> tag.tag() == TXN_INDEX_EMPTY_TAG && tag.data().length == 1)
                        .map(tag -> tag.data()[0] != 0)
                        .findFirst()
                        .orElse(null);
    }
}
