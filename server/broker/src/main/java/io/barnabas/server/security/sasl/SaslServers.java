package io.barnabas.server.security.sasl;

import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.plugin.ListenerPlugins;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/** The SASL mechanisms of one listener. Thread-safe. */
public final class SaslServers {
    /** Starts the server's side of one login. */
    @FunctionalInterface
    interface Factory {
        SaslServer newServer() throws SaslException;
    }

    /**
     * One enabled mechanism.
     *
     * @param canBlock whether its steps can wait for other servers or compute for milliseconds, so that they must not run on an
     *     event loop
     * @param maxReauthMs {@code connections.max.reauth.ms}: 0 if clients need not re-authenticate
     * @param shortName maps the authenticated name to the name of the principal
     */
    record Mechanism(Factory factory, boolean canBlock, long maxReauthMs, UnaryOperator<String> shortName) {
        KafkaPrincipal principal(String authenticatedName) {
            return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, shortName.apply(authenticatedName));
        }
    }

    /** Limits the messages that wait for a login thread. They stay there when their connection is closed. */
    static final int MAX_WAITING_BYTES = 16 * 1024 * 1024;

    private final Map<String, Mechanism> mechanisms;
    private final ListenerPlugins plugins;
    private final Semaphore waitingBytes = new Semaphore(MAX_WAITING_BYTES);

    /** @param mechanisms the enabled mechanisms by their names in SASL */
    SaslServers(Map<String, Mechanism> mechanisms, ListenerPlugins plugins) {
        this.mechanisms = Map.copyOf(mechanisms);
        this.plugins = plugins;
    }

    ListenerPlugins plugins() {
        return plugins;
    }

    /** The names of the enabled mechanisms. */
    public List<String> names() {
        return mechanisms.keySet().stream().sorted().toList();
    }

    /** The limit on messages that wait for a login thread, with one permit for each byte. */
    Semaphore waitingBytes() {
        return waitingBytes;
    }

    /** The mechanism, or null if it is not enabled. */
    Mechanism get(String name) {
        return mechanisms.get(name);
    }
}
