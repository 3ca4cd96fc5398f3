package io.barnabas.feature.clients;

import io.barnabas.common.Quantities;
import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import io.barnabas.common.protocol.Errors;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The load of one client, or of a group of clients, on all brokers. Methods that end with "text" are safe to print on a terminal. */
public final class ClientLoad {
    /** The version of EndTxn that transactions of version 2 use. Their clients send the one before while the feature is off. */
    private static final short SAFE_END_TXN = 5;

    /** The first entry, whose names stand for all. */
    private final DescribedClient first;

    private final double[] values = new double[ClientMeasure.values().length];
    private final Map<String, Double> topics = new HashMap<>();
    private final SortedMap<String, Short> outdatedApis = new TreeMap<>();
    private final SortedSet<Integer> brokerIds = new TreeSet<>();
    private boolean isBroker = true;
    private long idleMs = Long.MAX_VALUE;
    private short lastError;
    private short endTxnVersion = -1;
    private long endTxnAgeMs = Long.MAX_VALUE;

    ClientLoad(DescribedClient first) {
        this.first = first;
    }

    void add(int brokerId, DescribedClient entry) {
        // The entry with the most errors names the error.
        if (entry.errorRate() > value(ClientMeasure.ERRORS)) {
            lastError = entry.lastError();
        }
        Arrays.stream(ClientMeasure.values()).forEach(measure -> {
            double before = value(measure);
            values[measure.ordinal()] = measure == ClientMeasure.THROTTLE
                    ? Math.max(before, measure.of(entry))
                    : before + measure.of(entry);
        });
        entry.topics().forEach(topic -> topics.merge(topic.name(), topic.byteRate(), Double::sum));
        entry.outdatedApis()
                .forEach(api ->
                        outdatedApis.merge(api.name(), api.version(), (one, other) -> one <= other ? one : other));
        brokerIds.add(brokerId);
        isBroker &= entry.isBroker();
        idleMs = Math.min(idleMs, entry.idleMs());
        if (entry.endTxnVersion() >= 0 && entry.endTxnAgeMs() < endTxnAgeMs) {
            endTxnVersion = entry.endTxnVersion();
            endTxnAgeMs = entry.endTxnAgeMs();
        }
    }

    /** The name as the client has sent it, or null for a sum of clients that the brokers no longer tell apart. */
    public @Nullable String name(ClientField field) {
        return field.of(first);
    }

    public double value(ClientMeasure measure) {
        return values[measure.ordinal()];
    }

    /** The topics with their bytes per second, beginning with the busiest. */
    public List<Map.Entry<String, Double>> topics() {
        return topics.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .toList();
    }

    /** The APIs that it has used in a version that Kafka 4 refuses, with the oldest version. */
    public SortedMap<String, Short> outdatedApis() {
        return outdatedApis;
    }

    /** Whether its last transaction had version 1, which a delayed request can tear. */
    public boolean isExposed() {
        return endTxnVersion >= 0 && endTxnVersion < SAFE_END_TXN;
    }

    /** Says why it {@link #isExposed}, as far as its requests show that. */
    public String exposureText(boolean isFeatureOn) {
        if (endTxnVersion < SAFE_END_TXN - 1) {
            return "old client";
        }
        return isFeatureOn ? "old client, or not switched yet" : "feature off";
    }

    /** The brokers that have served it. */
    public SortedSet<Integer> brokerIds() {
        return brokerIds;
    }

    /** Whether it is a follower or the controller. */
    public boolean isBroker() {
        return isBroker;
    }

    /** The time since its last request. */
    public long idleMs() {
        return idleMs;
    }

    /** The name of a recent error, or null without errors. */
    public @Nullable String lastError() {
        return lastError == 0 ? null : Errors.forCode(lastError).name();
    }

    public String text(ClientField field) {
        return field == ClientField.SOFTWARE && isBroker ? "(broker)" : field.text(name(field));
    }

    public String text(ClientMeasure measure) {
        return value(measure) == 0 ? "-" : measure.text(value(measure));
    }

    public String lastSeenText() {
        return idleMs < RecentSum.WINDOW_MS ? "now" : Quantities.duration(idleMs) + " ago";
    }

    /** The busiest topics with their rates: {@code orders 1.2 MB/s, payments 30 kB/s, ...}. */
    public String topicsText(int limit) {
        return topics().stream()
                        .limit(limit)
                        .map(topic -> topic.getKey() + " " + ClientMeasure.IN.text(topic.getValue()))
                        .collect(Collectors.joining(", "))
                + (topics.size() > limit ? ", ..." : "");
    }

    /** The refused versions: {@code Fetch v2, Produce v1}. */
    public String outdatedText() {
        return outdatedApis.entrySet().stream()
                .map(api -> api.getKey() + " v" + api.getValue())
                .collect(Collectors.joining(", "));
    }
}
