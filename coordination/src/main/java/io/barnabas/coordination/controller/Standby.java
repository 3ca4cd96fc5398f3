package io.barnabas.coordination.controller;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Stat;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.StandbyZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.MetadataImage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker as a warm standby of the controller. Up to two brokers hold a slot each, and keep a {@link TopicsMirror} up to
 * date with one persistent watch. The one that wins the next election reads only the latest changes.
 *
 * <p>All methods run on the controller's thread.
 */
final class Standby {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.KafkaController");
    /** The time for which changes are collected, so that they are read together. */
    private static final long COLLECT_MS = 50;

    private static final long RETRY_MS = 5_000;
    /**
     * How long a new controller keeps its standby slot. Its successor in the slot reads everything, which should not compete with a
     * failover.
     */
    private static final long KEEP_SLOT_MS = 1_000;

    private final int brokerId;
    private final MetadataStore store;
    private final ControllerEventManager events;
    private final Set<String> watchedSlots = new HashSet<>();
    private @Nullable TopicsMirror mirror;
    private boolean loaded;
    private boolean wanted;
    private boolean unsupported;
    private boolean ownsSlot;
    private boolean otherStandbyExists;

    Standby(int brokerId, MetadataStore store, ControllerEventManager events) {
        this.brokerId = brokerId;
        this.store = store;
        this.events = events;
    }

    /** Becomes a standby as soon as a slot is free. Call when another broker is the controller. */
    void start() {
        wanted = !unsupported;
        checkSlots();
    }

    /** Drops the mirror, because its watch misses changes without a connection. The next {@link #start} reads everything again. */
    void stop() {
        wanted = false;
        dropMirror();
    }

    void onSessionLost() {
        stop();
        watchedSlots.clear();
        otherStandbyExists = false;
    }

    /** Ends the standby role after a won election, and returns the mirror. It is empty unless this broker was a standby. */
    TopicsMirror promote() {
        TopicsMirror promoted = mirror == null ? new TopicsMirror(store, events::put) : mirror;
        stop();
        if (ownsSlot) {
            events.putLater(this::checkSlots, KEEP_SLOT_MS);
        }
        return promoted;
    }

    /** Whether another broker would take over faster. */
    boolean shouldYield() {
        return otherStandbyExists && !loaded;
    }

    /** The image of a standby that has read every change of which it has heard. */
    Optional<MetadataImage> image() {
        return mirror != null && loaded && mirror.isUpToDate() ? Optional.of(mirror.image()) : Optional.empty();
    }

    private void checkSlots() {
        List<CompletableFuture<Optional<Stat>>> reads = StandbyZNode.PATHS.stream()
                .map(path -> store.exists(path, watchedSlots.add(path) ? this::onSlotChange : null))
                .toList();
        Futures.values(reads)
                .whenComplete((slots, thrown) -> events.put(() -> {
                    if (thrown == null) {
                        onSlots(slots);
                    } else {
                        watchedSlots.clear();
                        retryLater(thrown);
                    }
                }));
    }

    private void onSlotChange(String path) {
        events.put(() -> {
            watchedSlots.remove(path);
            checkSlots();
        });
    }

    /** Claims, keeps or releases a slot. A write changes a slot, whose watch then leads here again. */
    private void onSlots(List<Optional<Stat>> slots) {
        ownsSlot = false;
        otherStandbyExists = false;
        for (int i = 0; i < slots.size(); i++) {
            Stat slot = slots.get(i).orElse(null);
            if (slot == null || slot.ephemeralOwner() != store.sessionId()) {
                otherStandbyExists |= slot != null;
            } else if (wanted && !ownsSlot) {
                ownsSlot = true;
            } else {
                write(store.multi(List.of(Write.delete(StandbyZNode.PATHS.get(i), slot.version()))));
            }
        }
        int free = slots.indexOf(Optional.<Stat>empty());
        if (!ownsSlot) {
            dropMirror();
        } else if (mirror == null) {
            load();
        }
        if (wanted && !ownsSlot && free >= 0) {
            Write claim = Write.createEphemeral(StandbyZNode.PATHS.get(free), StandbyZNode.encode(brokerId));
            write(StoreFutures.createMissing(store, StandbyZNode.FOLDERS)
                    .thenCompose(nothing -> store.multi(List.of(claim))));
        }
    }

    private void write(CompletableFuture<?> write) {
        write.whenComplete((done, thrown) -> {
            Code code = MetadataStoreException.codeOf(thrown);
            if (thrown != null && code != Code.NODE_EXISTS && code != Code.NO_NODE) {
                retryLater(thrown);
            }
        });
    }

    private void retryLater(Throwable thrown) {
        LOG.debug("[Controller id={}] The slots of the standbys are checked again later", brokerId, thrown);
        events.putLater(this::checkSlots, RETRY_MS);
    }

    private void load() {
        TopicsMirror loading = new TopicsMirror(store, events::put);
        mirror = loading;
        CompletableFuture<Void> watched = store.watchTree(TopicZNode.PARENT, path -> {
            if (loading.markChanged(path)) {
                events.putLater(() -> refresh(loading), COLLECT_MS);
            }
        });
        follow(loading, loading.refreshAfter(watched).thenRun(() -> {
            if (mirror == loading) {
                loaded = true;
                LOG.info(
                        "[Controller id={}] Standby controller is ready, and follows the changes of {} topics",
                        brokerId,
                        loading.image().topicCount());
            }
        }));
    }

    private void refresh(TopicsMirror changed) {
        if (mirror == changed) {
            follow(changed, changed.refresh());
        }
    }

    private void follow(TopicsMirror of, CompletableFuture<Void> refresh) {
        refresh.whenComplete((nothing, thrown) -> {
            if (thrown != null) {
                events.put(() -> onFailure(of, Failures.triage(Futures.cause(thrown))));
            }
        });
    }

    private void onFailure(TopicsMirror failed, RuntimeException cause) {
        if (mirror != failed) {
            return;
        }
        dropMirror();
        if (MetadataStoreException.codeOf(cause) == Code.UNSUPPORTED) {
            LOG.info(
                    "[Controller id={}] Not becoming a standby controller: that needs ZooKeeper 3.6 or later",
                    brokerId);
            unsupported = true;
            start();
        } else {
            LOG.warn(
                    "[Controller id={}] The standby controller cannot read the topics: {}", brokerId, cause.toString());
            retryLater(cause);
        }
    }

    private void dropMirror() {
        if (mirror != null) {
            store.unwatchTree(TopicZNode.PARENT);
        }
        mirror = null;
        loaded = false;
    }
}
