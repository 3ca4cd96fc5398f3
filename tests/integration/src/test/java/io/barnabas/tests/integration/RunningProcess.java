package io.barnabas.tests.integration;

import io.barnabas.common.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A child process whose output is collected line by line. Closing this object ends the process. It inherits neither ignored signals nor
 * the user's options for Kafka and Java.
 */
public final class RunningProcess implements AutoCloseable {
    private static final Duration END_LIMIT = Duration.ofSeconds(60);

    /** KAFKA_OPTS stays, because the pom sets it. */
    private static final Pattern USERS_OPTIONS =
            Pattern.compile("KAFKA_(?!OPTS$).*|JMX_PORT|CLASSPATH|LOG_DIR|EXTRA_ARGS"
                    + "|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS|BARNABAS_(NO_CDS|NO_INSTALL|PRINT_COMMAND)");

    private static final Pattern PRODUCT_FRAME = Pattern.compile("\tat io\\.barnabas\\.(?!tests\\.)");

    /**
     * A build that a script starts with {@code &} ignores SIGINT, and one under nohup ignores SIGHUP. Neither Java nor bash can undo
     * that for a child. GNU's env can.
     */
    private static final boolean CAN_RESET_SIGNALS = exitCode("env", "--default-signal", "true") == 0;

    private final String name;
    private final Process process;
    private final List<String> out = new ArrayList<>();
    private final List<String> err = new ArrayList<>();
    private final List<Thread> readers = new ArrayList<>();

    private RunningProcess(String name, Process process) {
        this.name = name;
        this.process = process;
        readers.add(read(process.getInputStream(), out));
        readers.add(read(process.getErrorStream(), err));
    }

    public static RunningProcess start(
            String name, Path directory, Map<String, String> environment, List<String> command) {
        List<String> words = new ArrayList<>(command);
        if (CAN_RESET_SIGNALS) {
            // env would search the PATH of the child, which some tests replace.
            words.set(0, locate(command.get(0)));
            words.addAll(0, List.of("env", "--default-signal"));
        }
        ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile());
        builder.environment().keySet().removeIf(USERS_OPTIONS.asMatchPredicate());
        builder.environment().putAll(environment);
        try {
            RunningProcess started = new RunningProcess(name, builder.start());
            ProcessLogs.add(started);
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String locate(String program) {
        if (program.contains("/")) {
            return program;
        }
        return Stream.of(System.getenv("PATH").split(":"))
                .map(folder -> Path.of(folder, program).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> new UncheckedIOException(new IOException(program + " is not on the PATH")))
                .toString();
    }

    private static int exitCode(String... command) {
        try {
            return new ProcessBuilder(command).start().waitFor();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private Thread read(InputStream stream, List<String> lines) {
        Thread reader = new Thread(() -> {
            try (BufferedReader text = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                String previous = "";
                for (String line = text.readLine(); line != null; line = text.readLine()) {
                    synchronized (lines) {
                        lines.add(line);
                    }
                    if (previous.contains("java.lang.AssertionError")
                            && PRODUCT_FRAME.matcher(line).lookingAt()) {
                        ProcessLogs.addFailedAssertion(this, previous);
                    }
                    previous = line;
                }
            } catch (IOException e) {
                // The stream is closed when the process ends. Keep the lines that were read.
                synchronized (lines) {
                    lines.add("<" + e.getMessage() + ">");
                }
            }
        });
        reader.setDaemon(true);
        reader.start();
        return reader;
    }

    /** Writes to the process's standard input and closes it. */
    public void type(String text) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes to the process's standard input and leaves it open. */
    public void say(String text) {
        try {
            OutputStream in = process.getOutputStream();
            in.write(text.getBytes(StandardCharsets.UTF_8));
            in.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<String> out() {
        synchronized (out) {
            return List.copyOf(out);
        }
    }

    public List<String> err() {
        synchronized (err) {
            return List.copyOf(err);
        }
    }

    /** Standard error without the hint that a consumer prints if the brokers need over 3 seconds to create the offsets topic. */
    public List<String> consumerErr() {
        return err().stream()
                .filter(line -> !line.contains("still has no coordinator"))
                .toList();
    }

    public boolean said(String text) {
        return out().stream().anyMatch(line -> line.contains(text))
                || err().stream().anyMatch(line -> line.contains(text));
    }

    public void awaitLine(String text, Duration limit) {
        Await.until(
                name + " says '" + text + "'",
                limit,
                () -> {
                    if (said(text)) {
                        return true;
                    }
                    if (!process.isAlive()) {
                        joinReaders();
                        return said(text)
                                || fail("ended with " + process.exitValue() + " before it said '" + text + "'");
                    }
                    return false;
                },
                this::transcript);
    }

    private boolean fail(String what) {
        throw new AssertionError(name + " " + what + "\n" + transcript());
    }

    /** Waits until the process has exited and its output is read. Returns the exit code. */
    public int awaitExit(Duration limit) {
        try {
            long startNs = System.nanoTime();
            while (!process.waitFor(Math.min(limit.toMillis(), 1_000), TimeUnit.MILLISECONDS)) {
                if (Await.isOver(startNs, limit)) {
                    throw new AssertionError(name + " did not end within " + limit + "\n" + transcript());
                }
            }
            joinReaders();
            return process.exitValue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void joinReaders() throws InterruptedException {
        for (Thread reader : readers) {
            reader.join(END_LIMIT.toMillis());
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** The listener runs on another thread. */
    void setExitListener(Runnable listener) {
        var unused = process.onExit().thenRun(listener);
    }

    String name() {
        return name;
    }

    public long pid() {
        return process.pid();
    }

    /** Sends a signal that Java has no API for, such as INT, STOP or CONT. */
    public void signal(String signal) {
        signal(process.pid(), signal);
    }

    /** Sends a signal to a process that a script has started in the background. */
    public static void signal(long pid, String signal) {
        // The shell's own kill, because the program of that name may be missing.
        String command = "kill -s " + signal + " " + pid;
        if (exitCode("sh", "-c", command) != 0) {
            throw new AssertionError(command + " failed");
        }
    }

    /** SIGTERM, then waits. */
    public int terminate() {
        requestEnd();
        return awaitExit(END_LIMIT);
    }

    /** SIGKILL, then waits. */
    public void killHard() {
        process.destroyForcibly();
        awaitExit(END_LIMIT);
    }

    /** SIGTERM, without waiting. */
    public void requestEnd() {
        // Process.destroy() would close the pipes and lose the last output.
        process.toHandle().destroy();
    }

    /** SIGKILL, without waiting. */
    public void abandon() {
        process.destroyForcibly();
    }

    public String transcript() {
        return transcript(Integer.MAX_VALUE);
    }

    /** The last lines of each stream. */
    public String transcript(int maxLines) {
        return "--- " + name + " stdout\n" + last(maxLines, out()) + "\n--- stderr\n" + last(maxLines, err());
    }

    private static String last(int count, List<String> lines) {
        return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            process.destroy();
            try {
                if (!process.waitFor(END_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                    process.destroyForcibly().waitFor();
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }
}
