package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.ProducerState;
import io.barnabas.clients.admin.TransactionState;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/**
 * A cluster in which two producers commit transactions, with their markers in a random order. They take random steps
 * between the responses for any two partitions. Each producer's group commits the number of its transaction.
 */
final class FakeTransactions implements CutSource {
    private static final TopicPartition INPUT = new TopicPartition("input", 0);
    private static final List<TopicPartition> OUTPUTS =
            List.of(new TopicPartition("output", 0), new TopicPartition("output", 1));

    final List<Transaction> transactions = new ArrayList<>();
    final Map<TopicPartition, FakeLog> logs = new HashMap<>();
    boolean mayDescribeTransactions = true;

    private final Random random;
    private final List<Queue<Runnable>> steps = List.of(new ArrayDeque<>(), new ArrayDeque<>());
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Map<TopicPartition, Map<Long, ProducerState>> producers = new HashMap<>();
    private final Map<Long, TransactionState> states = new HashMap<>();
    private final Map<String, SavedPartition.Commit> commits = new HashMap<>();
    private final Set<String> pending = new HashSet<>();
    private double activity;
    private long nowMs;

    /** One transaction, with the offset of its record in each partition that it has written so far. */
    static final class Transaction {
        final long producer;
        final int number;
        final Map<TopicPartition, Long> records = new HashMap<>();

        Transaction(long producer, int number) {
            this.producer = producer;
            this.number = number;
        }

        String group() {
            return "group-" + producer;
        }

        boolean isCommittedIn(Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets) {
            SavedPartition.Commit commit = offsets.get(INPUT).get(group());
            return commit != null && commit.offset() >= number;
        }
    }

    FakeTransactions(Random random) {
        this.random = random;
        activity = 0.1 + 0.5 * random.nextDouble();
        for (int left = random.nextInt(40); left > 0; left--) {
            step(random.nextInt(steps.size()));
        }
    }

    /** Lets the producers go on until they have open transactions, or none, and then stops them. */
    void pauseWhen(boolean isOpen) {
        activity = 0;
        for (int producer = 0; producer < steps.size(); producer++) {
            while (!steps.get(producer).isEmpty()) {
                step(producer);
            }
            for (int left = isOpen ? 2 : 0; left > 0; left--) {
                step(producer);
            }
        }
    }

    private void step(int producer) {
        if (steps.get(producer).isEmpty()) {
            plan(new Transaction(producer, transactions.size() + 1), steps.get(producer));
        }
        steps.get(producer).remove().run();
    }

    private void plan(Transaction transaction, Queue<Runnable> into) {
        transactions.add(transaction);
        long id = transaction.producer;
        List<TopicPartition> written = new ArrayList<>(OUTPUTS);
        Collections.shuffle(written, random);
        List<Runnable> markers = new ArrayList<>();
        into.add(() -> states.put(id, TransactionState.ONGOING));
        for (TopicPartition partition : written.subList(0, 1 + random.nextInt(written.size()))) {
            into.add(() -> {
                transaction.records.put(partition, ends.getOrDefault(partition, 0L));
                append(
                        partition,
                        new ProducerState(id, 0, transaction.number, 0, -1, transaction.records.get(partition)));
            });
            markers.add(() -> append(partition, new ProducerState(id, 0, transaction.number, 0, 0, -1)));
        }
        into.add(() -> pending.add(transaction.group()));
        into.add(() -> states.put(id, TransactionState.PREPARE_COMMIT));
        markers.add(() -> {
            pending.remove(transaction.group());
            commits.put(transaction.group(), new SavedPartition.Commit(transaction.number, ""));
        });
        Collections.shuffle(markers, random);
        into.addAll(markers);
        into.add(() -> states.put(id, TransactionState.COMPLETE_COMMIT));
        // Without the permission for transactional ids, nothing reveals a group's first commit before its marker.
        commits.putIfAbsent(transaction.group(), new SavedPartition.Commit(0, ""));
    }

    private void append(TopicPartition partition, ProducerState state) {
        ends.merge(partition, 1L, Long::sum);
        producers.computeIfAbsent(partition, first -> new HashMap<>()).put(state.producerId(), state);
    }

    private void pass() {
        nowMs++;
        while (random.nextDouble() < activity) {
            step(random.nextInt(steps.size()));
        }
        // Now and then a broker responds so late that a producer gets through a whole transaction.
        if (random.nextDouble() < activity / 10) {
            int producer = random.nextInt(steps.size());
            for (int left = random.nextInt(16); left > 0; left--) {
                step(producer);
            }
        }
    }

    long nowMs() {
        return nowMs;
    }

    private <T> Map<TopicPartition, T> ask(Function<TopicPartition, T> response) {
        List<TopicPartition> partitions = new ArrayList<>(OUTPUTS);
        partitions.add(INPUT);
        Collections.shuffle(partitions, random);
        Map<TopicPartition, T> responses = new HashMap<>();
        for (TopicPartition partition : partitions) {
            pass();
            responses.put(partition, response.apply(partition));
        }
        return responses;
    }

    @Override
    public Map<TopicPartition, Long> starts() {
        return ask(partition -> 0L);
    }

    @Override
    public Map<TopicPartition, Long> highWatermarks() {
        Map<TopicPartition, Long> all = ask(partition -> ends.getOrDefault(partition, 0L));
        logs.forEach((partition, log) -> all.put(partition, log.end));
        return all;
    }

    /** The search needs them only to decide when to return. */
    @Override
    public Map<TopicPartition, Long> lastStableOffsets() {
        return Map.of();
    }

    @Override
    public Map<TopicPartition, List<ProducerState>> producers() {
        return ask(partition ->
                List.copyOf(producers.getOrDefault(partition, Map.of()).values()));
    }

    @Override
    public Map<Long, TransactionState> states(Set<Long> producerIds) {
        Map<Long, TransactionState> found = new HashMap<>();
        for (long id : mayDescribeTransactions ? producerIds : Set.<Long>of()) {
            pass();
            found.put(id, states.get(id));
        }
        return found;
    }

    @Override
    public Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets() {
        pass();
        return Map.of(INPUT, Map.copyOf(commits));
    }

    @Override
    public Map<TopicPartition, Map<String, SavedPartition.Commit>> stableOffsets(Set<String> groups) {
        Map<String, SavedPartition.Commit> stable = new HashMap<>();
        for (String group : groups) {
            pass();
            if (!pending.contains(group)) {
                stable.put(group, commits.get(group));
            }
        }
        return Map.of(INPUT, stable);
    }

    @Override
    public Iterable<RecordBatch> fetch(TopicPartition partition, long offset) {
        return logs.get(partition).batches.stream()
                .filter(batch -> batch.lastOffset() >= offset)
                .toList();
    }

    @Override
    public Map<String, String> failures() {
        return Map.of();
    }
}
