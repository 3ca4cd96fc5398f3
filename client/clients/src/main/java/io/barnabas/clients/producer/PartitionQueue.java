package io.barnabas.clients.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.clients.producer.transaction.ProducerIdentity;
import io.barnabas.common.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * The batches of one partition: those that wait to be sent, oldest first, and those without an outcome. Sending threads
 * append, and the producer's thread takes batches.
 */
final class PartitionQueue {
    private final TopicPartition partition;
    private final TopicQueues topic;
    private final BatchOrder order;
    /** Null if the records have no sequence numbers. */
    @GuardedBy("this")
    private final SequenceNumbers numbering;

    @GuardedBy("this")
    private final Deque<ProducerBatch> waiting = new ArrayDeque<>();
    /** Batches that were sent and have no outcome, in the order of their first send. Some of them wait for a retry. */
    @GuardedBy("this")
    private final List<ProducerBatch> withoutOutcome = new ArrayList<>();

    @GuardedBy("this")
    private int inFlight;

    private volatile int length;
    private volatile boolean restarting;

    PartitionQueue(TopicPartition partition, TopicQueues topic, BatchOrder order) {
        this.partition = partition;
        this.topic = topic;
        this.order = order;
        this.numbering = order == BatchOrder.NUMBERED ? new SequenceNumbers() : null;
    }

    TopicPartition partition() {
        return partition;
    }

    int number() {
        return partition.partition();
    }

    TopicQueues topic() {
        return topic;
    }

    /** The number of waiting batches. */
    int length() {
        return length;
    }

    /** The oldest waiting batch, or null. */
    @GuardedBy("this")
    ProducerBatch first() {
        return waiting.peekFirst();
    }

    /** The newest waiting batch, which may take more records; or null. */
    @GuardedBy("this")
    ProducerBatch last() {
        return waiting.peekLast();
    }

    @GuardedBy("this")
    void add(ProducerBatch batch) {
        waiting.addLast(batch);
        length = waiting.size();
    }

    /** Whether the oldest waiting batch can be sent without risking the order. */
    @GuardedBy("this")
    boolean mayDrain() {
        return switch (order) {
            case NUMBERED -> numbering.maySend(waiting.peekFirst(), inFlight, withoutOutcome.size());
            case ONE_AT_A_TIME -> inFlight == 0;
            case NONE -> true;
        };
    }

    /** Takes the oldest batch out, numbered under the producer's identity when it has one. */
    @GuardedBy("this")
    ProducerBatch drain(ProducerIdentity identity) {
        ProducerBatch batch = waiting.removeFirst();
        length = waiting.size();
        batch.close();
        if (numbering != null && !batch.isNumbered()) {
            numbering.number(batch, identity, withoutOutcome.size());
        }
        if (!withoutOutcome.contains(batch)) {
            withoutOutcome.add(batch);
        }
        inFlight++;
        batch.inFlight(true);
        return batch;
    }

    /** A response has arrived, or it is certain that none will. */
    @GuardedBy("this")
    void onResponse(ProducerBatch batch) {
        inFlight--;
        batch.inFlight(false);
    }

    /** Puts a batch back where it belongs in the order. */
    @GuardedBy("this")
    void sendAgain(ProducerBatch batch) {
        if (numbering != null) {
            numbering.onFailure();
        }
        putBack(batch);
    }

    @GuardedBy("this")
    private void putBack(ProducerBatch batch) {
        Deque<ProducerBatch> earlier = new ArrayDeque<>();
        int place = withoutOutcome.indexOf(batch);
        while (!waiting.isEmpty()) {
            int other = withoutOutcome.indexOf(waiting.peekFirst());
            if (other < 0 || other > place) {
                break;
            }
            earlier.push(waiting.removeFirst());
        }
        waiting.addFirst(batch);
        earlier.forEach(waiting::addFirst);
        length = waiting.size();
    }

    /** Puts a batch's parts in its place. */
    @GuardedBy("this")
    void splitInto(ProducerBatch batch, Deque<ProducerBatch> parts) {
        int at = withoutOutcome.indexOf(batch);
        withoutOutcome.remove(at);
        withoutOutcome.addAll(at, parts);
        for (Iterator<ProducerBatch> backwards = parts.descendingIterator(); backwards.hasNext(); ) {
            sendAgain(backwards.next());
        }
    }

    /** Records that the leader has acknowledged the batch. */
    @GuardedBy("this")
    void onWritten(ProducerBatch batch) {
        boolean oldest = isOldest(batch);
        withoutOutcome.remove(batch);
        if (numbering != null) {
            numbering.onWritten(batch, oldest);
        }
    }

    /** Removes a failed batch. If it had sequence numbers, they leave a gap, so the numbering must restart. */
    @GuardedBy("this")
    void onGivenUp(ProducerBatch batch) {
        withoutOutcome.remove(batch);
        waiting.remove(batch);
        length = waiting.size();
        if (numbering != null && batch.isNumbered()) {
            restart();
        }
    }

    /** Whether all earlier batches have an outcome. */
    @GuardedBy("this")
    boolean isOldest(ProducerBatch batch) {
        return !withoutOutcome.isEmpty() && withoutOutcome.get(0) == batch;
    }

    /** Removes and returns the waiting batches that no broker can have written, oldest first. */
    @GuardedBy("this")
    List<ProducerBatch> removeUnwritten() {
        List<ProducerBatch> unseen = new ArrayList<>();
        for (ProducerBatch batch : waiting) {
            if (!batch.mayBeWritten()) {
                unseen.add(batch);
            }
        }
        unseen.forEach(this::onGivenUp);
        return unseen;
    }

    /**
     * Handles a gap that the broker reports before this batch. If no earlier batch is outstanding, the broker has lost the
     * producer's state, and the numbering must restart.
     */
    @GuardedBy("this")
    void onMissingNumber(ProducerBatch batch) {
        batch.provedUnwritten();
        if (isOldest(batch)) {
            restart();
        }
    }

    @GuardedBy("this")
    private void restart() {
        numbering.restart();
        restarting = true;
    }

    /** Whether its numbering must restart, now or later. */
    boolean isRestarting() {
        return restarting;
    }

    /** The producer identity under which its records are numbered. */
    @GuardedBy("this")
    ProducerIdentity identity() {
        return numbering.identity();
    }

    /** Whether its numbering must restart now. */
    @GuardedBy("this")
    boolean mustRestart() {
        return numbering != null && numbering.mustRestart(waiting.peekFirst(), inFlight);
    }

    /** Restarts its numbering with an identity whose epoch the broker has not seen. */
    @GuardedBy("this")
    void restartUnder(ProducerIdentity identity) {
        numbering.restartUnder(identity);
        restarting = false;
        withoutOutcome.clear();
        waiting.forEach(ProducerBatch::forgetNumbers);
    }
}
