package io.barnabas.tools.balance;

import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Consumer;

/**
 * The end of work that the command has started.
 *
 * @param subject the action, and the fields that only this action has
 * @param notes the balancer's sentences about goals that it has not reached
 * @param text prints the form for people
 */
record Outcome(JsonObject subject, State state, List<String> notes, Consumer<PrintStream> text) implements Result {
    enum State {
        /** The command has not waited. */
        STARTED,
        DONE,
        /** The balancer has stopped, and a part of the work is left. */
        INCOMPLETE
    }

    @Override
    public void printText(PrintStream out) {
        text.accept(out);
    }

    @Override
    public JsonObject json() {
        JsonObject json = new JsonObject();
        json.putAll(subject);
        return json.with("state", state.name()).with("notes", notes);
    }
}
