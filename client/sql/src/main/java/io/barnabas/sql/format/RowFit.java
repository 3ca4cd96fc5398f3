package io.barnabas.sql.format;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Converts the rows of a query to the columns of its target topic. It matches columns and nested fields by name, and
 * fails at a value that would change. Flink's own conversion goes by position, and rounds.
 */
@NullMarked
public final class RowFit implements Serializable {
    private static final long serialVersionUID = 1;
    private static final List<LogicalTypeFamily> KINDS = List.of(
            LogicalTypeFamily.NUMERIC,
            LogicalTypeFamily.CHARACTER_STRING,
            LogicalTypeFamily.BINARY_STRING,
            LogicalTypeFamily.TIMESTAMP);

    private final boolean isInferred;
    private final ZoneId zone;
    private final TopicFormat format;
    private final Step columns;
    private final int[] positions;

    /** Converts a value of Flink's internal data. */
    private interface Conversion extends Serializable {
        @Nullable
        Object apply(Object value);
    }

    /**
     * The conversion for one place in a row.
     *
     * @param type the type of the converted values
     * @param conversion gives null for a value that does not fit
     */
    private record Step(String name, LogicalType type, Conversion conversion) implements Serializable {
        @Nullable
        Object apply(@Nullable Object value) {
            Object converted = value == null ? null : conversion.apply(value);
            if (converted == null && (value != null || !type.isNullable())) {
                Object shown = value instanceof DecimalData decimal ? Numbers.text(decimal.toBigDecimal()) : value;
                throw new UnfitValueException("The value " + shown + " does not fit the target's column " + name
                        + " of the type " + type.asSummaryString() + ". If it may be rounded, CAST it in the query");
            }
            return converted;
        }
    }

    /**
     * @param query the columns of the query, under the names that they have in the target. The others become NULL.
     * @param isInferred whether the target's types are only those of a sample of plain JSON. They then put no limit on
     *     the digits of a value.
     * @param zone converts between times with and without a zone
     * @throws IllegalArgumentException if a column or a nested field has no place in the target
     */
    public RowFit(RowType query, TopicFormat target, boolean isInferred, ZoneId zone) {
        this.isInferred = isInferred;
        this.zone = zone;
        this.format = target;
        positions = query.getFieldNames().stream()
                .mapToInt(target.row()::getFieldIndex)
                .toArray();
        columns = row("", query, query.getFieldNames(), target.columns());
    }

    /** The format in which to write the converted rows. */
    public TopicFormat format() {
        List<RowType.RowField> fields = new ArrayList<>(((RowType) columns.type).getFields());
        if (format.timeIndex() >= 0) {
            fields.set(format.timeIndex(), format.row().getFields().get(format.timeIndex()));
        }
        return format.withRow(new RowType(fields));
    }

    /** The positions in the target of some columns of the query, in ascending order. */
    public int[] positions(int[] queryColumns) {
        return Arrays.stream(queryColumns).map(i -> positions[i]).sorted().toArray();
    }

    /** @throws UnfitValueException if a value would change */
    public RowData apply(RowData row) {
        GenericRowData converted = (GenericRowData) Objects.requireNonNull(columns.apply(row));
        converted.setRowKind(row.getRowKind());
        return converted;
    }

    private Step step(String name, LogicalType from, LogicalType to) {
        if (from instanceof RowType source && to instanceof RowType target) {
            return row(name + '.', source, nestedNames(name, source, target), target);
        } else if (from instanceof ArrayType source && to instanceof ArrayType target) {
            Step item = step(name, source.getElementType(), target.getElementType());
            ArrayData.ElementGetter items = ArrayData.createElementGetter(source.getElementType());
            return new Step(
                    name,
                    new ArrayType(to.isNullable(), item.type),
                    array -> new GenericArrayData(all((ArrayData) array, items, item)));
        } else if (from instanceof MapType source && to instanceof MapType target) {
            return map(name, source, target);
        } else if (from.is(LogicalTypeFamily.TIMESTAMP) && to.is(LogicalTypeFamily.TIMESTAMP)) {
            return time(name, from, to);
        }
        boolean isAlike = from.is(to.getTypeRoot()) || KINDS.stream().anyMatch(kind -> from.is(kind) && to.is(kind));
        if (isInferred && !isEventTime(name) && (isAlike || looksLike(from, to))) {
            return new Step(name, from.copy(true), value -> value);
        } else if (!isAlike) {
            throw new IllegalArgumentException("The target's column " + name + " has the type " + to.asSummaryString()
                    + ", but the query gives " + from.asSummaryString() + ". CAST it in the query");
        }
        return new Step(name, to, from.is(LogicalTypeFamily.NUMERIC) ? value -> number(value, to) : value -> value);
    }

    /** Whether a sample can give the target's type to values of the query's type. Text also stands for "only null". */
    private static boolean looksLike(LogicalType from, LogicalType to) {
        return to.is(LogicalTypeFamily.CHARACTER_STRING)
                || (from.is(LogicalTypeFamily.CHARACTER_STRING) && to.is(LogicalTypeFamily.TIMESTAMP))
                || (from.isAnyOf(LogicalTypeRoot.MAP, LogicalTypeRoot.MULTISET) && to.is(LogicalTypeRoot.ROW));
    }

    private boolean isEventTime(String name) {
        return format.timeIndex() >= 0 && name.equals(TopicFormat.TIME_FIELD);
    }

    /** The fields of {@code ROW(a, b)} have no names, so they go by position. */
    private static List<String> nestedNames(String name, RowType source, RowType target) {
        List<String> names = source.getFieldNames();
        if (names.size() == target.getFieldCount() && names.stream().allMatch(ColumnNames::isGenerated)) {
            return target.getFieldNames();
        } else if (names.size() != target.getFieldCount() || !names.containsAll(target.getFieldNames())) {
            throw new IllegalArgumentException("The column " + name + " has the fields " + names + " in the query, but "
                    + target.getFieldNames() + " in the target. Declare the same fields for both with CREATE TABLE");
        }
        return names;
    }

    /** @param names the target's name for each field of the source */
    private Step row(String prefix, RowType source, List<String> names, RowType target) {
        Step[] steps = new Step[target.getFieldCount()];
        RowData.FieldGetter[] fields = new RowData.FieldGetter[steps.length];
        List<RowType.RowField> types = new ArrayList<>();
        for (int i = 0; i < steps.length; i++) {
            RowType.RowField field = target.getFields().get(i);
            int position = names.indexOf(field.getName());
            LogicalType type = position < 0 ? field.getType() : source.getTypeAt(position);
            steps[i] = step(prefix + field.getName(), type, field.getType());
            fields[i] = position < 0 ? row -> null : RowData.createFieldGetter(type.copy(true), position);
            types.add(new RowType.RowField(field.getName(), steps[i].type));
        }
        return new Step(prefix, new RowType(target.isNullable(), types), row -> {
            GenericRowData converted = new GenericRowData(steps.length);
            for (int i = 0; i < steps.length; i++) {
                converted.setField(i, steps[i].apply(fields[i].getFieldOrNull((RowData) row)));
            }
            return converted;
        });
    }

    private Step map(String name, MapType source, MapType target) {
        Step key = step(name, source.getKeyType(), target.getKeyType());
        Step item = step(name, source.getValueType(), target.getValueType());
        ArrayData.ElementGetter keys = ArrayData.createElementGetter(source.getKeyType());
        ArrayData.ElementGetter items = ArrayData.createElementGetter(source.getValueType());
        return new Step(name, new MapType(target.isNullable(), key.type, item.type), value -> {
            Object[] allKeys = all(((MapData) value).keyArray(), keys, key);
            Object[] allItems = all(((MapData) value).valueArray(), items, item);
            Map<Object, Object> map = new HashMap<>();
            for (int i = 0; i < allKeys.length; i++) {
                map.put(allKeys[i], allItems[i]);
            }
            return new GenericMapData(map);
        });
    }

    private static Object[] all(ArrayData array, ArrayData.ElementGetter items, Step step) {
        return IntStream.range(0, array.size())
                .mapToObj(i -> step.apply(items.getElementOrNull(array, i)))
                .toArray();
    }

    private Step time(String name, LogicalType from, LogicalType to) {
        boolean isInstant = to.is(LogicalTypeRoot.TIMESTAMP_WITH_LOCAL_TIME_ZONE);
        boolean changesZone = !from.is(to.getTypeRoot());
        TimeForm form = isEventTime(name) ? format.time() : TimeForm.TIMESTAMP;
        int digits = isInferred ? TimeText.MAX_DIGITS : LogicalTypeChecks.getPrecision(to);
        return new Step(name, to, value -> {
            TimestampData time = (TimestampData) value;
            if (changesZone) {
                time = isInstant
                        ? TimestampData.fromInstant(
                                time.toLocalDateTime().atZone(zone).toInstant())
                        : TimestampData.fromLocalDateTime(LocalDateTime.ofInstant(time.toInstant(), zone));
            }
            return TimeText.fits(time, digits) && time.equals(TimeForm.read(form.write(time))) ? time : null;
        });
    }

    private static @Nullable Object number(Object value, LogicalType type) {
        Number number = value instanceof DecimalData decimal ? decimal.toBigDecimal() : (Number) value;
        boolean isFinite = Double.isFinite(number.doubleValue());
        if (type.is(LogicalTypeRoot.DOUBLE)) {
            return number instanceof Double || number instanceof Float || Numbers.fitsDouble(Numbers.decimal(number))
                    ? Double.valueOf(number.doubleValue())
                    : null;
        } else if (type.is(LogicalTypeRoot.FLOAT)) {
            Float nearest = number.floatValue();
            return !isFinite || Numbers.givesBack(nearest, Numbers.decimal(number)) ? nearest : null;
        }
        Object exact = isFinite ? Numbers.exactly(Numbers.decimal(number), type) : null;
        return exact instanceof BigDecimal digits && type instanceof DecimalType decimal
                ? DecimalData.fromBigDecimal(digits, decimal.getPrecision(), decimal.getScale())
                : exact;
    }
}
