package io.barnabas.diagnosis;

import static io.barnabas.common.Quantities.count;

import io.barnabas.common.message.DescribeRestartsResponseData;
import io.barnabas.common.message.DescribeRestartsResponseData.AffectedPartition;
import io.barnabas.common.message.DescribeRestartsResponseData.RegisteredBroker;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.RollingRestartLease;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The meaning of a DescribeRestarts response. The doctor, the rolling restart and the console share it. */
public record RestartReport(DescribeRestartsResponseData response) {
    /** Whether a broker may be stopped. */
    public enum Verdict {
        YES,
        NOT_YET,
        /** Waiting does not help. */
        NEVER
    }

    /** Empty if the broker was not checked, or if it is neither registered nor has replicas. */
    public Optional<StopCheck> check(int brokerId) {
        return response.checks().stream()
                .filter(check -> check.brokerId() == brokerId)
                .findFirst();
    }

    /** The broker's epoch, or {@link BrokerRegistration#NO_EPOCH} if it is not registered. */
    public long epoch(int brokerId) {
        return response.registered().stream()
                .filter(broker -> broker.brokerId() == brokerId)
                .mapToLong(RegisteredBroker::epoch)
                .findFirst()
                .orElse(BrokerRegistration.NO_EPOCH);
    }

    public boolean isRegistered(int brokerId) {
        return epoch(brokerId) != BrokerRegistration.NO_EPOCH;
    }

    /** @param acceptNeverSafe whether partitions that need all their replicas may have an outage, once all these are in sync */
    public Verdict verdict(StopCheck check, boolean acceptNeverSafe) {
        if (check.neverSafe() > 0 && !acceptNeverSafe) {
            return Verdict.NEVER;
        }
        return check.notYetSafe() > 0 || lacksController(check) || check.keyCheckFailed() || check.keyCheckUnknown()
                ? Verdict.NOT_YET
                : Verdict.YES;
    }

    private boolean lacksController(StopCheck check) {
        return response.controllerId() < 0 && isRegistered(check.brokerId());
    }

    /** Names the affected partitions, in one line for each reason. It counts those that are not named. */
    public List<String> reasons(StopCheck check, Predicate<String> isVisible, int maxNames) {
        List<AffectedPartition> named = check.partitions().stream()
                .filter(partition -> isVisible.test(partition.topic()))
                .limit(maxNames)
                .toList();
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        named.forEach(each -> byReason.computeIfAbsent(each.reason(), first -> new ArrayList<>())
                .add(each.topic() + "-" + each.partition()));
        List<String> lines = new ArrayList<>();
        if (lacksController(check)) {
            lines.add("The cluster has no controller, so no leader could move.");
        }
        if (check.keyCheckFailed()) {
            lines.add("Its check of the master key has failed, so a restart could make its encrypted records"
                    + " unreadable. Repair the key first: kafka-encryption.sh --status shows the cause.");
        } else if (check.keyCheckUnknown()) {
            lines.add("It " + check.problem() + ", so a restart may not be safe: it could have lost a master key,"
                    + " for example. If this lasts, read its log before you stop it by hand.");
        }
        byReason.forEach((reason, names) -> lines.add(reason + ": " + String.join(", ", names)));
        if (named.size() < check.affected()) {
            lines.add("Not named here: " + count(check.affected() - named.size(), "partition")
                    + (named.size() < maxNames ? " (the list is full, or you may not describe their topics)" : ""));
        }
        return lines;
    }

    public RollingRestartLease lease() {
        return RollingRestartLease.of(response.lease());
    }

    public RollingRestartLease.Status leaseStatus() {
        return RollingRestartLease.Status.valueOf(response.leaseStatus());
    }

    /** Describes the rolling restart in whole sentences. */
    public String rollingRestartText() {
        RollingRestartLease lease = lease();
        String subject = "A rolling restart by " + response.leaseUser();
        String broker = "broker " + lease.current();
        String progress = " Done: " + ids(lease.done()) + ". Remaining: " + ids(lease.remaining()) + ".";
        return switch (leaseStatus()) {
            case NONE -> "No rolling restart is running.";
            case RUNNING -> subject + " is running. It " + activity(lease.step(), broker) + "." + progress;
            case INTERRUPTED -> subject + " was interrupted at " + broker + "." + progress;
            case IN_DOUBT ->
                subject + " has stopped reporting, and its command may still restart " + broker + "." + progress;
        };
    }

    private static String activity(RollingRestartLease.Step step, String broker) {
        return switch (step) {
            case WAITING -> "waits until " + broker + " may be stopped";
            case RESTARTING -> "restarts " + broker;
            case STARTING -> "waits until " + broker + " has caught up";
        };
    }

    /** Lists broker ids for people. */
    public static String ids(List<Integer> brokers) {
        return brokers.isEmpty()
                ? "none"
                : brokers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
