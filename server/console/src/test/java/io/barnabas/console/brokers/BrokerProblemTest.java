package io.barnabas.console.brokers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;
import io.barnabas.common.message.DescribeProblemsResponseData.ProblemExample;
import io.barnabas.diagnosis.ProblemKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerProblemTest {
    @Test
    void shouldShowAHangingDiskAsSevereAndNameNoTopic() {
        DescribeProblemsResponseData response = new DescribeProblemsResponseData()
                .setProblems(List.of(
                        problem(ProblemKind.FAILED_DIRECTORIES, "", "/data/1 has failed."),
                        problem(ProblemKind.HANGING_DIRECTORIES, "", "/data/2 does not respond."),
                        problem(ProblemKind.STRAY_LOGS, "secret", "secret-0 has 7 bytes.")));

        assertEquals(
                List.of(
                        new BrokerProblem("Hanging log directories", "/data/2 does not respond.", true),
                        new BrokerProblem("Stray logs", "", false)),
                BrokerProblem.of(response));
    }

    private static DescribedProblem problem(ProblemKind kind, String topic, String text) {
        return kind.newProblem()
                .setExamples(List.of(new ProblemExample().setTopic(topic).setText(text)));
    }
}
