package io.barnabas.tests.release;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A step of the tutorial: a block of commands or a program, and the {@code text} block with its output. Either can be missing. HTML
 * comments above the step, one on each line, have the notes for the test:
 *
 * <ul>
 *   <li>{@code repeat}: the reader repeats the command until it prints the output.
 *   <li>{@code varies: REGEX}: the parts of a line that match may differ. The expression sees each run of blanks as one space.
 *   <li>{@code any order}: lines that begin with different words, such as those of two partitions, may come in any order.
 *   <li>{@code may add: REGEX}: a further line may appear if it has a match.
 *   <li>{@code terminal: N}: the command keeps running there. The output is what that terminal has shown since its last step.
 *   <li>{@code ctrl-c}: the reader first stops the command of that terminal.
 *   <li>{@code tty}: the command prints something else into a pipe, so it runs on a pseudo-terminal.
 *   <li>{@code file: NAME}: the reader saves the block.
 *   <li>{@code download}: the command needs the network, so it runs before all others. It only has to succeed.
 * </ul>
 *
 * @param line its place in the page
 */
record TutorialStep(int line, Map<String, String> notes, String input, String output) {
    private static final Pattern STEP = Pattern.compile("(?m)^(?=<!--|```)(?<notes>(?:<!--.*\n)*)"
            + "(?s:```(?:sh|java|python)\n(?<input>.*?)^```\n)?(?s:```text\n(?<output>.*?)^```\n)?");
    private static final Pattern NOTE =
            Pattern.compile("<!-- (repeat|varies|any order|may add|terminal|ctrl-c|tty|file|download)(?:: (.+))? -->");

    /** Fails for a block or a note that the test would leave out. */
    static List<TutorialStep> parse(String page) {
        List<TutorialStep> steps = new ArrayList<>();
        for (Matcher step = STEP.matcher(page); step.find(); ) {
            int line = (int) page.substring(0, step.start()).lines().count() + 1;
            String input = orEmpty(step.group("input"));
            String output = orEmpty(step.group("output"));
            assertFalse((input + output).isEmpty(), "line " + line + " begins no step");
            Map<String, String> notes = new HashMap<>();
            for (String comment : step.group("notes").lines().toList()) {
                Matcher note = NOTE.matcher(comment);
                assertTrue(note.matches(), "unknown note " + comment);
                assertNull(notes.put(note.group(1), orEmpty(note.group(2))), "repeated note " + comment);
            }
            steps.add(new TutorialStep(line, notes, input, output));
        }
        return steps;
    }

    private static String orEmpty(String text) {
        return text == null ? "" : text;
    }

    boolean has(String note) {
        return notes.containsKey(note);
    }

    /** Empty lines and the width of a gap do not count, because the widths of columns depend on the values that vary. */
    boolean matches(List<String> printed) {
        return comparable(output.lines()).equals(comparable(printed.stream()));
    }

    private String comparable(Stream<String> lines) {
        Stream<String> plain = lines.filter(text -> !text.isBlank())
                .filter(text -> !has("may add") || !text.matches(".*" + notes.get("may add") + ".*"))
                .map(text -> text.strip().replaceAll("\\s+", " "))
                .map(text -> has("varies") ? text.replaceAll(notes.get("varies"), "<varies>") : text);
        return (has("any order") ? plain.sorted(comparing(text -> text.split(" ", 2)[0])) : plain)
                .collect(joining("\n"));
    }

    String report(List<String> printed) {
        return "docs/start/tutorial.md, line %s %s\n%s--- the page shows\n%s--- but it printed\n%s\n"
                .formatted(line, notes, input, output, String.join("\n", printed));
    }
}
