package io.barnabas.feature.clients;

import io.barnabas.common.Quantities;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The clients of a cluster, from the DescribeClients responses of its brokers. The console and {@code kafka-clients.sh} show it. */
public final class ClientList {
    private final SortedMap<Integer, DescribeClientsResponseData> responses = new TreeMap<>();
    private final SortedMap<Integer, Unseen> unseen = new TreeMap<>();

    /** The reasons why the clients of a broker are not known. */
    public enum Unseen {
        UNSUPPORTED("runs Apache Kafka"),
        NOT_RUNNING("is not running"),
        NO_RESPONSE("does not respond"),
        REFUSED("has refused the request");

        private final String text;

        Unseen(String text) {
            this.text = text;
        }
    }

    /** Removes the topics that a user may not describe. It tests each name once. */
    public static void hideTopics(DescribeClientsResponseData response, Predicate<String> isVisible) {
        Map<String, Boolean> decisions = new HashMap<>();
        for (DescribedClient client : response.clients()) {
            client.setTopics(client.topics().stream()
                    .filter(topic -> decisions.computeIfAbsent(topic.name(), isVisible::test))
                    .toList());
        }
    }

    public void add(int brokerId, DescribeClientsResponseData response) {
        responses.put(brokerId, response);
    }

    public void addUnseen(int brokerId, Unseen reason) {
        unseen.put(brokerId, reason);
    }

    /** The brokers that have responded. */
    public List<Integer> brokerIds() {
        return List.copyOf(responses.keySet());
    }

    public SortedMap<Integer, Unseen> unseen() {
        return unseen;
    }

    /** One sentence for each broker whose clients are missing. */
    public List<String> warnings() {
        return unseen.entrySet().stream()
                .map(broker -> "The clients of broker " + broker.getKey() + " are not shown: it "
                        + broker.getValue().text + ".")
                .toList();
    }

    /** The time for which all brokers that have responded have counted; 0 without any. */
    public long uptimeMs() {
        return responses.values().stream()
                .mapToLong(DescribeClientsResponseData::uptimeMs)
                .min()
                .orElse(0);
    }

    /** Says how far the list of outdated clients reaches back. */
    public String uptimeText() {
        return "A broker knows only the requests since its start. The last start was " + Quantities.duration(uptimeMs())
                + " ago.";
    }

    /**
     * Adds up the entries of all brokers.
     *
     * @param fields entries that agree in these become one row
     * @param filter selects the clients
     * @param order the rows begin with its highest value
     */
    public List<ClientLoad> rows(List<ClientField> fields, Predicate<ClientLoad> filter, ClientMeasure order) {
        // A filter must see a client on all brokers at once, because only some of them have its topic.
        Map<String, ClientLoad> clients = sum(List.of(ClientField.values()), entry -> true);
        clients.values().removeIf(filter.negate());
        return sum(fields, entry -> clients.containsKey(names(List.of(ClientField.values()), entry))).values().stream()
                .sorted(Comparator.comparingDouble((ClientLoad row) -> -row.value(order))
                        .thenComparingDouble(row -> -row.value(ClientMeasure.TIME))
                        .thenComparingLong(ClientLoad::idleMs))
                .toList();
    }

    private Map<String, ClientLoad> sum(List<ClientField> fields, Predicate<DescribedClient> filter) {
        Map<String, ClientLoad> rows = new LinkedHashMap<>();
        responses.forEach((brokerId, response) -> response.clients().stream()
                .filter(filter)
                .forEach(entry -> rows.computeIfAbsent(names(fields, entry), names -> new ClientLoad(entry))
                        .add(brokerId, entry)));
        return rows;
    }

    /** The key of a row. It is a text, because a hash table searches lists with equal hash codes one by one. */
    private static String names(List<ClientField> fields, DescribedClient entry) {
        return fields.stream()
                .map(field -> field.of(entry))
                .map(name -> name == null ? "-" : name.length() + ":" + name)
                .collect(Collectors.joining());
    }
}
