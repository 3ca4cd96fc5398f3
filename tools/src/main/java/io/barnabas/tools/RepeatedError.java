package io.barnabas.tools;

import io.barnabas.cli.TerminalOutput;
import java.io.PrintStream;

/** Apache's commands print many errors twice: after words of their own, and as an exception. A person needs the message only once. */
public final class RepeatedError {
    private RepeatedError() {}

    /**
     * Prints both lines. If both streams are terminals, the second line has only what the first one lacks.
     *
     * @param exception the name of an exception, and its message after a colon
     */
    public static void print(PrintStream first, String line, PrintStream second, String exception) {
        first.println(line);
        first.flush();
        String[] nameAndMessage = exception.split(": ", 2);
        if (!TerminalOutput.isTerminal(first)
                || !TerminalOutput.isTerminal(second)
                || !line.endsWith(nameAndMessage[nameAndMessage.length - 1])) {
            second.println(exception);
        } else if (!line.contains(nameAndMessage[0])) {
            second.println(nameAndMessage[0]);
        }
    }
}
