package io.barnabas.feature.clients;

import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.security.ClientText;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a client, whose connections are counted together. A part is null in the key of a sum of several clients.
 *
 * <p>It is mutable, so that a lookup allocates nothing. Tables store a {@link #copy}.
 *
 * <p>It is comparable, because clients can choose names with equal hash codes. A hash table would otherwise search those one by one.
 */
final class ClientKey implements Comparable<ClientKey> {
    private static final Comparator<@Nullable String> TEXTS = Comparator.nullsFirst(Comparator.<String>naturalOrder());

    private @Nullable String user;
    private @Nullable InetAddress address;
    private @Nullable String clientId;
    private @Nullable ClientInformation software;

    /** Changes this key to that of the request's client. */
    void set(RequestContext context) {
        KafkaPrincipal principal = context.principal();
        boolean isLoggingIn = context.securityProtocol().usesSasl() && principal.equals(KafkaPrincipal.ANONYMOUS);
        // The header of a newer ApiVersions request cannot be read.
        boolean isUnread = context.apiVersion() > context.apiKey().latestVersion();
        // With their own keys, these first requests would list each client twice.
        boolean isKnown = !isLoggingIn && !isUnread;
        user = isLoggingIn ? "" : ClientText.shorten(principal.name());
        address = context.clientAddress();
        clientId = isKnown ? ClientText.shorten(context.clientId()) : null;
        software = isKnown ? context.clientInformation() : null;
    }

    ClientKey copy() {
        ClientKey copy = origin();
        copy.clientId = clientId;
        copy.software = software;
        return copy;
    }

    /** The key of all clients with this user and address, which a client cannot choose freely. */
    ClientKey origin() {
        ClientKey origin = new ClientKey();
        origin.user = user;
        origin.address = address;
        return origin;
    }

    boolean isSum() {
        return clientId == null;
    }

    DescribedClient describe() {
        return new DescribedClient()
                .setUser(user)
                .setAddress(address == null ? null : address.getHostAddress())
                .setClientId(clientId)
                .setSoftware(softwareText());
    }

    private @Nullable String softwareText() {
        if (software == null) {
            return null;
        }
        return software.equals(ClientInformation.UNKNOWN)
                ? ""
                : software.softwareName() + " " + software.softwareVersion();
    }

    @Override
    public int compareTo(ClientKey other) {
        int order = TEXTS.compare(clientId, other.clientId);
        order = order != 0 ? order : TEXTS.compare(user, other.user);
        order = order != 0 ? order : Arrays.compare(addressBytes(), other.addressBytes());
        return order != 0 ? order : TEXTS.compare(softwareText(), other.softwareText());
    }

    private byte[] addressBytes() {
        return address == null ? new byte[0] : address.getAddress();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClientKey key
                && Objects.equals(clientId, key.clientId)
                && Objects.equals(address, key.address)
                && Objects.equals(user, key.user)
                && Objects.equals(software, key.software);
    }

    @Override
    public int hashCode() {
        int hash = Objects.hashCode(user);
        hash = 31 * hash + Objects.hashCode(address);
        hash = 31 * hash + Objects.hashCode(clientId);
        return 31 * hash + Objects.hashCode(software);
    }
}
