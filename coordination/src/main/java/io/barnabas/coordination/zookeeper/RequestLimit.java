package io.barnabas.coordination.zookeeper;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.store.MetadataStore.Write;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;

/**
 * ZooKeeper's limit for one request. A server answers a larger one by closing the connection, which fails all other requests
 * too. Servers do not tell their limit, so the system property {@code jute.maxbuffer} of this process counts.
 */
final class RequestLimit {
    /** The request's header and end. It also covers the header of a reply that contains the znode. */
    private static final int REQUEST_OVERHEAD_BYTES = 64;
    /** An operation's header, lengths and flags, and the longest ACL of {@link ZnodeAcls}. */
    private static final int WRITE_OVERHEAD_BYTES = 64;

    private static final int MAX_SHOWN_PATH_LENGTH = 300;

    private final int maxBytes =
            Integer.getInteger(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
    private final String chroot;

    RequestLimit(String chroot) {
        this.chroot = chroot;
    }

    /** The limit in bytes. The client applies it to replies, and closes the connection if one is larger. */
    int maxBytes() {
        return maxBytes;
    }

    /** Returns the error for the client if the transaction is too large. */
    Optional<ApiException> refusal(List<Write> writes) {
        long bytes =
                REQUEST_OVERHEAD_BYTES + writes.stream().mapToLong(this::bytes).sum();
        if (bytes <= maxBytes) {
            return Optional.empty();
        }
        String path =
                Collections.max(writes, Comparator.comparingLong(this::bytes)).path();
        return Optional.of(new ApiException(
                Errors.INVALID_REQUEST,
                "The change of " + path.substring(0, Math.min(path.length(), MAX_SHOWN_PATH_LENGTH)) + " needs " + bytes
                        + " bytes, but ZooKeeper accepts at most " + maxBytes
                        + ". Make it smaller, or raise -Djute.maxbuffer on all ZooKeeper servers and brokers."));
    }

    /** The size of a write in a request, at most. */
    long bytes(Write write) {
        byte[] data = null;
        if (write instanceof Write.Create create) {
            data = create.data();
        } else if (write instanceof Write.SetData set) {
            data = set.data();
        }
        long pathBytes = (chroot + write.path()).getBytes(StandardCharsets.UTF_8).length;
        return WRITE_OVERHEAD_BYTES + pathBytes + (data == null ? 0 : data.length);
    }
}
