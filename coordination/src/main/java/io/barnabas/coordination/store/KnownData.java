package io.barnabas.coordination.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Stat;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Recognises a server that has lost data which this client has seen. A client asks before it uses a connection, and
 * treats such a server as unreachable. Nothing is stored, so a restarted broker accepts a restored ZooKeeper.
 *
 * <p>A lower zxid proves the loss. A higher one proves nothing: every election of a ZooKeeper leader raises it, and so
 * do the writes of other users. So the server must also have the anchor, and the newest change of a persistent znode.
 */
public final class KnownData {
    private static final String CURE =
            " Check that ZooKeeper's volume is mounted, and its dataDir. The connection returns"
                    + " by itself when the data is back. If the data is lost, see docs/operate/backup-zookeeper.md.";

    /**
     * A znode of the server in question.
     *
     * @param pzxid the transaction that last created or deleted one of its children
     */
    public record Found(Node node, long pzxid) {}

    private record Seen(String path, Node node) {}

    @GuardedBy("this")
    private @Nullable Seen anchor;

    @GuardedBy("this")
    private String newestPath = "/";

    @GuardedBy("this")
    private long newestZxid;

    /** Sets the znode that identifies the data. See {@link MetadataStore#anchor}. */
    public synchronized void anchor(String path, Node node) {
        anchor = new Seen(path, node);
    }

    /** Notes a znode that was read or written. Ephemeral ones prove little, because any server removes them. */
    public synchronized void onSeen(String path, Stat stat) {
        if (stat.ephemeralOwner() == 0 && stat.mzxid() > newestZxid) {
            newestPath = path;
            newestZxid = stat.mzxid();
        }
    }

    /** Returns the reason to refuse a server whose last transaction is before the one that the client has seen. */
    public static Optional<String> refusal(long serverZxid, long seenZxid) {
        return serverZxid >= seenZxid
                ? Optional.empty()
                : Optional.of("ZooKeeper is empty or has older data: it lacks transaction 0x"
                        + Long.toHexString(seenZxid) + ", which it had before." + CURE);
    }

    /**
     * Returns the reason to refuse a server because of its znodes.
     *
     * @param server reads a znode on the connection in question
     */
    public CompletableFuture<Optional<String>> refusal(Function<String, CompletableFuture<Optional<Found>>> server) {
        Seen expected;
        String path;
        long zxid;
        synchronized (this) {
            expected = anchor;
            path = newestPath;
            zxid = newestZxid;
        }
        CompletableFuture<Optional<String>> foreign = expected == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : server.apply(expected.path()).thenApply(found -> foreign(expected, found));
        return foreign.thenCompose(reason -> reason.isPresent() || zxid == 0
                ? foreign
                // A changed ACL says nothing about the age of the data.
                : StoreFutures.orElse(lastChange(server, path, false), Code.NO_AUTH, zxid)
                        .thenApply(changed -> refusal(changed, zxid)));
    }

    private static Optional<String> foreign(Seen expected, Optional<Found> found) {
        if (found.isEmpty()) {
            return Optional.of("ZooKeeper is empty or not this cluster's: it has no " + expected.path() + "." + CURE);
        }
        Node was = expected.node();
        Node is = found.get().node();
        boolean same = was.data() == null
                ? was.stat().createdMs() == is.stat().createdMs()
                : Arrays.equals(was.data(), is.data());
        return same
                ? Optional.empty()
                : Optional.of("ZooKeeper is not this cluster's: it has another " + expected.path() + "." + CURE);
    }

    /** The last transaction that can have changed the znode. A deletion shows in the nearest ancestor that is left. */
    private static CompletableFuture<Long> lastChange(
            Function<String, CompletableFuture<Optional<Found>>> server, String path, boolean ancestor) {
        return server.apply(path).thenCompose(found -> {
            if (found.isEmpty()) {
                return lastChange(server, path.substring(0, Math.max(1, path.lastIndexOf('/'))), true);
            }
            return CompletableFuture.completedFuture(
                    ancestor ? found.get().pzxid() : found.get().node().stat().mzxid());
        });
    }
}
