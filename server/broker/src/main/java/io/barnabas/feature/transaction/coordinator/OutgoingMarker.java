package io.barnabas.feature.transaction.coordinator;

import io.barnabas.common.TopicPartition;
import io.barnabas.feature.transaction.rules.TransactionMarker;
import java.util.List;

/**
 * A marker that is sent to some partitions.
 *
 * @param term the term of the coordinator that sends the marker
 * @param refused whether it has been refused before
 */
record OutgoingMarker(MarkerTerm term, TransactionMarker marker, List<TopicPartition> partitions, boolean refused) {
    OutgoingMarker to(List<TopicPartition> others) {
        return new OutgoingMarker(term, marker, others, refused);
    }

    OutgoingMarker refused(List<TopicPartition> by) {
        return new OutgoingMarker(term, marker, by, true);
    }
}
