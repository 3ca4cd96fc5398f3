package io.barnabas.coordination.store;

import io.barnabas.common.protocol.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The store of the cluster's shared state: a tree of small versioned nodes that are written in transactions. Ephemeral nodes last
 * as long as the session that created them. Watches fire once, except those of {@link #watchTree}.
 *
 * <p>Contract of the futures: they complete on the store's own thread, in the order the store answered; continuations
 * must not block. Failures are {@link MetadataStoreException}s.
 *
 * <ul>
 *   <li>Reads are repeated by the store after a lost connection, so a read fails with CONNECTION_LOSS only when the
 *       store is closed or too many wait already.
 *   <li>A write whose reply was lost fails with CONNECTION_LOSS and <em>may have happened</em>: read back before doing
 *       anything else. A write that was never sent, because there is no connection just now, waits for one; if it makes
 *       an ephemeral node it fails at once instead, since that belongs to a session.
 * </ul>
 */
public interface MetadataStore extends AutoCloseable {
    /** Version that matches any version. A write with it needs a reason. */
    int ANY_VERSION = -1;

    /** A node with its data and its versions. */
    record Node(byte @Nullable [] data, Stat stat) {}

    /**
     * The versions, the owner and the creation time of a node.
     *
     * @param czxid transaction that created it; it differs when a path is deleted and created again
     * @param mzxid transaction that last set its data; transactions have increasing numbers across all nodes
     * @param version how often its data was set
     * @param ephemeralOwner session that owns it, 0 for a persistent node
     * @param createdMs the store's wall-clock time when it was created, milliseconds since 1970
     */
    record Stat(long czxid, long mzxid, int version, long ephemeralOwner, long createdMs) {}

    /** One operation of a transaction. */
    sealed interface Write {
        String path();

        /** Makes a node; the parent must exist. */
        record Create(String path, byte @Nullable [] data, boolean ephemeral, boolean sequential) implements Write {}

        /** Sets data if the node has that version. */
        record SetData(String path, byte @Nullable [] data, int version) implements Write {}

        /** Deletes the node if it has that version and no children. */
        record Delete(String path, int version) implements Write {}

        /** Changes nothing; the transaction fails unless the node has that version. */
        record Check(String path, int version) implements Write {}

        static Write create(String path, byte @Nullable [] data) {
            return new Create(path, data, false, false);
        }

        static Write createEphemeral(String path, byte[] data) {
            return new Create(path, data, true, false);
        }

        static Write createSequential(String path, byte[] data) {
            return new Create(path, data, false, true);
        }

        static Write setData(String path, byte @Nullable [] data, int version) {
            return new SetData(path, data, version);
        }

        static Write delete(String path, int version) {
            return new Delete(path, version);
        }

        static Write check(String path, int version) {
            return new Check(path, version);
        }
    }

    /**
     * The result of one operation.
     *
     * @param path the node, with its number when it is sequential
     * @param stat numbers after a SetData; absent for the others
     */
    record WriteResult(String path, Optional<Stat> stat) {}

    /**
     * Called on the store's thread, when the read node has changed, or may have changed while there was no
     * connection. It ends with the session. It must not block.
     */
    @FunctionalInterface
    interface Watch {
        void onChange(String path);
    }

    /** Receives changes of the session's state, in order and on the store's thread. It must only enqueue. */
    interface SessionStateListener {
        void onSuspended();

        /** Called when the client has reconnected in the same session. Watches survive. */
        void onReconnected();

        /** The session has ended, with its ephemeral nodes and watches. */
        void onLost();

        /** Called when a new session has begun after a lost one. */
        void onNewSession(long sessionId);
    }

    /** Reads a node. The future fails with NO_NODE if it does not exist. */
    default CompletableFuture<Node> get(String path) {
        return get(path, null);
    }

    /**
     * Reads a node and watches its data. The future fails with NO_NODE if it does not exist; only {@link #exists(String, Watch)} can watch
     * a missing node.
     */
    CompletableFuture<Node> get(String path, @Nullable Watch watch);

    /**
     * Reads many small nodes with few requests, and not as one transaction. It sets no watches.
     *
     * @param paths some thousands at most, because all are read at the same time
     * @return a result for each path, in their order; empty if there is no such node
     */
    CompletableFuture<List<Optional<Node>>> getAll(List<String> paths);

    /**
     * Reports every node at or below the path that is created, set or deleted. A report arrives before the reply to any
     * request that the store has served after the change. Changes are missed without a connection, so the watch is of no
     * use after {@link SessionStateListener#onSuspended}. Fails with UNSUPPORTED before ZooKeeper 3.6.
     */
    CompletableFuture<Void> watchTree(String path, Watch watch);

    /** Ends the {@link #watchTree} of the path. This session's other watches on that very node may fire. */
    void unwatchTree(String path);

    /** Returns the node's version numbers if it exists. The watch also fires when the node is created. */
    CompletableFuture<Optional<Stat>> exists(String path, @Nullable Watch watch);

    /** Lists the names (not paths) of a node's children, in no order. The future fails with NO_NODE if it does not exist. */
    default CompletableFuture<List<String>> children(String path) {
        return children(path, null);
    }

    CompletableFuture<List<String>> children(String path, @Nullable Watch watch);

    /**
     * Applies all of the writes or none. The failure names the first write that could not be applied. A transaction that is too
     * large for the store is not sent, and fails with an {@link io.barnabas.common.protocol.ApiException} for the client.
     */
    CompletableFuture<List<WriteResult>> multi(List<Write> writes);

    /** Returns the error with which {@link #multi} would fail, if the transaction is too large. */
    default Optional<ApiException> refusal(List<Write> writes) {
        return Optional.empty();
    }

    /** Lets later reads see all that other clients have written so far. Only a store with several servers can lag. */
    default CompletableFuture<Void> sync() {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Names the znode that identifies the data: by its content, or by its creation time if it has none. A server without
     * it counts as unreachable, like one with older data: see {@link KnownData}.
     */
    void anchor(String path, Node node);

    /** Says why there is no usable connection, in whole sentences. Empty if there is one. It does not block. */
    Optional<String> connectionProblem();

    /** Id of the current session, 0 when there is none. */
    long sessionId();

    /** Session timeout the store agreed to, milliseconds. */
    int sessionTimeoutMs();

    void addSessionStateListener(SessionStateListener listener);

    /** Ends the session: ephemeral nodes vanish at once. */
    @Override
    void close();
}
