package io.barnabas.console.overview;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.console.cluster.EncryptionClient;
import io.barnabas.console.cluster.EncryptionClient.Responses;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Problem;
import io.barnabas.storage.encryption.Keyring;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds missing keys, encrypted topics on brokers that cannot encrypt, and erasures that do not end. */
final class EncryptionProblems {
    private static final long SLOW_ERASURE_MS = TimeUnit.MINUTES.toMillis(5);

    private final EncryptionClient encryption;
    private final Metrics metrics;

    /**
     * @param metrics this broker's metrics. They count for the whole cluster what the page would have to read from
     *     ZooKeeper
     */
    EncryptionProblems(EncryptionClient encryption, Metrics metrics) {
        this.encryption = encryption;
        this.metrics = metrics;
    }

    /** @param isVisible whether the user may see a topic */
    List<Problem> find(PartitionSurvey survey, Commands commands, Predicate<String> isVisible) {
        // An offline log is neither leader nor in sync. So a healthy cluster need not describe any log.
        Responses responses =
                encryption.read(Stream.concat(survey.withoutLeader().stream(), survey.incomplete().stream())
                        .map(TopicPartition::topic)
                        .distinct()
                        .toList());
        String status = commands.of("kafka-encryption", "--status");
        List<Problem> problems = new ArrayList<>();
        responses.ours().forEach((id, answer) -> problems.addAll(ofBroker(id, answer, isVisible, status)));
        long exposed = gauge("Encryption", "ExposedReplicas");
        if (exposed > 0) {
            problems.add(exposed(exposed, responses.apache(), status));
        }
        long oldestMs = gauge("Erasure", "OldestOpenErasureMs");
        if (oldestMs >= SLOW_ERASURE_MS) {
            problems.add(new Problem(
                    false,
                    "An erasure has been open for " + Format.duration(oldestMs),
                    "Replicas that have not signed may still have the records. The page Erasures names them. This command"
                            + " lists the erasures:",
                    commands.of("kafka-erase", "--status")));
        }
        return problems;
    }

    private static List<Problem> ofBroker(
            int id, DescribeEncryptionResponseData response, Predicate<String> isVisible, String status) {
        List<Problem> problems = new ArrayList<>();
        List<EncryptedReplica> offline =
                response.replicas().stream().filter(EncryptedReplica::offline).toList();
        if (!offline.isEmpty()) {
            String example = offline.stream()
                    .filter(log -> isVisible.test(log.topic()))
                    .findFirst()
                    .map(log -> log.topic() + "-" + log.partition() + ": " + log.problem() + " ")
                    .orElse("");
            problems.add(new Problem(
                    true,
                    "Broker " + id + " cannot open " + Format.count(offline.size(), "log"),
                    example + "This is no damage, so do not delete the files. The broker tries again every few seconds."
                            + " This command lists the logs and the keys that they need:",
                    status));
        }
        // Most clusters have no master key, and need none.
        if (response.masterKeyProblem() != null && !response.masterKeyProblem().equals(Keyring.NO_MASTER_KEY)) {
            problems.add(new Problem(
                    true,
                    "Broker " + id + " cannot use its master key",
                    response.masterKeyProblem() + " Restore the master key. Until then, do not restart the broker: its"
                            + " open logs continue to work, with the keys in its memory. If the key is lost, see \"A"
                            + " missing or wrong key\" in docs/secure/encryption.md.",
                    status));
        }
        return problems;
    }

    private static Problem exposed(long replicas, Set<Integer> apache, String status) {
        String where = apache.isEmpty()
                ? ""
                : apache.stream().map(String::valueOf).collect(Collectors.joining(", ", " (broker ", ")"));
        return new Problem(
                false,
                "Brokers that cannot encrypt have " + Format.count(replicas, "replica") + " of encrypted topics",
                "Apache Kafka" + where + " stores such replicas readable, and Barnabas without a master key keeps them"
                        + " offline. Run these brokers with Barnabas and a master key, or drain them. This command lists"
                        + " the replicas:",
                status);
    }

    private long gauge(String type, String name) {
        return metrics.get(MetricName.of("kafka.server", type, name)) instanceof Gauge gauge
                ? ((Number) gauge.value()).longValue()
                : 0;
    }
}
