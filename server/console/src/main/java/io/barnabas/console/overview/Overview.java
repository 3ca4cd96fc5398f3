package io.barnabas.console.overview;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.Disks.Disk;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.groups.Lag;
import io.barnabas.console.history.History;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Measure;
import io.barnabas.console.page.Problem;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Sorting;
import io.barnabas.metadata.MetadataImage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.Predicate;

/**
 * The content of the first page. Its lists are short, whatever the size of the cluster.
 *
 * @param problems the worst ones first
 * @param disks the disks of each broker that answers
 * @param sort the column by which the brokers are sorted
 */
public record Overview(
        List<Problem> problems,
        MetadataImage metadata,
        PartitionSurvey survey,
        Map<Integer, List<Disk>> disks,
        History history,
        Commands commands,
        User user,
        String sort) {
    private static final int FIRST_PROBLEMS = 4;
    private static final int MINUTES = 60;
    private static final int MAX_BROKERS = 12;
    private static final int MAX_RANKED = 6;
    private static final String UNKNOWN = "\u2013";

    /** A figure of the whole cluster. */
    public record Fact(String name, String value, String details, boolean isBad) {}

    /**
     * A broker that runs or has replicas.
     *
     * @param disks empty if it does not answer
     * @param produced bytes per second, or null if they are not known
     */
    public record BrokerRow(
            int id, boolean isRunning, PartitionSurvey.Load load, List<Disk> disks, Double produced, Double consumed) {
        /** Null if no size is known. */
        public Disk fullestDisk() {
            return disks.stream()
                    .filter(Disk::isKnown)
                    .max(Comparator.comparingLong(Disk::usedPercent))
                    .orElse(null);
        }

        /** The reason why it cannot do its work, or an empty text. */
        public String failure() {
            if (disks.isEmpty()) {
                return isRunning ? "no response" : "not running";
            }
            return disks.stream().anyMatch(Disk::hasFailed) ? "disk failed" : "";
        }

        private Long usedPercent() {
            return fullestDisk() == null ? null : fullestDisk().usedPercent();
        }

        private boolean isWell() {
            return failure().isEmpty()
                    && load.outOfSync() == 0
                    && disks.stream().noneMatch(Disk::isNearlyFull);
        }
    }

    /**
     * One of the topics or groups with the largest values.
     *
     * @param sparkline see {@link Graph#sparkline}
     */
    public record Ranked(String name, String address, String value, String sparkline, boolean isLowerLimit) {
        /** The polygon between the sparkline and the bottom. */
        public String area() {
            return sparkline.replaceFirst("(\\d+),.* (\\d+),\\d+", "$1,100 $0 $2,100");
        }
    }

    /** The number of problems that are not folded, so that the rest of the page stays in sight. */
    public int firstProblems() {
        return Math.min(problems.size(), FIRST_PROBLEMS);
    }

    public String address() {
        return sortedBy(sort);
    }

    private static String sortedBy(String column) {
        return Address.of(Section.OVERVIEW.path(), Sorting.SORT, column);
    }

    public List<Fact> facts() {
        int running = metadata.brokers().size();
        int stopped = survey.loads().size() - running;
        int counted = history.latest(Measure.PRODUCED).size();
        String source =
                counted == 0 || counted >= running ? "on all brokers" : "on " + counted + " of " + running + " brokers";
        Map<String, Double> traffic = history.latest(Measure.TRAFFIC);
        Double messages = history.latest(Measure.MESSAGES).get("Messages");
        int measured = history.latest(Measure.TOPIC_MESSAGES).size();
        String topics = measured == 0 || measured >= metadata.topicCount()
                ? "in all topics"
                : "in " + Format.count(measured) + " of " + Format.count(metadata.topicCount(), "topic");
        Double lag = history.latest(Measure.LAG).get("Lag");
        return List.of(
                new Fact(
                        "Brokers",
                        Format.count(running),
                        stopped == 0 ? "all running" : stopped + " stopped",
                        stopped > 0),
                new Fact(
                        "Topics",
                        Format.count(metadata.topicCount()),
                        Format.count(survey.partitions(), "partition"),
                        false),
                new Fact("New messages", messages == null ? UNKNOWN : Format.rate(messages), topics, false),
                new Fact("Produced", byteRate(traffic.get("Produced")), source, false),
                new Fact("Consumed", byteRate(traffic.get("Consumed")), source, false),
                new Fact(
                        "Lag",
                        lag == null
                                ? UNKNOWN
                                : Lag.of(Math.round(lag), knowsAllLags()).text(),
                        "messages to read",
                        false));
    }

    public boolean knowsAllLags() {
        return history.lowerLimits(Measure.LAG).isEmpty();
    }

    /** Formats bytes per second. Null becomes a dash. */
    public static String byteRate(Double perSecond) {
        return perSecond == null ? UNKNOWN : Format.bytes(Math.round(perSecond)) + "/s";
    }

    public Sorting<BrokerRow> order() {
        return new Sorting<BrokerRow>(sort, Overview::sortedBy)
                .id("broker", BrokerRow::id)
                .number("leads", row -> row.load().leaders())
                .number("produced", BrokerRow::produced)
                .number("consumed", BrokerRow::consumed)
                .number("disk", BrokerRow::usedPercent);
    }

    /** The first brokers in the chosen order. Without one, those that need attention come first. */
    public List<BrokerRow> brokers() {
        List<BrokerRow> all = survey.loads().keySet().stream()
                .map(this::broker)
                .sorted(Comparator.comparing(BrokerRow::isWell))
                .toList();
        return order().sort(all).stream().limit(MAX_BROKERS).toList();
    }

    private BrokerRow broker(int id) {
        boolean isRunning = metadata.brokers().containsKey(id);
        String name = History.nameOfBroker(id);
        return new BrokerRow(
                id,
                isRunning,
                survey.loads().get(id),
                disks.getOrDefault(id, List.of()),
                isRunning ? history.latest(Measure.PRODUCED).get(name) : null,
                isRunning ? history.latest(Measure.CONSUMED).get(name) : null);
    }

    public List<Ranked> topics() {
        return largest(
                Measure.TOPIC_MESSAGES, name -> metadata.topic(name) != null && user.maySeeTopic(name), Format::rate);
    }

    public List<Ranked> groups() {
        return largest(
                Measure.GROUP_LAG,
                name -> user.maySee(AclOperation.DESCRIBE, ResourceType.GROUP, name),
                lag -> Format.count(Math.round(lag)));
    }

    private List<Ranked> largest(Measure measure, Predicate<String> isVisible, DoubleFunction<String> format) {
        Map<String, Double> values = history.latest(measure);
        Map<String, String> lowerLimits = history.lowerLimits(measure);
        List<String> names = values.keySet().stream()
                .filter(name -> (values.get(name) > 0 || lowerLimits.containsKey(name)) && isVisible.test(name))
                .limit(MAX_RANKED)
                .toList();
        Graph past = history.graph(measure, MINUTES, names::contains);
        return names.stream()
                .map(name -> new Ranked(
                        name,
                        past.address(name),
                        lowerLimits.getOrDefault(name, format.apply(values.get(name))),
                        past.sparkline(name),
                        lowerLimits.containsKey(name)))
                .toList();
    }

    /** Whether a consumer group has ever been used. */
    public boolean hasGroups() {
        return metadata.topic(InternalTopics.GROUP_METADATA) != null;
    }

    public Graph graph(Measure measure) {
        return history.graph(measure, MINUTES, name -> true);
    }

    /** See {@link History#missingBrokers}. */
    public String missingBrokers() {
        return history.missingBrokers(MINUTES);
    }
}
