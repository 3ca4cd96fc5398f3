package io.barnabas.console.page;

import io.barnabas.common.Node;
import io.barnabas.common.ShellWord;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.server.config.Listener;
import io.barnabas.server.config.ListenerConfig;

/**
 * Writes commands for the user to copy.
 *
 * @param server the address of this broker for clients
 * @param isSecured whether clients need a file with settings
 */
public record Commands(String server, boolean isSecured) {
    /**
     * For the first listener of this broker.
     *
     * @param registered this broker; null if it is not known to the cluster at the moment
     */
    public static Commands of(ListenerConfig listeners, BrokerRegistration registered) {
        Listener first = listeners.advertisedListeners().get(0);
        Node node = registered == null ? null : registered.node(first.name());
        return new Commands(
                node == null ? "localhost:" + first.port() : node.host() + ":" + node.port(),
                first.securityProtocol() != SecurityProtocol.PLAINTEXT);
    }

    /**
     * A command that is sent to the cluster.
     *
     * @param tool the script's name without its folder and ending, such as {@code kafka-topics}
     */
    public String of(String tool, String arguments) {
        return "bin/" + tool + ".sh --bootstrap-server " + ShellWord.quote(server) + " "
                + (isSecured ? "--command-config client.properties " : "") + arguments;
    }
}
