package io.barnabas.tools;

import java.io.PrintStream;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The option {@code --json}. A Picocli mixin. */
public final class JsonOption {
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

    /** The stream for text that is not the result, such as progress. With JSON, standard output must have nothing else. */
    public PrintStream messages(PrintStream out, PrintStream err) {
        return on ? err : out;
    }
}
