package io.barnabas.tools.doctor;

import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.DirectConnection;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.security.ClientSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The state that the doctor's steps share: the user's options, and the results so far. */
final class Examination {
    static final String CLIENT_ID = "kafka-doctor";

    private final List<Server> servers;
    private final Map<String, String> settings;
    private final ClientSecurity security;
    private final int timeoutMs;
    private final Map<Server, InetAddress> addresses = new LinkedHashMap<>();
    private final List<Server> listening = new ArrayList<>();
    private Server speaking;
    private MetadataResponseData metadata;
    private boolean metadataInDoubt;

    /**
     * @param settings the client's settings, from {@code --command-config}
     * @throws io.barnabas.common.config.ConfigException if its security settings cannot be used
     */
    Examination(List<Server> servers, Map<String, String> settings, int timeoutMs) {
        this.servers = List.copyOf(servers);
        this.settings = Map.copyOf(settings);
        this.security = ClientConfigs.security(settings);
        this.timeoutMs = timeoutMs;
    }

    /** The bootstrap servers, as given. */
    List<Server> servers() {
        return servers;
    }

    /** The client's settings. */
    Map<String, String> settings() {
        return settings;
    }

    /** The protection of the client's connections. */
    ClientSecurity security() {
        return security;
    }

    /** A connection that is encrypted as the settings say, without a login. */
    DirectConnection open(Server server, InetAddress address) throws IOException {
        DirectConnection connection = DirectConnection.open(server.at(address), timeoutMs, CLIENT_ID);
        try {
            connection.protect(security, hostOf(server, address));
            return connection;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** The name that TLS and Kerberos check, which {@code client.dns.lookup} can replace for a bootstrap server. */
    String hostOf(Server server, InetAddress address) {
        return ClientConfigs.usesCanonicalNames(settings) && servers.contains(server)
                ? address.getCanonicalHostName()
                : server.host();
    }

    /** A connection that accepts all requests. */
    DirectConnection connect(Server server, InetAddress address) throws IOException {
        DirectConnection connection = open(server, address);
        try {
            connection.negotiate();
            if (security.login() != null) {
                connection.logIn(security.login(), hostOf(server, address));
            }
            return connection;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** A connection to the advertised address of a broker. */
    DirectConnection connect(MetadataResponseBroker broker) throws IOException {
        Server server = new Server(broker.host(), broker.port());
        return connect(server, server.resolve());
    }

    /** Sends the request to one broker after the other, and gives up after a few that do not respond. */
    <T extends ApiMessage> BrokerResponses<T> sendToAll(ApiKeys api, ApiMessage request, Supplier<T> newResponse) {
        BrokerResponses<T> responses = new BrokerResponses<>();
        for (MetadataResponseBroker broker : metadata.brokers()) {
            try (DirectConnection connection = connect(broker)) {
                responses.add(broker.nodeId(), connection.sendRequest(api, request, newResponse.get()), null);
            } catch (IOException | SchemaException | ApiException e) {
                responses.add(broker.nodeId(), null, e);
            }
            if (responses.failed().size() == AdvertisedStep.ENOUGH_FAILURES) {
                break;
            }
        }
        return responses;
    }

    /** The timeout of a single check in ms. */
    int timeoutMs() {
        return timeoutMs;
    }

    void resolved(Server server, InetAddress address) {
        addresses.put(server, address);
    }

    /** The brokers whose names can be resolved, with their addresses. */
    Map<Server, InetAddress> addresses() {
        return addresses;
    }

    void listens(Server server) {
        listening.add(server);
    }

    /** The bootstrap servers that accept TCP connections. */
    List<Server> listening() {
        return listening;
    }

    void speaksKafka(Server server) {
        speaking = server;
    }

    /** The bootstrap server that has answered in Kafka's protocol. The later steps send their requests to it. */
    Server speaking() {
        return speaking;
    }

    void knows(MetadataResponseData cluster) {
        metadata = cluster;
    }

    MetadataResponseData metadata() {
        return metadata;
    }

    /** Records that a replica may be listed as in sync although it is not, for example because of a broken link. */
    void doubtMetadata() {
        metadataInDoubt = true;
    }

    boolean isMetadataInDoubt() {
        return metadataInDoubt;
    }
}
