package io.barnabas.tools.clients;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.feature.clients.ClientField;
import io.barnabas.feature.clients.ClientLoad;
import io.barnabas.feature.clients.ClientMeasure;
import io.barnabas.tools.SharedHelp;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options of {@code kafka-clients.sh}. */
final class ClientsOptions {
    private static final int DEFAULT_LIMIT = 20;

    @Heading("The clients")
    @Option(
            names = "--outdated",
            description = "List the clients that have sent requests which Kafka 4 would refuse (KIP-896). The exit code"
                    + " is 2 if there is one, or if a broker cannot be seen.")
    boolean outdated;

    @Option(
            names = "--exposed",
            description = "List the clients whose last transaction had version 1, which a delayed request can tear"
                    + " (KIP-890). The exit code is as with --outdated.")
    boolean exposed;

    @Option(
            names = "--user",
            paramLabel = "REGEX",
            description = "Only this user, without User: in front. Each REGEX must match the whole name.")
    Pattern user;

    @Option(names = "--client-id", paramLabel = "REGEX", description = "Only this client id.")
    Pattern clientId;

    @Option(names = "--address", paramLabel = "REGEX", description = "Only this IP address.")
    Pattern address;

    @Option(
            names = "--software",
            paramLabel = "REGEX",
            description = "Only this software and version, such as 'librdkafka 1.*'.")
    Pattern software;

    @Option(names = "--topic", paramLabel = "REGEX", description = "Only clients with this among their busiest topics.")
    Pattern topic;

    @Option(names = "--broker", paramLabel = "ID", description = "Only the load on this broker. It can be repeated.")
    Set<Integer> brokers = new TreeSet<>();

    @Option(names = "--no-brokers", description = "Leave out the requests of followers and of the controller.")
    boolean noBrokers;

    @Heading("Output")
    @Option(
            names = "--sort",
            paramLabel = "COLUMN",
            description = "One of ${COMPLETION-CANDIDATES}. The default is time: the broker's processing time.")
    ClientMeasure sort = ClientMeasure.TIME;

    @Option(
            names = "--group-by",
            paramLabel = "COLUMN",
            split = ",",
            description = "Add up the clients that agree in these, separated by commas: ${COMPLETION-CANDIDATES}.")
    List<ClientField> groupBy;

    @Option(
            names = "--limit",
            paramLabel = "ROWS",
            description =
                    "The most rows to print, or 0 for all. The default is 20, and 0 with --json, --outdated or --exposed.")
    Integer limit;

    @Option(names = "--refresh", paramLabel = "SECONDS", description = "Print the list again and again, until Ctrl-C.")
    Integer refreshSeconds;

    @Option(names = "--iterations", paramLabel = "NUMBER", description = "With --refresh: end after this many lists.")
    long iterations = Long.MAX_VALUE;

    @Option(names = "--json", description = "Print each list as one line of JSON, with complete names and all topics.")
    boolean json;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        given.require("bootstrap-server");
        given.exclude("outdated", "exposed");
        if (given.has("iterations") && refreshSeconds == null) {
            throw new UsageException("--iterations needs --refresh");
        }
        if (refreshSeconds != null && (refreshSeconds < 1 || iterations < 1)) {
            throw new UsageException("--refresh and --iterations must be at least 1");
        }
        if (limit != null && limit < 0) {
            throw new UsageException("--limit must not be negative");
        }
    }

    /** Whether each listed client is a finding. */
    boolean isCheck() {
        return outdated || exposed;
    }

    List<ClientField> fields() {
        return groupBy == null
                ? List.of(ClientField.values())
                : groupBy.stream().distinct().toList();
    }

    int maxRows() {
        int rows = limit != null ? limit : json || isCheck() ? 0 : DEFAULT_LIMIT;
        return rows == 0 ? Integer.MAX_VALUE : rows;
    }

    boolean selects(ClientLoad client) {
        return matches(user, client.name(ClientField.USER))
                && matches(clientId, client.name(ClientField.CLIENT_ID))
                && matches(address, client.name(ClientField.ADDRESS))
                && matches(software, client.name(ClientField.SOFTWARE))
                && (topic == null || client.topics().stream().anyMatch(each -> matches(topic, each.getKey())))
                && (!exposed || client.isExposed())
                && !(noBrokers && client.isBroker());
    }

    private static boolean matches(Pattern pattern, String name) {
        return pattern == null || (name != null && pattern.matcher(name).matches());
    }
}
