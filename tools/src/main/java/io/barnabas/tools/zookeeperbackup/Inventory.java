package io.barnabas.tools.zookeeperbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The content of a stopped broker's log directories. Times are in milliseconds since 1970. */
record Inventory(Broker broker, List<Log> logs) {

    private static final JsonLines<Broker, Log> FORMAT = new JsonLines<>("inventory", Broker.class, Log.class);

    /**
     * The broker whose disks these are.
     *
     * @param lastRanMs the last change of a checkpoint file, or 0
     * @param progress the counter of the changes that it has seen, or 0 if it has never run as a Barnabas broker
     */
    record Broker(
            @JsonProperty("id") int id,
            @JsonProperty("clusterId") String clusterId,
            @JsonProperty("takenMs") long takenMs,
            @JsonProperty("lastRanMs") long lastRanMs,
            @JsonProperty("progress") long progress,
            @JsonProperty("logDirs") List<String> logDirs,
            @JsonProperty("settings") Settings settings) {

        /** Returns a time after which the broker has applied the retention at least once. */
        long checkedMs() {
            return (lastRanMs == 0 ? takenMs : lastRanMs) - 2 * Math.min(settings.retentionCheckMs(), takenMs);
        }
    }

    /**
     * The parts of server.properties that a plan needs.
     *
     * @param reservedMaxId the id above which broker ids are generated; the largest int if none are
     * @param internalTopics the topics that the broker creates for its coordinators and for tiered storage, by name
     * @param defaults the values of {@link BrokerDefaults#NAMES}
     */
    record Settings(
            @JsonProperty("minIsr") int minIsr,
            @JsonProperty("reservedMaxId") int reservedMaxId,
            @JsonProperty("setAcl") boolean setAcl,
            @JsonProperty("hasAuthorizer") boolean hasAuthorizer,
            @JsonProperty("allowEveryone") boolean allowEveryone,
            @JsonProperty("internalTopics") Map<String, InternalTopic> internalTopics,
            @JsonProperty("defaults") Map<String, String> defaults,
            @JsonProperty("retentionCheckMs") long retentionCheckMs) {}

    /** An internal topic as the broker would create it. */
    record InternalTopic(
            @JsonProperty("partitions") int partitions, @JsonProperty("configs") Map<String, String> configs) {}

    /**
     * The log of one replica.
     *
     * @param topicId null if the log has none
     * @param compacted whether the log cleaner has a checkpoint for it
     * @param tier null if it shows nothing of tiered storage
     */
    record Log(
            @JsonProperty("topic") String topic,
            @JsonProperty("partition") int partition,
            @JsonProperty("topicId") String topicId,
            @JsonProperty("end") End end,
            @JsonProperty("encrypted") boolean encrypted,
            @JsonProperty("compacted") boolean compacted,
            @JsonProperty("content") Content content,
            @JsonProperty("tier") Tier tier) {

        TopicPartition name() {
            return new TopicPartition(topic, partition);
        }
    }

    /**
     * The records of a log.
     *
     * @param writtenMs their last change, or else the creation of the log
     * @param oldestMs the time of the first one on the disk; the largest long if there is none
     * @param remoteRecords the number of offsets below the first segment
     * @param segments the segments that are not empty, in order
     */
    record Content(
            @JsonProperty("writtenMs") long writtenMs,
            @JsonProperty("oldestMs") long oldestMs,
            @JsonProperty("remoteRecords") long remoteRecords,
            @JsonProperty("segments") List<Segment> segments,
            @JsonProperty("epochs") List<LeaderEpochCheckpoint.Line> epochs) {}

    /**
     * A segment of a log.
     *
     * @param newestMs the time from which retention counts its age
     * @param isCleaned whether it is below the checkpoint of the log cleaner
     */
    record Segment(
            @JsonProperty("bytes") long bytes,
            @JsonProperty("newestMs") long newestMs,
            @JsonProperty("writtenMs") long writtenMs,
            @JsonProperty("isCleaned") boolean isCleaned) {}

    /**
     * The signs of tiered storage in a log.
     *
     * @param startsInTier whether it starts below its first segment
     * @param topicIds the topics with remote segments, if it is a log of {@code __remote_log_metadata}
     * @param emptiedIds the other topics that such a log names. All their remote segments are deleted
     */
    record Tier(
            @JsonProperty("startsInTier") boolean startsInTier,
            @JsonProperty("topicIds") List<String> topicIds,
            @JsonProperty("emptiedIds") List<String> emptiedIds) {}

    /**
     * The end of a log. A missing value is -1.
     *
     * @param lastEpoch the leader epoch of the last batch
     * @param highestEpoch also counts epochs without records
     */
    record End(
            @JsonProperty("offset") long offset,
            @JsonProperty("lastEpoch") int lastEpoch,
            @JsonProperty("highestEpoch") int highestEpoch,
            @JsonProperty("highestProducerId") long highestProducerId) {}

    static Inventory read(Path file) throws IOException {
        return FORMAT.read(file, Inventory::new);
    }

    void write(OutputStream out) throws IOException {
        FORMAT.write(out, broker, logs);
    }
}
