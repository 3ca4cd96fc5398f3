package io.barnabas.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class BaseCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private int exitCode;

    @Command(
            name = "flat.sh",
            description = "Does little.",
            footer = {"# List", "flat.sh --topic a --list", "# Create", "flat.sh --topic a --create --partitions 3"})
    private final class Flat extends BaseCommand {
        @Heading("Actions")
        @Option(names = "--list", description = "Lists.")
        boolean list;

        @Option(names = "--create", description = "Creates.")
        boolean create;

        @Heading("Details")
        @Option(names = "--topic", required = true, paramLabel = "NAME", description = "A topic.")
        String topic;

        @Option(names = "--partitions", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
        int partitions = 1;

        @Option(names = "--config", hidden = true)
        List<String> config;

        @Option(names = "--codec", arity = "0..1", fallbackValue = "gzip", hidden = true)
        String codec;

        Flat(Syntax syntax) {
            super(syntax, stream(BaseCommandTest.this.out), stream(BaseCommandTest.this.err));
        }

        @Override
        public Integer call() throws IOException {
            given().exclude("list", "create");
            if (topic.equals("broken")) {
                throw new IOException("The disk is full");
            }
            return SUCCESS;
        }
    }

    @Command(
            name = "tree.sh",
            description = "Has commands.",
            subcommands = {Describe.class, Delete.class},
            footer = "tree.sh --server a describe --id 1")
    private final class Tree extends BaseCommand {
        @Option(names = "--server")
        String server;

        Tree() {
            super(Syntax.ARGPARSE, stream(BaseCommandTest.this.out), stream(BaseCommandTest.this.err));
        }
    }

    @Command(name = "describe", description = "Describes.")
    static final class Describe implements Callable<Integer> {
        @Option(names = "--id", required = true)
        int id;

        @Override
        public Integer call() {
            return id;
        }
    }

    @Command(name = "delete", footer = "tree.sh --server a delete")
    static final class Delete implements Callable<Integer> {
        @Override
        public Integer call() {
            return 0;
        }
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    private Flat run(Syntax syntax, String... args) {
        Flat command = new Flat(syntax);
        exitCode = command.run(args);
        return command;
    }

    private Flat accepted(Syntax syntax, String... args) {
        Flat command = run(syntax, args);
        assertEquals(List.of(), errors());
        assertEquals(0, exitCode);
        return command;
    }

    private List<String> errors() {
        return err.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @ParameterizedTest
    @EnumSource
    void shouldTakeArgumentsAfterABlankOrAnEqualsSign(Syntax syntax) {
        Flat given = accepted(syntax, "--topic", "", "--partitions=-3", "--config=a=b", "--config", "c=d,e");
        assertEquals("", given.topic);
        assertEquals(-3, given.partitions);
        assertEquals(List.of("a=b", "c=d,e"), given.config);
        assertEquals(-1, accepted(syntax, "\u2014topic=-x", "\u2013partitions", "-1").partitions);
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotReadFilesOrVariables(Syntax syntax, @TempDir Path folder) throws IOException {
        String file = "@" + Files.writeString(folder.resolve("file"), "content");
        Flat given = accepted(syntax, "--topic", file, "--config", "${sys:user.name}");
        assertEquals(file, given.topic);
        assertEquals(List.of("${sys:user.name}"), given.config);
    }

    @Test
    void shouldTakeAnArgumentThatLooksLikeAnOption() {
        Flat given = accepted(Syntax.JOPT, "--topic", "-list", "--config", "--list", "--config", "-x");
        assertEquals("-list", given.topic);
        assertEquals(List.of("--list", "-x"), given.config);
        assertFalse(given.list || given.create);
    }

    @Test
    void shouldAcceptOneDashAndIgnoreWordsAndFlagValues() {
        assertTrue(accepted(Syntax.JOPT, "-topic", "a", "extra", "-list=no", "--list", "--", "--nosuch", "--").list);
    }

    @Test
    void shouldLetAnOptionalArgumentBeLeftOut() {
        assertEquals("gzip", accepted(Syntax.JOPT, "--codec", "--topic", "a").codec);
        assertEquals("gzip", accepted(Syntax.JOPT, "--topic", "a", "--codec").codec);
        assertEquals("zstd", accepted(Syntax.JOPT, "--codec", "zstd", "--topic", "a").codec);
        assertNull(accepted(Syntax.JOPT, "--topic", "a").codec);
    }

    @Test
    void shouldAcceptAbbreviationsAndTheLastOfRepeatedOptions() {
        assertEquals("b", accepted(Syntax.ARGPARSE, "--top", "a", "--topic", "b").topic);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            JOPT     | --topic a --nosuch=1       | nosuch is not a recognized option
            JOPT     | -xyz                       | x is not a recognized option
            JOPT     | --topi a                   | topi is not a recognized option
            JOPT     | --list --topic             | Option topic requires an argument
            JOPT     | --list                     | Missing required argument "[topic]"
            JOPT     | --topic a --topic b        | Found multiple arguments for option topic, but you asked for only one
            JOPT     | --topic a --partitions abc | Cannot parse argument 'abc' of option partitions
            JOPT     | --topic a --list --create  | Option "[list]" can't be used with option "[create]"
            ARGPARSE | --topic a extra            | Unexpected argument 'extra'
            ARGPARSE | --topic a -- extra         | Unexpected argument 'extra'
            ARGPARSE | --topic --list             | Option topic requires an argument
            ARGPARSE | --topic -x                 | x is not a recognized option
            ARGPARSE | --topic a --list=yes       | Cannot parse argument 'yes' of option list
            ARGPARSE | --topic a --li=false       | Option list takes no argument
            ARGPARSE | --topic a --list=          | Option list takes no argument
            ARGPARSE | --topic a  --config secret | Unexpected argument ''
            ARGPARSE | --topic a --co x           | '--co' is not unique: it matches '--config', '--codec'
            STANDARD | --top a                    | top is not a recognized option
            """)
    void shouldReportAMistakeInOneLineWithAnExample(Syntax syntax, String args, String line) {
        run(syntax, args.split(" "));
        List<String> lines = errors().stream()
                .filter(each -> !each.startsWith(BaseCommand.HINT))
                .toList();
        assertEquals(line, lines.get(0));
        assertTrue(lines.get(1).startsWith("Example: flat.sh "), lines.get(1));
        assertEquals(2, lines.size());
        assertEquals(0, out.size());
        assertEquals(1, exitCode);
    }

    @Test
    void shouldSuggestTheOptionAndTheExampleThatFit() {
        run(Syntax.JOPT, "--create", "--topci", "a");
        assertEquals(
                List.of(
                        "topci is not a recognized option",
                        "Hint: did you mean --topic?",
                        "Example: flat.sh --topic a --create --partitions 3"),
                errors());
    }

    @Test
    void shouldReportAFailureWithoutAStackTrace() {
        run(Syntax.STANDARD, "--topic", "broken");
        assertEquals(List.of("The disk is full"), errors());
        assertEquals(1, exitCode);
    }

    @Test
    void shouldPrintPurposeGroupsDefaultsAndExamples() {
        accepted(Syntax.STANDARD, "--partitions", "7", "--help");
        assertEquals(
                """
                Does little.

                Usage: flat.sh [OPTIONS]

                Actions:
                      --list           Lists.
                      --create         Creates.

                Details:
                      --topic NAME     A topic.
                      --partitions N   Default: 1.

                Help:
                  -h, --help           Print this help.

                Examples:
                  # List
                  flat.sh --topic a --list
                  # Create
                  flat.sh --topic a --create --partitions 3
                """,
                out.toString(StandardCharsets.UTF_8));
    }

    @Test
    void shouldRunASubcommandAndPrintItsHelp() {
        Tree tree = new Tree();
        assertEquals(7, tree.run("--server", "a", "desc", "--id", "7"));
        assertEquals("a", tree.server);
        assertEquals(1, new Tree().run("describe", "-h"));
        assertTrue(out.toString(StandardCharsets.UTF_8).startsWith("Describes.\n\nUsage: tree.sh describe "));
        assertEquals(List.of(), errors());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            --server a               | One of the commands describe, delete is required | describe --id 1
            --server a show          | show is not one of the commands describe, delete | describe --id 1
            --server a describe      | Missing required argument "[id]"                 | describe --id 1
            --server a delete --nope | nope is not a recognized option                  | delete
            """)
    void shouldReportMistakesAroundSubcommands(String args, String line, String example) {
        assertEquals(1, new Tree().run(args.split(" ")));
        assertEquals(List.of(line, "Example: tree.sh --server a " + example), errors());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            flat | --c                       | --create
            flat | --list --topic a --p      | --partitions
            flat | --list --topic _          | ''
            flat | --topic a --list --to     | --topic
            flat | --partitions x --l        | --list
            tree | --server a de             | delete describe
            tree | --server a describe --i   | --id
            tree | describe --id 1 _         | --help --id -h
            """)
    void shouldCompleteTheLastWordWithoutRunning(String command, String words, String candidates) {
        String[] args = ("--complete-last-word " + words.replace("_", "")).split(" ", -1);
        assertEquals(0, (command.equals("flat") ? new Flat(Syntax.JOPT) : new Tree()).run(args));
        assertEquals(
                candidates,
                String.join(
                        " ",
                        out.toString(StandardCharsets.UTF_8).lines().sorted().toList()));
    }
}
