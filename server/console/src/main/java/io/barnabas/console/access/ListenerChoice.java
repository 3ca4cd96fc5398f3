package io.barnabas.console.access;

import io.barnabas.server.config.HttpListenerConfig;
import io.barnabas.server.config.ListenerConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.security.listener.ListenerSecurity;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Chooses the Kafka listener whose users and certificates the HTTP listener uses. The console must not give more access than the listeners
 * for clients. So if the choice is ambiguous, the operator has to name a listener. Thread-safe.
 */
public final class ListenerChoice {
    private final HttpListenerConfig http;
    private final List<String> betweenBrokers;
    private final Supplier<Map<String, ListenerSecurity>> listeners;
    private final String name;
    private final ListenerSecurity security;
    /** The reason why the choice is ambiguous; null if it is not. */
    private final String doubt;

    /** @param listeners the present ones by their names. They can change while the broker runs */
    public ListenerChoice(
            HttpListenerConfig http, ListenerConfig config, Supplier<Map<String, ListenerSecurity>> listeners) {
        this.http = http;
        this.betweenBrokers = config.betweenBrokers();
        this.listeners = listeners;
        Map<String, ListenerSecurity> present = listeners.get();
        name = choose(present);
        security = present.getOrDefault(name, ListenerSecurity.PLAINTEXT);
        if (name.isEmpty()) {
            doubt = "it is not clear which Kafka listener has their users";
        } else if (http.securedLike().isEmpty()
                && (!security.authenticates() || present.size() > 1)
                && !isLocal(http.host())
                && config.listener(name)
                        .filter(listener -> isLocal(listener.host()))
                        .isPresent()) {
            doubt = "other machines could reach them, but not listener " + name;
        } else {
            doubt = null;
        }
    }

    /** Returns the listener's name, or an empty one if the choice is ambiguous. */
    private String choose(Map<String, ListenerSecurity> present) {
        if (!http.securedLike().isEmpty()) {
            return http.securedLike();
        }
        List<String> forClients = present.keySet().stream()
                .filter(each -> !betweenBrokers.contains(each))
                .sorted()
                .toList();
        if (forClients.isEmpty()) {
            // Clients share the listener of the brokers. They never use that of the control plane.
            forClients = betweenBrokers.subList(0, 1);
        }
        if (present.values().stream().noneMatch(ListenerSecurity::authenticates)) {
            return forClients.stream()
                    .max(Comparator.comparing(
                            each -> present.get(each).protocol().usesTls()))
                    .orElseThrow();
        }
        List<String> withLogin = forClients.stream()
                .filter(each -> present.get(each).authenticates())
                .toList();
        return withLogin.size() == 1 ? withLogin.get(0) : "";
    }

    /** Whether only this machine can reach a port of the host. An empty host stands for all interfaces. */
    public static boolean isLocal(String host) {
        try {
            return !host.isEmpty() && InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** The name of the listener; empty if there is none. */
    public String name() {
        return name;
    }

    /** The protection of the listener. Without a listener it has none, which is enough for health checks. */
    public ListenerSecurity security() {
        return security;
    }

    /** The reason why no client is let in, with the remedy; null if clients are let in. Does not block. */
    public String problem() {
        String off = "The console and /metrics are off, because ";
        if (doubt != null) {
            return off + doubt + ". Name the Kafka listener whose users they admit: " + BarnabasConfigs.HTTP_LISTENER
                    + "=LISTENER://host:port";
        }
        Map<String, ListenerSecurity> present = listeners.get();
        return security.equals(present.get(choose(present)))
                ? null
                : off + "the Kafka listeners have changed. Check " + BarnabasConfigs.HTTP_LISTENER
                        + " and restart the broker";
    }
}
