package io.barnabas.http;

import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The open connections, uploads and long responses of a server, within its {@link HttpLimits}. A flood of connections cannot lock
 * other clients out: the address with the most connections loses one first, and a client that waits for its response stays. Used
 * on the server's event loop.
 */
final class Connections {
    private final HttpLimits limits;
    /** The open connections, least recently used first. */
    private final Set<Channel> open = new LinkedHashSet<>();
    /** The connections whose response is being made. */
    private final Set<Channel> waiting = new HashSet<>();
    /** The bytes of content that have arrived on each connection, oldest upload first. */
    private final Map<Channel, Long> uploads = new LinkedHashMap<>();

    private long uploadedBytes;
    private int longResponses;

    Connections(HttpLimits limits) {
        this.limits = limits;
    }

    void onOpen(Channel channel) {
        if (open.size() >= limits.connections()) {
            List<Channel> idle =
                    open.stream().filter(each -> !waiting.contains(each)).toList();
            closeOne(idle.isEmpty() ? open : idle);
        }
        open.add(channel);
    }

    /** Closes the first connection of the address that has the most of these. */
    private void closeOne(Collection<Channel> channels) {
        Map<InetAddress, List<Channel>> byAddress = new LinkedHashMap<>();
        for (Channel channel : channels) {
            InetAddress address = channel.remoteAddress() instanceof InetSocketAddress peer ? peer.getAddress() : null;
            byAddress.computeIfAbsent(address, key -> new ArrayList<>()).add(channel);
        }
        Channel first = Collections.max(byAddress.values(), Comparator.comparingInt(List::size))
                .get(0);
        // Netty reports the close later, possibly after more connections were accepted.
        onClosed(first);
        first.close();
    }

    /** Marks the connection as waiting for the response to a complete request. */
    void onRequest(Channel channel) {
        if (open.contains(channel)) {
            waiting.add(channel);
        }
    }

    /** Marks the connection as idle once its whole response is made. A client gains nothing by not reading it. */
    void onResponded(Channel channel) {
        waiting.remove(channel);
    }

    /** Marks the connection as recently used, when it takes a part of a response. */
    void onUse(Channel channel) {
        if (open.remove(channel)) {
            open.add(channel);
        }
    }

    void onClosed(Channel channel) {
        open.remove(channel);
        waiting.remove(channel);
        onUploaded(channel);
    }

    /** Counts a part of a request's content, and closes one upload if all together exceed the limit. */
    void onUpload(Channel channel, int bytes) {
        uploads.merge(channel, (long) bytes, Long::sum);
        uploadedBytes += bytes;
        if (uploadedBytes > limits.uploadBytes()) {
            closeOne(uploads.keySet());
        }
    }

    /** Stops counting the connection's content, which is complete or does not matter any more. */
    void onUploaded(Channel channel) {
        Long bytes = uploads.remove(channel);
        uploadedBytes -= bytes == null ? 0 : bytes;
    }

    /** Takes a slot for a response of several chunks. Returns false if none is free. */
    boolean beginLongResponse() {
        if (longResponses == limits.longResponses()) {
            return false;
        }
        longResponses++;
        return true;
    }

    void endLongResponse() {
        longResponses--;
    }
}
