package io.barnabas.server.security.listener;

import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Sanitizer;
import io.barnabas.server.security.mechanism.ScramServer.Account;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SCRAM credentials of all users, as they are in the store. Thread-safe. */
public final class UserCredentials implements ConfigChangeListener {
    private static final Logger LOG = LoggerFactory.getLogger(UserCredentials.class);

    private final ConfigStore store;
    private final Map<String, Map<ScramMechanism, ScramCredential>> byUser = new ConcurrentHashMap<>();
    private final AtomicBoolean following = new AtomicBoolean();

    public UserCredentials(ConfigStore store) {
        this.store = store;
    }

    /** Reads all credentials, and follows changes. Logins fail until the future is complete. Can be repeated. */
    public CompletableFuture<Void> start() {
        if (following.compareAndSet(false, true)) {
            store.addListener(this);
        }
        return onMissedChanges();
    }

    @Override
    public CompletableFuture<Void> onMissedChanges() {
        return store.readAll("users").thenAccept(all -> {
            all.forEach(this::onConfigChange);
            byUser.keySet().removeIf(user -> !all.containsKey(ConfigEntity.user(user)));
        });
    }

    /** The account, or null if the user has no credential for this mechanism. */
    public Account find(String user, ScramMechanism mechanism) {
        ScramCredential credential = byUser.getOrDefault(user, Map.of()).get(mechanism);
        return credential == null ? null : new Account(credential, user, null);
    }

    @Override
    public void onConfigChange(ConfigEntity entity, Map<String, String> configs) {
        if (!entity.type().equals("users")
                || entity.name().contains("/")
                || entity.name().equals(ConfigEntity.DEFAULT)) {
            return;
        }
        String user;
        try {
            user = Sanitizer.desanitize(entity.name());
        } catch (IllegalArgumentException e) {
            LOG.error("Ignoring the credentials of {}, because the name is not URL-encoded", entity);
            return;
        }
        Map<ScramMechanism, ScramCredential> credentials = new EnumMap<>(ScramMechanism.class);
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            String text = configs.get(mechanism.mechanismName());
            if (text != null) {
                try {
                    credentials.put(mechanism, ScramCredential.decode(text));
                } catch (IllegalArgumentException e) {
                    LOG.error("User {} cannot log in by {}: {}", user, mechanism.mechanismName(), e.getMessage());
                }
            }
        }
        if (credentials.isEmpty()) {
            byUser.remove(user);
        } else {
            byUser.put(user, credentials);
        }
    }
}
