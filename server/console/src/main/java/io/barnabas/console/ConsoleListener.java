package io.barnabas.console;

import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.console.access.Access;
import io.barnabas.console.access.HttpLogins;
import io.barnabas.console.access.ListenerChoice;
import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.action.ActionPages;
import io.barnabas.console.action.ActionsPage;
import io.barnabas.console.action.AdminActions;
import io.barnabas.console.audit.AuditPage;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.groups.CoordinatedGroups;
import io.barnabas.console.groups.GroupLag;
import io.barnabas.console.groups.GroupPage;
import io.barnabas.console.groups.GroupsPage;
import io.barnabas.console.history.History;
import io.barnabas.console.integration.IntegrationPages;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.integration.SchemaLibraries;
import io.barnabas.console.metrics.MetricsPage;
import io.barnabas.console.overview.ClusterPages;
import io.barnabas.console.page.Assets;
import io.barnabas.console.page.ErrorPages;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.PageThreads;
import io.barnabas.console.page.PathPrefix;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.console.search.SearchPage;
import io.barnabas.console.settings.SettingsPages;
import io.barnabas.console.topics.TopicPages;
import io.barnabas.http.HostNames;
import io.barnabas.http.HttpLimits;
import io.barnabas.http.HttpServer;
import io.barnabas.http.Response;
import io.barnabas.http.Site;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.BrokerView;
import io.barnabas.server.HttpListener;
import io.barnabas.server.config.HttpListenerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.SchemaRegistryConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import io.barnabas.server.network.PeerLogger;
import io.barnabas.server.security.listener.ListenerSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the console, metrics and health checks of a broker by HTTP. */
public final class ConsoleListener implements HttpListener {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleListener.class);

    private final List<AutoCloseable> parts = new ArrayList<>();
    private final Map<String, Site> sites = new HashMap<>(Assets.sites());
    /** The pages that change the cluster, by path. They accept only POST. */
    private final Map<String, Site> changes = new HashMap<>();

    private PathPrefix prefix;

    @Override
    public void start(BrokerView broker) throws IOException {
        prefix = new PathPrefix(HttpListenerConfig.pathPrefix(broker.config()));
        HttpListenerConfig config = HttpListenerConfig.of(broker.config());
        ListenerChoice listener =
                new ListenerChoice(config, broker.config().listeners(), broker.security()::allListeners);
        ListenerSecurity security = listener.security();
        SecurityProtocol protocol = security.protocol();
        Auditor auditor = broker.broker().handlers().auditor();
        HttpLogins logins = protocol.usesSasl()
                ? closeLater(new HttpLogins(
                        security, new PeerLogger(broker.brokerId(), broker.time()), auditor, broker.time()))
                : null;
        Access access = new Access(listener, authorizer(broker), logins, auditor);
        BrokerClient brokers = closeLater(broker.broker().newClient("console", BrokerClient.DEFAULT_TIMEOUT_MS));
        PartitionOffsets offsets = new PartitionOffsets(brokers, broker.broker().metadataCache()::image);
        Templates templates = templates(broker);
        ErrorPages errors = new ErrorPages(broker.brokerId(), templates);
        addConsole(broker, brokers, offsets, templates, closeLater(new PageThreads(access, errors)));
        if (logins != null) {
            sites.put(Templates.SIGN_OUT, errors::signOut);
        }
        sites.replaceAll((path, page) -> afterStart(broker, page));
        changes.replaceAll((path, page) -> afterStart(broker, page));
        addMonitoring(broker, offsets, access);
        Site site =
                errors.around(new BrokerSite(new HostNames(ownNames(broker, config)), sites, changes).under(prefix));
        HttpServer server =
                closeLater(new HttpServer(site, protocol.usesTls() ? access::newEngine : null, HttpLimits.FEW_USERS));
        server.setHandshakeFailureListener(access::onTlsFailure);
        int port = server.bind(config.host(), config.port());
        String host = config.host().isEmpty() ? "localhost" : config.host();
        String address = (protocol.usesTls() ? "https://" : "http://") + (host.contains(":") ? "[" + host + "]" : host)
                + ":" + port;
        String problem = listener.problem();
        if (problem != null) {
            LOG.warn("{}. Health checks are at {}/health, /ready and /caught-up", problem, address);
            return;
        }
        LOG.info("The console is at {}{}", address, prefix.path());
        LOG.info("Metrics for Prometheus are at {}/metrics, health checks at /health, /ready and /caught-up", address);
        if (logins != null && !logins.arePossible()) {
            LOG.warn(
                    "Nobody can open the console or /metrics, because listener {} has only Kerberos. Name a Kafka"
                            + " listener with PLAIN, SCRAM or OAUTHBEARER in {}, as docs/secure/single-sign-on.md shows",
                    listener.name(),
                    BarnabasConfigs.HTTP_LISTENER);
        }
        if (protocol.usesSasl() && !protocol.usesTls() && !ListenerChoice.isLocal(config.host())) {
            LOG.warn(
                    "Passwords and tokens reach the HTTP listener unencrypted, because listener {} has no TLS",
                    listener.name());
        }
    }

    /** Returns a site that answers 503 with the reason until the broker has started, which includes the load of its logs. */
    private static Site afterStart(BrokerView broker, Site site) {
        return (request, reply) -> broker.whyNotStarted()
                .get()
                .ifPresentOrElse(reason -> reply.accept(Response.text(503, reason)), () -> site.handle(request, reply));
    }

    private void addMonitoring(BrokerView broker, PartitionOffsets offsets, Access access) {
        GroupLag groups = closeLater(new GroupLag(
                new CoordinatedGroups(
                        broker.broker().groupCoordinator(),
                        broker.broker().shareProgress(),
                        broker.broker().metadataCache()::image),
                offsets::find,
                broker.time()));
        MetricsPage metrics = new MetricsPage(broker, groups);
        Response ok = Response.text(200, "OK");
        Response notReady = Response.text(503, "The broker is not registered in ZooKeeper, or has no metadata yet.");
        sites.put("/health", (request, reply) -> reply.accept(ok));
        sites.put(
                "/ready",
                afterStart(
                        broker,
                        (request, reply) -> reply.accept(broker.isReady().getAsBoolean() ? ok : notReady)));
        Supplier<Response> caughtUp = () -> broker.whyNotCaughtUp()
                .get()
                .map(reason -> Response.text(503, reason))
                .orElse(ok);
        sites.put(
                "/caught-up",
                afterStart(
                        broker,
                        (request, reply) -> reply.accept(broker.isReady().getAsBoolean() ? caughtUp.get() : notReady)));
        Site scrape = (request, reply) -> access.checkDescribe(
                request, user -> metrics.response(request.isTrue("partitions")).thenAccept(reply), reply);
        // The built-in authorizer has its ACLs already. A third-party one starts only when the ports are open,
        // and might allow anything before it has read its rules.
        boolean isThirdParty = authorizer(broker).pool() != null;
        sites.put("/metrics", isThirdParty ? afterStart(broker, scrape) : scrape);
    }

    private Templates templates(BrokerView broker) {
        String name = broker.config().get(BarnabasConfigs.CLUSTER_NAME);
        return new Templates(
                name.isEmpty() ? broker.clusterId() : name,
                prefix,
                turnedOff(broker),
                HttpListenerConfig.signOutPath(broker.config()));
    }

    private void addConsole(
            BrokerView broker,
            BrokerClient brokers,
            PartitionOffsets offsets,
            Templates templates,
            PageThreads threads) {
        Supplier<MetadataImage> metadata = broker.broker().metadataCache()::image;
        ClusterGroups groups =
                new ClusterGroups(brokers, metadata, broker.broker().groupCoordinator()::partitionFor, broker.time());
        boolean actions = broker.config().get(BarnabasConfigs.HTTP_ACTIONS);
        Map<String, Page> pages = new HashMap<>();
        History history = new History();
        ClusterPages cluster = closeLater(new ClusterPages(broker, brokers, offsets, groups, history, templates));
        pages.putAll(cluster.pages());
        SchemaDecoder schemas =
                SchemaDecoder.of(broker.config(), topic -> metadata.get().topic(topic) != null, broker.time());
        pages.putAll(TopicPages.of(broker, brokers, offsets, groups, history, schemas, authorizer(broker), templates));
        pages.putAll(IntegrationPages.of(broker.config(), broker.brokerId(), templates));
        pages.putAll(new SettingsPages(
                        brokers, metadata, authorizer(broker), () -> scram(broker), broker.brokerId(), templates)
                .pages());
        pages.put(Section.GROUPS.path(), new GroupsPage(groups, offsets, broker.brokerId(), templates));
        pages.put(Section.SEARCH.path(), new SearchPage(metadata, groups, broker.brokerId(), templates));
        BrokerClient forAudit = closeLater(broker.broker().newClient("console", AuditPage.TIMEOUT_MS));
        pages.put(Section.AUDIT.path(), new AuditPage(forAudit, metadata, broker.brokerId(), templates));
        pages.put(
                GroupPage.PATH, new GroupPage(groups, offsets, history::lagOf, actions, broker.brokerId(), templates));
        pages.put(Section.ACTIONS.path(), new ActionsPage(broker.brokerId(), templates));
        if (actions) {
            ActionPages changing = new ActionPages(
                    broker.time(),
                    broker.brokerId(),
                    templates,
                    broker.broker().handlers().auditor());
            pages.putAll(changing.previews(
                    brokers,
                    groups,
                    offsets,
                    metadata,
                    () -> broker.broker().dynamicConfig().current().effective().topicConfigDefaults(),
                    SchemaLibraries.encoders(broker.config()),
                    schemas,
                    IntegrationPages.connect(broker.config().get(BarnabasConfigs.CONNECT_URL))));
            pages.putAll(changing.balancerPreviews(cluster.balancer()));
            AdminActions admin = new AdminActions(broker, brokers, authorizer(broker), changing, templates);
            pages.putAll(admin.previews());
            admin.postedPreviews().forEach((path, page) -> changes.put(path, threads.site(page)));
            changes.put(ActionPages.PRODUCE, threads.site(pages.remove(ActionPages.PRODUCE)));
            changes.put(ActionPages.EDIT, threads.site(pages.remove(ActionPages.EDIT)));
            changes.put(ActionPages.CONFIRM, threads.site(changing::confirm));
        }
        pages.forEach((path, page) -> sites.put(path, threads.site(page)));
    }

    private static Set<Section> turnedOff(BrokerView broker) {
        KafkaConfig config = broker.config();
        Set<Section> off = EnumSet.noneOf(Section.class);
        Map.of(
                        Section.SCHEMAS,
                                SchemaRegistryConfig.of(config).servers().isEmpty(),
                        Section.CONNECTORS,
                                config.get(BarnabasConfigs.CONNECT_URL).isEmpty(),
                        Section.ACLS,
                                config.get(SecurityConfigs.AUTHORIZER_CLASS_NAME)
                                        .isEmpty(),
                        Section.USERS, scram(broker).isEmpty(),
                        Section.AUDIT, config.get(BarnabasConfigs.AUDIT_LOG_DIR).isEmpty(),
                        Section.ACTIONS, !config.get(BarnabasConfigs.HTTP_ACTIONS))
                .forEach((section, isOff) -> {
                    if (isOff) {
                        off.add(section);
                    }
                });
        return off;
    }

    /** The SCRAM mechanisms that a listener offers. */
    private static List<ScramMechanism> scram(BrokerView broker) {
        return Stream.of(ScramMechanism.values())
                .filter(mechanism -> broker.security().allListeners().values().stream()
                        .anyMatch(listener -> listener.offers(mechanism.mechanismName())))
                .toList();
    }

    private static PooledAuthorizer authorizer(BrokerView broker) {
        RequestHandlers handlers = broker.broker().handlers();
        return new PooledAuthorizer(
                handlers.authorizer(),
                handlers.authorizer().mayBlock() ? handlers.plugins().pool("http-requests") : null);
    }

    private <T extends AutoCloseable> T closeLater(T part) {
        parts.add(0, part);
        return part;
    }

    /** The names by which this broker is configured and advertised, and those of its machine. */
    private static List<String> ownNames(BrokerView broker, HttpListenerConfig config) {
        List<String> names = new ArrayList<>(List.of(config.host()));
        broker.config().listeners().listeners().forEach(listener -> names.add(listener.host()));
        broker.config().listeners().advertisedListeners().forEach(listener -> names.add(listener.host()));
        names.addAll(HttpListenerConfig.hostNames(broker.config()));
        try {
            InetAddress machine = InetAddress.getLocalHost();
            String name = machine.getHostName();
            names.addAll(List.of(name, name.split("\\.", 2)[0], machine.getCanonicalHostName()));
        } catch (UnknownHostException e) {
            LOG.info("The console does not answer under the name of this machine: {}", e.getMessage());
        }
        return names;
    }

    @Override
    public void close() {
        for (AutoCloseable part : parts) {
            try {
                part.close();
            } catch (Exception e) {
                LOG.warn("A part of the HTTP listener could not be closed", e);
            }
        }
        parts.clear();
    }
}
