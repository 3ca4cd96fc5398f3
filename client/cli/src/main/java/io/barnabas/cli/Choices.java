package io.barnabas.cli;

import java.util.Iterator;
import java.util.List;

/** The values that completion offers for an option. A subclass is the option's {@code completionCandidates}. */
public abstract class Choices implements Iterable<String> {
    private final List<String> values;

    protected Choices(String... values) {
        this.values = List.of(values);
    }

    @Override
    public final Iterator<String> iterator() {
        return values.iterator();
    }
}
