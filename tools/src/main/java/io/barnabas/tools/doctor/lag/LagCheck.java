package io.barnabas.tools.doctor.lag;

import io.barnabas.cli.BaseCommand;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.AdminConfig;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * Observes a consumer group, and prints why it lags. It changes nothing, and does not join the group.
 *
 * @param connection the options with which the advised commands reach the cluster
 * @param timeoutMs the wait for a leader
 */
public record LagCheck(BaseCommand command, JsonOption json, String connection, int timeoutMs) {
    public static final int DEFAULT_SECONDS = 30;
    public static final int MAX_SECONDS = 900;

    private static final long PAUSE_MS = 500;

    /** A long observation has longer pauses, which bounds its memory. */
    private static final int MAX_SAMPLES = 300;

    /** A coordinator that has just moved needs some seconds to load its groups. */
    private static final int COORDINATOR_TIMEOUT_MS = 15_000;

    /**
     * Returns the exit code.
     *
     * @param seconds the time to observe; null to end as soon as the answer is certain, and at the latest after the default time
     */
    public int run(Map<String, String> settings, String group, Integer seconds)
            throws ExecutionException, InterruptedException {
        settings.putIfAbsent(
                AdminConfig.DEFAULT_API_TIMEOUT_MS, String.valueOf(Math.max(timeoutMs, COORDINATOR_TIMEOUT_MS)));
        long limitMs = 1000L * (seconds == null ? DEFAULT_SECONDS : seconds);
        try (Admin admin = Admin.create(settings);
                MarkerProbe markers = new MarkerProbe(settings, timeoutMs)) {
            Throttles throttles = new Throttles(admin, timeoutMs);
            Sampler sampler = new Sampler(admin, group, timeoutMs, markers, throttles);
            List<Sample> samples = new ArrayList<>(List.of(sampler.take()));
            List<Quota> quotas = Quota.describe(admin);
            while (true) {
                Evidence evidence = new Evidence(samples, quotas, throttles.blindness(), markers.forbidden(), Map.of());
                if (evidence.last().atMs() >= limitMs
                        || (seconds == null
                                && LagRules.diagnose(evidence, connection).isCertain())) {
                    return conclude(admin, evidence);
                } else if (samples.size() == 1) {
                    command.err.println(
                            "Observing the group for " + (seconds == null ? "up to " : "") + limitMs / 1000 + " s.");
                }
                Thread.sleep(Math.max(PAUSE_MS, limitMs / MAX_SAMPLES));
                samples.add(sampler.take());
            }
        }
    }

    private int conclude(Admin admin, Evidence evidence) {
        LagReport report = LagRules.diagnose(evidence, connection);
        List<TopicPartition> held = report.causes().stream()
                .filter(cause -> cause.kind() == Cause.Kind.OPEN_TRANSACTION)
                .flatMap(cause -> cause.partitions().stream())
                .toList();
        if (!held.isEmpty()) {
            report = LagRules.diagnose(evidence.with(OpenTransaction.find(admin, evidence.last(), held)), connection);
        }
        json.print(report, command.out);
        return report.status().exitCode;
    }
}
