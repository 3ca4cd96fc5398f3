package io.barnabas.tools.doctor;

import io.barnabas.cli.BaseCommand;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.diagnosis.RestartReport.Verdict;
import io.barnabas.tools.JsonOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** {@code kafka-doctor.sh --may-stop}: says whether a broker can be stopped without an outage. It changes nothing. */
record MayStop(BaseCommand command, JsonOption json, int brokerId, boolean acceptNeverSafe) {
    /** Like every failure of a command, so that no mistake is taken for an answer. */
    static final int UNKNOWN = BaseCommand.FAILURE;

    static final int NOT_YET = 2;
    static final int NEVER = 3;

    private static final Backoff POLL = new Backoff(250, 2_000);

    /** Returns the exit code. Until the time is over, it repeats the check after "not yet" and after errors that may pass. */
    int run(Map<String, String> settings, int waitSeconds) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
        for (int attempt = 1; ; attempt++) {
            // A client that has found no bootstrap server does not try again.
            try (Admin admin = Admin.create(settings)) {
                RestartReport report = new RestartReport(admin.privateCalls()
                        .describeRestarts(List.of(brokerId), CallOptions.DEFAULT)
                        .get());
                StopCheck check = report.check(brokerId).orElse(null);
                if (check == null) {
                    return unknown("It is not registered, and has no replicas. Is that the right id?");
                } else if (report.verdict(check, acceptNeverSafe) != Verdict.NOT_YET || isOver(deadlineNs)) {
                    return print(report, check);
                }
            } catch (ExecutionException e) {
                Errors error = e.getCause() instanceof ApiException api ? api.error() : Errors.UNKNOWN_SERVER_ERROR;
                if (error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
                    return unknown("The check needs the permission Describe on the cluster.");
                } else if (error == Errors.SASL_AUTHENTICATION_FAILED || isOver(deadlineNs)) {
                    return failed(error, e.getCause());
                }
            }
            if (attempt == 1) {
                command.err.println(
                        "Waiting for up to " + waitSeconds + " s until broker " + brokerId + " may be stopped.");
            }
            Thread.sleep(POLL.afterFailures(attempt));
        }
    }

    private static boolean isOver(long deadlineNs) {
        return System.nanoTime() - deadlineNs >= 0;
    }

    private int failed(Errors error, Throwable failure) {
        return unknown(failure.getMessage()
                + (error == Errors.UNSUPPORTED_VERSION ? " For Apache Kafka alone, use --preflight." : ""));
    }

    private int unknown(String reason) {
        json.print(new StopAnswer.Unknown(brokerId, reason), command.out);
        return UNKNOWN;
    }

    private int print(RestartReport report, StopCheck check) {
        Verdict verdict = report.verdict(check, acceptNeverSafe);
        json.print(new StopAnswer(report, check, verdict), command.out);
        if (verdict == Verdict.NEVER) {
            command.hint("add replicas with kafka-balance.sh --replication-factor N --topic NAME, or lower"
                    + " min.insync.replicas. --accept-never-safe accepts the outage.");
        }
        return switch (verdict) {
            case YES -> BaseCommand.SUCCESS;
            case NOT_YET -> NOT_YET;
            case NEVER -> NEVER;
        };
    }
}
