package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.barnabas.schema.Unit;
import io.barnabas.schema.json.Part.Kind;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Decides whether a reader is compatible with a writer, by the "JSON Schema compatibility rules" in Confluent's documentation.
 * They compare the structure keyword by keyword. So they refuse some harmless changes, and miss some harmful ones.
 */
final class JsonCompatibility {
    /** A division of longer numbers could take minutes. */
    private static final int MAX_DIGITS = 400;

    private final Budget budget;
    private final Comparison comparison;
    private final ContentRules content;

    JsonCompatibility(Budget budget) {
        this.budget = budget;
        comparison = new Comparison(this::check, budget);
        content = new ContentRules(comparison, budget);
    }

    /** @throws UndecidableException if the schemas are beyond the limits */
    List<String> reasons(Part reader, Part writer) {
        return comparison.run(reader, writer, Location.ROOT).stream()
                .map(Comparison.Reason::toString)
                .distinct()
                .toList();
    }

    private void check(Part reader, Part writer, Location location) {
        if (reader.kind() == Kind.ANYTHING || writer.kind() == Kind.NOTHING) {
            return;
        }
        if (reader.kind() == Kind.REFERENCE || writer.kind() == Kind.REFERENCE) {
            checkTargets(reader, writer, location);
        } else if (reader.combination() != null || writer.combination() != null) {
            new CombinationRules(comparison, reader, writer, location, budget).check();
        } else if (reader.kind() == writer.kind() || (reader.kind() == Kind.NUMBER && writer.kind() == Kind.INTEGER)) {
            checkKeywords(reader, writer, location);
        } else {
            boolean isNarrowed = reader.kind() == Kind.INTEGER && writer.kind() == Kind.NUMBER;
            comparison.refuse(
                    location,
                    isNarrowed ? "TYPE_NARROWED" : "TYPE_CHANGED",
                    ("the reader has " + reader.kind() + ", but the writer has " + writer.kind())
                            .toLowerCase(Locale.ROOT));
        }
    }

    private void checkTargets(Part reader, Part writer, Location location) {
        Part read = target(reader);
        Part written = target(writer);
        if (read != null && written != null) {
            comparison.require(read, written, location);
        } else if (!isSameText(reader.get("$ref"), writer.get("$ref"))) {
            // Another registry may have loaded the target from its URL.
            comparison.refuse(location, "TYPE_CHANGED", "a reference with an unknown target was changed");
        }
    }

    /** The part itself if it is not a reference. Null if the target is unknown. */
    private static Part target(Part part) {
        if (part.kind() != Kind.REFERENCE) {
            return part;
        }
        JsonNode target = part.documents().target(part.schema());
        return target.isMissingNode() ? null : part.child(target);
    }

    private void checkKeywords(Part reader, Part writer, Location location) {
        checkUnits(unit(reader), unit(writer), location);
        switch (reader.kind()) {
            case STRING -> {
                checkLimits(reader, writer, location, "maxLength", "minLength");
                checkPattern(reader.get("pattern"), writer.get("pattern"), location.child("pattern"));
            }
            case NUMBER, INTEGER -> {
                checkLimits(reader, writer, location, "maximum", "minimum");
                checkLimits(reader, writer, location, "exclusiveMaximum", "exclusiveMinimum");
                checkDivisor(reader.get("multipleOf"), writer.get("multipleOf"), location.child("multipleOf"));
            }
            case OBJECT -> {
                checkLimits(reader, writer, location, "maxProperties", "minProperties");
                content.checkObject(reader, writer, location);
            }
            case ARRAY -> {
                checkLimits(reader, writer, location, "maxItems", "minItems");
                checkContains(reader, writer, location);
                content.checkArray(reader, writer, location);
            }
            case ENUM -> checkValues(values(reader), values(writer), location.child("enum"));
            case NOT -> {
                // The reader may exclude less, so the roles are reversed.
                if (comparison.attempt(writer.child(writer.get("not")), reader.child(reader.get("not")), location)
                        != null) {
                    comparison.refuse(
                            location.child("not"), "NOT_TYPE_NARROWED", "excludes values that records may have");
                }
            }
            default -> {}
        }
    }

    /**
     * Converters of Connect name a logical type in the title. They write decimals as bytes in Base64, and times as
     * numbers.
     */
    private static Unit unit(Part part) {
        return Unit.of(
                part.get("title").textValue(),
                part.get("connect.parameters").path("scale").asText());
    }

    private void checkUnits(Unit read, Unit written, Location location) {
        if (read != null && written != null && !read.meansSameAs(written)) {
            comparison.refuse(location, Unit.MEANING_CHANGED, "is " + read + ", but records have " + written);
        }
    }

    private void checkContains(Part reader, Part writer, Location location) {
        if (reader.get("contains").isMissingNode()) {
            return;
        }
        JsonNode least = minContains(reader);
        JsonNode most = reader.get("maxContains");
        checkLimit(least, minContains(writer), location.child("minContains"), false);
        if (writer.get("contains").isMissingNode()) {
            checkLimit(most, MissingNode.getInstance(), location.child("maxContains"), true);
            return;
        }
        checkLimit(most, writer.get("maxContains"), location.child("maxContains"), true);
        Part read = reader.child(reader.get("contains"));
        Part written = writer.child(writer.get("contains"));
        if (number(least).signum() > 0) {
            comparison.require(read, written, location.child("contains"));
        }
        if (most.isNumber()) {
            // A wider schema matches more items, which can exceed the limit.
            comparison.require(written, read, location.child("contains"));
        }
    }

    private static JsonNode minContains(Part array) {
        if (array.get("contains").isMissingNode()) {
            return IntNode.valueOf(0);
        }
        return array.get("minContains").isNumber() ? array.get("minContains") : IntNode.valueOf(1);
    }

    private void checkLimits(Part reader, Part writer, Location location, String upper, String lower) {
        checkLimit(reader.get(upper), writer.get(upper), location.child(upper), true);
        checkLimit(reader.get(lower), writer.get(lower), location.child(lower), false);
    }

    private void checkLimit(JsonNode read, JsonNode written, Location location, boolean isUpper) {
        if (!read.isNumber()) {
            return;
        }
        String change = "_ADDED";
        if (written.isNumber()) {
            int order = number(read).compareTo(number(written));
            if (isUpper ? order >= 0 : order <= 0) {
                return;
            }
            change = isUpper ? "_DECREASED" : "_INCREASED";
        }
        String keyword = location.name().replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT);
        comparison.refuse(location, keyword + change, "records may have values outside of this limit");
    }

    private void checkPattern(JsonNode read, JsonNode written, Location location) {
        if (read.isTextual() && !isSameText(read, written)) {
            comparison.refuse(
                    location,
                    written.isTextual() ? "PATTERN_CHANGED" : "PATTERN_ADDED",
                    "records may have strings that do not match");
        }
    }

    private void checkDivisor(JsonNode read, JsonNode written, Location location) {
        if (!read.isNumber() || (written.isNumber() && divides(number(read), number(written)))) {
            return;
        }
        String errorType = "MULTIPLE_OF_ADDED";
        if (written.isNumber()) {
            errorType = divides(number(written), number(read)) ? "MULTIPLE_OF_EXPANDED" : "MULTIPLE_OF_CHANGED";
        }
        comparison.refuse(location, errorType, "records may have other numbers");
    }

    private boolean divides(BigDecimal divisor, BigDecimal number) {
        if (divisor.compareTo(number) == 0) {
            return true;
        }
        long shift = Math.abs((long) divisor.scale() - number.scale());
        if (divisor.signum() == 0 || shift > MAX_DIGITS) {
            return false;
        }
        budget.spend(shift);
        int scale = Math.max(divisor.scale(), number.scale());
        return number.setScale(scale)
                        .unscaledValue()
                        .remainder(divisor.setScale(scale).unscaledValue())
                        .signum()
                == 0;
    }

    private void checkValues(Set<String> read, Set<String> written, Location location) {
        if (!read.containsAll(written)) {
            comparison.refuse(
                    location,
                    written.containsAll(read) ? "ENUM_ARRAY_NARROWED" : "ENUM_ARRAY_CHANGED",
                    "records may have other values");
        }
    }

    private Set<String> values(Part part) {
        Set<String> values = new HashSet<>();
        for (JsonNode value : part.get("const").isMissingNode() ? part.get("enum") : List.of(part.get("const"))) {
            String text = JsonText.sorted(value);
            budget.spend(2 + text.length());
            values.add(text);
        }
        return values;
    }

    private BigDecimal number(JsonNode node) {
        BigDecimal number = node.decimalValue();
        budget.spend(number.precision());
        return number;
    }

    private boolean isSameText(JsonNode read, JsonNode written) {
        budget.spend(read.asText().length());
        return read.getNodeType() == written.getNodeType() && read.asText().equals(written.asText());
    }
}
