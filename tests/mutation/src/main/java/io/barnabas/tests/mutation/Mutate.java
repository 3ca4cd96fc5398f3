package io.barnabas.tests.mutation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code scripts/mutate}. It runs in the top folder of the checkout. */
@Command(
        name = "scripts/mutate",
        sortOptions = false,
        description = {
            "Makes small wrong changes (mutants) to the compiled code, one at a time, and lists those that no unit test of the"
                    + " module notices (survivors). The exit code is 1 if tests/mutation/harmless.txt does not explain them all.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  scripts/mutate storage.producer",
            "  scripts/mutate LogRetention --survivors",
            "  scripts/mutate --since origin/main"
        })
public final class Mutate implements Callable<Integer> {
    private static final String CLASS_PATH_FILE = "target/test.classpath";

    @Parameters(
            paramLabel = "PACKAGE",
            description =
                    "An area of tests/mutation/areas.properties, or else a package (without its subpackages) or a class."
                            + " The end of a name is enough.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = "COMMIT",
            description = "Mutate the lines that differ from this commit. New files count after git add.")
    private String since;

    @Option(
            names = "--tests",
            paramLabel = "PATTERN",
            split = ",",
            description =
                    "The test classes to run, such as '*LogTest' or '*'. Default: those of the code's packages and areas.")
    private List<String> tests;

    @Option(names = "--survivors", description = "Skip the mutants that an earlier run has killed.")
    private boolean onlySurvivors;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description =
                    "The time for the tests of one mutant. Slow tests are left out first. Default: ${DEFAULT-VALUE}.")
    private int seconds = 3;

    @Option(names = "--threads", paramLabel = "N", description = "Default: one for each processor.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(names = "--no-build", description = "Use the classes of the last run.")
    private boolean noBuild;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private final Path top = Path.of("").toAbsolutePath();

    public static void main(String[] args) {
        System.exit(new CommandLine(new Mutate())
                .setExecutionExceptionHandler((error, command, parsed) -> {
                    if (!(error instanceof IllegalArgumentException)) {
                        throw error;
                    }
                    System.err.println("scripts/mutate: " + error.getMessage());
                    return 2;
                })
                .execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (names.isEmpty() && since == null) {
            CommandLine.usage(this, System.err);
            return 2;
        }
        List<String> harmless = Files.readAllLines(top.resolve("tests/mutation/harmless.txt"));
        List<Scores> all = new ArrayList<>();
        for (Selection selection : select()) {
            Scores scores = new Scores(selection.name(), harmless);
            for (String module : selection.modules()) {
                mutate(module, selection, scores);
            }
            scores.unexplained().forEach(System.out::println);
            all.add(scores);
        }
        all.forEach(scores -> System.out.println(scores.summary()));
        return all.stream().allMatch(scores -> scores.unexplained().isEmpty()) ? 0 : 1;
    }

    private List<Selection> select() throws IOException, InterruptedException {
        List<Source> sources = output("git", "ls-files", "--cached", "--others", "--exclude-standard").stream()
                .filter(Source.PATH.asMatchPredicate())
                .map(Source::of)
                .toList();
        Properties areas = new Properties();
        try (Reader file = Files.newBufferedReader(top.resolve("tests/mutation/areas.properties"))) {
            areas.load(file);
        }
        List<Selection> selections = new ArrayList<>();
        names.stream()
                .filter(areas::containsKey)
                .forEach(area -> selections.add(Selection.named(area, areas, sources)));
        // Together, because each selection begins with a run of all its tests.
        List<String> others =
                names.stream().filter(name -> !areas.containsKey(name)).toList();
        if (!others.isEmpty()) {
            selections.add(Selection.named(String.join(" ", others), areas, sources));
        }
        if (since != null) {
            List<String> diff =
                    output("git", "diff", "-U0", "--no-color", "--no-ext-diff", "--dst-prefix=b/", since, "--");
            selections.add(Selection.changed("since " + since, diff, sources));
        }
        List<Selection> allAreas = Selection.areas(areas, sources);
        return selections.stream().map(each -> each.withTestsOf(allAreas)).toList();
    }

    private void mutate(String module, Selection selection, Scores scores) throws IOException, InterruptedException {
        Path folder = top.resolve(module);
        if (!noBuild || !Files.exists(folder.resolve(CLASS_PATH_FILE))) {
            System.err.println("Compiling " + module);
            output(
                    "mvn",
                    "-B",
                    "-ntp",
                    "-q",
                    "-P!checks",
                    "-pl",
                    module,
                    "-am",
                    "test-compile",
                    "dependency:build-classpath",
                    "-Dmdep.outputFile=" + CLASS_PATH_FILE);
        }
        List<String> classPath = new ArrayList<>(List.of(
                folder.resolve("target/test-classes").toString(),
                folder.resolve("target/classes").toString()));
        classPath.addAll(List.of(
                Files.readString(folder.resolve(CLASS_PATH_FILE)).strip().split(File.pathSeparator)));
        for (String own : System.getProperty("java.class.path").split(File.pathSeparator)) {
            // What PIT's JVMs need of this program.
            if (Path.of(own)
                    .getFileName()
                    .toString()
                    .matches("classes|(junit-platform-launcher|pitest-junit5-plugin|pitest)-\\d.*")) {
                classPath.add(top.resolve(own).toString());
            }
        }
        System.err.println("Running the tests of " + module + " once, and then on each mutant");
        PitRun run = new PitRun(top, module, selection, scores);
        if (onlySurvivors) {
            run.skipKilledMutants();
        }
        run.run(classPath, tests == null ? selection.testsOf(module) : tests, seconds * 1000, threads);
    }

    /** Runs a program to its end, and returns its output. */
    private static List<String> output(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader output = process.inputReader(UTF_8)) {
            List<String> lines = output.lines().toList();
            if (process.waitFor() != 0) {
                throw new IllegalArgumentException(command[0] + " has failed:\n" + String.join("\n", lines));
            }
            return lines;
        }
    }
}
