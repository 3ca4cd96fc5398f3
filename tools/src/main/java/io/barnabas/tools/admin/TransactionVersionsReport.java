package io.barnabas.tools.admin;

import static io.barnabas.common.Quantities.count;

import io.barnabas.common.Quantities;
import io.barnabas.common.logging.LogText;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData.VersionedProducer;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.tools.Report;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The output of {@code kafka-features.sh check-transactions}. */
final class TransactionVersionsReport extends Report {
    private static final int VERSION_2 = 2;

    private static final String ADVICE =
            """
            Once the feature is off, a Java producer leaves this list within three transactions. Restart the
            others, such as franz-go's, and those that stay idle. The id of a stopped application stays in
            this list until it expires. Name it in --ignore, and also that of a client without version 2.""";

    TransactionVersionsReport(PrintStream out) {
        super(out);
    }

    /**
     * Prints what keeps Apache Kafka 3.9 from taking the transactions over, and returns whether that is nothing.
     *
     * @param ignored the ids that count only while their transaction is open; null for none
     */
    boolean print(BrokerResponses<DescribeTransactionVersionsResponseData> responses, Pattern ignored) {
        List<String> obstacles = obstacles(responses);
        List<VersionedProducer> producers = responses.received().values().stream()
                .flatMap(response -> response.producers().stream())
                .filter(producer -> producer.isOpen() || !matches(ignored, producer.transactionalId()))
                .sorted(Comparator.comparingLong(VersionedProducer::idleMs))
                .toList();
        if (obstacles.isEmpty() && producers.isEmpty()) {
            out.println("Ready for Apache Kafka 3.9: no producer uses transactions of version 2, and no overflow of an"
                    + " epoch is pending.");
            return true;
        }
        out.println("Not ready for Apache Kafka 3.9.");
        obstacles.forEach(out::println);
        if (!producers.isEmpty()) {
            out.println(count(producers.size(), "producer") + " may use transactions of version 2:");
            table(
                    producers,
                    List.of(
                            new Column<>("TRANSACTIONAL-ID", TransactionVersionsReport::name),
                            new Column<>("IDLE", producer -> Quantities.duration(producer.idleMs())),
                            new Column<>("REASON", TransactionVersionsReport::reason)));
            out.println();
            ADVICE.lines().forEach(out::println);
        }
        return false;
    }

    private static List<String> obstacles(BrokerResponses<DescribeTransactionVersionsResponseData> responses) {
        List<String> obstacles = new ArrayList<>();
        Collection<DescribeTransactionVersionsResponseData> all =
                responses.received().values();
        if (all.stream().anyMatch(response -> response.level() >= VERSION_2)) {
            obstacles.add("The feature is on. Run kafka-features.sh disable --feature transaction.version first.");
        }
        responses
                .failed()
                .forEach((id, failure) -> obstacles.add("Broker " + id + " cannot tell yet: " + failure.getMessage()));
        Set<Integer> missing = new TreeSet<>();
        all.forEach(response -> IntStream.range(0, response.partitionCount()).forEach(missing::add));
        all.forEach(response -> response.partitions().forEach(missing::remove));
        if (!missing.isEmpty()) {
            obstacles.add("No coordinator has answered for these partitions of __transaction_state: "
                    + some(List.copyOf(missing)) + ".");
        }
        if (!responses.unsupported().isEmpty() && (all.isEmpty() || !missing.isEmpty())) {
            obstacles.add("These brokers cannot tell, because they run Apache Kafka: "
                    + some(List.copyOf(responses.unsupported())) + ".");
        } else if (all.isEmpty()) {
            obstacles.add("No broker has answered.");
        }
        return obstacles;
    }

    private static boolean matches(Pattern pattern, String id) {
        return pattern != null && id != null && pattern.matcher(id).matches();
    }

    private static String name(VersionedProducer producer) {
        return producer.transactionalId() == null ? "(needs Describe)" : LogText.escape(producer.transactionalId());
    }

    private static String reason(VersionedProducer producer) {
        if (producer.isOverflowing()) {
            return "an overflow of its epoch is pending";
        } else if (producer.version() < VERSION_2) {
            return "it has begun no transaction since the switch";
        }
        return producer.isOpen() ? "its open transaction has version 2" : "it was last seen with version 2";
    }
}
