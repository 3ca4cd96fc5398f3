package io.barnabas.console.brokers;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.BalancerClient;
import io.barnabas.console.cluster.Disks;
import io.barnabas.console.cluster.Disks.Disk;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.cluster.ProblemsClient;
import io.barnabas.console.cluster.ReplicaSizes;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.Templates;
import io.barnabas.coordination.zookeeper.ZooKeeperRoles;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.BrokerView;
import io.barnabas.server.config.HttpListenerConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.request.SlowRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The brokers of the cluster with their disks, partitions that move between them, and the clients of this broker. */
public final class BrokersPage implements Page {
    private static final int ZOOKEEPER_TIMEOUT_MS = 2_000;

    private final BrokerView broker;
    private final BalancerClient balancer;
    private final Disks disks;
    private final ProblemsClient problems;
    private final Consoles consoles;
    private final Reassignments reassignments;
    private final ZooKeeperRoles zooKeeper;
    private final RestartChecks restarts;
    private final Supplier<Commands> commands;
    private final Templates templates;

    /**
     * A broker that is alive or has replicas.
     *
     * @param address where clients reach it; empty if it is not running
     * @param role {@code controller} or nothing
     * @param disks null if it does not answer
     * @param console the address of its console, or null
     */
    public record BrokerRow(
            int id,
            String address,
            String rack,
            String role,
            boolean isRunning,
            PartitionSurvey.Load load,
            List<Disk> disks,
            List<BrokerProblem> problems,
            String console) {
        /** How full its fullest disk is; null if that is not known. */
        Integer fullestPercent() {
            return disks == null
                    ? null
                    : disks.stream()
                            .filter(Disk::isKnown)
                            .map(disk -> (int) disk.usedPercent())
                            .max(Integer::compare)
                            .orElse(null);
        }
    }

    /**
     * The content of the page.
     *
     * @param sort the parameter with the order of the brokers
     * @param balancer its status, with the drained and the demoted brokers
     * @param actions whether the page offers actions
     * @param moves null if the controller does not answer
     * @param moveCount all moves. Only the first ones are shown
     * @param clients connections of this broker
     * @param requests times of this broker
     * @param slowRequests the slow requests of this broker only
     */
    public record Brokers(
            String sort,
            int self,
            List<BrokerRow> brokers,
            DescribeBalancerResponseData balancer,
            boolean actions,
            List<Move> moves,
            int moveCount,
            List<ClientConnections> clients,
            List<RequestTimes> requests,
            List<SlowRequest> slowRequests,
            List<ZooKeeperRoles.Server> zooKeeper,
            RestartChecks.Result restarts,
            Commands commands,
            long nowMs) {
        /** The order of the brokers. */
        public Sorting<BrokerRow> by() {
            return new Sorting<BrokerRow>(sort.isEmpty() ? "id" : sort, Brokers::address)
                    .id("id", BrokerRow::id)
                    .number("leaders", row -> row.load().leaders())
                    .number("replicas", row -> row.load().replicas())
                    .number("out-of-sync", row -> row.load().outOfSync())
                    .text("address", BrokerRow::address)
                    .number("disks", BrokerRow::fullestPercent);
        }

        public static String address(String sort) {
            return Address.of(Section.BROKERS.path(), Sorting.SORT, sort);
        }
    }

    public BrokersPage(
            BrokerView broker,
            BrokerClient brokers,
            BalancerClient balancer,
            Disks disks,
            ReplicaSizes sizes,
            RestartChecks restarts,
            Supplier<Commands> commands,
            Templates templates) {
        this.broker = broker;
        this.balancer = balancer;
        this.disks = disks;
        this.problems = new ProblemsClient(brokers);
        this.consoles = new Consoles(brokers, broker.brokerId());
        this.reassignments = new Reassignments(brokers, sizes);
        this.zooKeeper = new ZooKeeperRoles(broker.config().zooKeeper(), ZOOKEEPER_TIMEOUT_MS);
        this.restarts = restarts;
        this.commands = commands;
        this.templates = templates;
    }

    @Override
    public Response show(Request request, User user) {
        MetadataImage metadata = broker.broker().metadataCache().image();
        Reassignments.Listing moves = reassignments.list(metadata);
        return templates.render(
                "brokers",
                new Frame("Brokers", Section.BROKERS, user, broker.brokerId()),
                new Brokers(
                        request.parameter(Sorting.SORT),
                        broker.brokerId(),
                        rows(metadata, request.tls() == null ? "http://" : "https://"),
                        balancer.status(),
                        broker.config().get(BarnabasConfigs.HTTP_ACTIONS) && user.isAdministrator(),
                        moves == null
                                ? null
                                : moves.first().stream()
                                        .filter(move -> user.maySee(
                                                AclOperation.DESCRIBE,
                                                ResourceType.TOPIC,
                                                move.partition().topic()))
                                        .toList(),
                        moves == null ? 0 : moves.count(),
                        ClientConnections.of(broker.metrics()),
                        RequestTimes.of(broker.metrics()),
                        broker.slowRequests().get(),
                        zooKeeper.read(),
                        restarts.read(),
                        commands.get(),
                        broker.time().milliseconds()));
    }

    private List<BrokerRow> rows(MetadataImage metadata, String scheme) {
        Map<Integer, List<Disk>> allDisks = disks.read(metadata.brokers().keySet());
        // A broker that has not responded would delay the page again.
        Map<Integer, DescribeProblemsResponseData> reported = problems.read(allDisks.keySet());
        // The addresses of the other consoles at a proxy are not known.
        boolean behindProxy = !HttpListenerConfig.pathPrefix(broker.config()).isEmpty()
                || !HttpListenerConfig.signOutPath(broker.config()).isEmpty();
        Map<Integer, String> addresses = behindProxy ? Map.of() : consoles.find(metadata);
        List<BrokerRow> rows = new ArrayList<>();
        PartitionSurvey.of(metadata).loads().forEach((id, load) -> {
            BrokerRegistration live = metadata.brokers().get(id);
            String console = addresses.get(id);
            rows.add(new BrokerRow(
                    id,
                    live == null ? "" : address(live),
                    live == null ? "" : live.rack().orElse(""),
                    id == metadata.controllerId() ? "controller" : "",
                    live != null,
                    load,
                    allDisks.get(id),
                    BrokerProblem.of(reported.get(id)),
                    console == null ? null : scheme + console + Section.BROKERS.path()));
        });
        return rows;
    }

    private static String address(BrokerRegistration live) {
        return live.endPoints().stream()
                .map(EndPoint::address)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
