package io.barnabas.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

/**
 * Compares tools with Apache Kafka 3.9.1's commands on command lines that need no broker. The files {@code <tool>.transcript}
 * hold Apache's recorded output without stack frames. In them, {@code <usage>} stands for the usage text, which has its own file.
 * {@code <synopsis>} stands for the part of it above the first empty line.
 */
public final class Transcripts {
    /** Matches hints, which Apache's commands do not print. */
    private static final Pattern HINT = Pattern.compile("(?m)^" + Hints.PREFIX + ".*\n");

    private static final Pattern ARGUMENT = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    private Transcripts() {}

    /** One command line with what it should print. */
    public record Case(String tool, String command, String out, String err, int exit) {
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
                "(?m)^\\$ " + tool + "(.*)\n--- stdout\n((?s:.*?))--- stderr\n((?s:.*?))--- exit (\\d+)$");
        List<Case> cases = new ArrayList<>();
        for (Matcher each = block.matcher(text); each.find(); ) {
            cases.add(new Case(
                    tool, each.group(1).trim(), each.group(2), each.group(3), Integer.parseInt(each.group(4))));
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
        assertEquals(withUsage(expected.out(), tool), normalized.apply(out.toString(StandardCharsets.UTF_8)));
        assertEquals(
                withUsage(expected.err(), tool),
                HINT.matcher(normalized.apply(err.toString(StandardCharsets.UTF_8)))
                        .replaceAll(""));
        assertEquals(expected.exit(), exit);
    }

    private static String withUsage(String text, Tool tool) {
        if (!text.contains("<usage>\n") && !text.contains("<synopsis>\n")) {
            return text;
        }
        String usage = tool.usage();
        return text.replace("<usage>\n", usage).replace("<synopsis>\n", usage.substring(0, usage.indexOf("\n\n") + 1));
    }

    private static String[] arguments(String command) {
        List<String> arguments = new ArrayList<>();
        for (Matcher each = ARGUMENT.matcher(command); each.find(); ) {
            arguments.add(each.group(1) != null ? each.group(1) : each.group(2));
        }
        return arguments.toArray(String[]::new);
    }
}
