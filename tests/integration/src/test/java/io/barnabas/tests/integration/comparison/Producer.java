package io.barnabas.tests.integration.comparison;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.record.MemoryRecords;

/** A producer with an id, and the batches that it has sent. */
final class Producer {
    private static final int REMEMBERED = 8;
    private static final int KNOWN_TO_APACHE = 5;

    /** The producer fields of a batch. */
    record Stamp(long id, short epoch, int sequence, boolean transactional) {
        static final Stamp NONE = new Stamp(-1, (short) -1, -1, false);
    }

    private final Choices choices;
    private final String transactionalId;
    private final Map<String, Integer> sequences = new HashMap<>();
    private final Map<String, List<MemoryRecords>> sent = new HashMap<>();
    private boolean restarted;
    private long id = -1;
    private short epoch = -1;

    /** @param transactionalId null if the producer is only idempotent */
    Producer(Choices choices, String transactionalId) {
        this.choices = choices;
        this.transactionalId = transactionalId;
    }

    String transactionalId() {
        return transactionalId;
    }

    long id() {
        return id;
    }

    short epoch() {
        return epoch;
    }

    void begin(InitProducerIdResponseData given) {
        if (given.errorCode() == 0) {
            id = given.producerId();
            epoch = given.producerEpoch();
            sequences.clear();
        }
    }

    /** The stamp of the next batch for a partition; sometimes a wrong one. */
    Stamp next(String partition) {
        // Some sequences start near the maximum, so that they wrap around to 0.
        int sequence = sequences.computeIfAbsent(
                partition, first -> choices.percent(90) ? 0 : Integer.MAX_VALUE - choices.between(0, 5));
        if (choices.percent(6)) {
            int error = choices.oneOf(-3, -1, 1, 5);
            sequence = Math.max(0, sequence + (restarted ? Math.abs(error) : error));
        }
        int stampEpoch = choices.percent(96) ? epoch : Math.max(0, epoch + choices.oneOf(-1, 1));
        return new Stamp(id, (short) stampEpoch, sequence, transactionalId != null && choices.percent(97));
    }

    /** A batch that was sent before; null if there is none. */
    MemoryRecords earlier(String partition) {
        List<MemoryRecords> batches = sent.getOrDefault(partition, List.of());
        return batches.isEmpty() ? null : choices.oneOf(batches);
    }

    void wrote(String partition, MemoryRecords records) {
        var batch = records.batches().iterator().next();
        if (batch.baseSequence() == sequences.getOrDefault(partition, -1)) {
            int last = batch.lastSequence();
            sequences.put(partition, last == Integer.MAX_VALUE ? 0 : last + 1);
            List<MemoryRecords> batches = sent.computeIfAbsent(partition, first -> new ArrayList<>());
            batches.add(records);
            if (batches.size() > (restarted ? KNOWN_TO_APACHE : REMEMBERED)) {
                batches.remove(0);
            }
        }
    }

    /** After a restart Apache's broker may know only the last batch of each producer. Ours finds the older ones too. */
    void onRestart() {
        restarted = true;
        sent.values().forEach(batches -> batches.subList(0, Math.max(0, batches.size() - 1))
                .clear());
    }
}
