package io.barnabas.server.problems;

import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;
import io.barnabas.common.message.DescribeProblemsResponseData.ProblemExample;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.diagnosis.ProblemKind;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The problem of brokers to which this one cannot connect, with a gauge for each of them. */
public final class UnreachablePeers {
    private static final int MAX_EXAMPLES = 5;

    private final int brokerId;
    private final Supplier<List<LinkFailure>> failures;
    private final Metrics metrics;
    private Set<Integer> gauged = Set.of();

    /** @param failures see {@link #merge} */
    public UnreachablePeers(int brokerId, Supplier<List<LinkFailure>> failures, Metrics metrics) {
        this.brokerId = brokerId;
        this.failures = failures;
        this.metrics = metrics;
    }

    /**
     * Returns the oldest failure of each broker, in the order of their ids.
     *
     * @param brokers the brokers in the metadata, to which the result is limited. If it is empty, all failures count: a broker that starts
     *     behind broken links gets no metadata
     */
    public static List<LinkFailure> merge(
            List<LinkFailure> ofLinks, List<LinkFailure> ofDetector, Set<Integer> brokers) {
        Map<Integer, LinkFailure> oldest = new TreeMap<>();
        Stream.concat(ofLinks.stream(), ofDetector.stream())
                .filter(failure -> brokers.isEmpty() || brokers.contains(failure.brokerId()))
                .sorted(Comparator.comparingLong(LinkFailure::sinceMs))
                .forEach(failure -> oldest.putIfAbsent(failure.brokerId(), failure));
        return List.copyOf(oldest.values());
    }

    /** Only broken links have a gauge, because 200 brokers have 40,000 links. Not thread-safe. */
    void updateGauges() {
        Set<Integer> peers = failures.get().stream().map(LinkFailure::brokerId).collect(Collectors.toSet());
        gauged.stream().filter(id -> !peers.contains(id)).forEach(id -> metrics.remove(gaugeName(id)));
        peers.stream().filter(id -> !gauged.contains(id)).forEach(id -> metrics.gauge(gaugeName(id), () -> 1));
        gauged = peers;
    }

    private static MetricName gaugeName(int peer) {
        return MetricName.of("kafka.server", "BrokerLinks", "Broken").with("toBroker", Integer.toString(peer));
    }

    DescribedProblem describe() {
        List<LinkFailure> all = failures.get();
        return ProblemKind.BROKEN_LINKS
                .newProblem()
                .setCount(all.size())
                .setPeers(all.stream().map(LinkFailure::brokerId).toList())
                .setExamples(all.stream().limit(MAX_EXAMPLES).map(this::example).toList())
                .setAdvice(
                        "This can cause the other problems, and can stop writes with acks=all. Restart no broker. If both run, check"
                                + " firewalls, routes and switch ports between them. For a failed handshake or login, check the"
                                + " certificates and credentials of both. For an unknown host or a wrong address, check DNS and"
                                + " the address that the broker advertises. If you cannot repair it, kafka-doctor.sh says which broker to stop."
                                + " See \"Brokers cannot connect to each other\" in"
                                + " docs/repair/troubleshooting.md.");
    }

    private ProblemExample example(LinkFailure failure) {
        String since = DateTimeFormatter.ofPattern("HH:mm 'UTC on' yyyy-MM-dd", Locale.ROOT)
                .format(Instant.ofEpochMilli(failure.sinceMs()).atOffset(ZoneOffset.UTC));
        return new ProblemExample()
                .setText("Broker " + brokerId + " cannot connect to broker " + failure.brokerId() + " at "
                        + failure.address() + ", since " + since + ": "
                        + failure.reason().replaceFirst("\\.?$", "."));
    }
}
