package io.barnabas.tools.container;

import io.barnabas.tools.TerseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Users and certificates from the variables of bitnami/zookeeper, for clients and between the servers.
 *
 * @param settings the server's settings, which are completed
 */
record BitnamiZooKeeperSecurity(Container container, Variables variables, Map<String, String> settings) {
    static final String REQUIRE_SASL = "sessionRequireClientSASLAuth";

    void add() {
        if (variables.isOn("ZOO_TLS_CLIENT_ENABLE", false)) {
            settings.putIfAbsent("secureClientPort", variables.get("ZOO_TLS_PORT_NUMBER", "3181"));
            addTls("ZOO_TLS_CLIENT_", "ssl.");
            settings.putIfAbsent("ssl.clientAuth", clientAuth("ZOO_TLS_CLIENT_AUTH"));
        }
        if (variables.isOn("ZOO_TLS_QUORUM_ENABLE", false)) {
            settings.put("sslQuorum", "true");
            addTls("ZOO_TLS_QUORUM_", "ssl.quorum.");
            settings.putIfAbsent("ssl.quorum.clientAuth", clientAuth("ZOO_TLS_QUORUM_CLIENT_AUTH"));
        }
        String sections = clientLogins() + quorumLogins();
        if (!sections.isEmpty()) {
            container.write(Jaas.FILE, sections);
        }
    }

    private void addTls(String prefix, String keys) {
        if (variables.get(prefix + "KEYSTORE_FILE", "").isEmpty()) {
            throw new TerseException(prefix + "ENABLE needs " + prefix + "KEYSTORE_FILE.");
        }
        settings.put("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
        for (String store : List.of("keyStore", "trustStore")) {
            Map.of("FILE", "location", "PASSWORD", "password", "TYPE", "type").forEach((ending, key) -> {
                String value = variables.get(prefix + store.toUpperCase(Locale.ROOT) + "_" + ending, "");
                if (!value.isEmpty()) {
                    settings.putIfAbsent(keys + store + "." + key, Container.escaped(value));
                }
            });
        }
    }

    private String clientAuth(String variable) {
        String value = variables.get(variable, "need");
        if (!value.matches("none|want|need")) {
            throw new TerseException(variable + " is '" + value + "'. It can be none, want or need.");
        }
        return value;
    }

    /** Returns the sections for the JAAS file. */
    private String clientLogins() {
        boolean anonymous = variables.isOn("ALLOW_ANONYMOUS_LOGIN", true);
        if (!variables.isOn("ZOO_ENABLE_AUTH", false)) {
            if (!anonymous) {
                throw new TerseException("ALLOW_ANONYMOUS_LOGIN is off, but ZOO_ENABLE_AUTH is not on.");
            }
            return "";
        }
        settings.put("authProvider.sasl", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        settings.putIfAbsent(REQUIRE_SASL, "true");
        return Jaas.hasUsersFile(container, variables) ? "" : accounts("Server", "ZOO_ENABLE_AUTH", "ZOO_SERVER");
    }

    /** Returns the sections for the JAAS file. */
    private String quorumLogins() {
        String enable = "ZOO_ENABLE_QUORUM_AUTH";
        if (!variables.isOn(enable, false)) {
            return "";
        }
        for (String key : List.of("enableSasl", "learnerRequireSasl", "serverRequireSasl")) {
            settings.put("quorum.auth." + key, "true");
        }
        if (Jaas.hasUsersFile(container, variables)) {
            return "";
        }
        String user = variables.get("ZOO_QUORUM_LEARNER_USER", "");
        String password = variables.get("ZOO_QUORUM_LEARNER_PASSWORD", "");
        if (user.isEmpty() || password.isEmpty()) {
            throw new TerseException(enable + " needs ZOO_QUORUM_LEARNER_USER and ZOO_QUORUM_LEARNER_PASSWORD.");
        }
        return Jaas.section("QuorumLearner", "\n  " + Jaas.login(user, password))
                + accounts("QuorumServer", enable, "ZOO_QUORUM_SERVER");
    }

    private String accounts(String section, String enable, String prefix) {
        Map<String, String> users = Jaas.users(variables, prefix, "");
        if (users.isEmpty()) {
            throw new TerseException(enable + " needs " + prefix + "_USERS and " + prefix + "_PASSWORDS.");
        }
        return Jaas.section(section, Jaas.accounts(users, "\n  "));
    }
}
