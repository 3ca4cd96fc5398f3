package io.barnabas.tools.doctor;

import io.barnabas.cli.Color;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.diagnosis.RestartReport.Verdict;
import io.barnabas.metadata.RollingRestartLease;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.List;

/** The result of {@link MayStop}. */
record StopAnswer(RestartReport report, StopCheck check, Verdict verdict) implements Result {
    /** The result for a broker that could not be checked. */
    record Unknown(int brokerId, String reason) implements Result {
        @Override
        public void printText(PrintStream out) {
            Color.WARNING.println(out, "unknown: broker " + brokerId + " could not be checked");
            out.println("  " + reason);
        }

        @Override
        public JsonObject json() {
            return new JsonObject()
                    .with("brokerId", brokerId)
                    .with("verdict", "UNKNOWN")
                    .with("reasons", List.of(reason))
                    .with("isRunning", null)
                    .with("affectedPartitionCount", null)
                    .with("affectedPartitions", null)
                    .with("rollingRestart", null);
        }
    }

    @Override
    public void printText(PrintStream out) {
        String broker = "broker " + check.brokerId();
        Color color = verdict == Verdict.YES ? Color.GOOD : verdict == Verdict.NOT_YET ? Color.WARNING : Color.BAD;
        color.println(
                out,
                switch (verdict) {
                    case YES ->
                        "yes: " + broker
                                + (report.isRegistered(check.brokerId()) ? " may be stopped" : " is not running")
                                + (check.affected() > 0 ? ", with these accepted outages" : "");
                    case NOT_YET -> "not yet: " + broker + " is needed now";
                    case NEVER -> "never: " + broker + " cannot be stopped without an outage";
                });
        reasons().forEach(line -> out.println("  " + line));
        if (report.leaseStatus() != RollingRestartLease.Status.NONE) {
            out.println(report.rollingRestartText());
        }
    }

    @Override
    public JsonObject json() {
        List<JsonObject> partitions = check.partitions().stream()
                .map(each -> new JsonObject()
                        .with("topic", each.topic())
                        .with("partition", each.partition())
                        .with("reason", each.reason()))
                .toList();
        return new JsonObject()
                .with("brokerId", check.brokerId())
                .with("verdict", verdict.name())
                .with("reasons", reasons())
                .with("isRunning", report.isRegistered(check.brokerId()))
                .with("affectedPartitionCount", check.affected())
                .with("affectedPartitions", partitions)
                .with("rollingRestart", report.leaseStatus().name());
    }

    private List<String> reasons() {
        return report.reasons(check, topic -> true, Integer.MAX_VALUE);
    }
}
