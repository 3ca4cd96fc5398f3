package io.barnabas.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/**
 * Compares tools with Apache Kafka 3.9.1's commands on command lines that need no broker. The files {@code <tool>.transcript} hold
 * Apache's recorded output without stack frames. The exit code and the output are the same, with these exceptions:
 *
 * <ul>
 *   <li>{@code --- exit 0, ours 1} marks a failure after which Apache's command reports success.
 *   <li>{@code <usage>} and {@code <synopsis>} stand for Apache's help. We print our own help if the user asks for it.
 *   <li>A usage error is one line and an example. The line is part of Apache's output, or it follows the case after {@code --- ours}.
 *   <li>{@code <explanation>} stands for a longer text that is in our own words.
 *   <li>We do not imitate accidents, such as stack traces and the order of hash tables: see {@link ApacheOutput}.
 * </ul>
 */
public final class Transcripts {
    /** Matches hints, which Apache's commands do not print. */
    private static final Pattern HINT = Pattern.compile("(?m)^" + Tool.HINT + ".*\n");

    private static final Pattern HELP = Pattern.compile("(^| )--?h");
    /** How Windows writes the files that the transcripts name, such as {@code /nosuch}. */
    private static final Pattern MISSING_FILE_ON_WINDOWS = Pattern.compile("(?:[A-Za-z]:)?(\\\\no\\S+)");

    private static final Pattern ARGUMENT = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    private Transcripts() {}

    /**
     * One command line with what it should print.
     *
     * @param ours the line of our usage error, or null if it is Apache's
     */
    public record Case(String tool, String command, String out, String err, int exit, String ours) {
        @Override
        public String toString() {
            return tool + " " + command;
        }
    }

    /** Makes the tool for one run. */
    @FunctionalInterface
    public interface Factory {
        Tool tool(PrintStream out, PrintStream err);
    }

    /** The recorded command lines of a tool, by its name in {@code bin/} without the ending. */
    public static Stream<Case> of(String tool) {
        return of(tool, tool);
    }

    /** The command lines of a tool in another file. */
    public static Stream<Case> of(String tool, String fileName) {
        String text;
        try (InputStream file = Tool.class.getResourceAsStream(fileName + ".transcript")) {
            text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Pattern block = Pattern.compile(
                "(?m)^\\$ " + tool
                        + "(.*)\n--- stdout\n((?s:.*?))--- stderr\n((?s:.*?))--- exit (?:0, ours )?(\\d+)$(?:\n--- ours\n(.*))?");
        List<Case> cases = new ArrayList<>();
        for (Matcher each = block.matcher(text); each.find(); ) {
            cases.add(new Case(
                    tool,
                    each.group(1).trim(),
                    each.group(2),
                    each.group(3),
                    Integer.parseInt(each.group(4)),
                    each.group(5)));
        }
        return cases.stream();
    }

    /** Runs the tool and compares stdout, stderr and the exit status. */
    public static void check(Case expected, Factory factory) {
        check(expected, factory, text -> text);
    }

    /** @param normalized replaces what is different in each run by what the file has in its place */
    public static void check(Case expected, Factory factory, UnaryOperator<String> normalized) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Tool tool = factory.tool(
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8));
        int exit = tool.run(arguments(expected.command()));
        String printed = normalized.apply(out.toString(StandardCharsets.UTF_8));
        String errors = HINT.matcher(normalized.apply(err.toString(StandardCharsets.UTF_8)))
                .replaceAll("");
        if (HELP.matcher(expected.command()).find() && (expected.out() + expected.err()).equals("<usage>\n")) {
            assertTrue(printed.contains("\nUsage: " + expected.tool()), printed + errors);
            assertEquals("", errors);
        } else if (errors.contains("\nExample: ")) {
            assertEquals("", printed);
            checkUsageError(expected, errors.lines().toList());
        } else {
            assertNull(expected.ours(), errors);
            assertText(ApacheOutput.sorted(ApacheOutput.withoutTrace(expected.out())), printed);
            assertText(ApacheOutput.withoutTrace(expected.err()), errors);
        }
        assertEquals(expected.exit(), exit, errors);
    }

    private static void checkUsageError(Case expected, List<String> lines) {
        assertEquals(2, lines.size(), lines.toString());
        assertTrue(lines.get(1).matches("Example: .*" + expected.tool() + "\\.sh.*"), lines.get(1));
        if (expected.ours() != null) {
            assertEquals(expected.ours(), lines.get(0));
        } else {
            // Some of Apache's commands wrap and justify their messages.
            String apache = ApacheOutput.sorted(expected.out() + expected.err()).replaceAll("\\s", "");
            assertTrue(apache.contains(lines.get(0).replaceAll("\\s", "")), "Not Apache's line: " + lines.get(0));
        }
    }

    private static void assertText(String expected, String printed) {
        String actual = OS.WINDOWS.isCurrentOs()
                ? MISSING_FILE_ON_WINDOWS.matcher(printed).replaceAll(path -> path.group(1)
                        .replace('\\', '/'))
                : printed;
        if (!actual.matches(Pattern.quote(expected).replace("<explanation>", "\\E(?s:.+)\\Q"))) {
            assertEquals(expected, actual);
        }
    }

    private static String[] arguments(String command) {
        List<String> arguments = new ArrayList<>();
        for (Matcher each = ARGUMENT.matcher(command); each.find(); ) {
            arguments.add(each.group(1) != null ? each.group(1) : each.group(2));
        }
        return arguments.toArray(String[]::new);
    }
}
