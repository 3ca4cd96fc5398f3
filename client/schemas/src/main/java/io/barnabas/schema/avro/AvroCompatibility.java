package io.barnabas.schema.avro;

import io.barnabas.schema.Unit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;
import org.apache.avro.SchemaCompatibility;

/**
 * Applies Avro's rules for reading records with another schema. The result is that of {@link SchemaCompatibility}, which takes
 * minutes for some schemas of 50 KB. This class gives up in time, and its reasons name fields. It also compares
 * {@linkplain AvroUnits units}, which Avro's library does not.
 */
final class AvroCompatibility {
    /** The first reasons are enough to correct a schema. */
    private static final int MAX_REASONS = 20;

    private static final int MAX_STEPS = 300_000;
    private static final int MAX_DEPTH = 500;

    /** A comparison of two types, which are the same only if they are the same instances. */
    private record Pair(Schema reader, Schema writer) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Pair pair && reader == pair.reader && writer == pair.writer;
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(reader) + System.identityHashCode(writer);
        }
    }

    /** Pairs that are compatible, or that are being compared: types can contain themselves. */
    private final Set<Pair> accepted = new HashSet<>();

    private final Set<Pair> rejected = new HashSet<>();
    private final List<String> reasons = new ArrayList<>();
    private final boolean convertsUnits;
    private int steps;
    private int depth;

    private AvroCompatibility(boolean convertsUnits) {
        this.convertsUnits = convertsUnits;
    }

    /**
     * Why records of the writer cannot be read; empty if they can.
     *
     * @param convertsUnits whether the reader adjusts values to its scales and time units
     */
    static List<String> reasons(Schema reader, Schema writer, boolean convertsUnits) {
        AvroCompatibility comparison = new AvroCompatibility(convertsUnits);
        comparison.isReadable(reader, writer, "", true);
        return comparison.steps > MAX_STEPS
                ? List.of("the schemas are too complex to be compared")
                : comparison.reasons.stream().distinct().toList();
    }

    /** @param explains whether to add reasons */
    private boolean isReadable(Schema reader, Schema writer, String path, boolean explains) {
        Pair pair = new Pair(reader, writer);
        if (accepted.contains(pair)) {
            return true;
        }
        if (depth > MAX_DEPTH) {
            steps = MAX_STEPS;
        }
        if (++steps > MAX_STEPS || rejected.contains(pair) && (!explains || reasons.size() >= MAX_REASONS)) {
            return false;
        }
        accepted.add(pair);
        depth++;
        boolean isReadable = writer.isUnion()
                ? areBranchesReadable(reader, writer, path, explains)
                : reader.isUnion()
                        ? hasBranchFor(reader, writer, path, explains)
                        : isTypeReadable(reader, writer, path, explains);
        depth--;
        if (!isReadable) {
            accepted.remove(pair);
            rejected.add(pair);
        }
        return isReadable;
    }

    private boolean areBranchesReadable(Schema reader, Schema writer, String path, boolean explains) {
        boolean areReadable = true;
        for (Schema branch : writer.getTypes()) {
            areReadable &= isReadable(reader, branch, path, explains);
        }
        return areReadable;
    }

    private boolean hasBranchFor(Schema reader, Schema writer, String path, boolean explains) {
        Schema chosen = branchOfUnnamed(reader, writer);
        if (chosen != null) {
            return isReadable(chosen, writer, path, explains);
        }
        Schema sameName = null;
        for (Schema branch : reader.getTypes()) {
            if (isReadable(branch, writer, path, false)) {
                return true;
            }
            if (branch.getType() == writer.getType() && hasSameName(branch, writer)) {
                sameName = branch;
            }
        }
        if (sameName != null) {
            // Its reasons help more than the fact that no branch fits.
            return isReadable(sameName, writer, path, explains);
        }
        return fail(
                path, () -> "the union " + name(reader) + " lacks a type of the records: " + name(writer), explains);
    }

    /** The branch that Avro chooses for a type without a name, whatever its unit is. Null if there is none. */
    private Schema branchOfUnnamed(Schema union, Schema writer) {
        if (Set.of(Type.RECORD, Type.ENUM, Type.FIXED).contains(writer.getType())) {
            return null;
        }
        steps += union.getTypes().size();
        return union.getTypes().stream()
                .filter(branch -> branch.getType() == writer.getType())
                .findFirst()
                .or(() -> union.getTypes().stream()
                        .filter(branch -> isPromoted(writer.getType(), branch.getType()))
                        .findFirst())
                .orElse(null);
    }

    private boolean hasSameUnit(Schema reader, Schema writer, String path, boolean explains) {
        AvroUnits units = AvroUnits.of(reader, writer);
        return units.keepsMeaning()
                || (convertsUnits && units.isConvertible())
                || fail(
                        path,
                        () -> units.describe() + ". Keep the old type, and add a field with the new one ("
                                + Unit.MEANING_CHANGED + ")",
                        explains);
    }

    private boolean isTypeReadable(Schema reader, Schema writer, String path, boolean explains) {
        if (reader.getType() != writer.getType()) {
            return isPromoted(writer.getType(), reader.getType())
                    ? hasSameUnit(reader, writer, path, explains)
                    : fail(
                            path,
                            () -> "the type is " + name(reader) + ", but the records have " + name(writer),
                            explains);
        }
        if (!hasSameName(reader, writer)) {
            return fail(
                    path,
                    () -> "the type is named " + name(reader) + ", but the records have " + name(writer)
                            + ". An alias would allow this",
                    explains);
        }
        return switch (reader.getType()) {
            case ARRAY -> isReadable(reader.getElementType(), writer.getElementType(), path + "[]", explains);
            case MAP -> isReadable(reader.getValueType(), writer.getValueType(), path + "{}", explains);
            case FIXED ->
                reader.getFixedSize() == writer.getFixedSize()
                        ? hasSameUnit(reader, writer, path, explains)
                        : fail(
                                path,
                                () -> "the size is " + reader.getFixedSize() + ", but the records have "
                                        + writer.getFixedSize(),
                                explains);
            case ENUM -> hasSymbols(reader, writer, path, explains);
            case RECORD -> hasFields(reader, writer, path, explains);
            default -> hasSameUnit(reader, writer, path, explains);
        };
    }

    private static boolean hasSameName(Schema reader, Schema writer) {
        return switch (reader.getType()) {
            case RECORD, ENUM, FIXED -> SchemaCompatibility.schemaNameEquals(reader, writer);
            default -> true;
        };
    }

    private static boolean isPromoted(Type from, Type to) {
        return switch (to) {
            case LONG -> from == Type.INT;
            case FLOAT -> from == Type.INT || from == Type.LONG;
            case DOUBLE -> from == Type.INT || from == Type.LONG || from == Type.FLOAT;
            case STRING -> from == Type.BYTES;
            case BYTES -> from == Type.STRING;
            default -> false;
        };
    }

    private boolean hasSymbols(Schema reader, Schema writer, String path, boolean explains) {
        if (reader.getEnumDefault() != null) {
            return true;
        }
        List<String> missing = new ArrayList<>(writer.getEnumSymbols());
        missing.removeAll(new HashSet<>(reader.getEnumSymbols()));
        return missing.isEmpty()
                || fail(
                        path,
                        () -> "the enum " + name(reader) + " has no default and lacks the symbols " + missing,
                        explains);
    }

    private boolean hasFields(Schema reader, Schema writer, String path, boolean explains) {
        boolean areReadable = true;
        for (Schema.Field field : reader.getFields()) {
            String fieldPath = path.isEmpty() ? field.name() : path + "." + field.name();
            Schema.Field written;
            try {
                written = SchemaCompatibility.lookupWriterField(writer, field);
            } catch (AvroRuntimeException e) {
                areReadable = fail(fieldPath, () -> "the records have several fields with its names", explains);
                continue;
            }
            if (written != null) {
                areReadable &= isReadable(field.schema(), written.schema(), fieldPath, explains);
            } else if (!field.hasDefaultValue()) {
                areReadable =
                        fail(fieldPath, () -> "the field has no default, and the records do not have it", explains);
            }
        }
        return areReadable;
    }

    private boolean fail(String path, Supplier<String> reason, boolean explains) {
        if (explains && reasons.size() < MAX_REASONS) {
            reasons.add(path.isEmpty() ? reason.get() : path + ": " + reason.get());
        }
        return false;
    }

    private static String name(Schema schema) {
        return schema.isUnion()
                ? schema.getTypes().stream().map(Schema::getName).toList().toString()
                : schema.getFullName();
    }
}
