package io.barnabas.server.quota;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads what is stored for users, client ids and addresses. */
public final class QuotaReader {
    private final ConfigStore store;

    public QuotaReader(ConfigStore store) {
        this.store = store;
    }

    /** Reads the settings of all users, client ids and addresses. */
    public CompletableFuture<Map<ConfigEntity, Map<String, String>>> all() {
        return union(List.of(users(), clients(), ips()));
    }

    /** Reads the settings of all users and of their client ids. */
    public CompletableFuture<Map<ConfigEntity, Map<String, String>>> users() {
        return store.readAll("users").thenCompose(users -> {
            List<CompletableFuture<Map<ConfigEntity, Map<String, String>>>> all = new ArrayList<>();
            all.add(CompletableFuture.completedFuture(users));
            users.keySet().forEach(user -> all.add(clientsOf(user)));
            return union(all);
        });
    }

    /** Reads the settings of one user and of its client ids. */
    public CompletableFuture<Map<ConfigEntity, Map<String, String>>> user(ConfigEntity user) {
        return union(List.of(store.read(user).thenApply(configs -> Map.of(user, configs)), clientsOf(user)));
    }

    /** Reads the settings of client ids without a user. */
    public CompletableFuture<Map<ConfigEntity, Map<String, String>>> clients() {
        return store.readAll("clients");
    }

    /** Reads the settings of addresses. */
    public CompletableFuture<Map<ConfigEntity, Map<String, String>>> ips() {
        return store.readAll("ips");
    }

    private CompletableFuture<Map<ConfigEntity, Map<String, String>>> clientsOf(ConfigEntity user) {
        return store.readAll(user.path() + "/clients");
    }

    private static CompletableFuture<Map<ConfigEntity, Map<String, String>>> union(
            List<CompletableFuture<Map<ConfigEntity, Map<String, String>>>> parts) {
        return Futures.all(parts).thenApply(nothing -> {
            Map<ConfigEntity, Map<String, String>> union = new HashMap<>();
            parts.forEach(part -> union.putAll(part.join()));
            return union;
        });
    }
}
