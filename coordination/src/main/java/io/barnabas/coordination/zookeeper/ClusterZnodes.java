package io.barnabas.coordination.zookeeper;

import static java.util.Objects.requireNonNull;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.ClusterRoot;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStore.WriteResult;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BarnabasZNode;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.BrokerSequenceIdZNode;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.zookeeper.ZooKeeperMetadataStore.Description;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * Reads all persistent znodes of a cluster, and writes such a tree to an empty ZooKeeper, for {@code zookeeper-backup.sh}. It leaves the
 * znodes of other applications alone. All methods block.
 */
public final class ClusterZnodes implements AutoCloseable {

    private static final List<String> ROOTS = List.of(
            "/admin",
            BarnabasZNode.PATH,
            "/brokers",
            "/cluster",
            "/config",
            "/consumers",
            "/controller_epoch",
            "/delegation_token",
            "/feature",
            "/isr_change_notification",
            "/kafka-acl",
            "/kafka-acl-changes",
            "/kafka-acl-extended",
            "/kafka-acl-extended-changes",
            "/latest_producer_id_block",
            "/log_dir_event_notification",
            "/migration");

    /**
     * The children of folders that only running brokers need. They are sequential, or valid only with the transaction ids of this
     * ensemble.
     */
    private static final Pattern TRANSIENT = Pattern.compile("(/config/changes|/kafka-acl(-extended)?-changes"
            + "|/delegation_token/token_changes|/(isr_change|log_dir_event)_notification"
            + "|" + String.join("|", BarnabasZNode.TRANSIENT_FOLDERS) + ")/.*");

    /** The znodes that change all the time, and that need not fit any other. They are read once. */
    private static final Pattern BUSY = Pattern.compile(
            "/brokers/topics/[^/]+/partitions|/consumers|/latest_producer_id_block|" + BalancerZNode.PARENT);

    /** The znodes of topics. Those of their partitions are too many for a quick check. */
    private static final Pattern TOPIC = Pattern.compile("/brokers/topics/[^/]+");

    private static final int MAX_WALKS = 5;

    /** The most znodes in one transaction, and the most that are read at a time. */
    private static final int BATCH = 500;

    /** The most bytes in one transaction or multi-read. It is a quarter of ZooKeeper's default limit. */
    private static final int BATCH_BYTES = 256 * 1024;

    private static final int BYTES_PER_ACL_ENTRY = 32;

    private final ZooKeeperConfig config;
    private final ZooKeeperMetadataStore store;

    /**
     * The znodes of a cluster.
     *
     * @param liveBrokers the ids of the registered brokers
     * @param isConsistent whether two walks in a row have found the same topics, settings, users and ACLs
     */
    public record Tree(
            String clusterId, Set<Integer> liveBrokers, SortedMap<String, Znode> znodes, boolean isConsistent) {}

    /**
     * Connects to ZooKeeper.
     *
     * @throws CoordinationException if there is no session, or if {@code setAcl} lacks a login; the message says why
     */
    public ClusterZnodes(ZooKeeperConfig config) {
        ZooKeeperConnector.throwIfAnonymous(config, ClientSettings.of(config));
        this.config = config;
        this.store = ZooKeeperConnector.connectOnce(config);
    }

    public MetadataStore store() {
        return store;
    }

    /**
     * Waits for a response of the {@link #store}.
     *
     * @throws CoordinationException if it is a failure, or does not arrive in time
     */
    public <T> T await(CompletableFuture<T> response) {
        return store.await(response);
    }

    /**
     * Returns the id of the cluster.
     *
     * @throws CoordinationException if there is no cluster
     */
    public String clusterId() {
        await(store.sync());
        return await(ClusterRoot.inspect(store))
                .orElseThrow(() -> new CoordinationException("ZooKeeper at " + config.connect()
                        + " has no Kafka cluster. Copy zookeeper.connect of the brokers, with its path."));
    }

    /** Whether the brokers protect their znodes, as {@code zookeeper.set.acl} does. */
    public boolean isProtected() {
        return await(StoreFutures.optional(store.describe(ClusterIdZNode.PATH)))
                .filter(znode -> !znode.acl().equals(Ids.OPEN_ACL_UNSAFE))
                .isPresent();
    }

    /**
     * Finds the znodes that every client may change, although others are protected. It leaves out partitions, transient znodes, and all
     * below a znode that this client may not read.
     *
     * @return their paths in order; none if no znode is protected
     */
    public List<String> gapsInProtection() {
        // A server that demands a login refuses one request and ends the session. Others would be repeated in vain.
        await(store.sync());
        List<String> open = new ArrayList<>();
        boolean isAnyProtected = false;
        Queue<String> todo = new ArrayDeque<>(ROOTS);
        todo.remove(ZnodeAcls.CONSUMERS);
        while (!todo.isEmpty()) {
            List<CompletableFuture<Optional<Access>>> reads = new ArrayList<>();
            while (!todo.isEmpty() && reads.size() < BATCH) {
                reads.add(StoreFutures.optional(access(todo.remove())));
            }
            for (Access znode :
                    reads.stream().flatMap(read -> await(read).stream()).toList()) {
                if (znode.isOpen()) {
                    open.add(znode.path());
                } else {
                    isAnyProtected = true;
                }
                znode.children().forEach(name -> todo.add(znode.path() + "/" + name));
            }
        }
        return isAnyProtected ? open.stream().sorted().toList() : List.of();
    }

    private record Access(String path, boolean isOpen, List<String> children) {}

    private CompletableFuture<Access> access(String path) {
        CompletableFuture<Access> read = store.describe(path).thenCompose(znode -> {
            boolean isOpen = znode.acl().stream()
                    .anyMatch(each -> each.getId().equals(Ids.ANYONE_ID_UNSAFE) && each.getPerms() != Perms.READ);
            boolean isLeaf = znode.stat().getNumChildren() == 0
                    || TOPIC.matcher(path).matches()
                    || TRANSIENT.matcher(path + "/").matches();
            return isLeaf
                    ? CompletableFuture.completedFuture(new Access(path, isOpen, List.of()))
                    : store.children(path).thenApply(children -> new Access(path, isOpen, children));
        });
        return StoreFutures.orElse(read, Code.NO_AUTH, new Access(path, false, List.of()));
    }

    /**
     * Reads the znodes of a cluster that may be running. A walk is not atomic, so it is repeated until nothing has changed.
     *
     * @throws CoordinationException if there is no cluster, or a znode cannot be read
     */
    public Tree read() {
        String clusterId = clusterId();
        Predicate<String> isKept = TRANSIENT.asMatchPredicate().negate();
        Predicate<String> isQuiet = path -> !BUSY.matcher(path).matches();
        SortedMap<String, Znode> all = walk(isKept);
        SortedMap<String, Znode> last = walk(isKept.and(isQuiet));
        boolean isConsistent = false;
        for (int i = 2; i < MAX_WALKS && !isConsistent; i++) {
            SortedMap<String, Znode> next = walk(isKept.and(isQuiet));
            isConsistent = areEqual(last, next);
            last = next;
        }
        SortedMap<String, Znode> znodes = new TreeMap<>(last);
        for (String path : all.keySet()) {
            String parent = Znode.parentOf(path);
            if (!isQuiet.test(path) && (parent.isEmpty() || last.containsKey(parent))) {
                znodes.put(path, all.get(path));
                znodes.putAll(all.subMap(path + "/", path + (char) ('/' + 1)));
            }
        }
        List<String> live = await(StoreFutures.optional(store.children(BrokerIdZNode.PARENT)))
                .orElse(List.of());
        return new Tree(clusterId, ClusterView.brokerIds(live), znodes, isConsistent);
    }

    private static boolean areEqual(Map<String, Znode> first, Map<String, Znode> second) {
        return first.keySet().equals(second.keySet())
                && first.values().stream()
                        .allMatch(znode -> Arrays.equals(
                                znode.data(),
                                requireNonNull(second.get(znode.path())).data()));
    }

    /** Reads the persistent znodes, without the subtrees whose roots are not wanted. */
    private NavigableMap<String, Znode> walk(Predicate<String> isWanted) {
        NavigableMap<String, Znode> znodes = new TreeMap<>();
        Queue<String> todo = new ArrayDeque<>(ROOTS.stream().filter(isWanted).toList());
        while (!todo.isEmpty()) {
            Map<String, CompletableFuture<Optional<Description>>> reads = new HashMap<>();
            while (!todo.isEmpty() && reads.size() < BATCH) {
                String path = todo.remove();
                reads.put(path, StoreFutures.optional(store.describe(path)));
            }
            Map<String, Description> found = new HashMap<>();
            Map<String, CompletableFuture<Optional<List<String>>>> listings = new HashMap<>();
            reads.forEach((path, read) -> await(read)
                    .filter(each -> each.stat().getEphemeralOwner() == 0)
                    .ifPresent(each -> {
                        found.put(path, each);
                        if (each.stat().getNumChildren() > 0) {
                            listings.put(path, StoreFutures.optional(store.children(path)));
                        }
                    }));
            readData(found, znodes);
            listings.forEach((path, names) -> await(names).orElse(List.of()).stream()
                    .map(name -> path + "/" + name)
                    .filter(isWanted)
                    .forEach(todo::add));
        }
        return znodes;
    }

    private void readData(Map<String, Description> found, Map<String, Znode> into) {
        List<String> paths = List.copyOf(found.keySet());
        long bytes = found.values().stream()
                .mapToLong(each -> each.stat().getDataLength())
                .sum();
        // A multi-read whose response is too large breaks the connection.
        List<List<String>> requests = StoreFutures.chunks(paths, bytes > BATCH_BYTES ? 1 : BATCH);
        List<Optional<Node>> nodes = requests.stream().map(store::getAll).toList().stream()
                .flatMap(response -> await(response).stream())
                .toList();
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.get(i);
            List<Znode.Permission> acl = requireNonNull(found.get(path)).acl().stream()
                    .map(each -> new Znode.Permission(
                            each.getId().getScheme(), each.getId().getId(), each.getPerms()))
                    .toList();
            nodes.get(i)
                    .ifPresent(node -> into.put(
                            path, new Znode(path, node.data(), acl, node.stat().version())));
        }
    }

    /**
     * Checks that {@link #write} would replace nothing but its own unfinished work.
     *
     * @throws CoordinationException if ZooKeeper has other znodes of a cluster
     */
    public void throwIfNotEmpty() {
        var unused = unfinishedVersion();
    }

    /** Returns the version of the mark that an unfinished {@link #write} has left, or empty if ZooKeeper is empty. */
    private Optional<Integer> unfinishedVersion() {
        await(store.sync());
        Optional<Node> id = await(StoreFutures.optional(store.get(ClusterIdZNode.PATH)));
        if (id.isPresent() && ClusterIdZNode.isUnfinished(id.get().data())) {
            return Optional.of(id.get().stat().version());
        }
        List<String> present = ROOTS.stream()
                .filter(root -> await(store.exists(root, null)).isPresent())
                .toList();
        if (!present.isEmpty()) {
            throw new CoordinationException("ZooKeeper at " + config.connect() + " is not empty: it has "
                    + id.map(node -> "the cluster " + ClusterIdZNode.decode(node.data()))
                            .orElse(String.join(", ", present))
                    + ". Nothing was changed. Start ZooKeeper without data, or use a new path at the end of"
                    + " zookeeper.connect, here and on all brokers.");
        }
        return Optional.empty();
    }

    /**
     * Writes the znodes of a cluster. Until the last transaction, {@code /cluster/id} has a mark instead of the id, with which no broker
     * starts. A repeated call begins anew. The version of the mark fences an earlier call that still runs.
     *
     * @param znodes the znodes by path, with all parents and the cluster id
     * @throws CoordinationException if ZooKeeper is not empty, or a write fails
     */
    public void write(SortedMap<String, Znode> znodes) {
        Optional<Integer> unfinished = unfinishedVersion();
        store.createChroot();
        List<Write> claim = new ArrayList<>();
        if (unfinished.isEmpty()) {
            claim.add(Write.create(ClusterIdZNode.PARENT, null));
            claim.add(Write.create(ClusterIdZNode.PATH, null));
        }
        // This write also shows, before anything exists, that the ACLs of the backup admit this client.
        claim.add(Write.setData(ClusterIdZNode.PATH, ClusterIdZNode.encodeUnfinished(), unfinished.orElse(0)));
        List<WriteResult> claimed = await(store.multi(claim, path -> aclOf(znodes, path)));
        int version = claimed.get(claimed.size() - 1).stat().orElseThrow().version();

        Transactions transactions = new Transactions(znodes, version);
        for (String path : walk(any -> true).descendingKeySet()) {
            if (!isClaim(path)) {
                transactions.add(List.of(Write.delete(path, MetadataStore.ANY_VERSION)));
            }
        }
        znodes.values().forEach(znode -> createLater(znode, znodes, transactions));
        transactions.send();
        byte[] id = requireNonNull(znodes.get(ClusterIdZNode.PATH)).data();
        await(store.multi(List.of(Write.setData(ClusterIdZNode.PATH, id, version))));
    }

    private static boolean isClaim(String path) {
        return path.equals(ClusterIdZNode.PARENT) || path.equals(ClusterIdZNode.PATH);
    }

    private static void createLater(Znode znode, Map<String, Znode> znodes, Transactions transactions) {
        String path = znode.path();
        if (isClaim(path) || EligibleReplicasZNode.ofPath(path).isPresent()) {
            return;
        }
        List<Write> writes = new ArrayList<>(List.of(Write.create(path, znode.data())));
        // Eligible replicas are valid only if one transaction has written them with the state.
        TopicPartitionZNode.ofStatePath(path)
                .map(partition -> znodes.get(EligibleReplicasZNode.path(partition)))
                .ifPresent(eligible -> writes.add(Write.create(eligible.path(), eligible.data())));
        transactions.add(writes);
        if (path.equals(BrokerSequenceIdZNode.PATH)) {
            // Its version counts the generated broker ids, and only writes can raise it.
            Collections.nCopies(znode.version(), List.of(Write.setData(path, null, MetadataStore.ANY_VERSION)))
                    .forEach(transactions::add);
        }
    }

    /** Returns the saved ACL of a znode, unless it is open and the brokers now protect their znodes. */
    private List<ACL> aclOf(Map<String, Znode> znodes, String path) {
        Znode znode = znodes.get(path);
        List<ACL> saved = new ArrayList<>();
        if (znode != null) {
            znode.acl().forEach(each -> saved.add(new ACL(each.bits(), new Id(each.scheme(), each.id()))));
        }
        return saved.isEmpty() || (config.setAcl() && saved.equals(Ids.OPEN_ACL_UNSAFE))
                ? new ZnodeAcls(config)
                        .getAclForPath(ConnectString.parse(config.connect()).chroot() + path)
                : saved;
    }

    /** Collects writes into transactions that stay below ZooKeeper's limit. */
    private final class Transactions {

        private final Map<String, Znode> znodes;
        private final int markVersion;
        private final List<Write> writes = new ArrayList<>();
        private long bytes;

        Transactions(Map<String, Znode> znodes, int markVersion) {
            this.znodes = znodes;
            this.markVersion = markVersion;
        }

        /** Adds writes that must be in one transaction. */
        void add(List<Write> together) {
            long size = together.stream().mapToLong(this::bytes).sum();
            if (writes.size() >= BATCH || bytes + size > BATCH_BYTES) {
                send();
            }
            writes.addAll(together);
            bytes += size;
        }

        private long bytes(Write write) {
            long acl = aclOf(znodes, write.path()).stream()
                    .mapToLong(
                            each -> BYTES_PER_ACL_ENTRY + each.getId().getId().length())
                    .sum();
            return acl + store.limit().bytes(write);
        }

        void send() {
            writes.add(0, Write.check(ClusterIdZNode.PATH, markVersion));
            await(store.multi(writes, path -> aclOf(znodes, path)));
            writes.clear();
            bytes = 0;
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
