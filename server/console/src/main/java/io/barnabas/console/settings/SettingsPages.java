package io.barnabas.console.settings;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.config.UrlSecrets;
import io.barnabas.common.message.DescribeClientQuotasRequestData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.EntityData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.EntryData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.cluster.TopicSettings.Setting;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.config.ConfigSource;
import io.barnabas.server.link.BrokerClient;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of brokers, the ACLs and the quotas, each as a table that can be searched. The pages change nothing. */
public final class SettingsPages {
    /** Rows that are kept and sorted. A search finds the others. */
    static final int MAX_ROWS = 10_000;

    private static final int MAX_VALUE_CHARS = 2_000;
    private static final int QUOTAS_VERSION = 1;
    private static final String SEARCH = "search";
    private static final String BROKER = "broker";

    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;
    private final PooledAuthorizer authorizer;
    private final int brokerId;
    private final Templates templates;

    /** A page, with the permission on the cluster that Kafka's request for its data needs. */
    public enum Tab {
        BROKERS("Broker settings", Section.SETTINGS.path(), AclOperation.DESCRIBE_CONFIGS),
        ACLS("ACLs", "/acls", AclOperation.DESCRIBE),
        QUOTAS("Quotas", "/quotas", AclOperation.DESCRIBE_CONFIGS);

        public final String title;
        public final String path;
        private final AclOperation permission;

        Tab(String title, String path, AclOperation permission) {
            this.title = title;
            this.path = path;
            this.permission = permission;
        }
    }

    /**
     * The content of a page.
     *
     * @param brokers the running ones, of which {@code broker} is selected
     * @param problem why rows are missing; empty if none are
     */
    public record Content(
            Tab tab,
            String search,
            List<Integer> brokers,
            int broker,
            List<String> columns,
            Slice<List<String>> rows,
            String problem) {}

    private record Table(List<String> columns, Stream<List<String>> rows, String problem) {
        static Table failed(String problem) {
            return new Table(List.of(), Stream.empty(), problem);
        }
    }

    public SettingsPages(
            BrokerClient brokers,
            Supplier<MetadataImage> metadata,
            PooledAuthorizer authorizer,
            int brokerId,
            Templates templates) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.authorizer = authorizer;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /** The pages by their path. */
    public Map<String, Page> pages() {
        return Stream.of(Tab.values())
                .collect(Collectors.toMap(tab -> tab.path, tab -> (request, user) -> show(tab, request, user)));
    }

    private Response show(Tab tab, Request request, User user) {
        String chosen = request.parameter(BROKER);
        if (!chosen.matches("[0-9]{0,9}")) {
            return Response.text(400, "The broker must be a number.");
        }
        int broker = chosen.isEmpty() ? brokerId : Integer.parseInt(chosen);
        // The refusal is a page, because it must lead to the other pages.
        boolean isAllowed = user.maySee(tab.permission, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        Table table = isAllowed
                ? read(tab, broker)
                : Table.failed(user.refusal(tab.permission, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));
        String search = request.parameter(SEARCH).strip();
        String wanted = search.toLowerCase(Locale.ROOT);
        List<List<String>> found = table.rows()
                .filter(row -> row.stream()
                        .anyMatch(cell -> cell.toLowerCase(Locale.ROOT).contains(wanted)))
                .limit(MAX_ROWS)
                .sorted(order(tab))
                .toList();
        Content content = new Content(
                tab,
                search,
                metadata.get().brokers().keySet().stream().sorted().toList(),
                broker,
                table.columns(),
                Slice.of(
                        found,
                        request.parameter(Slice.FROM),
                        from -> Address.of(tab.path, BROKER, chosen, SEARCH, search, Slice.FROM, from)),
                found.size() < MAX_ROWS
                        ? table.problem()
                        : "The list ends after " + Format.count(MAX_ROWS) + " rows. Search to find the others.");
        Response page = templates.render("settings", new Frame(tab.title, Section.SETTINGS, user, brokerId), content);
        return isAllowed ? page : new Response(403, page.contentType(), page.headers(), page.body());
    }

    /** By the text of the cells. Settings with their default value are the last. */
    private static Comparator<List<String>> order(Tab tab) {
        return Comparator.comparing(
                        (List<String> row) -> tab == Tab.BROKERS && row.get(2).isEmpty())
                .thenComparing(row -> row.toArray(String[]::new), Arrays::compare);
    }

    private Table read(Tab tab, int broker) {
        return switch (tab) {
            case BROKERS -> settings(broker);
            case ACLS -> acls();
            case QUOTAS -> quotas();
        };
    }

    private Table settings(int broker) {
        List<Setting> settings =
                new TopicSettings(brokers, brokerId).requestForBroker(broker).join();
        if (settings.isEmpty()) {
            return Table.failed("Broker " + broker
                    + " does not answer, or the brokers' own user lacks DescribeConfigs on the cluster.");
        }
        return new Table(
                List.of("Setting", "Value", "Set for"),
                settings.stream()
                        .map(setting -> List.of(
                                setting.name(),
                                value(setting),
                                setting.source() == ConfigSource.DEFAULT_CONFIG.id() ? "" : setting.setFor())),
                "");
    }

    private static String value(Setting setting) {
        if (setting.value() == null) {
            return setting.source() == ConfigSource.DEFAULT_CONFIG.id() ? "" : "(secret)";
        }
        // Apache's brokers do not hide a password in a URL.
        return Format.cut(UrlSecrets.hideInSetting(setting.name(), setting.value()), MAX_VALUE_CHARS);
    }

    /** All brokers have the same ACLs. */
    private Table acls() {
        try {
            return authorizer
                    .acls()
                    .map(acls -> new Table(
                            List.of("Resource", "Principal", "Permission", "Host"),
                            acls.stream().map(SettingsPages::row),
                            ""))
                    .orElseGet(
                            () -> Table.failed(
                                    "This broker uses no ACLs, because authorizer.class.name is not set. All clients may do everything."));
        } catch (ApiException e) {
            return Table.failed("The authorizer does not list ACLs. " + e.getMessage());
        }
    }

    private static List<String> row(AclBinding acl) {
        ResourcePattern pattern = acl.pattern();
        AccessControlEntry entry = acl.entry();
        return List.of(
                pattern.resourceType().title() + " " + pattern.name()
                        + (pattern.patternType() == PatternType.PREFIXED ? " (prefix)" : ""),
                entry.principal(),
                entry.permissionType().title() + " " + entry.operation().title(),
                entry.host());
    }

    private Table quotas() {
        DescribeClientQuotasResponseData response = BrokerClient.await(brokers.send(
                brokerId,
                new DescribeClientQuotasRequestData(),
                QUOTAS_VERSION,
                (DescribeClientQuotasResponseData read) -> read));
        if (response == null || response.errorCode() != Errors.NONE.code()) {
            return Table.failed(
                    "The quotas cannot be read. ZooKeeper does not answer, or the brokers' own user lacks DescribeConfigs on the cluster.");
        }
        return new Table(
                List.of("Clients", "Quota", "Limit per broker"),
                response.entries().stream().flatMap(entry -> entry.values().stream()
                        .map(quota -> List.of(clients(entry), quota.key(), limit(quota.value())))),
                "");
    }

    /** Such as {@code user alice, default client-id}. */
    private static String clients(EntryData entry) {
        return entry.entity().stream()
                .sorted(Comparator.comparing(EntityData::entityType).reversed())
                .map(part -> part.entityName() == null
                        ? "default " + part.entityType()
                        : part.entityType() + " " + part.entityName())
                .collect(Collectors.joining(", "));
    }

    private static String limit(double value) {
        return value == Math.rint(value) ? Format.count((long) value) : Double.toString(value);
    }
}
