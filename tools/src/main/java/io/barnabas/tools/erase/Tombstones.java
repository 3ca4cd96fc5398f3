package io.barnabas.tools.erase;

import static io.barnabas.common.Quantities.count;

import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.common.Murmur2;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.erase.Preview.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/**
 * The tombstones of a request. Clients have different partitioners, so each key goes to
 * every partition that may have any of the keys, and to that of the default partitioner.
 */
final class Tombstones {
    private static final int MAX_RECORDS = 500_000;

    private final List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();

    /** @throws TerseException if they are too many */
    Tombstones(List<byte[]> keys, List<Found> found) {
        found.stream()
                .collect(Collectors.groupingBy(each -> each.partition().topic()))
                .forEach((topic, partitions) -> add(topic, keys, partitions));
    }

    private void add(String topic, List<byte[]> keys, List<Found> partitions) {
        List<Integer> matching = partitions.stream()
                .filter(each -> each.sum().records() > 0 || !each.searched())
                .map(each -> each.partition().partition())
                .toList();
        for (byte[] key : keys) {
            Set<Integer> targets = new TreeSet<>(matching);
            targets.add(Murmur2.partition(key, partitions.size()));
            targets.forEach(partition -> records.add(new ProducerRecord<>(topic, partition, key, null)));
            if (records.size() > MAX_RECORDS) {
                throw new TerseException(
                        "These keys need more than " + count(MAX_RECORDS, "tombstone") + ". Nothing was erased.",
                        "erase fewer keys at a time.");
            }
        }
    }

    /** Returns their number when all are acknowledged. */
    int write(Map<String, String> settings) throws ExecutionException, InterruptedException {
        Producer<byte[], byte[]> producer = new Producer<>(settings, Serializers.byteArray(), Serializers.byteArray());
        try {
            List<CompletableFuture<?>> sent = new ArrayList<>();
            for (ProducerRecord<byte[], byte[]> record : records) {
                CompletableFuture<?> future = producer.send(record);
                sent.add(future);
                // Without metadata or memory, each further record would block for max.block.ms too.
                if (future.isCompletedExceptionally()) {
                    future.get();
                }
            }
            for (CompletableFuture<?> future : sent) {
                future.get();
            }
            return sent.size();
        } finally {
            producer.close(0);
        }
    }
}
