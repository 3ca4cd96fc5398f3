package io.barnabas.tools.admin;

import static io.barnabas.common.Quantities.count;

import io.barnabas.common.Quantities;
import io.barnabas.common.logging.LogText;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData.VersionedProducer;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import io.barnabas.tools.Report.Column;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The result of {@code kafka-features.sh check-transactions}: what keeps Apache Kafka 3.9 from taking the transactions over.
 *
 * @param obstacles sentences about the feature and the brokers
 * @param producers those that may use version 2
 */
record TransactionVersionsReport(List<String> obstacles, List<VersionedProducer> producers) implements Result {
    private static final int VERSION_2 = 2;

    private static final String ADVICE =
            """
            Once the feature is off, a Java producer leaves this list within three transactions. Restart the
            others, such as franz-go's, and those that stay idle. The id of a stopped application stays in
            this list until it expires. Name it in --ignore, and also that of a client without version 2.""";

    private enum Reason {
        EPOCH_OVERFLOW("an overflow of its epoch is pending"),
        NOT_SEEN_SINCE_SWITCH("it has begun no transaction since the switch"),
        OPEN_TRANSACTION("its open transaction has version 2"),
        LAST_SEEN_WITH_VERSION_2("it was last seen with version 2");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    /** @param ignored the ids that count only while their transaction is open; null for none */
    static TransactionVersionsReport of(
            BrokerResponses<DescribeTransactionVersionsResponseData> responses, Pattern ignored) {
        List<VersionedProducer> producers = responses.received().values().stream()
                .flatMap(response -> response.producers().stream())
                .filter(producer -> producer.isOpen() || !matches(ignored, producer.transactionalId()))
                .sorted(Comparator.comparingLong(VersionedProducer::idleMs))
                .toList();
        return new TransactionVersionsReport(obstacles(responses), producers);
    }

    boolean isReady() {
        return obstacles.isEmpty() && producers.isEmpty();
    }

    @Override
    public void printText(PrintStream out) {
        if (isReady()) {
            out.println("Ready for Apache Kafka 3.9: no producer uses transactions of version 2, and no overflow of an"
                    + " epoch is pending.");
            return;
        }
        out.println("Not ready for Apache Kafka 3.9.");
        obstacles.forEach(out::println);
        if (!producers.isEmpty()) {
            out.println(count(producers.size(), "producer") + " may use transactions of version 2:");
            new ProducerTable(out).print(producers);
            out.println();
            ADVICE.lines().forEach(out::println);
        }
    }

    private static final class ProducerTable extends Report {
        ProducerTable(PrintStream out) {
            super(out);
        }

        void print(List<VersionedProducer> producers) {
            table(
                    producers,
                    List.of(
                            new Column<>("TRANSACTIONAL-ID", TransactionVersionsReport::name),
                            new Column<>("IDLE", producer -> Quantities.duration(producer.idleMs())),
                            new Column<>("REASON", producer -> reason(producer).text)));
        }
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("ready", isReady())
                .withEach("obstacles", obstacles, obstacle -> new JsonObject().with("message", obstacle))
                .withEach("producers", producers, producer -> new JsonObject()
                        .with("transactionalId", producer.transactionalId())
                        .with("idleMs", producer.idleMs())
                        .with("reason", reason(producer).name()));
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
                    + Report.some(List.copyOf(missing)) + ".");
        }
        if (!responses.unsupported().isEmpty() && (all.isEmpty() || !missing.isEmpty())) {
            obstacles.add("These brokers cannot tell, because they run Apache Kafka: "
                    + Report.some(List.copyOf(responses.unsupported())) + ".");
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

    private static Reason reason(VersionedProducer producer) {
        if (producer.isOverflowing()) {
            return Reason.EPOCH_OVERFLOW;
        } else if (producer.version() < VERSION_2) {
            return Reason.NOT_SEEN_SINCE_SWITCH;
        }
        return producer.isOpen() ? Reason.OPEN_TRANSACTION : Reason.LAST_SEEN_WITH_VERSION_2;
    }
}
