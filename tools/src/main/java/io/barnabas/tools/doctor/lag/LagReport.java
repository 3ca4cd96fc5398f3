package io.barnabas.tools.doctor.lag;

import static io.barnabas.common.Quantities.count;

import io.barnabas.cli.BaseCommand;
import io.barnabas.cli.Color;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import io.barnabas.tools.Result;
import io.barnabas.tools.doctor.lag.Cause.Kind;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The answer to the question why a group lags.
 *
 * @param causes at least one
 * @param isCertain whether a longer observation would not change them
 */
record LagReport(Evidence evidence, int rebalances, List<Cause> causes, boolean isCertain) implements Result {
    /** The names are part of the JSON output. */
    enum Status {
        OK(BaseCommand.SUCCESS),
        UNKNOWN(BaseCommand.FAILURE),
        LAGGING(BaseCommand.PROBLEMS);

        final int exitCode;

        Status(int exitCode) {
            this.exitCode = exitCode;
        }
    }

    Status status() {
        if (causes.stream().allMatch(cause -> cause.kind().isHealthy())) {
            return Status.OK;
        }
        return causes.stream().allMatch(cause -> cause.kind() == Kind.LAG_UNKNOWN || cause.kind() == Kind.CAUSE_UNKNOWN)
                ? Status.UNKNOWN
                : Status.LAGGING;
    }

    @Override
    public void printText(PrintStream out) {
        Sample last = evidence.last();
        ConsumerGroupDescription group = last.group();
        List<String> topics =
                partitions().stream().map(TopicPartition::topic).distinct().toList();
        out.println("Group " + group.groupId() + ": " + group.state() + ", "
                + count(group.members().size(), "member") + ", "
                + count(partitions().size(), "partition") + (topics.isEmpty() ? "" : " of " + Report.some(topics))
                + ".");
        boolean isComplete =
                last.unseen().isEmpty() && last.positions().values().stream().allMatch(Position::isLagKnown);
        Long before = evidence.samples().get(0).lag();
        out.println("Lag: " + (last.lag() == null ? "not known" : (isComplete ? "" : "at least ") + count(last.lag()))
                + (last.atMs() == 0 || before == null
                        ? "."
                        : ". It was " + count(before) + " when the observation began, "
                                + Quantities.duration(last.atMs()) + " ago."));
        for (Cause cause : causes) {
            out.println();
            (cause.kind().isHealthy() ? Color.GOOD : Color.WARNING).println(out, cause.kind().title);
            out.println("  " + cause.text());
            cause.advice().forEach(line -> out.println("  " + line));
            if (cause.command() != null) {
                out.println("    " + cause.command());
            }
        }
    }

    private SortedSet<TopicPartition> partitions() {
        SortedSet<TopicPartition> all =
                new TreeSet<>(evidence.last().positions().keySet());
        all.addAll(evidence.last().unseen().keySet());
        return all;
    }

    @Override
    public JsonObject json() {
        Sample last = evidence.last();
        return new JsonObject()
                .with("group", last.group().groupId())
                .with("status", status().name())
                .with("state", last.group().state().name())
                .with("type", last.group().type().name())
                .with("memberCount", last.group().members().size())
                .with("durationMs", last.atMs())
                .with("rebalanceCount", rebalances)
                .with("initialLag", evidence.samples().get(0).lag())
                .with("lag", last.lag())
                .with("findings", causes.stream().map(this::json).toList());
    }

    private JsonObject json(Cause cause) {
        JsonObject json = new JsonObject()
                .with("kind", cause.kind().name())
                .with("text", cause.text())
                .with("advice", cause.advice())
                .with("command", cause.command())
                .with("partitions", cause.partitions().stream().map(this::json).toList());
        json.putAll(cause.facts());
        return json;
    }

    private JsonObject json(TopicPartition partition) {
        Optional<Position> position =
                Optional.ofNullable(evidence.last().positions().get(partition)).filter(Position::hasCommit);
        return new JsonObject()
                .with("topic", partition.topic())
                .with("partition", partition.partition())
                .with("offset", position.map(Position::committed).orElse(null))
                .with("lag", position.map(Position::lag).orElse(null));
    }
}
