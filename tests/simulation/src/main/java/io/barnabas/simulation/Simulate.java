package io.barnabas.simulation;

import io.barnabas.simulation.broker.Hooks;
import java.util.Map;
import java.util.TreeMap;

/** The program behind scripts/simulate. It runs all given seeds in order and exits with 1 if any violates an invariant. */
public final class Simulate {
    static final String HARMLESS = "--harmless";

    private Simulate() {}

    /** Brokers with other settings, as in -Dsimulation.settings=key=value,key=value. */
    record Settings(Map<String, String> settings) implements Hooks {}

    /** @param args seeds, or ranges of them as in 1-1000. Those after --harmless select runs of {@link HarmlessScenario} */
    public static void main(String[] args) {
        boolean calm = Boolean.getBoolean("simulation.calm");
        Map<String, String> settings = new TreeMap<>();
        for (String setting : System.getProperty("simulation.settings", "").split(",")) {
            int equals = setting.indexOf('=');
            if (equals > 0) {
                settings.put(setting.substring(0, equals), setting.substring(equals + 1));
            }
        }
        int failures = 0;
        boolean harmless = false;
        for (String arg : args) {
            if (arg.equals(HARMLESS)) {
                harmless = true;
                continue;
            }
            String[] range = arg.split("-", 2);
            long last = Long.parseLong(range[range.length - 1]);
            for (long seed = Long.parseLong(range[0]); seed <= last; seed++) {
                long begin = System.nanoTime();
                try {
                    Hooks hooks = new Settings(settings);
                    Object outcome = harmless
                            ? new HarmlessScenario(seed, hooks).play()
                            : new Scenario(seed, hooks, calm).play();
                    System.out.printf("seed %d: %s (%d ms)%n", seed, outcome, (System.nanoTime() - begin) / 1_000_000);
                } catch (SimulationFailure e) {
                    failures++;
                    System.out.println(
                            range.length == 1
                                    ? trace(e)
                                    : e.getMessage().lines().findFirst().orElse(""));
                }
            }
        }
        System.exit(failures == 0 ? 0 : 1);
    }

    private static String trace(SimulationFailure failure) {
        StringBuilder text = new StringBuilder(failure.getMessage());
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            text.append("\n").append(cause);
            for (StackTraceElement frame : cause.getStackTrace()) {
                text.append("\n    at ").append(frame);
            }
        }
        return text.toString();
    }
}
