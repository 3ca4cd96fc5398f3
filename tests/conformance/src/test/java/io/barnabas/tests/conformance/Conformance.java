package io.barnabas.tests.conformance;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Runs the client programs in parallel lanes, each with its own broker. One program can use the CPU while another waits for a
 * rebalance. {@code scripts/conformance} starts this class and documents its arguments.
 */
final class Conformance {
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final int LANES = 3;

    private Conformance() {}

    public static void main(String[] arguments) throws IOException {
        Server.Broker broker = Server.Broker.BARNABAS;
        boolean secured = false;
        List<String> only = new ArrayList<>();
        for (Iterator<String> options = List.of(arguments).iterator(); options.hasNext(); ) {
            String option = options.next();
            switch (option) {
                case "--broker" -> broker = Server.Broker.valueOf(options.next().toUpperCase(Locale.ROOT));
                case "--secure" -> secured = true;
                case "--only" -> only.add(options.next());
                default -> throw new IllegalArgumentException("no such option: " + option);
            }
        }
        List<Program> programs = Program.all().stream()
                .filter(program -> only.isEmpty() || only.stream().anyMatch(program.client()::startsWith))
                .toList();
        if (programs.isEmpty()) {
            System.err.println("no client is called " + only);
            System.exit(2);
        }
        Path work = Files.createTempDirectory("barnabas-conformance");
        List<Outcome> outcomes = secured
                ? SecuredConformance.run(broker, work, programs, name -> true, Conformance::tell)
                : run(broker, work, programs, Conformance::tell);
        System.out.println();
        System.out.println("Against "
                + (broker == Server.Broker.BARNABAS ? "Barnabas" : "Apache Kafka " + ApacheKafka.RELEASE) + ":");
        Table.lines(outcomes).forEach(System.out::println);
        System.exit(outcomes.stream().allMatch(Outcome::good) ? 0 : 1);
    }

    private static synchronized void tell(Outcome outcome) {
        if (!outcome.program().missing().isEmpty()) {
            System.out.println(outcome.program().client() + ": skipped, not installed: "
                    + outcome.program().missing());
            return;
        }
        System.out.println(outcome.program().client() + ": " + (outcome.good() ? "ok" : "FAILED") + " in "
                + outcome.seconds() + " s");
        if (!outcome.good()) {
            System.out.println(outcome.failure());
            System.out.println(outcome.transcript());
        }
    }

    /** Returns the outcomes in the order of the programs. Calls {@code progress} with each outcome as soon as it is known. */
    static List<Outcome> run(Server.Broker broker, Path work, List<Program> programs, Consumer<Outcome> progress) {
        Queue<Program> waiting = new ConcurrentLinkedQueue<>();
        List<Outcome> outcomes = Collections.synchronizedList(new ArrayList<>());
        for (Program program : programs) {
            if (program.missing().isEmpty()) {
                waiting.add(program);
            } else {
                outcomes.add(Outcome.missing(program));
                progress.accept(outcomes.get(outcomes.size() - 1));
            }
        }
        int lanes = Math.min(LANES, waiting.size());
        ExecutorService threads = Executors.newFixedThreadPool(Math.max(1, lanes));
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int lane = 0; lane < lanes; lane++) {
                Path folder = work.resolve("lane-" + lane);
                running.add(threads.submit(() -> lane(broker, folder, waiting, outcome -> {
                    outcomes.add(outcome);
                    progress.accept(outcome);
                })));
            }
            for (Future<?> lane : running) {
                lane.get();
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError("the conformance run broke off", e);
        } finally {
            threads.shutdownNow();
        }
        outcomes.sort(java.util.Comparator.comparingInt(outcome -> programs.indexOf(outcome.program())));
        return outcomes;
    }

    private static void lane(Server.Broker broker, Path folder, Queue<Program> waiting, Consumer<Outcome> done) {
        try (Server server = Server.start(broker, folder)) {
            for (Program program = waiting.poll(); program != null; program = waiting.poll()) {
                done.accept(run(program, server, server.bootstrap(), folder, Capability.ALL));
            }
        }
    }

    /** @param address the first argument of the program */
    static Outcome run(Program program, Server server, String address, Path folder, List<String> capabilities) {
        long start = System.nanoTime();
        String name = program.client().replace(' ', '-');
        List<String> command = new ArrayList<>(program.command());
        command.add(address);
        command.add(name);
        Path files = scratch(folder, name);
        String failure;
        List<String> said;
        String transcript;
        try (RunningProcess process = RunningProcess.start(name, files, program.environment(), command)) {
            try {
                obey(process, server);
                int exit = process.awaitExit(Duration.ofSeconds(1));
                failure = exit <= 1 ? "" : "exit code " + exit; // exit code 1 means that a capability failed
            } catch (AssertionError e) {
                failure = e.getMessage().lines().findFirst().orElse("no word");
            }
            said = process.out();
            transcript = process.transcript();
        }
        Map<String, String> answers = Outcome.answersIn(said, capabilities);
        long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
        return new Outcome(program, answers, failure, transcript, seconds);
    }

    private static Path scratch(Path folder, String name) {
        try {
            return Files.createDirectories(folder.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Restarts the broker whenever the program requests it, until the program exits. */
    private static void obey(RunningProcess process, Server server) {
        int[] asked = {0};
        Await.until("the program to end", LIMIT, () -> {
            List<String> requests = process.out().stream()
                    .filter(line -> line.startsWith("broker: "))
                    .toList();
            if (requests.size() > asked[0]) {
                server.restart(requests.get(asked[0]++).equals("broker: kill"));
                process.say("restarted\n");
            }
            return !process.isAlive();
        });
    }
}
