package io.barnabas.tests.runner;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The verdict of a whole build, from the test reports of all modules. The other modules ignore their failed tests, so that all tests
 * run. This class then fails the build, and prints the command that repeats each of them.
 */
public final class Summary {
    private static final int MAX_REASON_LENGTH = 200;
    private static final int SLOWEST_CLASSES = 10;

    private final Path top;
    /** The first reason of each failed test, by {@code CLASS#METHOD}, or by {@code CLASS} if its set-up failed. */
    private final Map<String, String> failed = new TreeMap<>();
    /** The number of skipped tests for each {@code CLASS: REASON}. */
    private final Map<String, Integer> skipped = new TreeMap<>();
    /** The seconds of each test class, with its set-up. */
    private final Map<String, Double> seconds = new TreeMap<>();

    private int tests;

    Summary(Path top) throws IOException, XMLStreamException {
        this.top = top;
        for (Path module : modules(top)) {
            for (String plugin : List.of("surefire", "failsafe")) {
                for (Path report : reports(module.resolve("target/" + plugin + "-reports"))) {
                    read(report);
                }
            }
        }
    }

    /**
     * Runs inside Maven. If {@code BARNABAS_CHECK_SKIPS} is set, as in CI, a skipped test fails the build unless
     * {@code tests/allowed-skips.txt} lists it.
     *
     * @param args the top folder, and {@code -P} with the tags that the build has selected, if any
     */
    public static void main(String[] args) throws IOException, XMLStreamException {
        Summary summary = new Summary(Path.of(args[0]));
        List<String> forbiddenSkips =
                System.getenv("BARNABAS_CHECK_SKIPS") == null ? List.of() : summary.unlistedSkips();
        // scripts/test runs the tests of both stages without a profile.
        String text = summary.text(args[1].matches("-P(slow,thorough)?") ? "" : " " + args[1], forbiddenSkips);
        // Maven prints some 50 lines after its last module.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.print(text)));
        if (!summary.failed.isEmpty() || !forbiddenSkips.isEmpty()) {
            throw new IllegalStateException("Tests have failed or were skipped. The list is at the end of the output.");
        }
    }

    /** Returns the folder and the folders of all modules below it. */
    static Set<Path> modules(Path folder) throws IOException {
        Set<Path> modules = new LinkedHashSet<>(List.of(folder));
        String pom = Files.readString(folder.resolve("pom.xml"));
        for (var module :
                Pattern.compile("<module>(.*?)<").matcher(pom).results().toList()) {
            if (Files.isDirectory(folder.resolve(module.group(1)))) {
                modules.addAll(modules(folder.resolve(module.group(1))));
            }
        }
        return modules;
    }

    private static List<Path> reports(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("TEST-.*\\.xml"))
                    .toList();
        }
    }

    private void read(Path report) throws IOException, XMLStreamException {
        try (InputStream in = Files.newInputStream(report)) {
            XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(in);
            String className = "";
            String method = "";
            while (xml.hasNext()) {
                switch (xml.next() == XMLStreamConstants.START_ELEMENT ? xml.getLocalName() : "") {
                    case "testsuite" ->
                        seconds.merge(
                                xml.getAttributeValue(null, "name").replaceFirst("\\$.*", ""),
                                Double.parseDouble(
                                        xml.getAttributeValue(null, "time").replace(",", "")),
                                Double::sum);
                    case "testcase" -> {
                        tests++;
                        String[] nesting =
                                xml.getAttributeValue(null, "classname").split("\\$");
                        className = nesting[0];
                        // Parameters and indexes follow the name. A nested class is repeated with its outer class.
                        method = nesting.length > 1
                                ? ""
                                : xml.getAttributeValue(null, "name").replaceFirst("(?s)\\W.*", "");
                    }
                    case "failure", "error" ->
                        failed.putIfAbsent(method.isEmpty() ? className : className + "#" + method, reason(xml));
                    case "skipped" -> skipped.merge(className + ": " + reason(xml), 1, Integer::sum);
                    default -> {}
                }
            }
        }
    }

    private static String reason(XMLStreamReader xml) throws XMLStreamException {
        String message = xml.getAttributeValue(null, "message");
        String text = message == null || message.isBlank() ? xml.getElementText() : message;
        // Surefire begins a new line after the class of an exception whose message has several lines.
        String line = text.replaceFirst("^\\s*(org.opentest4j.TestAbortedException:\\s*)?(Assumption failed: )?", "")
                .lines()
                .findFirst()
                .orElse("");
        return line.length() > MAX_REASON_LENGTH ? line.substring(0, MAX_REASON_LENGTH) + "..." : line;
    }

    List<String> unlistedSkips() throws IOException {
        List<Pattern> allowed = Files.readAllLines(top.resolve("tests/allowed-skips.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Pattern::compile)
                .toList();
        return skipped.keySet().stream()
                .filter(skip ->
                        allowed.stream().noneMatch(rule -> rule.matcher(skip).find()))
                .toList();
    }

    /** @param profile the words that follow the name of a test in its command */
    String text(String profile, List<String> forbiddenSkips) {
        if (tests == 0) {
            return "";
        }
        int skips = skipped.values().stream().mapToInt(Integer::intValue).sum();
        StringBuilder text = new StringBuilder("\nThe slowest classes:\n");
        seconds.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SLOWEST_CLASSES)
                .forEach(slow -> text.append("%6s s  %s\n".formatted(Math.round(slow.getValue()), slow.getKey())));
        text.append("\n" + tests + " tests, " + skips + " skipped, " + failed.size() + " failed\n");
        if (!skipped.isEmpty()) {
            text.append("\nSkipped:\n");
            skipped.forEach((skip, count) -> text.append("  " + count + " of " + skip + "\n"));
        }
        if (!forbiddenSkips.isEmpty()) {
            text.append("\nThese skips fail the build, because tests/allowed-skips.txt does not list them:\n");
            forbiddenSkips.forEach(skip -> text.append("  " + skip + "\n"));
        }
        if (!failed.isEmpty()) {
            text.append("\nFailed, each with the command that repeats it:\n");
            failed.forEach(
                    (test, reason) -> text.append("  scripts/test " + test + profile + "\n      " + reason + "\n"));
        }
        return text.toString();
    }
}
