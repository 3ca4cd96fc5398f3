package io.barnabas.storage.log.checkpoint;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * The content of a log directory's {@code meta.properties}.
 *
 * @param brokerId the broker whose data it holds
 * @param clusterId the cluster that broker belongs to
 * @param directoryId an id of the directory, as later Kafka versions write it; kept, never needed
 */
public record MetaProperties(OptionalInt brokerId, Optional<String> clusterId, Optional<String> directoryId) {
    /** Creates the content that a broker in ZooKeeper mode writes. */
    public static MetaProperties of(int brokerId, String clusterId) {
        return new MetaProperties(OptionalInt.of(brokerId), Optional.of(clusterId), Optional.empty());
    }
}
