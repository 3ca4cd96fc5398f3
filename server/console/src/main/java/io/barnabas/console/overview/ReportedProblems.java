package io.barnabas.console.overview;

import io.barnabas.common.message.DescribeProblemsRequestData;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.console.cluster.PrivateApis;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import io.barnabas.metadata.ReportedProblem;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.replica.BrokerProblems;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Asks the brokers for the problems that only they know, such as offline replicas and stray logs. */
final class ReportedProblems {
    /** {@link DiskProblems} and {@link EncryptionProblems} say more about these. */
    private static final Set<String> SHOWN_ELSEWHERE =
            Set.of(BrokerProblems.FAILED_DIRECTORIES, BrokerProblems.POSTPONED, BrokerProblems.KEY_CHECK);

    private final BrokerClient brokers;

    ReportedProblems(BrokerClient brokers) {
        this.brokers = brokers;
    }

    /**
     * Blocks for some seconds if a broker does not answer.
     *
     * @param hasZooKeeper false if the page says already that this broker has none
     * @param isVisible whether the user may see a topic
     */
    List<Problem> find(
            Collection<Integer> brokerIds, boolean hasZooKeeper, Commands commands, Predicate<String> isVisible) {
        Map<Integer, CompletableFuture<Optional<DescribeProblemsResponseData>>> asked = new TreeMap<>();
        brokerIds.forEach(id -> asked.put(id, PrivateApis.sendRequest(brokers, id, new DescribeProblemsRequestData())));
        SortedMap<Integer, DescribeProblemsResponseData> responses = new TreeMap<>();
        asked.forEach((id, future) -> future.exceptionally(failure -> Optional.empty())
                .join()
                .ifPresent(answer -> responses.put(id, answer)));
        String connection = commands.server() + (commands.isSecured() ? " --command-config client.properties" : "");
        return ReportedProblem.of(responses).stream()
                .filter(problem -> !SHOWN_ELSEWHERE.contains(problem.kind()))
                .filter(problem -> hasZooKeeper || !problem.kind().equals(BrokerProblems.NO_ZOOKEEPER))
                .map(problem -> new Problem(
                        problem.isOutage(),
                        problem.title(),
                        String.join(" ", problem.lines(isVisible)),
                        String.join("\n", problem.commands(connection))))
                .toList();
    }
}
