package io.barnabas.tests.mutation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.classpath.CodeSource;
import org.pitest.coverage.CoverageDatabase;
import org.pitest.coverage.TestInfo;
import org.pitest.mutationtest.ClassMutationResults;
import org.pitest.mutationtest.DetectionStatus;
import org.pitest.mutationtest.ListenerArguments;
import org.pitest.mutationtest.MutationResult;
import org.pitest.mutationtest.MutationResultListener;
import org.pitest.mutationtest.MutationResultListenerFactory;
import org.pitest.mutationtest.build.DefaultTestPrioritiser;
import org.pitest.mutationtest.build.InterceptorParameters;
import org.pitest.mutationtest.build.InterceptorType;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.MutationInterceptorFactory;
import org.pitest.mutationtest.build.TestPrioritiser;
import org.pitest.mutationtest.build.TestPrioritiserFactory;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.config.Services;
import org.pitest.mutationtest.config.ServicesFromClassLoader;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.tooling.EntryPoint;
import org.pitest.plugin.Feature;
import org.pitest.testapi.TestGroupConfig;
import org.pitest.util.Glob;
import org.pitest.util.Verbosity;

/** One run of PIT on the selected code of one module. */
final class PitRun {
    /** PIT's time of a test leaves out what JUnit needs to find and start it. */
    private static final int TEST_START_MS = 10;

    /** A test that takes this much longer than twice its usual time has found an endless loop. It includes the start of a JVM. */
    private static final int HANG_MS = 10_000;

    private static final Set<DetectionStatus> KILLED =
            Set.of(DetectionStatus.KILLED, DetectionStatus.TIMED_OUT, DetectionStatus.MEMORY_ERROR);

    private final Path top;
    private final String module;
    private final Selection selection;
    private final Scores scores;
    private final Map<String, Source> sources = new HashMap<>();
    /** The ids of all mutants that tests have killed, one in a line. */
    private final Path killedFile;

    private Set<String> skipped = Set.of();

    PitRun(Path top, String module, Selection selection, Scores scores) {
        this.top = top;
        this.module = module;
        this.selection = selection;
        this.scores = scores;
        this.killedFile = top.resolve(module).resolve("target/killed-mutants.txt");
        selection.sourcesOf(module).forEach(source -> sources.put(source.className(), source));
    }

    /** Counts the mutants that earlier runs have killed as killed, without running them again. */
    void skipKilledMutants() throws IOException {
        skipped = Files.exists(killedFile) ? Set.copyOf(Files.readAllLines(killedFile)) : Set.of();
    }

    /**
     * Runs PIT, and adds its results to the scores.
     *
     * @param classPath the class path of the module's tests
     * @param tests patterns for the test classes, in which {@code *} matches any text
     * @param budgetMs the usual time of all tests that run on one mutant
     */
    void run(List<String> classPath, List<String> tests, int budgetMs, int threads) throws IOException {
        Path folder = top.resolve(module);
        Files.deleteIfExists(folder.resolve(KnownTests.FILE));
        ReportOptions options = new ReportOptions();
        options.setClassPathElements(classPath);
        options.setCodePaths(List.of(folder.resolve("target/classes").toString()));
        options.setSourceDirs(List.of(folder.resolve("src/main/java")));
        options.setReportDir(folder.resolve("target/pit").toString());
        List<String> classes = new ArrayList<>();
        sources.keySet().forEach(name -> classes.addAll(List.of(name, name + "$*")));
        options.setTargetClasses(classes);
        // The compiler copies a finally block to each exit. One mutant changes all copies.
        options.setDetectInlinedCode(true);
        options.setExcludedMethods(List.of("toString"));
        // The class path also has the test classes of other modules.
        Path own = folder.resolve("target/test-classes");
        Predicate<String> wanted = Glob.toGlobPredicates(tests).stream().reduce(name -> false, Predicate::or);
        options.setTargetTests(List.of(wanted.and(name ->
                name.matches(".*Test(\\$.*)?") && Files.exists(own.resolve(name.replace('.', '/') + ".class")))));
        options.setGroupConfig(new TestGroupConfig().withExcludedGroups("thorough"));
        options.addChildJVMArgs(List.of("-ea", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx2g"));
        options.setNumberOfThreads(threads);
        options.setTimeoutConstant(HANG_MS);
        options.setTimeoutFactor(2);
        options.setFailWhenNoMutations(false);
        options.setVerbosity(Verbosity.QUIET);
        options.addOutputFormats(List.of(Hooks.NAME));
        new EntryPoint()
                .execute(folder.toFile(), options, plugins(new Hooks(budgetMs)), Map.of("LANGUAGE", "C"))
                .getError()
                .ifPresent(error -> {
                    throw new IllegalStateException("PIT has failed in " + module, error);
                });
    }

    private static PluginServices plugins(Hooks hooks) {
        var onClassPath = new ServicesFromClassLoader(PitRun.class.getClassLoader());
        return new PluginServices(new Services() {
            @Override
            public <S> Collection<S> load(Class<S> type) {
                List<S> plugins = new ArrayList<>(onClassPath.load(type));
                if (type.isInstance(hooks)) {
                    plugins.add(type.cast(hooks));
                }
                return plugins;
            }
        });
    }

    /** Returns the fastest and nearest of the tests that cover a mutant, as many as the budget allows. */
    static List<TestInfo> withinBudget(List<TestInfo> bestFirst, int budgetMs) {
        List<TestInfo> chosen = new ArrayList<>();
        int leftMs = budgetMs;
        for (TestInfo test : bestFirst) {
            if (test.getTime() + TEST_START_MS <= leftMs) {
                leftMs -= test.getTime() + TEST_START_MS;
                chosen.add(test);
            }
        }
        return chosen;
    }

    private Source sourceOf(MutationDetails mutant) {
        return sources.get(mutant.getClassName().asJavaName().replaceFirst("\\$.*", ""));
    }

    private String codeOf(MutationDetails mutant) {
        try {
            return Files.readAllLines(top.resolve(sourceOf(mutant).path())).get(mutant.getLineNumber() - 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void append(Path file, List<String> lines) {
        try {
            Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With the code, so that the result of a line does not outlast an edit of it. */
    private String idOf(MutationDetails mutant) {
        return mutant.getId() + codeOf(mutant);
    }

    /** The plugins by which this run selects mutants and tests, and gets the results. */
    private final class Hooks
            implements MutationInterceptorFactory,
                    MutationInterceptor,
                    TestPrioritiserFactory,
                    MutationResultListenerFactory,
                    MutationResultListener {
        static final String NAME = "barnabas";

        private final int budgetMs;

        Hooks(int budgetMs) {
            this.budgetMs = budgetMs;
        }

        @Override
        public Collection<MutationDetails> intercept(Collection<MutationDetails> mutants, Mutater mutater) {
            List<MutationDetails> toRun = new ArrayList<>();
            for (MutationDetails mutant : mutants) {
                if (!selection.contains(sourceOf(mutant), mutant.getLineNumber())) {
                    continue;
                }
                if (skipped.contains(idOf(mutant))) {
                    scores.addKilled();
                } else {
                    toRun.add(mutant);
                }
            }
            return toRun;
        }

        @Override
        public TestPrioritiser makeTestPrioritiser(Properties settings, CodeSource code, CoverageDatabase coverage) {
            TestPrioritiser all = new DefaultTestPrioritiser(coverage);
            Set<String> known = new HashSet<>();
            return mutant -> {
                // Tests of other packages often have threads, and notice a mutant only by a time-out.
                String own = sourceOf(mutant).packageName() + ".";
                List<TestInfo> tests = new ArrayList<>(all.assignTests(mutant));
                tests.sort(Comparator.comparing(test -> !test.getName().startsWith(own)));
                tests = withinBudget(tests, budgetMs);
                List<String> added = tests.stream()
                        .map(TestInfo::getName)
                        .filter(name -> !known.contains(name))
                        .toList();
                known.addAll(added);
                append(top.resolve(module).resolve(KnownTests.FILE), added);
                return tests;
            };
        }

        @Override
        public void handleMutationResult(ClassMutationResults results) {
            List<String> killed = new ArrayList<>();
            for (MutationResult result : results.getMutations()) {
                MutationDetails mutant = result.getDetails();
                // PIT also counts a mutant as detected if it could not be run.
                if (KILLED.contains(result.getStatus())) {
                    scores.addKilled();
                    killed.add(idOf(mutant));
                } else {
                    scores.add(new Scores.Survivor(
                            sourceOf(mutant).simpleName(),
                            mutant.getLineNumber(),
                            mutant.getDescription(),
                            codeOf(mutant),
                            result.getStatus() == DetectionStatus.SURVIVED));
                }
            }
            System.err.printf(
                    "%s: %s of %s killed, %s of them by a time-out%n",
                    results.getMutatedClass().getNameWithoutPackage(),
                    killed.size(),
                    results.getMutations().size(),
                    results.getMutations().stream()
                            .filter(result -> result.getStatus() == DetectionStatus.TIMED_OUT)
                            .count());
            append(killedFile, killed);
        }

        @Override
        public Feature provides() {
            // After PIT's own filters, so that their mutants are never counted.
            return Feature.named(NAME).withOnByDefault(true).withOrder(1000);
        }

        @Override
        public InterceptorType type() {
            return InterceptorType.REPORT;
        }

        @Override
        public MutationInterceptor createInterceptor(InterceptorParameters parameters) {
            return this;
        }

        @Override
        public MutationResultListener getListener(Properties settings, ListenerArguments arguments) {
            return this;
        }

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public String description() {
            return NAME;
        }

        @Override
        public void begin(ClassTree mutated) {}

        @Override
        public void end() {}

        @Override
        public void runStart() {}

        @Override
        public void runEnd() {}
    }
}
