package io.barnabas.tests.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The program behind {@code scripts/test}: runs one test class in a copy of the checkout, {@code target/unchecked}. So the classes of
 * other builds, and the jars of running servers, stay as they are.
 *
 * <p>In the copy, Maven compiles only the sources that have no class file. This program deletes the class files that an edit may have
 * made stale. The script compiles this file alone, so it can use no other class of the project.
 */
public final class SingleTest {
    private static final Pattern GENERATED =
            Pattern.compile("components|(.*/)?(target|logs|__pycache__|\\.git|\\.idea|\\.vscode|\\.cifuzz-corpus)");

    /** The clients that {@code scripts/conformance} has installed. */
    private static final String CLIENTS = "tests/conformance/target/strangers";

    private final Path top;
    private final Path copy;
    /** The files of the checkout, relative to its top. */
    private final Set<String> files = new TreeSet<>();

    SingleTest(Path top) throws IOException {
        this.top = top;
        this.copy = Files.createDirectories(top.resolve("target/unchecked"));
        list(top, top, files);
    }

    /** @param args the top folder, {@code CLASS} or {@code CLASS#METHOD}, and options for Maven */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path top = Path.of(args[0]).toRealPath();
        Files.createDirectories(top.resolve("target"));
        try (FileChannel lock = FileChannel.open(top.resolve("target/unchecked.lock"), CREATE, WRITE)) {
            if (lock.tryLock() == null) {
                System.err.println("Waiting for another scripts/test in this checkout");
                lock.lock();
            }
            System.exit(new SingleTest(top).run(args[1], List.of(args).subList(2, args.length)));
        } catch (IllegalArgumentException e) {
            System.err.println("scripts/test: " + e.getMessage());
            System.exit(2);
        }
    }

    private static void list(Path root, Path folder, Set<String> found) throws IOException {
        for (Path child : children(folder)) {
            String name = root.relativize(child).toString().replace(File.separatorChar, '/');
            if (!name.contains("/src/") && GENERATED.matcher(name).matches()) {
                continue;
            }
            if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                list(root, child, found);
            } else if (Files.isRegularFile(child)) {
                found.add(name);
            }
        }
    }

    private int run(String test, List<String> options) throws IOException, InterruptedException {
        String className = test.replaceFirst("#.*", "");
        String source = find(className);
        String selection =
                source.replaceFirst(".*/src/test/java/(.*)\\.java", "$1") + test.substring(className.length());
        boolean integration = source.endsWith("IT.java");
        update();
        if (Files.exists(top.resolve(CLIENTS)) && !Files.isSymbolicLink(copy.resolve(CLIENTS))) {
            delete(copy.resolve(CLIENTS));
            Files.createDirectories(copy.resolve(CLIENTS).getParent());
            Files.createSymbolicLink(copy.resolve(CLIENTS), top.resolve(CLIENTS));
        }

        // A method may be in a nested class.
        String pattern = test.contains("#") ? selection + "," + selection.replace("#", "$*#") : selection;
        List<String> command = new ArrayList<>(List.of("mvn", "-B", "-ntp", "-q", "-pl", module(source), "-am"));
        command.addAll(
                integration
                        ? List.of("verify", "-Dtest=None", "-Dit.test=" + pattern)
                        : List.of("test", "-Dtest=" + pattern));
        command.addAll(List.of(
                "-P!checks",
                "-Dmaven.compiler.useIncrementalCompilation=false",
                "-Dmaven.test.failure.ignore=false",
                "-Dmaven.test.redirectTestOutputToFile=false",
                "-Dsurefire.failIfNoSpecifiedTests=false",
                "-Dfailsafe.failIfNoSpecifiedTests=false"));
        // The tests of both stages run, unless a profile selects those with its own tag.
        if (options.stream()
                .noneMatch(option -> option.matches("-P.*(soak|rolls|comparison|plugins|vault|tenants).*"))) {
            command.addAll(List.of("-Dtests.only=", "-Dtests.without=${tests.optional}"));
        }
        command.addAll(options);
        System.err.println("Building " + module(source) + " in target/unchecked, and running " + test);
        int code = maven(command);
        if (code != 0) {
            return code;
        }
        String reports = module(source) + (integration ? "/target/failsafe-reports" : "/target/surefire-reports");
        return report(copy.resolve(reports), selection.replaceFirst("#.*", "").replace('/', '.'));
    }

    private int maven(List<String> command) throws IOException, InterruptedException {
        Process maven = new ProcessBuilder(command)
                .directory(copy.toFile())
                .redirectErrorStream(true)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(maven::destroy));
        try (BufferedReader output = maven.inputReader(UTF_8)) {
            // The compiler's messages must name the files that the user edits.
            output.lines()
                    .forEach(line ->
                            System.out.println(line.contains(".java:[") ? line.replace(copy + "/", top + "/") : line));
        }
        return maven.waitFor();
    }

    /** Maven also succeeds if the selection matched no test. That must not look like a pass. */
    private static int report(Path reports, String className) throws IOException {
        long tests = 0;
        long skipped = 0;
        for (Path report : children(reports)) {
            if (report.getFileName().toString().startsWith("TEST-" + className)) {
                List<String> lines = Files.readAllLines(report);
                tests += lines.stream()
                        .filter(line -> line.startsWith("  <testcase "))
                        .count();
                skipped += lines.stream()
                        .filter(line -> line.startsWith("    <skipped"))
                        .count();
                lines.stream()
                        .filter(line -> line.contains("Assumption failed: "))
                        .map(line -> line.replaceFirst(".*Assumption failed: ", "Skipped: "))
                        .distinct()
                        .forEach(System.out::println);
            }
        }
        if (tests == 0) {
            throw new IllegalArgumentException("no test ran. Check the name of the method. A test with a tag such as"
                    + " \"rolls\" needs its profile: scripts/test CLASS -Prolls");
        }
        System.out.println((tests - skipped) + " passed, " + skipped + " skipped");
        return tests > skipped ? 0 : 1;
    }

    /** Returns the source file of a test class, whose name may begin with its package or the end of that. */
    String find(String className) {
        String end = "/" + className.replace('.', '/') + ".java";
        List<String> found = files.stream()
                .filter(file -> file.contains("/src/test/java/") && file.endsWith(end))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("no module has a test class " + className + ".");
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException(
                    "add the package, because several classes have this name:\n  " + String.join("\n  ", found));
        }
        return found.get(0);
    }

    /** Makes the copy equal to the checkout. Stale output is deleted first, so an interruption leaves none behind. */
    void update() throws IOException {
        Set<String> all = new TreeSet<>(files);
        list(copy, copy, all);
        List<String> changed = new ArrayList<>();
        for (String file : all) {
            if (!isInBoth(file) || Files.mismatch(top.resolve(file), copy.resolve(file)) >= 0) {
                changed.add(file);
            }
        }
        Set<String> cleared = new HashSet<>();
        for (String file : changed) {
            deleteOutputOf(file, cleared);
        }
        for (String file : changed) {
            Files.deleteIfExists(copy.resolve(file));
        }
        for (String file : changed) {
            if (files.contains(file)) {
                Files.createDirectories(copy.resolve(file).getParent());
                Files.copy(top.resolve(file), copy.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private boolean isInBoth(String file) {
        return files.contains(file) && Files.isRegularFile(copy.resolve(file));
    }

    private void deleteOutputOf(String file, Set<String> cleared) throws IOException {
        // The generator writes the classes of the protocol, on which nearly every module depends.
        if (file.endsWith("pom.xml") || file.startsWith(".mvn/") || file.startsWith("client/message-generator/")) {
            for (String module : modules()) {
                clear(module, "target", cleared);
            }
        } else if (file.contains("/src/")) {
            boolean test = file.contains("/src/test/");
            if (file.matches(".*/src/(main|test)/java/.*\\.java")
                    && isInBoth(file)
                    && outline(top.resolve(file)).equals(outline(copy.resolve(file)))) {
                deleteClasses(copy.resolve(file.replace("/src/main/java/", "/target/classes/")
                        .replace("/src/test/java/", "/target/test-classes/")));
            } else {
                clear(module(file), test ? "target/test-classes" : "target", cleared);
            }
        }
    }

    private static void deleteClasses(Path source) throws IOException {
        String name = source.getFileName().toString().replace(".java", "");
        for (Path file : children(source.getParent())) {
            if (file.getFileName().toString().matches(Pattern.quote(name) + "(\\$.*)?\\.class")) {
                Files.delete(file);
            }
        }
    }

    /** Deletes the folder in the module, and in all modules that depend on it. */
    private void clear(String module, String folder, Set<String> cleared) throws IOException {
        Path pom = top.resolve(module).resolve("pom.xml");
        if (!cleared.add(module + " " + folder) || !Files.exists(pom)) {
            return;
        }
        delete(copy.resolve(module).resolve(folder));
        String artifact = Files.readAllLines(pom).stream()
                .filter(line -> line.startsWith("  <artifactId>"))
                .findFirst()
                .orElseThrow()
                .strip();
        for (String other : modules()) {
            if (Files.readString(top.resolve(other).resolve("pom.xml")).contains(artifact)) {
                clear(other, folder, cleared);
            }
        }
    }

    private List<String> modules() {
        return files.stream()
                .filter(file -> file.endsWith("/pom.xml"))
                .map(file -> file.substring(0, file.lastIndexOf('/')))
                .toList();
    }

    private static String module(String source) {
        return source.substring(0, source.indexOf("/src/"));
    }

    /** Returns the source without the bodies of its methods. No other file is compiled differently if only those change. */
    private static String outline(Path source) throws IOException {
        String text = Files.readString(source);
        StringBuilder outline = new StringBuilder();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, UTF_8)) {
            List<Object> errors = new ArrayList<>();
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, errors::add, List.of("-proc:none"), null, manager.getJavaFileObjects(source));
            CompilationUnitTree unit = task.parse().iterator().next();
            if (!errors.isEmpty()) {
                return text;
            }
            SourcePositions positions = Trees.instance(task).getSourcePositions();
            var bodies = new TreeScanner<Void, Void>() {
                int end;

                @Override
                public Void visitMethod(MethodTree method, Void nothing) {
                    if (method.getBody() != null) {
                        outline.append(text, end, (int) positions.getStartPosition(unit, method.getBody()));
                        end = (int) positions.getEndPosition(unit, method.getBody());
                    }
                    return null;
                }
            };
            bodies.scan(unit, null);
            return outline + text.substring(bodies.end);
        }
    }

    private static void delete(Path path) throws IOException {
        if (!Files.isSymbolicLink(path)) {
            for (Path child : children(path)) {
                delete(child);
            }
        }
        Files.deleteIfExists(path);
    }

    private static List<Path> children(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList();
        }
    }
}
