package io.barnabas.tools.console;

import io.barnabas.clients.producer.Producer;
import io.barnabas.common.Murmur2;
import io.barnabas.tools.TerseException;

/** Gives each copy the partition of its original. That keeps the order of the records, whatever rule their producers had. */
final class KeptPartitions implements ExactBytesReader.Placement {
    private final Producer<?, ?> producer;
    private final String topic;
    private int count;
    private int highest = -1;
    private boolean hasKeysElsewhere;

    KeptPartitions(Producer<?, ?> producer, String topic) {
        this.producer = producer;
        this.topic = topic;
    }

    @Override
    public Integer partitionFor(int original, byte[] key) {
        if (original >= count) {
            count = partitionCount();
        }
        if (original >= count) {
            throw new IllegalArgumentException("has a record of partition " + original + ", but the topic '" + topic
                    + "' has only " + count + ". Add partitions, or --repartition to choose them by key");
        }
        highest = Math.max(highest, original);
        hasKeysElsewhere = hasKeysElsewhere || (key != null && Murmur2.partition(key, count) != original);
        return original;
    }

    private int partitionCount() {
        try {
            return producer.partitionsFor(topic).size();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TerseException("Interrupted while waiting for the topic '" + topic + "'.");
        }
    }

    /** Advice if the topic seems to have more partitions than the original one, which moves keys. Otherwise null. */
    String advice() {
        return hasKeysElsewhere && highest < count - 1
                ? "the records have kept their partitions, up to " + highest + ", but the topic has " + count
                        + ", so producers may write the same keys to others. --repartition chooses partitions by key."
                : null;
    }
}
