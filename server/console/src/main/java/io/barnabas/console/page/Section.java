package io.barnabas.console.page;

/** The entries of the navigation. */
public enum Section {
    OVERVIEW("Overview", "/"),
    TOPICS("Topics", "/topics"),
    GROUPS("Consumer groups", "/groups"),
    GRAPHS("Graphs", "/graphs"),
    BROKERS("Brokers", "/brokers"),
    CLIENTS("Clients", "/clients"),
    BALANCE("Balance", "/balance"),
    ERASURES("Erasures", "/erasures"),
    AUDIT("Audit", "/audit"),
    SETTINGS("Settings", "/settings"),
    SCHEMAS("Schemas", "/schemas"),
    CONNECTORS("Connectors", "/connectors"),
    ACTIONS("Actions", "/actions");

    private final String title;
    private final String path;

    Section(String title, String path) {
        this.title = title;
        this.path = path;
    }

    public String title() {
        return title;
    }

    public String path() {
        return path;
    }
}
