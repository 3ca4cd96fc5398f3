package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a record loses in columns that the user has not chosen: a field that they lack, or digits in a DOUBLE.
 *
 * @param copiesAll whether the statement writes all fields of the table to a topic
 * @param copiedRows the field names of each nested object that the statement writes as a whole
 */
@NullMarked
public record Losses(boolean copiesAll, Set<List<String>> copiedRows) implements Serializable {
    /**
     * Returns the name of a field that the statement would have to copy, but that the table lacks, or else null.
     *
     * @throws UnfitValueException if a DOUBLE would round a number
     */
    public @Nullable String unknownField(RowType table, JsonNode record) {
        return inRow(table, record, "", copiesAll);
    }

    private @Nullable String inRow(RowType row, JsonNode object, String prefix, boolean isCopied) {
        String unknown = null;
        int known = 0;
        for (RowType.RowField field : row.getFields()) {
            JsonNode value = object.get(field.getName());
            if (value != null) {
                known++;
                String inner = inValue(field.getType(), value, prefix, field.getName());
                unknown = unknown == null ? inner : unknown;
            }
        }
        if (known < object.size() && (prefix.isEmpty() ? isCopied : copiedRows.contains(row.getFieldNames()))) {
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                // A field that is null reads like one that is absent, so nothing is lost with it.
                if (!field.getValue().isNull() && row.getFieldIndex(field.getKey()) < 0) {
                    return prefix + field.getKey();
                }
            }
        }
        return unknown;
    }

    private @Nullable String inValue(LogicalType type, JsonNode value, String prefix, String name) {
        if (type instanceof RowType row) {
            return inRow(row, value, prefix + name + '.', false);
        } else if (type instanceof DoubleType
                && (value.isBigDecimal() || value.isIntegralNumber())
                && !Numbers.fitsDouble(value.decimalValue())) {
            throw UnfitValueException.of(value.toString(), prefix + name, type);
        }
        String unknown = null;
        if (type instanceof ArrayType || type instanceof MapType) {
            LogicalType items = type instanceof MapType map ? map.getValueType() : ((ArrayType) type).getElementType();
            for (JsonNode item : value) {
                String inner = inValue(items, item, prefix, name);
                unknown = unknown == null ? inner : unknown;
            }
        }
        return unknown;
    }
}
