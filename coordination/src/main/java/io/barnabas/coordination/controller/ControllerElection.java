package io.barnabas.coordination.controller;

import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Watch;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.MigrationZNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The election through {@code /controller}. One transaction creates this node and increments {@code /controller_epoch}.
 * So there is one controller per epoch, and the version of the epoch node fences writes of old controllers.
 */
final class ControllerElection {
    private final MetadataStore store;
    private final CoordinationEnvironment environment;
    private final int brokerId;

    /** The result of an election. */
    sealed interface Outcome {
        /** This broker is the controller; the version is the fence of all it writes. */
        record Elected(int controllerEpoch, int epochVersion) implements Outcome {}

        /** Another broker (or this one in an older session) is the controller. */
        record Lost(int controllerId) implements Outcome {}

        /** This broker may not become the controller; the reason is for the operator. */
        record Refused(String reason) implements Outcome {}

        /** The controller left just now, or a response was lost: retry the election. */
        record Again() implements Outcome {}
    }

    ControllerElection(MetadataStore store, CoordinationEnvironment environment, int brokerId) {
        this.store = store;
        this.environment = environment;
        this.brokerId = brokerId;
    }

    /**
     * Finds the controller, and tries to make this broker the controller if there is none.
     *
     * @param watch fires when the controller changes after this
     */
    CompletableFuture<Outcome> elect(@Nullable Watch watch) {
        return store.exists(ControllerZNode.PATH, watch)
                .thenCompose(stat -> stat.isPresent() ? current() : migration());
    }

    /** Whether this session still holds the controller's node; watches it further. */
    CompletableFuture<Boolean> isStillOurs(@Nullable Watch watch) {
        return store.exists(ControllerZNode.PATH, watch)
                .thenApply(stat -> stat.isPresent() && stat.get().ephemeralOwner() == store.sessionId());
    }

    private CompletableFuture<Outcome> current() {
        return StoreFutures.orElse(store.get(ControllerZNode.PATH), Code.NO_NODE, null)
                .thenCompose(node -> {
                    if (node == null) {
                        return CompletableFuture.completedFuture(new Outcome.Again());
                    }
                    boolean ours = node.stat().ephemeralOwner() == store.sessionId()
                            && ControllerZNode.decode(node.data()) == brokerId;
                    // The reply to our successful election was lost. No other broker has written the epoch since.
                    return ours
                            ? store.get(ControllerEpochZNode.PATH).thenApply(ControllerElection::elected)
                            : lost(node);
                });
    }

    private static Outcome elected(Node epoch) {
        return new Outcome.Elected(
                ControllerEpochZNode.decode(epoch.data()), epoch.stat().version());
    }

    private static CompletableFuture<Outcome> lost(Node controller) {
        return CompletableFuture.completedFuture(
                ControllerZNode.isHeldByKraft(controller.data())
                        ? new Outcome.Refused("a KRaft controller holds " + ControllerZNode.PATH)
                        : new Outcome.Lost(ControllerZNode.decode(controller.data())));
    }

    private CompletableFuture<Outcome> migration() {
        return StoreFutures.orElse(store.get(MigrationZNode.PATH), Code.NO_NODE, null)
                .thenCompose(node -> {
                    int kraftController =
                            node == null || node.data() == null ? -1 : MigrationZNode.kraftControllerId(node.data());
                    return kraftController < 0
                            ? epoch()
                            : CompletableFuture.completedFuture(
                                    new Outcome.Refused("KRaft controller " + kraftController
                                            + " has taken over this cluster's metadata (" + MigrationZNode.PATH
                                            + "). To return to ZooKeeper, stop that controller and delete "
                                            + MigrationZNode.PATH));
                });
    }

    private CompletableFuture<Outcome> epoch() {
        return StoreFutures.orElse(store.get(ControllerEpochZNode.PATH), Code.NO_NODE, null)
                .thenCompose(node -> {
                    if (node != null) {
                        return claim(node);
                    }
                    byte[] initial = ControllerEpochZNode.encode(ControllerEpochZNode.INITIAL_EPOCH);
                    return StoreFutures.orElse(
                                    store.multi(List.of(Write.create(ControllerEpochZNode.PATH, initial))),
                                    Code.NODE_EXISTS,
                                    List.of())
                            .thenCompose(done -> store.get(ControllerEpochZNode.PATH))
                            .thenCompose(this::claim);
                });
    }

    private CompletableFuture<Outcome> claim(Node epochNode) {
        int epoch = ControllerEpochZNode.decode(epochNode.data()) + 1;
        List<Write> writes = List.of(
                Write.createEphemeral(
                        ControllerZNode.PATH,
                        ControllerZNode.encode(brokerId, environment.time().milliseconds())),
                Write.setData(
                        ControllerEpochZNode.PATH,
                        ControllerEpochZNode.encode(epoch),
                        epochNode.stat().version()));
        return store.multi(writes).handle((results, thrown) -> {
            if (thrown == null) {
                int version = results.get(1).stat().orElseThrow().version();
                return new Outcome.Elected(epoch, version);
            }
            // Another broker was faster, or a reply was lost. Reading the node again shows which.
            return new Outcome.Again();
        });
    }
}
