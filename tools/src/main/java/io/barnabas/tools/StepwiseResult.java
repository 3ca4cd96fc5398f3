package io.barnabas.tools;

import io.barnabas.cli.StandardStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * The result of a command that prints while it works, for example a plan and then its execution, and so cannot wait for a whole
 * {@link Result}. Each step prints its text, and adds the same facts to the JSON object. That object is printed at the end, also after a
 * failure.
 */
public final class StepwiseResult implements AutoCloseable {
    private final JsonOption option;
    private final PrintStream out;
    private final PrintStream messages;
    private final PrintStream text;
    private final JsonObject json = new JsonObject();

    /**
     * @param isReport whether the JSON replaces the text. Otherwise the text goes to standard error, because that of a plan or a change has
     *     warnings, progress and next steps
     */
    public StepwiseResult(JsonOption option, PrintStream out, PrintStream err, boolean isReport) {
        this.option = option;
        this.out = out;
        this.messages = option.messages(out, err);
        this.text = option.isOn() && isReport
                ? new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)
                : messages;
    }

    /** The stream for the form for people. */
    public PrintStream text() {
        return text;
    }

    /** Prints a line of the form for people. */
    public void println(Object line) {
        text.println(line);
    }

    /** @param mayRedraw false if lines of text are printed meanwhile */
    public Progress progress(boolean mayRedraw, long pollMs) {
        StandardStream stream = option.isOn() ? StandardStream.ERR : StandardStream.OUT;
        return new Progress(messages, mayRedraw && stream.isTerminal(), pollMs);
    }

    /** Adds or replaces fields. Without {@code --json}, the function is not called. */
    public void add(Consumer<JsonObject> fields) {
        if (option.isOn()) {
            fields.accept(json);
        }
    }

    /** Notes that the plan has been carried out. */
    public void setExecuted() {
        add(fields -> fields.with("executed", true));
    }

    @Override
    public void close() {
        if (!json.isEmpty()) {
            json.println(out);
        }
    }
}
