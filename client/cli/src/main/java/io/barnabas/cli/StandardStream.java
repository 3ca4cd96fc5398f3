package io.barnabas.cli;

import java.io.Console;

/**
 * A standard stream of this process, which may be a terminal.
 *
 * <p>Java can tell only whether standard input and output are both terminals. So {@code kafka-run-class.sh} tests each stream, and
 * passes the result in a system property, which a child process does not inherit as it would a variable. Without that script, as on
 * Windows, standard error never counts as a terminal, because it may be a file.
 */
public enum StandardStream {
    IN,
    OUT,
    ERR;

    /** The file descriptors that are terminals, such as {@code 02} in {@code kafka-topics.sh --list | less}. */
    static final String TERMINALS = "barnabas.terminals";

    /** Whether this stream is itself a terminal, whatever the other two are. */
    public boolean isTerminal() {
        String terminals = System.getProperty(TERMINALS);
        return terminals == null ? this != ERR && hasConsole() : terminals.indexOf('0' + ordinal()) >= 0;
    }

    private static boolean hasConsole() {
        Console console = System.console();
        try {
            // Java 22 to 24 have a console also for redirected streams. The method that tells them apart is new in 22.
            return console != null
                    && (Runtime.version().feature() < 22
                            || (Boolean) Console.class.getMethod("isTerminal").invoke(console));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Console.isTerminal is missing", e);
        }
    }
}
