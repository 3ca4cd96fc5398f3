package io.barnabas.console.page;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import java.util.Locale;

/** The entries of the sidebar, in their order. */
public enum Section {
    OVERVIEW("Overview", "/", ""),
    TOPICS("Topics", "/topics", "Data"),
    GROUPS("Consumer groups", "/groups", "Data"),
    SCHEMAS("Schemas", "/schemas", "Data"),
    CONNECTORS("Connectors", "/connectors", "Data"),
    BROKERS("Brokers", "/brokers", "Cluster"),
    GRAPHS("Graphs", "/graphs", "Cluster"),
    CLIENTS("Clients", "/clients", "Cluster"),
    BALANCE("Balance", "/balance", "Cluster"),
    SETTINGS("Settings", "/settings", "Cluster"),
    ACLS("ACLs", "/acls", "Security"),
    USERS("Users", "/users", "Security"),
    QUOTAS("Quotas", "/quotas", "Security"),
    AUDIT("Audit log", "/audit", "Security"),
    ERASURES("Erasures", "/erasures", "Security"),
    /** Actions stand beside the things that they change. Their own page only says how to turn them on. */
    ACTIONS("Actions", "/actions", null),
    SEARCH("Search", "/search", null);

    private final String title;
    private final String path;
    private final String group;

    Section(String title, String path, String group) {
        this.title = title;
        this.path = path;
        this.group = group;
    }

    public String title() {
        return title;
    }

    public String path() {
        return path;
    }

    /** The heading above the entry. It is empty for none, and null if the sidebar does not list the page while it is on. */
    public String group() {
        return group;
    }

    /** Whether the sidebar offers it. The page itself checks the permissions. */
    boolean isOpenTo(User user) {
        return switch (this) {
            case TOPICS, GROUPS, SCHEMAS -> true;
            case CONNECTORS -> user.isAdministrator();
            case SETTINGS, QUOTAS ->
                user.mayDescribeCluster()
                        && user.maySee(AclOperation.DESCRIBE_CONFIGS, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
            default -> user.mayDescribeCluster();
        };
    }

    /** The id of its symbol in {@code icons.svg}. */
    public String icon() {
        return name().toLowerCase(Locale.ROOT);
    }
}
