package io.barnabas.coordination.export;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Uuid;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.ExportCheckZNode;
import io.barnabas.metadata.KRaftExport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Keeps brokers away from the znodes of an exported cluster, because two clusters would have one id. All methods block, and throw a
 * {@link CoordinationException} if ZooKeeper fails.
 *
 * <p>One transaction replaces {@code /cluster/id} by a {@link KRaftExport}, and deletes {@code /brokers/ids}. The deletion fails if a broker
 * is registered. It also stops a broker that has read the id earlier and still loads its logs, because that broker cannot register.
 */
public final class ExportFence {

    /** The commands of all brokers may update the mark at the same time. */
    private static final int MAX_ATTEMPTS = 1_000;

    private final BlockingStore store;
    private final Node id;
    private final Optional<KRaftExport> mark;
    private final Optional<Node> epoch;
    private final Set<Integer> registered;

    /**
     * Reads the state of the cluster.
     *
     * @throws IllegalArgumentException if a znode is invalid
     */
    public ExportFence(MetadataStore metadata) {
        store = new BlockingStore(metadata);
        store.sync();
        id = readId();
        mark = ClusterIdZNode.decodeExport(id.data());
        epoch = store.get(ControllerEpochZNode.PATH);
        registered = ClusterView.brokerIds(store.children(BrokerIdZNode.PARENT));
    }

    private Node readId() {
        return store.get(ClusterIdZNode.PATH)
                .orElseThrow(
                        () -> new CoordinationException(
                                "ZooKeeper has no Kafka cluster at this path. Copy zookeeper.connect of the brokers, with its path."));
    }

    public String clusterId() {
        return ClusterIdZNode.decode(mark.isPresent() ? original(mark.get()) : id.data());
    }

    /** The mark as it was when this object was created. */
    public Optional<KRaftExport> mark() {
        return mark;
    }

    public Set<Integer> registeredBrokers() {
        return registered;
    }

    /** Whether a controller was elected after the mark, so that the exported metadata is outdated. */
    public boolean isOutdated() {
        return mark.filter(export -> export.controllerEpoch() != controllerEpoch())
                .isPresent();
    }

    private int controllerEpoch() {
        return epoch.map(node -> ControllerEpochZNode.decode(node.data())).orElse(ControllerEpochZNode.INITIAL_EPOCH);
    }

    /** Records that a broker's directories have passed their checks. That counts until a broker runs, or an export begins. */
    public void recordCheck(int broker) {
        String path = ExportCheckZNode.path(broker);
        store.createMissing(ExportCheckZNode.FOLDERS);
        byte[] data = ControllerEpochZNode.encode(controllerEpoch());
        if (!store.tryWrite(List.of(Write.create(path, data)))) {
            store.tryWrite(List.of(Write.setData(path, data, MetadataStore.ANY_VERSION)));
        }
    }

    /** Reads which brokers have passed their checks since the last controller was elected. */
    public Set<Integer> checkedBrokers() {
        byte[] current = ControllerEpochZNode.encode(controllerEpoch());
        List<String> names = new ArrayList<>();
        store.forEachChild(ExportCheckZNode.PARENT, (name, node) -> {
            if (Arrays.equals(node.data(), current)) {
                names.add(name);
            }
        });
        return ClusterView.brokerIds(names);
    }

    /**
     * Marks the znodes with an unfinished export. It deletes the recorded checks, because an export is often undone for a lost disk.
     *
     * @throws CoordinationException if a broker or another export has started since this object was created
     */
    public KRaftExport begin(Uuid exportId, long nowMs, Set<Integer> controllers, Set<Integer> lost) {
        String original = Base64.getEncoder().encodeToString(requireNonNull(id.data()));
        KRaftExport export =
                new KRaftExport(exportId, nowMs, original, controllerEpoch(), controllers, lost, "", Set.of());
        List<Write> writes = new ArrayList<>();
        writes.add(Write.setData(
                ClusterIdZNode.PATH, ClusterIdZNode.encode(export), id.stat().version()));
        epoch.ifPresent(node ->
                writes.add(Write.check(ControllerEpochZNode.PATH, node.stat().version())));
        if (store.get(BrokerIdZNode.PARENT).isPresent()) {
            // Any version: only its children matter.
            writes.add(Write.delete(BrokerIdZNode.PARENT, MetadataStore.ANY_VERSION));
        }
        store.children(ExportCheckZNode.PARENT)
                .forEach(name ->
                        writes.add(Write.delete(ExportCheckZNode.PARENT + "/" + name, MetadataStore.ANY_VERSION)));
        if (!store.tryWrite(writes)) {
            throw new CoordinationException(
                    "A broker or another export has started in the meantime. Nothing was changed."
                            + " Stop it, and run this command again.");
        }
        return export;
    }

    /**
     * Changes the mark of an export.
     *
     * @throws CoordinationException if that export was undone in the meantime
     */
    public void update(KRaftExport export, UnaryOperator<KRaftExport> change) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            Node node = readId();
            KRaftExport present = ClusterIdZNode.decodeExport(node.data())
                    .filter(found -> found.id().equals(export.id()))
                    .orElseThrow(() -> new CoordinationException("The export was undone in the meantime."));
            byte[] data = ClusterIdZNode.encode(change.apply(present));
            if (store.tryWrite(
                    List.of(Write.setData(ClusterIdZNode.PATH, data, node.stat().version())))) {
                return;
            }
        }
        throw new CoordinationException(
                "Other commands keep changing " + ClusterIdZNode.PATH + ". Run this one again.");
    }

    /**
     * Removes the {@link #mark}, so that brokers can start.
     *
     * @throws CoordinationException if it has changed since this object was created
     */
    public void release() {
        List<Write> writes = new ArrayList<>();
        writes.add(Write.setData(
                ClusterIdZNode.PATH, original(mark.orElseThrow()), id.stat().version()));
        // Apache's broker creates the folder before it fails on the mark.
        if (store.get(BrokerIdZNode.PARENT).isEmpty()) {
            writes.add(Write.create(BrokerIdZNode.PARENT, null));
        }
        if (!store.tryWrite(writes)) {
            throw new CoordinationException(
                    "Another command has changed the export in the meantime. Nothing was changed. Run this one again.");
        }
    }

    private static byte[] original(KRaftExport export) {
        return Base64.getDecoder().decode(export.original());
    }
}
