package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.feature.share.rules.delivery.AcknowledgeType;
import java.util.Map;
import java.util.function.Consumer;

/** Observes what the members of a share group get and acknowledge. */
public interface ShareWitness {
    /** One record of a partition. */
    record Item(TopicPartition partition, long offset) {
        @Override
        public String toString() {
            return partition + "@" + offset;
        }
    }

    /** A member has got a batch, and acquired one of its records. */
    void onDelivered(TopicPartition partition, RecordBatch batch);

    /**
     * A member sends acknowledgements to a broker.
     *
     * @return must be called with each partition for which the broker confirms them
     */
    Consumer<TopicPartition> onAcknowledging(String member, int broker, Map<Item, AcknowledgeType> verdicts);

    /** A member closes its session at a broker. */
    void onClosing(String member, int broker);
}
