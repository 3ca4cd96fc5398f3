package io.barnabas.coordination.zookeeper;

import static java.util.Objects.requireNonNull;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BarnabasZNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException;

/**
 * Changes the ACLs of all znodes of a cluster, for {@code zookeeper-security-migration.sh}. It sets the same ACLs as
 * brokers with or without zookeeper.set.acl.
 */
public final class ZnodeAclMigration implements AutoCloseable {
    /** The roots of Apache Kafka 3.9, in the order in which its command prints them. */
    private static final List<String> ROOTS = List.of(
            "/admin",
            "/brokers",
            "/cluster",
            "/config",
            "/controller",
            "/controller_epoch",
            "/isr_change_notification",
            "/latest_producer_id_block",
            "/log_dir_event_notification",
            "/delegation_token",
            "/kafka-acl-extended",
            "/migration",
            "/feature",
            "/kafka-acl",
            "/kafka-acl-changes",
            "/kafka-acl-extended/prefixed",
            "/kafka-acl-extended-changes");

    /**
     * Roots that are not created if they are missing. A broker cannot start if one of them exists without data. Apache's
     * command creates some of them all the same.
     */
    private static final Set<String> WITH_DATA = Set.of("/controller", "/controller_epoch", "/migration", "/feature");

    /** The most requests that are in flight at a time. */
    private static final int BATCH = 500;

    private final ZooKeeperMetadataStore store;
    private final ZnodeAcls acls;

    private ZnodeAclMigration(ZooKeeperConfig config) {
        this.acls = new ZnodeAcls(config);
        this.store = ZooKeeperConnector.connectOnce(config);
    }

    /**
     * Whether ZooKeeper will know who the client is. Without that, nothing can be secured.
     *
     * @throws CoordinationException if the JAAS file cannot be used
     */
    public static boolean isIdentified(ZooKeeperConfig config) {
        return ClientSettings.of(config).identified();
    }

    /** Whether the client is {@linkplain #isIdentified identified} by a login with SASL. */
    public static boolean logsIn(ZooKeeperConfig config) {
        return ClientSettings.of(config).login();
    }

    /**
     * Connects to ZooKeeper.
     *
     * @param config its {@code setAcl} says whether the znodes become secure or open
     * @throws CoordinationException if there is no session, or the chroot is missing; the message says why
     */
    public static ZnodeAclMigration connect(ZooKeeperConfig config) {
        ZnodeAclMigration migration = new ZnodeAclMigration(config);
        if (!migration.exists("/")) {
            migration.close();
            throw new CoordinationException("The path at the end of " + config.connect()
                    + " does not exist. Copy zookeeper.connect of the brokers.");
        }
        return migration;
    }

    /** The znodes at the top of a cluster that are missing. Many missing ones mean that the chroot is wrong. */
    public List<String> missingRoots() {
        return ROOTS.stream().filter(root -> !exists(root)).toList();
    }

    /**
     * Changes all ACLs.
     *
     * @throws CoordinationException if ZooKeeper refuses it; some ACLs may have been changed
     */
    public void run() {
        changeAll(List.of("/"), false);
        for (String root : ROOTS) {
            if (!exists(root)) {
                if (WITH_DATA.contains(root)) {
                    continue;
                }
                await(StoreFutures.createMissing(store, List.of(root)));
            }
            changeAll(List.of(root), true);
        }
        // A client that can write the reports of the failure detectors can remove brokers from the cluster.
        if (exists(BarnabasZNode.PATH)) {
            changeAll(List.of(BarnabasZNode.PATH), true);
        }
    }

    private void changeAll(List<String> paths, boolean children) {
        Queue<String> todo = new ArrayDeque<>(paths);
        while (!todo.isEmpty()) {
            List<CompletableFuture<List<String>>> answers = new ArrayList<>();
            while (!todo.isEmpty() && answers.size() < BATCH) {
                answers.add(change(todo.remove(), children));
            }
            answers.forEach(answer -> todo.addAll(await(answer)));
        }
    }

    /** Changes one ACL, and completes with the paths to do next. */
    private CompletableFuture<List<String>> change(String path, boolean children) {
        CompletableFuture<List<String>> next = store.resetAcl(path, acls)
                .thenCompose(changed -> children ? store.children(path) : CompletableFuture.completedFuture(List.of()))
                .thenApply(
                        names -> names.stream().map(name -> path + "/" + name).toList());
        return StoreFutures.orElse(next, Code.NO_NODE, List.of());
    }

    private boolean exists(String path) {
        return await(store.exists(path, null)).isPresent();
    }

    private <T> T await(CompletableFuture<T> answer) {
        try {
            return store.await(answer);
        } catch (MetadataStoreException e) {
            if (e.code() != Code.NO_AUTH
                    || requireNonNull(e.getMessage()).contains(ZooKeeperMetadataStore.IDENTITY_ADVICE)) {
                throw e;
            }
            // Apache's command prints this exception.
            throw new CoordinationException(
                    KeeperException.create(KeeperException.Code.NOAUTH, e.path())
                            + ". Log in as the user who has secured the znodes, which is that of the brokers.",
                    e);
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
