package io.barnabas.tools;

import java.io.PrintStream;

/** What a command has found, planned or done. {@link JsonOption} prints it in one of its two forms. */
public interface Result {
    /** Prints the form for people. */
    void printText(PrintStream out);

    /** The form for programs. Scripts rely on its fields, which docs/reference/json.md lists, so they may only be added to. */
    JsonObject json();
}
