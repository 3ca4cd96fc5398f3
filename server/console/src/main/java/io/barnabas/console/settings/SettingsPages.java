package io.barnabas.console.settings;

import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.config.UrlSecrets;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.cluster.TopicSettings.Setting;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.console.settings.Listing.Cell;
import io.barnabas.console.settings.Listing.Column;
import io.barnabas.console.settings.Listing.Link;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.config.ConfigSource;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.quota.QuotaKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of brokers, the ACLs, the users and the quotas, each as a {@link Listing}. */
public final class SettingsPages {
    public static final String USERS_UNKNOWN =
            "The users cannot be read. ZooKeeper does not answer, or the brokers' own user lacks Describe on the cluster.";
    public static final String QUOTAS_UNKNOWN =
            "The quotas cannot be read. ZooKeeper does not answer, or the brokers' own user lacks DescribeConfigs on the cluster.";

    private static final int MAX_VALUE_CHARS = 2_000;

    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;
    private final PooledAuthorizer authorizer;
    private final Supplier<List<ScramMechanism>> mechanisms;
    private final int brokerId;
    private final Templates templates;

    /**
     * The content of a page.
     *
     * @param request its parameters fill the forms
     * @param brokers the running ones, of which {@code broker} is selected
     * @param mechanisms the mechanisms that a listener offers
     * @param mayChange whether the user has the permission for the actions
     * @param list null if there is a problem
     */
    public record Content(
            Request request,
            List<Integer> brokers,
            int broker,
            List<ScramMechanism> mechanisms,
            boolean mayChange,
            Listing.View list,
            String problem) {}

    /** A list, or the reason why there is none. */
    private record Found(Listing<?> listing, String problem) {}

    /** @param mechanisms the SCRAM mechanisms that a listener offers */
    public SettingsPages(
            BrokerClient brokers,
            Supplier<MetadataImage> metadata,
            PooledAuthorizer authorizer,
            Supplier<List<ScramMechanism>> mechanisms,
            int brokerId,
            Templates templates) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.authorizer = authorizer;
        this.mechanisms = mechanisms;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /** The pages by their path. */
    public Map<String, Page> pages() {
        return Stream.of(Section.SETTINGS, Section.ACLS, Section.USERS, Section.QUOTAS)
                .collect(Collectors.toMap(Section::path, section -> (request, user) -> show(section, request, user)));
    }

    private Response show(Section section, Request request, User user) {
        String chosen = request.parameter("broker");
        if (!chosen.matches("[0-9]{0,9}")) {
            return Response.text(400, "The broker must be a number.");
        }
        int broker = chosen.isEmpty() ? brokerId : Integer.parseInt(chosen);
        // The permissions on the cluster that Kafka's requests for these data need.
        boolean isConfig = section == Section.SETTINGS || section == Section.QUOTAS;
        AclOperation reading = isConfig ? AclOperation.DESCRIBE_CONFIGS : AclOperation.DESCRIBE;
        AclOperation changing = isConfig ? AclOperation.ALTER_CONFIGS : AclOperation.ALTER;
        // The refusal is a page, because it must lead to the other pages.
        boolean isAllowed = user.maySee(reading, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        Found found = isAllowed
                ? read(section, broker)
                : new Found(null, user.refusal(reading, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));
        Content content = new Content(
                request,
                metadata.get().brokers().keySet().stream().sorted().toList(),
                broker,
                mechanisms.get(),
                section != Section.SETTINGS && user.maySee(changing, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME),
                found.listing() == null ? null : found.listing().view(request, section.path(), chosen),
                found.problem());
        Response page = templates.render("settings", new Frame(section.title(), section, user, brokerId), content);
        return isAllowed ? page : new Response(403, page.contentType(), page.headers(), page.body());
    }

    private Found read(Section section, int broker) {
        return switch (section) {
            case ACLS -> acls();
            case USERS -> users();
            case QUOTAS -> quotas();
            default -> settings(broker);
        };
    }

    private static <T> Found found(
            List<Column<T>> columns, List<T> rows, Comparator<T> order, Function<T, List<Link>> actions) {
        return new Found(new Listing<>(columns, rows.stream().sorted(order).toList(), actions), "");
    }

    private Found settings(int broker) {
        List<Setting> settings =
                new TopicSettings(brokers, brokerId).requestForBroker(broker).join();
        if (settings.isEmpty()) {
            return new Found(
                    null,
                    "Broker " + broker
                            + " does not answer, or the brokers' own user lacks DescribeConfigs on the cluster.");
        }
        return found(
                List.of(
                        Column.of("name", "Setting", setting -> Cell.of(setting.name())),
                        Column.of("value", "Value", SettingsPages::value),
                        Column.of(
                                "source",
                                "Set for",
                                setting -> isDefault(setting)
                                        ? new Cell("default", "neutral", "")
                                        : Cell.of(setting.setFor()))),
                settings,
                Comparator.comparing(SettingsPages::isDefault).thenComparing(Setting::name),
                setting -> List.of());
    }

    private static boolean isDefault(Setting setting) {
        return setting.source() == ConfigSource.DEFAULT_CONFIG.id();
    }

    private static Cell value(Setting setting) {
        if (setting.value() == null) {
            return Cell.of(isDefault(setting) ? "" : "(secret)");
        }
        // Apache's brokers do not hide a password in a URL.
        return Cell.of(Format.cut(UrlSecrets.hideInSetting(setting.name(), setting.value()), MAX_VALUE_CHARS));
    }

    /** All brokers have the same ACLs. */
    private Found acls() {
        Optional<List<AclBinding>> acls;
        try {
            acls = authorizer.acls();
        } catch (ApiException e) {
            return new Found(null, "The authorizer does not list ACLs. " + e.getMessage());
        }
        if (acls.isEmpty()) {
            return new Found(
                    null,
                    "This broker uses no ACLs, because authorizer.class.name is not set. All clients may do everything.");
        }
        return found(
                List.of(
                        Column.of(
                                "principal",
                                "Principal",
                                acl -> Cell.of(acl.entry().principal())),
                        Column.of(
                                "permission",
                                "Permission",
                                acl -> permission(acl.entry().permissionType())),
                        Column.of(
                                "operation",
                                "Operation",
                                acl -> Cell.of(acl.entry().operation().title())),
                        Column.of(
                                "type",
                                "Resource",
                                acl -> Cell.of(acl.pattern().resourceType().title())),
                        Column.of(
                                "name",
                                "Name",
                                acl -> new Cell(acl.pattern().name(), null, isPrefix(acl) ? "prefix" : "")),
                        Column.of("host", "Host", acl -> Cell.of(acl.entry().host()))),
                acls.get(),
                Comparator.comparing((AclBinding acl) -> acl.entry().principal())
                        .thenComparing(acl -> acl.pattern().resourceType())
                        .thenComparing(acl -> acl.pattern().name())
                        .thenComparing(acl -> acl.entry().operation()),
                acl -> List.of(new Link("Delete", deletion(acl))));
    }

    private static Cell permission(AclPermissionType type) {
        return new Cell(type.title(), type == AclPermissionType.ALLOW ? "good" : "bad", "");
    }

    private static boolean isPrefix(AclBinding acl) {
        return acl.pattern().patternType() == PatternType.PREFIXED;
    }

    private static String deletion(AclBinding acl) {
        return Address.of(
                "/actions/delete-acl",
                "type",
                acl.pattern().resourceType().title(),
                "name",
                acl.pattern().name(),
                "prefix",
                isPrefix(acl) ? "true" : "",
                "principal",
                acl.entry().principal(),
                "host",
                acl.entry().host(),
                "operation",
                acl.entry().operation().title(),
                "permission",
                acl.entry().permissionType().title());
    }

    private Found users() {
        List<ScramUser> users = ScramUser.read(brokers, brokerId, null);
        if (users == null) {
            return new Found(null, USERS_UNKNOWN);
        }
        return found(
                List.of(
                        Column.of("name", "User", user -> Cell.of(user.name())),
                        Column.of("mechanisms", "Mechanisms", SettingsPages::mechanisms)),
                users,
                Comparator.comparing(ScramUser::name),
                user -> List.of(
                        new Link(
                                "Add ACLs",
                                Address.of(Section.ACLS.path(), "add", "producer", "principal", "User:" + user.name())),
                        new Link("Change password", Address.of(Section.USERS.path(), "user", user.name())),
                        new Link("Delete", Address.of("/actions/delete-user", "user", user.name()))));
    }

    private static Cell mechanisms(ScramUser user) {
        return user.iterations().isEmpty()
                ? new Cell("damaged", "bad", "")
                : Cell.of(user.iterations().keySet().stream()
                        .map(ScramMechanism::mechanismName)
                        .collect(Collectors.joining(", ")));
    }

    private Found quotas() {
        List<Quota> quotas = Quota.read(brokers, brokerId);
        if (quotas == null) {
            return new Found(null, QUOTAS_UNKNOWN);
        }
        return found(
                List.of(
                        Column.of("clients", "Clients", quota -> Cell.of(quota.clients())),
                        Column.of("key", "Quota", SettingsPages::meaning),
                        new Column<>("limit", "Limit per broker", quota -> Cell.of(quota.limitText()), Quota::limit)),
                quotas,
                Comparator.comparing(Quota::clients).thenComparing(Quota::key),
                quota -> List.of(
                        new Link("Change", quota.address(Section.QUOTAS.path())),
                        new Link("Delete", quota.address("/actions/delete-quota"))));
    }

    private static Cell meaning(Quota quota) {
        QuotaKey key = QuotaKey.of(quota.key());
        return key == null ? Cell.of(quota.key()) : new Cell(Quota.title(key), null, quota.key());
    }
}
