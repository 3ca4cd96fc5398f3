package io.barnabas.feature.group.rules.modern;

import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.PartitionId;
import java.util.Collection;

/** The values of the records of one type of group, in the format of Apache Kafka 4.4. */
interface GroupCodec {
    ApiMessage epoch(int epoch, long metadataHash);

    ApiMessage targetEpoch(int epoch, long nowMs);

    ApiMessage subscription(Subscription member);

    ApiMessage target(Collection<PartitionId> partitions);

    ApiMessage progress(Progress progress);

    /**
     * Applies the value of a record to its group.
     *
     * @param name see {@link RecordKey#name}
     */
    void replay(ModernGroup group, String name, ApiMessage value);
}
