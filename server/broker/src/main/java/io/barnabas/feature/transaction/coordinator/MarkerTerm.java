package io.barnabas.feature.transaction.coordinator;

import io.barnabas.common.TopicPartition;
import io.barnabas.feature.transaction.rules.TransactionMarker;
import io.barnabas.feature.transaction.rules.TransactionMarkers;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The markers of one term of one shard. */
final class MarkerTerm implements TransactionMarkers {
    private final TransactionMarkerSender sender;
    private final BiConsumer<TransactionMarker, List<TopicPartition>> written;
    private final Consumer<TransactionMarker> outdated;
    private volatile boolean over;

    MarkerTerm(
            TransactionMarkerSender sender,
            BiConsumer<TransactionMarker, List<TopicPartition>> written,
            Consumer<TransactionMarker> outdated) {
        this.sender = sender;
        this.written = written;
        this.outdated = outdated;
    }

    @Override
    public void send(TransactionMarker marker, List<TopicPartition> partitions) {
        sender.send(new OutgoingMarker(this, marker, List.copyOf(partitions), false));
    }

    @Override
    public void close() {
        over = true;
    }

    boolean isOver() {
        return over;
    }

    void onOutdated(TransactionMarker marker) {
        outdated.accept(marker);
    }

    void onWritten(TransactionMarker marker, List<TopicPartition> partitions) {
        if (!over) {
            written.accept(marker, partitions);
        }
    }
}
