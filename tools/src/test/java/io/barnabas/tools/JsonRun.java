package io.barnabas.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Runs a command with {@code --json} in the test's JVM. */
public final class JsonRun {
    private final Transcripts.Factory command;
    private final String bootstrap;

    public JsonRun(Transcripts.Factory command, String bootstrap) {
        this.command = command;
        this.bootstrap = bootstrap;
    }

    /**
     * Checks the exit code and all of standard output, and returns standard error.
     *
     * @param expected the object, whose line breaks and indentation are ignored; empty for no output
     */
    public String check(String options, int exitCode, String expected) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int actual = command.tool(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8))
                .run(("--bootstrap-server " + bootstrap + " --json " + options)
                        .strip()
                        .split(" "));
        String errors = err.toString(UTF_8);
        assertEquals(expected.isEmpty() ? "" : oneLine(expected) + System.lineSeparator(), out.toString(UTF_8), errors);
        assertEquals(exitCode, actual, errors);
        return errors;
    }

    /** Checks that an action without a result refuses the option. */
    public void checkRefused(String options) {
        String errors = check(options, 1, "");
        assertTrue(errors.startsWith("Option \"[json]\" can't be used with"), errors);
    }

    /** Checks the JSON form of a result, as {@link #check} does. */
    public static void assertJson(String expected, Result result) {
        assertEquals(oneLine(expected), result.json().toString());
    }

    private static String oneLine(String json) {
        return json.replaceAll("\n *", "");
    }
}
