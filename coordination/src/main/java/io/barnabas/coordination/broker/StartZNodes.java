package io.barnabas.coordination.broker;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.BarnabasZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.CleanStopZNode;
import io.barnabas.coordination.znode.ProgressZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The writes that publish a {@link BrokerStart}. They belong into the transaction of the registration. */
public final class StartZNodes {
    /** The folders that must exist, parents first. */
    public static final List<String> FOLDERS = List.of(
            BarnabasZNode.PATH,
            BrokerProfileZNode.PARENT,
            UncleanStartZNode.PARENT,
            CleanStopZNode.PARENT,
            ProgressZNode.PARENT);

    private StartZNodes() {}

    /**
     * Returns the writes of the broker's profile and, in its first registration, of the mark of an unclean start.
     *
     * @param first whether this process has not been registered before
     */
    static CompletableFuture<List<Write>> writes(MetadataStore store, int brokerId, BrokerStart start, boolean first) {
        String path = BrokerProfileZNode.path(brokerId);
        return StoreFutures.optional(store.get(path)).thenCombine(deletableMarks(store, brokerId), (last, marks) -> {
            List<Write> writes = new ArrayList<>(first ? mark(brokerId, start, last, marks) : List.of());
            byte[] data = BrokerProfileZNode.encode(start);
            writes.add(last.map(node -> Write.setData(path, data, node.stat().version()))
                    .orElseGet(() -> Write.create(path, data)));
            return writes;
        });
    }

    /** The paths of the broker's marks. One with a foreign child stays, because it would fail the registration. */
    private static CompletableFuture<List<String>> deletableMarks(MetadataStore store, int brokerId) {
        return store.children(UncleanStartZNode.PARENT)
                .thenCompose(names -> Futures.values(names.stream()
                        .filter(name -> UncleanStartZNode.brokerId(name).equals(OptionalInt.of(brokerId)))
                        .map(UncleanStartZNode::path)
                        .map(path -> StoreFutures.optional(store.children(path))
                                .thenApply(children ->
                                        children.filter(List::isEmpty).map(none -> path)))
                        .toList()))
                .thenApply(paths -> paths.stream().flatMap(Optional::stream).toList());
    }

    /** The writes that mark the start as unclean; none if it is clean. */
    private static List<Write> mark(int brokerId, BrokerStart start, Optional<Node> lastProfile, List<String> marks) {
        // The replicas of a directory that has been taken out of log.dirs begin empty in the others.
        // The profile of a newer release may name such a directory, so it counts as one.
        List<String> suspect = new ArrayList<>(lastProfile
                .flatMap(node -> Unreadable.skip(
                        () -> BrokerProfileZNode.logDirs(brokerId, node.data()), () -> List.of("unknown")))
                .orElse(List.of()));
        suspect.removeAll(start.paths());
        long lastEpoch = lastProfile.map(node -> node.stat().mzxid()).orElse(BrokerRegistration.NO_EPOCH);
        Set<TopicPartition> intact = new HashSet<>();
        Set<TopicPartition> found = new HashSet<>();
        boolean anyOffline = false;
        boolean lacksDisk = !suspect.isEmpty();
        for (BrokerStart.LogDir dir : start.logDirs()) {
            // The broker has run without this directory since: it is a backup, or a disk that was not mounted.
            boolean outdated = dir.brokerEpoch() >= 0 && dir.brokerEpoch() < lastEpoch;
            // An epoch above the last one was issued before ZooKeeper lost data, so the directory's age is unknown.
            boolean doubtful = outdated || (lastProfile.isPresent() && dir.brokerEpoch() > lastEpoch);
            if (doubtful || dir.mayHaveLost()) {
                suspect.add(dir.path());
            }
            intact.addAll(doubtful ? Set.of() : dir.intact());
            anyOffline |= dir.found() == null;
            Set<TopicPartition> current = outdated || dir.found() == null ? Set.of() : dir.found();
            found.addAll(current);
            lacksDisk |= current.isEmpty() && suspect.contains(dir.path());
        }
        List<Write> writes = new ArrayList<>();
        if (!suspect.isEmpty()) {
            // Apache's controller deletes no marks. One for all replicas replaces the earlier ones.
            marks.forEach(path -> writes.add(Write.delete(path, MetadataStore.ANY_VERSION)));
            int lastMinIsr = lastProfile
                    .flatMap(node -> Unreadable.skip(() -> BrokerProfileZNode.minIsr(brokerId, node.data())))
                    .orElse(start.minIsr());
            if (!writes.isEmpty()) {
                intact.clear();
            }
            found.removeAll(intact);
            boolean killed = marks.isEmpty()
                    && !anyOffline
                    && killedDirs(brokerId, start, lastProfile).containsAll(suspect);
            writes.add(Write.createSequential(
                    UncleanStartZNode.createPath(brokerId),
                    UncleanStartZNode.encode(
                            suspect, lastMinIsr, intact, anyOffline ? null : found, lacksDisk, killed)));
        }
        return writes;
    }

    /**
     * The directories in which the last registered process was killed. Any other run proves nothing: the directory is an old copy, or
     * the loss that its process had found was never reported.
     */
    private static List<String> killedDirs(int brokerId, BrokerStart start, Optional<Node> lastProfile) {
        List<String> lastRuns = lastProfile
                .flatMap(node -> Unreadable.skip(() -> BrokerProfileZNode.runs(brokerId, node.data())))
                .orElse(List.of());
        return start.logDirs().stream()
                .filter(dir -> dir.killedRun() != null && lastRuns.contains(dir.killedRun()))
                .map(BrokerStart.LogDir::path)
                .toList();
    }
}
