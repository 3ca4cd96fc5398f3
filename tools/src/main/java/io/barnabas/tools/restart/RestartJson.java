package io.barnabas.tools.restart;

import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.metadata.RollingRestartLease;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import java.util.List;

/** The JSON form of a rolling restart's plan and progress. */
final class RestartJson {
    private RestartJson() {}

    static void status(JsonObject json, RestartReport report) {
        boolean exists = report.leaseStatus() != RollingRestartLease.Status.NONE;
        progress(json, report.leaseStatus().name(), report.lease())
                .with("step", exists ? report.lease().step() : null)
                .with("user", exists ? report.response().leaseUser() : null);
    }

    static JsonObject progress(JsonObject json, String state, RollingRestartLease lease) {
        return json.with("state", state)
                .with("done", lease.done())
                .with("remaining", lease.remaining())
                .with("demoted", lease.demoted());
    }

    /** @param command null if the broker is not running */
    static JsonObject broker(RestartReport report, int id, String command, boolean acceptNeverSafe) {
        StopCheck check = report.check(id).orElse(null);
        return new JsonObject()
                .with("brokerId", id)
                .with("controller", id == report.response().controllerId())
                .with("command", command)
                .with("mayStop", check == null ? null : report.verdict(check, acceptNeverSafe))
                .with("affectedPartitions", check == null ? 0 : check.affected())
                .with(
                        "problems",
                        check == null
                                ? List.of()
                                : check.partitions().stream()
                                        .map(each -> new Problem(each.topic(), each.partition(), each.reason()).json())
                                        .toList());
    }
}
