package io.barnabas.tools;

import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The option {@code --json}. A Picocli mixin. It starts a group in the help, so declare it last or before another heading. */
public final class JsonOption {
    @Heading("Output")
    @Option(
            names = "--json",
            scope = ScopeType.INHERIT,
            description = "Print the result as one line of JSON, and all other text on standard error.")
    boolean on;

    public boolean isOn() {
        return on;
    }

    /** Prints the result in the chosen form. */
    public void print(Result result, PrintStream out) {
        if (on) {
            result.json().println(out);
        } else {
            result.printText(out);
        }
    }

    /**
     * Finds the parts of a result one by one.
     *
     * @param <E> its failure
     */
    public interface Search<E extends Exception> {
        void run(Consumer<Result> found) throws E, InterruptedException;
    }

    /**
     * Prints the text of each part as soon as it is found, or else one object with an array of all parts. If the search fails after
     * it has found something, the object has those parts, as the text does.
     */
    public <E extends Exception> void printEach(String field, PrintStream out, Search<E> search)
            throws E, InterruptedException {
        if (!on) {
            search.run(part -> part.printText(out));
            return;
        }
        List<Result> parts = new ArrayList<>();
        boolean complete = false;
        try {
            search.run(parts::add);
            complete = true;
        } finally {
            if (complete || !parts.isEmpty()) {
                new JsonObject().withEach(field, parts, Result::json).println(out);
            }
        }
    }

    /** @throws UsageException if the option is given, for a subcommand that inherits it but has no result */
    public void refuse(String subcommand) {
        if (on) {
            throw new UsageException("Option \"[json]\" can't be used with the command " + subcommand);
        }
    }

    /** The stream for text that is not the result, such as progress. With JSON, standard output must have nothing else. */
    public PrintStream messages(PrintStream out, PrintStream err) {
        return on ? err : out;
    }
}
