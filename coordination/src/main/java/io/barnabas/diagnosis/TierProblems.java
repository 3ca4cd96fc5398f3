package io.barnabas.diagnosis;

import io.barnabas.common.Quantities;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;
import io.barnabas.common.message.DescribeProblemsResponseData.ProblemExample;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTierResponseData.TieredReplica;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the problems of tiered storage in the DescribeTier responses of all brokers. The console and the doctor show them. */
public final class TierProblems {
    /** The beginning of a broker's problem if another cluster may use its store. */
    public static final String DELETIONS_SUSPENDED = "Deletions in the remote store are suspended.";

    /** The cause and the cure of remote segments that are not part of their log. */
    public static final String FOREIGN =
            "These segments are not part of the log, for example after an unclean election or the loss of a disk. Clients do"
                    + " not see them. They may be the last copy of lost records. Brokers delete them when retention.ms has"
                    + " passed, or the log start has passed them. Before that, kafka-tier.sh --salvage can copy them to a new topic.";

    private static final String GUIDE = "See \"When something goes wrong\" in docs/operate/tiered-storage.md.";
    private static final String STATUS = "bin/kafka-tier.sh --bootstrap-server HOST:PORT --status";

    private TierProblems() {}

    /** Merges the responses, which are by broker id, into one problem for each kind. */
    public static List<ReportedProblem> of(SortedMap<Integer, DescribeTierResponseData> responses) {
        SortedMap<Integer, DescribeProblemsResponseData> byBroker = new TreeMap<>();
        responses.forEach((id, response) -> byBroker.put(
                id,
                new DescribeProblemsResponseData()
                        .setProblems(Stream.of(
                                        ofBroker(response),
                                        stalled(response),
                                        ofReplicas(response),
                                        foreign(response),
                                        unknown(response))
                                .filter(problem -> problem.count() > 0)
                                .toList())));
        return ReportedProblem.of(byBroker);
    }

    private static DescribedProblem ofBroker(DescribeTierResponseData response) {
        return problem(
                ProblemKind.TIER_BROKER, GUIDE, response.problems().stream().map(text -> new ProblemExample()
                        .setText(text)));
    }

    private static DescribedProblem stalled(DescribeTierResponseData response) {
        return problem(
                        ProblemKind.TIER_STALLED_COPYING,
                        "Local retention deletes only copied segments, so the disks fill up. The broker keeps trying. To see the lag of all topics:",
                        response.replicas().stream()
                                .filter(replica -> replica.stalledMs() > 0)
                                .map(replica -> example(
                                        replica,
                                        " has been stalled for " + Quantities.duration(replica.stalledMs())
                                                + ", with a lag of " + Quantities.bytes(replica.lagBytes()) + ". "
                                                + Objects.toString(replica.problem(), ""))))
                .setCommands(List.of(STATUS));
    }

    private static DescribedProblem ofReplicas(DescribeTierResponseData response) {
        return problem(
                ProblemKind.TIER_REPLICAS,
                GUIDE,
                response.replicas().stream()
                        .filter(replica -> replica.stalledMs() == 0 && replica.problem() != null)
                        .map(replica -> example(replica, ": " + replica.problem())));
    }

    private static DescribedProblem foreign(DescribeTierResponseData response) {
        return problem(
                ProblemKind.TIER_FOREIGN_SEGMENTS,
                FOREIGN,
                response.replicas().stream()
                        .filter(replica -> replica.foreignSegments() > 0)
                        .map(replica -> example(
                                replica, " has " + Quantities.count(replica.foreignSegments(), "segment") + ".")));
    }

    private static DescribedProblem unknown(DescribeTierResponseData response) {
        return problem(
                ProblemKind.TIER_UNKNOWN_TOPICS,
                "ZooKeeper lacks these topic ids, and no deletion is recorded. It may have been restored from an older backup,"
                        + " so the segments stay until you delete them. " + GUIDE,
                response.unknownTopics().stream().map(topic -> new ProblemExample()
                        .setTopic(topic.topic())
                        .setText(topic.topic() + " with the id " + topic.topicId() + " has "
                                + Quantities.bytes(topic.remoteBytes()) + " in "
                                + Quantities.count(topic.remoteSegments(), "segment") + ".")));
    }

    private static ProblemExample example(TieredReplica replica, String text) {
        return new ProblemExample()
                .setTopic(replica.topic())
                .setText((replica.topic() + "-" + replica.partition() + text).strip());
    }

    private static DescribedProblem problem(ProblemKind kind, String advice, Stream<ProblemExample> examples) {
        List<ProblemExample> all = examples.toList();
        return kind.newProblem().setAdvice(advice).setCount(all.size()).setExamples(all);
    }
}
