package io.barnabas.tools.doctor;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates the broker's JVM options in a dry run of the JVM. Options that open a port, write a file or take memory are left out, because
 * they would disturb the running broker. Only their files are checked.
 *
 * @param command the java program, its options, the main class and one argument
 */
record JvmCheck(List<String> command) {
    private static final int TIMEOUT_S = 60;
    private static final int LINES_SHOWN = 3;
    private static final Pattern PROPERTY = Pattern.compile("-D([^=]+)=(.*)");
    private static final Pattern IN_FILE = Pattern.compile("(?:@|-XX:(?:Flags|VMOptionsFile)=)(.*)");
    private static final Pattern DISTURBS = Pattern.compile(
            "-(javaagent|agentlib|agentpath|Xrun|Xlog|verbose|Xms|Dcom\\.sun\\.management|Dlog4j|XX:\\+?(Log|Dump|PerfData"
                    + "|Management|StartFlight|FlightRecorder|ArchiveClasses|AutoCreate|AOT|On|PrintFlags|PrintCompilation"
                    + "|AlwaysPreTouch|UseLargePages|InitialHeapSize|InitialRAM|MinHeapSize)).*");
    private static final Pattern READS = Pattern.compile("(?:-javaagent:|-agentpath:|-Dlog4j\\.configuration=file:"
            + "|-Djava\\.security\\.(?:auth\\.login\\.config|krb5\\.conf)==?(?:file:)?"
            + "|-Dcom\\.sun\\.management\\.[\\w.]+\\.file=)([^=]+).*");
    private static final Pattern WRITES = Pattern.compile("-Xlog(?:gc:|:[^:]*:(?:file=)?)(?!std(?:out|err))([^:]+).*");
    private static final Pattern MAX_HEAP = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,18})([kKmMgGtT]?)");

    private List<String> options() {
        return command.subList(1, command.size() - 2);
    }

    /** The maximum of the heap, if an option sets it. The last one counts. */
    OptionalLong heapBytes() {
        OptionalLong bytes = OptionalLong.empty();
        for (String option : options()) {
            Matcher heap = MAX_HEAP.matcher(option);
            if (heap.matches()) {
                int power = " kmgt".indexOf(heap.group(2).toLowerCase(Locale.ROOT));
                bytes = OptionalLong.of(Long.parseLong(heap.group(1)) << (10 * power));
            }
        }
        return bytes;
    }

    /** The system properties that another process can have while the broker runs. */
    Map<String, String> harmlessProperties() {
        Map<String, String> properties = new HashMap<>();
        for (String option : options()) {
            Matcher property = PROPERTY.matcher(option);
            // Debug output of TLS, SASL and Kerberos contains passwords and keys.
            if (property.matches()
                    && !DISTURBS.matcher(option).matches()
                    && !property.group(1).endsWith(".debug")) {
                properties.put(property.group(1), property.group(2));
            }
        }
        return properties;
    }

    void run(List<Finding> findings) throws IOException {
        Path logDir = Path.of(harmlessProperties().get("kafka.logs.dir")).toAbsolutePath();
        if (!canCreateFilesIn(logDir)) {
            findings.add(
                    Finding.fail(logDir + " cannot be written", "Set LOG_DIR to a folder that this user may write."));
        }
        List<String> trial = new ArrayList<>(List.of(command.get(0), "--dry-run", "-XX:-UsePerfData"));
        for (String option : options()) {
            files(option, logDir, findings);
            Matcher inFile = IN_FILE.matcher(option);
            if (inFile.matches()) {
                findings.add(Finding.warn(
                        "The options in " + inFile.group(1) + " were not checked or used",
                        "Put them into KAFKA_OPTS for this check."));
            } else if (!DISTURBS.matcher(option).matches()) {
                trial.add(option);
            }
        }
        trial.add(command.get(command.size() - 2));
        dryRun(trial, findings);
        String classPath = options().get(options().lastIndexOf("-cp") + 1);
        for (String entry : classPath.split(File.pathSeparator)) {
            if (!new File(entry.replace("*", ".")).canRead() && !entry.isEmpty()) {
                findings.add(Finding.warn(entry + " in CLASSPATH cannot be read", "Correct or remove it."));
            }
        }
    }

    private static void files(String option, Path logDir, List<Finding> findings) {
        Matcher reads = READS.matcher(option);
        if (reads.matches() && !Files.isReadable(Path.of(reads.group(1)))) {
            findings.add(Finding.fail(
                    option.substring(0, reads.end(1)) + " names a file that cannot be read",
                    "Correct or remove the option."));
        }
        Matcher writes = WRITES.matcher(option);
        if (writes.matches()) {
            Path folder = Path.of(writes.group(1)).toAbsolutePath().getParent();
            // The start script creates LOG_DIR, but no other folder.
            if (!logDir.equals(folder) && !Files.isWritable(folder)) {
                findings.add(
                        Finding.fail(option + " names a folder that cannot be written", "Create it for this user."));
            }
        }
    }

    private static boolean canCreateFilesIn(Path folder) {
        return Files.exists(folder)
                ? Files.isDirectory(folder) && Files.isWritable(folder)
                : canCreateFilesIn(folder.getParent());
    }

    private static void dryRun(List<String> trial, List<Finding> findings) throws IOException {
        Process java = new ProcessBuilder(trial).redirectErrorStream(true).start();
        try {
            if (!java.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                throw new IOException("The JVM did not start within " + TIMEOUT_S + " s. Check its options.");
            }
            // The JVM takes a word without a dash for the main class. It may be the rest of a password with a space.
            String[] lines = new String(java.getInputStream().readAllBytes(), Charset.defaultCharset())
                    .replaceFirst("(?s)main class .*", "main class. A value in the options may have a space.")
                    .lines()
                    .limit(LINES_SHOWN)
                    .toArray(String[]::new);
            if (java.exitValue() != 0) {
                findings.add(Finding.fail(
                        "The JVM refuses its options. Correct them in KAFKA_OPTS or the other variables:", lines));
            } else if (lines.length > 0) {
                findings.add(Finding.warn("The JVM starts, but says:", lines));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while the JVM started");
        } finally {
            java.destroyForcibly();
        }
    }
}
