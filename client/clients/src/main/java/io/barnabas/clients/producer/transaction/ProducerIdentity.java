package io.barnabas.clients.producer.transaction;

/**
 * A producer id and epoch, with which brokers recognise duplicates (KIP-98).
 *
 * @param id the producer id that a broker has assigned
 * @param epoch incremented when the numbering of a partition restarts or another producer takes over
 */
public record ProducerIdentity(long id, short epoch) {

    /** The next epoch, or null when there is none left. */
    public ProducerIdentity nextEpoch() {
        return epoch == Short.MAX_VALUE ? null : new ProducerIdentity(id, (short) (epoch + 1));
    }

    @Override
    public String toString() {
        return "ProducerIdAndEpoch(producerId=" + id + ", epoch=" + epoch + ")";
    }
}
