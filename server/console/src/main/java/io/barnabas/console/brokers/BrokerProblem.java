package io.barnabas.console.brokers;

import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData.ProblemExample;
import io.barnabas.diagnosis.ProblemKind;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A problem that a broker reports, in short. The overview has the advice.
 *
 * @param details the examples that name no topic; can be empty
 */
public record BrokerProblem(String title, String details, boolean isSevere) {
    /** @param response null if the broker has sent none */
    static List<BrokerProblem> of(DescribeProblemsResponseData response) {
        if (response == null) {
            return List.of();
        }
        return response.problems().stream()
                // The list of disks shows these.
                .filter(problem -> !ProblemKind.FAILED_DIRECTORIES.matches(problem))
                .map(problem -> new BrokerProblem(
                        problem.title(),
                        problem.examples().stream()
                                .filter(example -> example.topic().isEmpty())
                                .map(ProblemExample::text)
                                .collect(Collectors.joining(" ")),
                        problem.outage() || ProblemKind.HANGING_DIRECTORIES.matches(problem)))
                .toList();
    }
}
