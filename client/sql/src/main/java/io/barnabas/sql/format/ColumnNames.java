package io.barnabas.sql.format;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.NullMarked;

/** Finds values that would land under another one's name if they were assigned by position. */
@NullMarked
public final class ColumnNames {
    private ColumnNames() {}

    /** Whether Flink has made up the name, for an expression without AS. */
    public static boolean isGenerated(String name) {
        return name.startsWith("EXPR$");
    }

    /** The first name of the source that the target has too, but at another position. */
    public static Optional<String> misplaced(List<String> source, List<String> target) {
        return IntStream.range(0, source.size())
                .filter(i -> target.contains(source.get(i)) && target.indexOf(source.get(i)) != i)
                .mapToObj(source::get)
                .filter(name -> !isGenerated(name))
                .findFirst();
    }

    /** @throws IllegalArgumentException if Flink's cast between the types would swap nested fields */
    public static void checkNested(LogicalType source, LogicalType target) {
        if (source instanceof RowType from && target instanceof RowType to) {
            misplaced(from.getFieldNames(), to.getFieldNames()).ifPresent(name -> {
                throw new IllegalArgumentException("The nested field " + name + " would get another name, because CAST,"
                        + " CASE and UNION convert " + from.getFieldNames() + " to " + to.getFieldNames()
                        + " by position. Select the fields one by one, or declare their order with CREATE TABLE");
            });
        }
        List<LogicalType> parts = source.getChildren();
        for (int i = 0; i < Math.min(parts.size(), target.getChildren().size()); i++) {
            checkNested(parts.get(i), target.getChildren().get(i));
        }
    }
}
