package io.barnabas.tools.admin;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;

/** The result of {@code kafka-get-offsets.sh}. */
record PartitionOffsets(List<Row> rows) implements Result {
    /**
     * @param offset -1 if the partition has no such offset, or after an error
     * @param timestampMs that of the record; -1 unless it was looked up by time
     * @param error null for none
     */
    record Row(TopicPartition partition, long offset, long timestampMs, Errors error) {}

    @Override
    public void printText(PrintStream out) {
        StringBuilder lines = new StringBuilder();
        for (Row row : rows) {
            if (row.offset() != -1) {
                lines.append(row.partition().topic())
                        .append(':')
                        .append(row.partition().partition());
                lines.append(':').append(row.offset()).append(System.lineSeparator());
            }
        }
        out.print(lines);
    }

    @Override
    public JsonObject json() {
        // The text has Apache's order, in which partition 10 comes before partition 2.
        List<Row> sorted =
                rows.stream().sorted(Comparator.comparing(Row::partition)).toList();
        return new JsonObject().withEach("partitions", sorted, row -> JsonObject.ofPartition(row.partition())
                .withKnown("offset", row.offset())
                .withKnown("timestampMs", row.timestampMs())
                .with("error", row.error() == null ? null : row.error().name()));
    }
}
