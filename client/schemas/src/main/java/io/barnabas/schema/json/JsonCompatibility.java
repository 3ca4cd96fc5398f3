package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether every value that is valid for the writer is valid for the reader. An undecidable case counts as incompatible.
 *
 * <p>There is one exception, which Confluent's registry makes as well: a new required property may have a default instead.
 */
final class JsonCompatibility {
    private static final int MAX_REASONS = 20;
    private static final int MAX_STEPS = 100_000;
    private static final int MAX_DEPTH = 200;
    /** Keywords whose effect is only known if they did not change, with the keywords that belong to them. */
    private static final Map<String, List<String>> FIXED = Map.ofEntries(
            Map.entry("$dynamicRef", List.of()),
            Map.entry("$recursiveRef", List.of()),
            Map.entry("contains", List.of("minContains", "maxContains")),
            Map.entry("dependencies", List.of()),
            Map.entry("dependentRequired", List.of()),
            Map.entry("dependentSchemas", List.of()),
            Map.entry("if", List.of("then", "else")),
            Map.entry("not", List.of()),
            Map.entry("pattern", List.of()),
            Map.entry("propertyNames", List.of()));
    /** Their effect depends on all other keywords of the schema. */
    private static final Set<String> UNDECIDABLE = Set.of("unevaluatedItems", "unevaluatedProperties");

    private List<String> reasons = new ArrayList<>();
    /** Pairs of schemas that are being compared: schemas can contain themselves. */
    private final Set<List<List<Integer>>> inProgress = new HashSet<>();

    private final Map<JsonNode, Integer> ids = new IdentityHashMap<>();
    private int steps;
    /** The number of surrounding checks whose reasons are not kept. One reason is enough for them. */
    private int trials;

    List<String> reasons(Part reader, Part writer) {
        try {
            check(reader.withIncluded(), writer.withIncluded(), "#");
        } catch (UndecidableException e) {
            reasons.add("the schemas cannot be compared: " + e.getMessage());
        }
        return reasons.stream().distinct().limit(MAX_REASONS).toList();
    }

    private void check(List<Part> reader, List<Part> writer, String path) {
        if (++steps > MAX_STEPS || inProgress.size() > MAX_DEPTH) {
            throw new UndecidableException("they are too complex");
        }
        if (Part.types(writer).isEmpty() || trials > 0 && !reasons.isEmpty()) {
            return;
        }
        List<List<Integer>> pair = List.of(ids(reader), ids(writer));
        if (!inProgress.add(pair)) {
            return;
        }
        for (Part part : reader) {
            if (part.isFalse()) {
                reasons.add(path + ": no value is allowed here any more, but records may have one");
            } else if (writer.stream().noneMatch(other -> Sameness.of(part, other))) {
                Alternatives.of(writer).forEach(values -> check(part, values, path));
            }
        }
        inProgress.remove(pair);
    }

    private List<Integer> ids(List<Part> parts) {
        return parts.stream()
                .map(part -> ids.computeIfAbsent(part.schema(), schema -> ids.size()))
                .toList();
    }

    /** Runs a check without keeping its reasons. */
    private boolean isAllowed(Runnable check) {
        List<String> outer = reasons;
        reasons = new ArrayList<>();
        trials++;
        check.run();
        trials--;
        boolean isAllowed = reasons.isEmpty();
        reasons = outer;
        return isAllowed;
    }

    private void check(Part reader, Alternatives values, String path) {
        List<Part> writer = values.parts();
        Set<ValueType> types = Part.types(writer);
        if (types.isEmpty()) {
            return;
        }
        JsonNode allowed = reader.get("type");
        if (allowed != null && !ValueType.allowedBy(allowed).containsAll(types)) {
            reasons.add(path + "/type: is " + allowed + ", but records may have the types " + names(types));
            return;
        }
        for (Map.Entry<String, JsonNode> field : reader.schema().properties()) {
            checkKeyword(reader, field.getKey(), field.getValue(), values, types, path + "/" + field.getKey());
        }
        if (types.contains(ValueType.OBJECT) && reader.restrictsProperties()) {
            new PropertyRules(this::check, this::isAllowed, reasons).check(reader, writer, path);
        }
        if (types.contains(ValueType.ARRAY)) {
            checkItems(reader, writer, path);
        }
    }

    private void checkKeyword(
            Part reader, String keyword, JsonNode value, Alternatives values, Set<ValueType> types, String path) {
        List<Part> writer = values.parts();
        switch (keyword) {
            case "enum", "const" -> {
                if (!containsValues(reader.values(), writer, types)) {
                    reasons.add(path + ": records may have other values");
                }
            }
            case "required" -> checkRequired(reader, writer, types, path);
            case "uniqueItems" -> {
                if (value.booleanValue()
                        && types.contains(ValueType.ARRAY)
                        && writer.stream()
                                .noneMatch(part -> part.schema().path(keyword).booleanValue())) {
                    reasons.add(path + ": records may repeat items");
                }
            }
            case "anyOf", "oneOf" -> checkBranches(reader, keyword, values, types, path);
            default -> {
                if (!Limits.allow(reader, keyword, writer, types)) {
                    reasons.add(path + ": is " + value + ", but records may have values outside of this limit");
                } else if (isChanged(reader, keyword, writer, types)) {
                    reasons.add(
                            path + ": the effect of this change cannot be decided. The keyword must stay as it was");
                }
            }
        }
    }

    private static String names(Set<ValueType> types) {
        return types.stream()
                .map(type -> type.schema().get("type").textValue())
                .toList()
                .toString();
    }

    private static boolean containsValues(Set<JsonNode> allowed, List<Part> writer, Set<ValueType> types) {
        return writer.stream().anyMatch(part -> part.values() != null && allowed.containsAll(part.values()))
                || types.equals(Set.of(ValueType.NULL)) && allowed.stream().anyMatch(JsonNode::isNull);
    }

    private void checkRequired(Part reader, List<Part> writer, Set<ValueType> types, String path) {
        if (!types.contains(ValueType.OBJECT) || !reader.get("required").isArray()) {
            return;
        }
        for (JsonNode name : reader.get("required")) {
            String property = name.textValue();
            boolean hasDefault = Part.withIncluded(reader.property(property)).stream()
                    .anyMatch(part -> part.schema().has("default"));
            if (!hasDefault && writer.stream().noneMatch(part -> part.requires(property))) {
                reasons.add(
                        path + ": '" + property + "' is required, but records may lack it. A default would allow this");
            }
        }
    }

    private static boolean isChanged(Part reader, String keyword, List<Part> writer, Set<ValueType> types) {
        if (keyword.equals("pattern") && !types.contains(ValueType.STRING)) {
            return false;
        }
        List<String> related = FIXED.get(keyword);
        return UNDECIDABLE.contains(keyword)
                || related != null
                        && writer.stream()
                                .noneMatch(part -> isSame(reader, part, keyword)
                                        && related.stream().allMatch(other -> isSame(reader, part, other)));
    }

    private static boolean isSame(Part reader, Part writer, String keyword) {
        JsonNode ours = reader.get(keyword);
        JsonNode theirs = writer.get(keyword);
        return ours == null || theirs == null ? ours == theirs : Sameness.of(reader.child(ours), writer.child(theirs));
    }

    private void checkItems(Part reader, List<Part> writer, String path) {
        int count = reader.itemCount();
        int maxCount = Integer.MAX_VALUE;
        for (Part part : writer) {
            count = Math.max(count, part.itemCount());
            maxCount = part.get("maxItems") == null
                    ? maxCount
                    : Math.min(maxCount, part.get("maxItems").asInt());
        }
        // The last index stands for all items without a schema of their own.
        for (int i = 0; i <= count && i < maxCount; i++) {
            int index = i;
            List<Part> ours = Part.withIncluded(reader.item(index));
            List<Part> theirs = Part.withIncluded(
                    writer.stream().flatMap(part -> part.item(index).stream()).toList());
            check(ours, theirs, path + "/items" + (index < count ? "/" + index : ""));
        }
    }

    private void checkBranches(Part reader, String keyword, Alternatives values, Set<ValueType> types, String path) {
        if (fitsBranch(reader, keyword, values, path)) {
            return;
        }
        for (ValueType type : types) {
            Alternatives typed = values.ofType(type);
            if (!fitsBranch(reader, keyword, typed, path)) {
                reasons.add(path + ": values of the type " + names(Set.of(type)) + " may match none of these schemas"
                        + (keyword.equals("oneOf")
                                ? ", or several. Different constants in a required property help"
                                : ""));
                explain(reader, keyword, typed, type, path);
            }
        }
    }

    /** If only one branch is for values of this type, its own reasons help more. */
    private void explain(Part reader, String keyword, Alternatives values, ValueType type, String path) {
        List<List<Part>> branches = new ArrayList<>();
        reader.get(keyword).forEach(branch -> branches.add(reader.child(branch).withIncluded()));
        branches.removeIf(branch -> !Part.types(branch).contains(type));
        if (branches.size() == 1 && trials == 0) {
            check(branches.get(0), values.parts(), path);
        }
    }

    private boolean fitsBranch(Part reader, String keyword, Alternatives values, String path) {
        JsonNode branches = reader.get(keyword);
        for (int i = 0; i < branches.size(); i++) {
            List<Part> branch = reader.child(branches.get(i)).withIncluded();
            if (isAllowed(() -> check(branch, values.parts(), path))) {
                return keyword.equals("anyOf") || fitsNoOther(reader, i, values);
            }
        }
        return false;
    }

    private static boolean fitsNoOther(Part reader, int chosen, Alternatives values) {
        JsonNode branches = reader.get("oneOf");
        for (int i = 0; i < branches.size(); i++) {
            Part other = reader.child(branches.get(i));
            if (i != chosen
                    && values.excluded().stream().noneMatch(excluded -> Sameness.of(other, excluded))
                    && !Disjointness.isCertain(other.withIncluded(), values.parts())) {
                return false;
            }
        }
        return true;
    }
}
