package io.barnabas.console.clients;

import io.barnabas.common.message.DescribeClientsRequestData;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.Templates;
import io.barnabas.feature.clients.ClientField;
import io.barnabas.feature.clients.ClientList;
import io.barnabas.feature.clients.ClientList.Unseen;
import io.barnabas.feature.clients.ClientLoad;
import io.barnabas.feature.clients.ClientMeasure;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PrivateApis;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The clients of all brokers by their load, or those that Kafka 4 would refuse. */
public final class ClientsPage implements Page {
    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;
    private final int brokerId;
    private final Templates templates;

    /**
     * The parameters of the page.
     *
     * @param group the field by which clients are added up; null for none
     */
    public record Query(String search, String sort, ClientField group, boolean outdated) {
        static Query of(Request request) {
            return new Query(
                    Objects.requireNonNullElse(request.parameter("search"), "").strip(),
                    request.parameter(Sorting.SORT),
                    named(ClientField.values(), request.parameter("group")).orElse(null),
                    "true".equals(request.parameter("outdated")));
        }

        private static <T> Optional<T> named(T[] values, String name) {
            return Arrays.stream(values)
                    .filter(value -> value.toString().equals(name))
                    .findFirst();
        }

        public List<ClientField> fields() {
            return group == null ? List.of(ClientField.values()) : List.of(group);
        }

        public List<ClientMeasure> measures() {
            return outdated ? List.of(ClientMeasure.REQUESTS) : List.of(ClientMeasure.values());
        }

        Sorting<ClientLoad> sorting() {
            var by = new Sorting<ClientLoad>(
                    sort.isEmpty() ? ClientMeasure.TIME.toString() : sort,
                    value -> new Query(search, value, group, outdated).address(null));
            fields().forEach(field -> by.text(field.toString(), row -> row.text(field)));
            measures().forEach(measure -> by.number(measure.toString(), row -> row.value(measure)));
            return by.id("seen", ClientLoad::idleMs)
                    .text("refused", ClientLoad::outdatedText)
                    .text("topics", row -> row.topicsText(1));
        }

        String address(String from) {
            return Address.of(
                    Section.CLIENTS.path(),
                    "search",
                    search,
                    Sorting.SORT,
                    sort,
                    "group",
                    Objects.toString(group, null),
                    "outdated",
                    outdated ? "true" : null,
                    Slice.FROM,
                    from);
        }

        boolean selects(ClientLoad client) {
            String part = search.toLowerCase(Locale.ROOT);
            return part.isEmpty()
                    || Stream.concat(
                                    Arrays.stream(ClientField.values()).map(client::text),
                                    client.topics().stream().map(Map.Entry::getKey))
                            .anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(part));
        }
    }

    /**
     * The content of the page.
     *
     * @param address the address of this page with its parameters
     */
    public record Clients(
            String address, Query query, Sorting<ClientLoad> by, ClientList list, Slice<ClientLoad> rows) {}

    public ClientsPage(BrokerClient brokers, Supplier<MetadataImage> metadata, int brokerId, Templates templates) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    @Override
    public Response show(Request request, User user) {
        Query query = Query.of(request);
        ClientList list = describe(query.outdated(), user);
        Sorting<ClientLoad> by = query.sorting();
        List<ClientLoad> rows = by.sort(list.rows(query.fields(), query::selects, ClientMeasure.TIME));
        String from = request.parameter(Slice.FROM);
        return templates.render(
                "clients",
                new Frame(Section.CLIENTS.title(), Section.CLIENTS, user, brokerId),
                new Clients(query.address(from), query, by, list, Slice.of(rows, from, query::address)));
    }

    private ClientList describe(boolean outdated, User user) {
        MetadataImage image = metadata.get();
        var request = new DescribeClientsRequestData().setOutdated(outdated);
        var responses = PrivateApis.<DescribeClientsResponseData>sendToAll(
                        brokers, image.brokers().keySet(), request)
                .join();
        ClientList list = new ClientList();
        image.forEachTopic(topic -> topic.partitions().forEach(partition -> partition.replicas().stream()
                .filter(id -> !image.brokers().containsKey(id))
                .forEach(id -> list.addUnseen(id, Unseen.NOT_RUNNING))));
        responses.failed().keySet().forEach(id -> list.addUnseen(id, Unseen.NO_RESPONSE));
        responses.unsupported().forEach(id -> list.addUnseen(id, Unseen.UNSUPPORTED));
        responses.received().forEach((id, response) -> {
            if (response.errorCode() != Errors.NONE.code()) {
                list.addUnseen(id, Unseen.REFUSED);
            } else {
                // The request had the permissions of a broker.
                ClientList.hideTopics(response, user::maySeeTopic);
                list.add(id, response);
            }
        });
        return list;
    }
}
