package io.barnabas.console.overview;

import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.DescribeTierRequestData;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.console.cluster.ProblemsClient;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import io.barnabas.diagnosis.AuditLogs;
import io.barnabas.diagnosis.ProblemKind;
import io.barnabas.diagnosis.ReportedProblem;
import io.barnabas.diagnosis.TierProblems;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PrivateApis;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Asks the brokers for the problems that only they know, such as offline replicas, stray logs and stalled copying. */
final class ReportedProblems {
    /** {@link DiskProblems} and {@link EncryptionProblems} say more about these. */
    private static final Set<ProblemKind> SHOWN_ELSEWHERE =
            Set.of(ProblemKind.FAILED_DIRECTORIES, ProblemKind.POSTPONED_LOGS, ProblemKind.FAILED_KEY_CHECK);

    private final BrokerClient brokers;
    private final ProblemsClient problems;

    ReportedProblems(BrokerClient brokers) {
        this.brokers = brokers;
        this.problems = new ProblemsClient(brokers);
    }

    /**
     * Blocks for some seconds if a broker does not answer.
     *
     * @param hasZooKeeper false if the page says already that this broker has none
     * @param isVisible whether the user may see a topic
     */
    List<Problem> find(
            Collection<Integer> brokerIds, boolean hasZooKeeper, Commands commands, Predicate<String> isVisible) {
        var tiers = PrivateApis.<DescribeTierResponseData>sendToAll(
                brokers, brokerIds, new DescribeTierRequestData().setOnlyProblems(true));
        var audit = PrivateApis.<DescribeAuditLogResponseData>sendToAll(
                brokers, brokerIds, new DescribeAuditLogRequestData());
        Stream<Problem> reported = Stream.concat(
                        ReportedProblem.of(problems.read(brokerIds)).stream(),
                        TierProblems.of(tiers.join().received()).stream())
                .filter(problem -> SHOWN_ELSEWHERE.stream().noneMatch(problem::is))
                .filter(problem -> hasZooKeeper || !problem.is(ProblemKind.NO_ZOOKEEPER))
                .map(problem -> Problem.of(problem, commands, isVisible));
        return Stream.concat(reported, gaps(audit.join()).stream()).toList();
    }

    private static Optional<Problem> gaps(BrokerResponses<DescribeAuditLogResponseData> responses) {
        AuditLogs logs = AuditLogs.of(responses);
        // Without an audit log, a broker that does not answer is no problem of the audit.
        return logs.isOn() && !logs.warnings().isEmpty()
                ? Optional.of(new Problem(false, "The audit log can have gaps", String.join(" ", logs.warnings()), ""))
                : Optional.empty();
    }
}
