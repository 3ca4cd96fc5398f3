package io.barnabas.tests.conformance;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs the scenarios for kafka-clients. It is compiled against the oldest version that it runs with. It follows the contract in
 * {@code tests/conformance/clients/README.md}.
 */
public final class ClientMain {
    private ClientMain() {}

    /** One scenario. */
    interface Use {
        void use() throws Exception;
    }

    public static void main(String[] args) throws IOException {
        Map<String, Use> capabilities = args[0].startsWith("@")
                ? SecuredScenarios.of(Path.of(args[0].substring(1)), args[1])
                : new ClientProgram(Map.of("bootstrap.servers", args[0]), args[1]).capabilities();
        if (List.of(args).contains("erased")) {
            capabilities.put("erased", new ClientProgram(Map.of("bootstrap.servers", args[0]), args[1])::erased);
        }
        boolean allGood = true;
        for (Map.Entry<String, Use> capability : capabilities.entrySet()) {
            if (args.length > 2 && !List.of(args).contains(capability.getKey())) {
                continue;
            }
            long start = System.nanoTime();
            try {
                capability.getValue().use();
                System.out.println(capability.getKey() + " ok");
            } catch (Exception | LinkageError e) {
                allGood = false;
                System.out.println(capability.getKey() + " failed: " + why(e));
            }
            long tookMs = Duration.ofNanos(System.nanoTime() - start).toMillis();
            System.err.println("# " + capability.getKey() + " took " + tookMs + " ms");
        }
        System.exit(allGood ? 0 : 1);
    }

    private static String why(Throwable failure) {
        StringBuilder why = new StringBuilder();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (why.indexOf(cause.toString()) < 0) {
                why.append(why.length() == 0 ? "" : "; cause: ").append(cause);
            }
        }
        return why.toString().replaceAll("\\s+", " ");
    }
}
