package io.barnabas.tools.clients;

import static io.barnabas.common.Quantities.count;

import io.barnabas.feature.clients.ClientField;
import io.barnabas.feature.clients.ClientList;
import io.barnabas.feature.clients.ClientLoad;
import io.barnabas.feature.clients.ClientMeasure;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints a list of clients as a table or as JSON. */
final class ClientsReport extends Report {
    private static final int MAX_NAME_CHARS = 47;
    private static final int MAX_TOPICS = 2;

    private final ClientsOptions options;

    ClientsReport(PrintStream out, ClientsOptions options) {
        super(out);
        this.options = options;
    }

    /** @param isFeatureOn whether {@code transaction.version} has level 2; used only with {@code --exposed} */
    void print(ClientList list, List<ClientLoad> rows, boolean isFeatureOn) {
        List<ClientLoad> shown = rows.subList(0, Math.min(rows.size(), options.maxRows()));
        if (options.json) {
            json(list, shown, isFeatureOn).println(out);
            return;
        }
        if (options.exposed) {
            out.println(exposedSummary(list, rows, isFeatureOn));
        } else {
            out.println(options.outdated ? outdatedSummary(list, rows) : summary(list, rows));
        }
        list.warnings().forEach(out::println);
        table(shown, columns(shown, isFeatureOn));
        if (shown.size() < rows.size()) {
            out.println(count(rows.size() - shown.size(), "more row") + ". --limit 0 prints all.");
        }
    }

    private String summary(ClientList list, List<ClientLoad> rows) {
        return count(rows.size(), options.groupBy == null ? "client" : "group") + " on "
                + count(list.brokerIds().size(), "broker") + ". Requests: " + total(rows, ClientMeasure.REQUESTS)
                + ", in: " + total(rows, ClientMeasure.IN) + ", out: " + total(rows, ClientMeasure.OUT) + ".";
    }

    private static String total(List<ClientLoad> rows, ClientMeasure measure) {
        return measure.text(rows.stream().mapToDouble(row -> row.value(measure)).sum());
    }

    private String outdatedSummary(ClientList list, List<ClientLoad> rows) {
        return "Kafka 4 would refuse requests of " + count(rows.size(), options.groupBy == null ? "client" : "group")
                + " on " + count(list.brokerIds().size(), "broker") + ".\n" + list.uptimeText();
    }

    private String exposedSummary(ClientList list, List<ClientLoad> rows, boolean isFeatureOn) {
        return "A delayed request can tear transactions of "
                + count(rows.size(), options.groupBy == null ? "client" : "group") + " on "
                + count(list.brokerIds().size(), "broker") + ". Clients that are idle for 10 minutes are not known."
                + "\nThe feature transaction.version is " + (isFeatureOn ? "on" : "off")
                + ". See docs/develop/transactions.md.";
    }

    private List<Column<ClientLoad>> columns(List<ClientLoad> rows, boolean isFeatureOn) {
        List<Column<ClientLoad>> columns = new ArrayList<>();
        for (ClientField field : options.fields()) {
            columns.add(new Column<>(title(field), row -> shorten(row.text(field))));
        }
        for (ClientMeasure measure :
                options.isCheck() ? List.of(ClientMeasure.REQUESTS) : List.of(ClientMeasure.values())) {
            columns.add(new Column<>(title(measure), row -> row.text(measure)));
        }
        columns.add(new Column<>("SEEN", ClientLoad::lastSeenText));
        if (options.outdated) {
            columns.add(new Column<>("REFUSED", ClientLoad::outdatedText));
        }
        if (options.exposed) {
            columns.add(new Column<>("REASON", row -> row.exposureText(isFeatureOn)));
        }
        columns.add(new Column<>("TOPICS", row -> row.topicsText(MAX_TOPICS)));
        if (!options.exposed && rows.stream().anyMatch(row -> row.lastError() != null)) {
            columns.add(new Column<>("CAUSE", row -> row.lastError() == null ? "" : row.lastError()));
        }
        return columns;
    }

    private static String title(Enum<?> column) {
        return column.toString().toUpperCase(Locale.ROOT);
    }

    /** Cuts the middle, because the names of an application's clients differ at their end. */
    private static String shorten(String name) {
        int kept = (MAX_NAME_CHARS - 3) / 2;
        return name.length() <= MAX_NAME_CHARS
                ? name
                : name.substring(0, kept) + "..." + name.substring(name.length() - kept);
    }

    private JsonObject json(ClientList list, List<ClientLoad> rows, boolean isFeatureOn) {
        return new JsonObject()
                .with("timestampMs", System.currentTimeMillis())
                .with("brokers", list.brokerIds())
                .with("unseenBrokers", list.unseen())
                .with("minUptimeMs", list.uptimeMs())
                .with(
                        "clients",
                        rows.stream().map(row -> json(row, isFeatureOn)).toList());
    }

    private JsonObject json(ClientLoad row, boolean isFeatureOn) {
        JsonObject json = new JsonObject();
        options.fields()
                .forEach(field ->
                        json.with(field == ClientField.CLIENT_ID ? "clientId" : field.toString(), row.name(field)));
        JsonObject topics = new JsonObject();
        row.topics().forEach(topic -> topics.with(topic.getKey(), Math.round(topic.getValue())));
        json.with("isBroker", row.isBroker())
                .with("brokers", row.brokerIds())
                .with("processingMsPerSec", rounded(row.value(ClientMeasure.TIME)))
                .with("requestsPerSec", rounded(row.value(ClientMeasure.REQUESTS)))
                .with("bytesInPerSec", Math.round(row.value(ClientMeasure.IN)))
                .with("bytesOutPerSec", Math.round(row.value(ClientMeasure.OUT)))
                .with("errorsPerSec", rounded(row.value(ClientMeasure.ERRORS)))
                .with("lastError", row.lastError())
                .with("throttleMs", Math.round(row.value(ClientMeasure.THROTTLE)))
                .with("idleMs", row.idleMs())
                .with("topicBytesPerSec", topics);
        if (options.exposed) {
            json.with("reason", row.exposureText(isFeatureOn));
        }
        return options.outdated ? json.with("refusedVersions", row.outdatedApis()) : json;
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
