package io.barnabas.tools.dump;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.record.Record;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/** The records of {@code __remote_log_metadata}, in the text of Apache's tool. */
final class RemoteMetadataDecoder implements RecordDecoder {
    @Override
    public void append(Record record, String beforeKey, TextOutput text) {
        String payload;
        try {
            payload = describe(MetadataRecords.decode(record.value()));
        } catch (SchemaException e) {
            payload = "Error at offset " + record.offset() + ", skipping. " + e.getMessage();
        }
        text.ascii(" payload: ").text(payload);
    }

    private static String describe(MetadataRecord record) {
        String partition = record.topicId() + ":" + record.partition();
        if (record instanceof MetadataRecord.Segment added) {
            RemoteSegment segment = added.segment();
            Map<Integer, Long> epochs = new TreeMap<>();
            segment.epochs().forEach(entry -> epochs.put(entry.epoch(), entry.startOffset()));
            return "RemoteLogSegmentMetadata{" + id(partition, segment.id())
                    + ", startOffset=" + segment.startOffset()
                    + ", endOffset=" + segment.endOffset()
                    + ", brokerId=" + segment.brokerId()
                    + ", maxTimestampMs=" + segment.maxTimestampMs()
                    + ", eventTimestampMs=" + segment.eventTimestampMs()
                    + ", segmentLeaderEpochs=" + epochs
                    + ", segmentSizeInBytes=" + segment.sizeBytes()
                    + state(segment.customMetadata(), segment.state()) + "}";
        }
        if (record instanceof MetadataRecord.Update update) {
            return "RemoteLogSegmentMetadataUpdate{" + id(partition, update.id())
                    + state(update.customMetadata(), update.state())
                    + event(update.eventTimestampMs(), update.brokerId());
        }
        MetadataRecord.PartitionDeletion deletion = (MetadataRecord.PartitionDeletion) record;
        return "RemotePartitionDeleteMetadata{topicPartition=" + partition + ", state=DELETE_PARTITION_MARKED"
                + event(deletion.eventTimestampMs(), deletion.brokerId());
    }

    private static String id(String partition, Uuid id) {
        return "remoteLogSegmentId=RemoteLogSegmentId{topicIdPartition=" + partition + ", id=" + id + "}";
    }

    private static String state(ByteBuffer custom, RemoteSegment.State state) {
        return ", customMetadata=Optional"
                + (custom == null ? ".empty" : "[CustomMetadata{" + custom.remaining() + " bytes}]")
                + ", state=" + state.name().replace("_", "_SEGMENT_");
    }

    private static String event(long timestampMs, int brokerId) {
        return ", eventTimestampMs=" + timestampMs + ", brokerId=" + brokerId + "}";
    }
}
