package io.barnabas.server.handler.records;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Records;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.reads.FetchPartition;
import io.barnabas.storage.log.PartitionLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts records for consumers whose Fetch version is older than the record format in the log (KIP-31, KIP-98,
 * KIP-110).
 */
final class OldFetchVersions {
    /** The first version that gets records without conversion. */
    private static final short FIRST_VERSION_OF_BATCHES = 4;

    private static final short FIRST_VERSION_WITH_TIMESTAMPS = 2;
    private static final short FIRST_VERSION_WITH_ZSTD = 10;
    /** The limit of converted records in one response. They stay in memory until the consumer has read them. */
    private static final int MAX_CONVERTED_BYTES = 256 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(OldFetchVersions.class);

    private final ReplicaManager replicaManager;

    OldFetchVersions(ReplicaManager replicaManager) {
        this.replicaManager = replicaManager;
    }

    /** Whether all records have to be rewritten for this version. */
    static boolean needConversion(short version) {
        return version < FIRST_VERSION_OF_BATCHES;
    }

    /** How many bytes of records one response may have. */
    static int maxBytes(short version, int wanted) {
        return needConversion(version) ? Math.min(wanted, MAX_CONVERTED_BYTES) : wanted;
    }

    /**
     * Returns the partitions in the order in which they are read, from a random start. Consumers of these versions always use the
     * same order, so their first partitions could otherwise use up the broker's size limit every time.
     */
    static List<FetchPartition> fairOrder(short version, List<FetchPartition> wanted) {
        if (!needConversion(version) || wanted.size() < 2) {
            return wanted;
        }
        List<FetchPartition> rotated = new ArrayList<>(wanted);
        Collections.rotate(rotated, ThreadLocalRandom.current().nextInt(wanted.size()));
        return rotated;
    }

    /** Why the topic's records are not given to fetchers of this version, else NONE. */
    Errors refusal(short version, FetchPartition partition, boolean fromFollower) {
        if (version >= FIRST_VERSION_WITH_ZSTD) {
            return Errors.NONE;
        }
        PartitionLog log;
        try {
            log = replicaManager
                    .partition(partition.topic(), partition.partition())
                    .log();
        } catch (ApiException e) {
            return e.error();
        }
        if (log != null && CompressionType.ZSTD.label().equals(log.config().compressionType())) {
            return Errors.UNSUPPORTED_COMPRESSION_TYPE;
        }
        // message.downconversion.enable applies only to consumers (KIP-283).
        boolean forbidden = log != null
                && !fromFollower
                && needConversion(version)
                && !log.config().messageDownconversionEnable();
        return forbidden ? Errors.UNSUPPORTED_VERSION : Errors.NONE;
    }

    /**
     * The records in a format that the version has.
     *
     * @throws ApiException when there is none
     */
    Records convert(short version, FetchPartition partition, Records records) {
        if (!needConversion(version)) {
            return records;
        }
        byte magic = version < FIRST_VERSION_WITH_TIMESTAMPS ? RecordBatch.MAGIC_VALUE_V0 : RecordBatch.MAGIC_VALUE_V1;
        try {
            DownConverter converter = new DownConverter(magic, partition.fetchOffset(), MAX_CONVERTED_BYTES);
            MemoryRecords converted = converter.convert(records);
            partition.onConverted(converter.convertedRecords());
            return converted;
        } catch (IOException e) {
            // The segment was truncated or deleted in the meantime. The consumer asks again.
            LOG.debug("Records of {}-{} are gone", partition.topic(), partition.partition(), e);
            return MemoryRecords.EMPTY;
        }
    }
}
