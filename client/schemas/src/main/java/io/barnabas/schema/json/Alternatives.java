package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * One combination of the branches of {@code anyOf} and {@code oneOf}. Each value of the schema belongs to at least one.
 *
 * @param parts all that is valid for these values
 * @param excluded schemas for which these values are not valid
 */
record Alternatives(List<Part> parts, List<Part> excluded) {
    private static final int MAX_COMBINATIONS = 100;

    private record Choice(Part part, String keyword) {}

    /** All combinations of a schema. */
    static List<Alternatives> of(List<Part> parts) {
        List<Alternatives> combinations = new ArrayList<>();
        combine(new Alternatives(parts, List.of()), choices(parts), combinations);
        return combinations;
    }

    private static List<Choice> choices(List<Part> parts) {
        List<Choice> choices = new ArrayList<>();
        for (Part part : parts) {
            for (String keyword : List.of("anyOf", "oneOf")) {
                if (part.get(keyword) != null) {
                    choices.add(new Choice(part, keyword));
                }
            }
        }
        return choices;
    }

    private static void combine(Alternatives chosen, List<Choice> open, List<Alternatives> combinations) {
        if (combinations.size() >= MAX_COMBINATIONS) {
            throw new UndecidableException("anyOf and oneOf have more than " + MAX_COMBINATIONS + " combinations");
        }
        if (open.isEmpty()) {
            combinations.add(chosen);
            return;
        }
        Choice choice = open.get(0);
        JsonNode branches = choice.part().get(choice.keyword());
        for (JsonNode branch : branches) {
            List<Part> added = choice.part().child(branch).withIncluded();
            List<Part> parts = new ArrayList<>(chosen.parts);
            parts.addAll(added);
            List<Part> excluded = new ArrayList<>(chosen.excluded);
            if (choice.keyword().equals("oneOf")) {
                branches.forEach(other -> {
                    if (other != branch) {
                        excluded.add(choice.part().child(other));
                    }
                });
            }
            List<Choice> rest = new ArrayList<>(open.subList(1, open.size()));
            rest.addAll(choices(added));
            combine(new Alternatives(parts, excluded), rest, combinations);
        }
    }

    /** Restricts these alternatives to values of one type. */
    Alternatives ofType(ValueType type) {
        List<Part> typed = new ArrayList<>(parts);
        typed.add(new Part(type.schema(), null));
        return new Alternatives(typed, excluded);
    }
}
