package io.barnabas.server.security.plugin;

import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.plugin.PluginHost;
import java.util.List;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * Loads the login plugins of one listener. Its methods block, and throw a {@code ConfigException} if a plugin cannot be used. The
 * objects that they return work only on a pool of the host.
 */
public interface LoginAdapter {
    /** Takes the place of a plugin's login if the settings are only checked. */
    SaslLogin NOT_LOADED = host -> {
        throw new SaslException("The plugins of this login are not loaded");
    };

    /** Names the clients of a listener. Thread-safe. */
    @FunctionalInterface
    interface PrincipalBuilder {
        /**
         * Returns the identity of a client.
         *
         * @param server the server that has accepted the login; null on a listener without SASL
         * @param lastMessage the message that it has accepted
         */
        Identity build(Peer peer, SaslServer server, byte[] lastMessage);
    }

    /** Binds the adapter to its listener. Called first, and once. */
    void open(PluginHost host, KafkaConfig config, String listener);

    PrincipalBuilder principalBuilder(PluginSetting builder);

    /** The server's side of logins that a callback handler checks. */
    Supplier<SaslServer> servers(String mechanism, PluginSetting handler);

    /**
     * Runs the JAAS login of a mechanism, and keeps its credentials fresh.
     *
     * @param plugins the third-party classes that take part, at least one
     */
    SaslLogin logIn(String mechanism, List<PluginSetting> plugins);

    /** Closes all that was loaded. Does not wait. */
    void close();
}
