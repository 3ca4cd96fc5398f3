package io.barnabas.tools.load;

import io.barnabas.clients.BootstrapException;
import io.barnabas.tools.Tool;
import java.io.PrintStream;

/** Prints failures for commands that show the message first, and then a stack trace that begins with it. */
final class Traces {
    private Traces() {}

    /** Returns the exit code. */
    static int print(Tool tool, Exception failure) {
        Throwable cause = Tool.unwrap(failure);
        if (cause instanceof BootstrapException) {
            tool.err.println(cause.getMessage());
        } else if (cause == failure) {
            print(tool.err, failure.getMessage(), Tool.kafkaText(failure));
        } else {
            String message = "java.util.concurrent.ExecutionException: " + Tool.kafkaText(cause);
            print(tool.err, message, "java.lang.RuntimeException: " + message);
        }
        tool.hint(cause);
        return Tool.FAILURE;
    }

    /** @param trace the first line of the stack trace, and those of its causes */
    private static void print(PrintStream err, String message, String trace) {
        err.println(String.valueOf(message).split("\n", 2)[0]);
        err.println(trace);
        err.println();
    }
}
