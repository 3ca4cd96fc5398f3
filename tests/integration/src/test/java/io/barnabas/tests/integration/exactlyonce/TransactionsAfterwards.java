package io.barnabas.tests.integration.exactlyonce;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Checks that neither coordinators nor partitions have an open transaction after all producers have stopped. */
final class TransactionsAfterwards {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Set<TransactionState> OVER =
            Set.of(TransactionState.EMPTY, TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT);

    private TransactionsAfterwards() {}

    /** Waits until the last stable offset of every partition equals its end offset. */
    static void awaitStable(ClusterAdmin admin, Collection<TopicPartition> partitions, BrokerCluster cluster) {
        Map<TopicPartition, Long> ends = new TreeMap<>(TopicReader.ORDER);
        Map<TopicPartition, Long> stable = new TreeMap<>(TopicReader.ORDER);
        Await.until(
                "the last stable offsets are the ends",
                LIMIT,
                () -> {
                    ends.putAll(latest(admin, partitions, IsolationLevel.READ_UNCOMMITTED));
                    stable.putAll(latest(admin, partitions, IsolationLevel.READ_COMMITTED));
                    return ends.equals(stable);
                },
                () -> "ends " + ends + "\nlast stable offsets " + stable + "\n" + cluster.state());
    }

    /** Waits until the partitions are stable, and all transactions are complete. */
    static void awaitNoneOpen(ClusterAdmin admin, Collection<String> topics, BrokerCluster cluster) {
        List<TopicPartition> partitions = topics.stream()
                .flatMap(topic -> admin.describe(topic).keySet().stream().map(i -> new TopicPartition(topic, i)))
                .toList();
        awaitStable(admin, partitions, cluster);
        // A coordinator completes a transaction only after the partitions have its markers.
        Await.until(
                "no transaction is open or unfinished",
                LIMIT,
                () -> open(admin, partitions).isEmpty() && unfinished(admin).isEmpty(),
                () -> "open: " + open(admin, partitions) + "\nunfinished: " + unfinished(admin) + "\n"
                        + cluster.state());
    }

    private static List<String> open(ClusterAdmin admin, List<TopicPartition> partitions) {
        return ClusterAdmin.get(admin.admin().describeProducers(partitions).all()).entrySet().stream()
                .flatMap(each -> each.getValue().activeProducers().stream()
                        .filter(producer ->
                                producer.currentTransactionStartOffset().isPresent())
                        .map(producer -> each.getKey() + ": " + producer))
                .toList();
    }

    private static List<TransactionListing> unfinished(ClusterAdmin admin) {
        return ClusterAdmin.get(admin.admin().listTransactions().all()).stream()
                .filter(each -> !OVER.contains(each.state()))
                .toList();
    }

    /** Checks that kafka-transactions.sh finds no hanging transaction of any age. */
    static void assertNoneHangs(Path work, BrokerCluster cluster) {
        for (ClusterBroker broker : cluster.brokers()) {
            RunningProcess tool = Installation.run(
                    work,
                    "kafka-transactions.sh",
                    "--bootstrap-server",
                    cluster.bootstrap(),
                    "find-hanging",
                    "--broker-id",
                    Integer.toString(broker.id()),
                    "--max-transaction-timeout",
                    "0");
            long lines = tool.out().stream().filter(line -> !line.isBlank()).count();
            if (lines != 1 || !tool.said("Topic") || tool.awaitExit(LIMIT) != 0) {
                throw new AssertionError("broker " + broker.id() + ": " + tool.transcript());
            }
        }
    }

    private static Map<TopicPartition, Long> latest(
            ClusterAdmin admin, Collection<TopicPartition> partitions, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> asked =
                partitions.stream().collect(Collectors.toMap(Function.identity(), each -> OffsetSpec.latest()));
        return ClusterAdmin.get(admin.admin()
                        .listOffsets(asked, new ListOffsetsOptions(isolation))
                        .all())
                .entrySet()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> offset(each.getValue())));
    }

    private static long offset(ListOffsetsResultInfo info) {
        return info.offset();
    }
}
