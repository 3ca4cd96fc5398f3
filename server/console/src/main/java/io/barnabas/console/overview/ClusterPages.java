package io.barnabas.console.overview;

import io.barnabas.console.balance.BalancePage;
import io.barnabas.console.brokers.BrokersPage;
import io.barnabas.console.brokers.RestartChecks;
import io.barnabas.console.clients.ClientsPage;
import io.barnabas.console.cluster.BalancerClient;
import io.barnabas.console.cluster.Disks;
import io.barnabas.console.cluster.ReplicaSizes;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.erasures.ErasuresPage;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.history.GraphsPage;
import io.barnabas.console.history.History;
import io.barnabas.console.history.Sampler;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.server.BrokerView;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.util.Map;
import java.util.function.Supplier;

/** The pages about the cluster as a whole, and the history that they show. */
public final class ClusterPages implements AutoCloseable {
    private final BalancerClient balancer;
    /** A separate client for erasures. Their requests wait for ZooKeeper, and must not delay those of the other pages. */
    private final BrokerClient forErasures;

    private final RestartChecks restarts;
    private final Sampler sampler;
    private final Map<String, Page> pages;

    /** Starts the history. */
    public ClusterPages(
            BrokerView broker,
            BrokerClient brokers,
            PartitionOffsets offsets,
            ClusterGroups groups,
            History history,
            Templates templates) {
        Disks disks = new Disks(brokers);
        ReplicaSizes sizes = new ReplicaSizes(brokers, broker.broker().metadataCache()::image);
        TopicSettings settings = new TopicSettings(brokers, broker.brokerId());
        this.balancer =
                new BalancerClient(timeoutMs -> broker.broker().newClient("console", timeoutMs), broker.brokerId());
        this.forErasures = broker.broker().newClient("console", BrokerClient.DEFAULT_TIMEOUT_MS);
        this.restarts = new RestartChecks(
                broker.broker().newClient("console", RestartChecks.TIMEOUT_MS), broker.brokerId(), broker.time());
        Supplier<Commands> commands = () -> Commands.of(
                broker.config().listeners(),
                broker.broker().metadataCache().image().brokers().get(broker.brokerId()));
        this.pages = Map.of(
                Section.OVERVIEW.path(),
                        new OverviewPage(broker, brokers, balancer, disks, settings, groups, history, templates),
                Section.BALANCE.path(),
                        new BalancePage(
                                balancer,
                                broker.broker().metadataCache()::image,
                                commands,
                                broker.config().get(BarnabasConfigs.HTTP_ACTIONS),
                                broker.brokerId(),
                                templates),
                Section.ERASURES.path(),
                        new ErasuresPage(forErasures, commands, broker.time(), broker.brokerId(), templates),
                Section.CLIENTS.path(),
                        new ClientsPage(brokers, broker.broker().metadataCache()::image, broker.brokerId(), templates),
                Section.GRAPHS.path(), new GraphsPage(broker.brokerId(), history, templates),
                Section.BROKERS.path(),
                        new BrokersPage(broker, brokers, balancer, disks, sizes, restarts, commands, templates));
        this.sampler = new Sampler(broker, brokers, offsets, groups, history);
        sampler.start();
    }

    /** The pages by their path. */
    public Map<String, Page> pages() {
        return pages;
    }

    /** The client of the balancer, which is closed with these pages. */
    public BalancerClient balancer() {
        return balancer;
    }

    /** Ends the history, and closes the links of its own. */
    @Override
    public void close() {
        sampler.close();
        balancer.close();
        forErasures.close();
        restarts.close();
    }
}
