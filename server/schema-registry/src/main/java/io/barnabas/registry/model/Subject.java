package io.barnabas.registry.model;

import java.util.Comparator;

/**
 * A name under which versions of a schema are registered, inside a context. Each context has its own subjects and ids.
 *
 * @param context begins with a dot; only a dot for the default context
 * @param name empty for the context as a whole, which can have settings too
 */
public record Subject(String context, String name) implements Comparable<Subject> {
    public static final String DEFAULT_CONTEXT = ".";
    /** The default context as a whole. Its settings are the global ones. */
    public static final Subject GLOBAL = new Subject(DEFAULT_CONTEXT, "");

    private static final Comparator<Subject> ORDER =
            Comparator.comparing(Subject::context).thenComparing(Subject::name);

    /** Reads {@code name} or {@code :.context:name}. */
    public static Subject parse(String text) {
        if (text.startsWith(":.")) {
            int end = text.indexOf(':', 1);
            return end < 0
                    ? new Subject(text.substring(1), "")
                    : new Subject(text.substring(1, end), text.substring(end + 1));
        }
        return new Subject(DEFAULT_CONTEXT, text);
    }

    /** The subject that a reference or an alias of this one means: in the same context, unless it names another one. */
    public Subject resolve(String other) {
        return other.startsWith(":.") ? parse(other) : new Subject(context, other);
    }

    public boolean isInDefaultContext() {
        return context.equals(DEFAULT_CONTEXT);
    }

    /** Whether it stands for all subjects of its context. */
    public boolean isContext() {
        return name.isEmpty();
    }

    /** The context of this subject as a whole. */
    public Subject wholeContext() {
        return isContext() ? this : new Subject(context, "");
    }

    @Override
    public int compareTo(Subject other) {
        return ORDER.compare(this, other);
    }

    /** Returns the name as URLs and records have it, with the context unless that is the default one. */
    @Override
    public String toString() {
        return isInDefaultContext() ? name : ":" + context + ":" + name;
    }
}
