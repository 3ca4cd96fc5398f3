package io.barnabas.coordination.store;

import io.barnabas.common.Time;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A folder of change notifications. These are sequential znodes that each name something that has changed. */
public final class NotificationFolder {
    /** The age after which notifications are deleted, as Apache Kafka's brokers do. */
    public static final long LIFETIME_MS = TimeUnit.MINUTES.toMillis(15);

    private static final long NONE = -1;
    /** The session's other requests wait behind the deletions of a sweep. */
    private static final int MAX_DELETIONS = 500;

    /** Reads and applies the change that a notification names. It may be called for a change that is known already. */
    @FunctionalInterface
    public interface Handler {
        CompletableFuture<Void> handle(String name, byte @Nullable [] data);
    }

    private final MetadataStore store;
    private final Time time;
    private final String parent;
    private final String namePrefix;
    private final Handler handler;
    /** Identifies the watch that is set, so that earlier ones have no effect. Null if the folder may have changed. */
    private final AtomicReference<Object> watch = new AtomicReference<>();

    /** Each deletion causes a listing. If each of those began a sweep, the requests would grow with the square of the notifications. */
    private final AtomicBoolean isSweeping = new AtomicBoolean();

    private volatile long lastListed = NONE;

    /**
     * Creates a reader of one folder.
     *
     * @param parent the path of the folder
     * @param namePrefix what the names of notifications have before their number
     */
    public NotificationFolder(MetadataStore store, Time time, String parent, String namePrefix, Handler handler) {
        this.store = store;
        this.time = time;
        this.parent = parent;
        this.namePrefix = namePrefix;
        this.handler = handler;
    }

    /**
     * Returns the names of the notifications since the previous call, oldest first, and deletes the expired ones.
     *
     * @param onChange runs once when the folder changes again
     */
    CompletableFuture<List<String>> listNew(Runnable onChange) {
        Object next = new Object();
        if (!watch.compareAndSet(null, next)) {
            return CompletableFuture.completedFuture(List.of());
        }
        return store.children(parent, path -> {
                    if (watch.compareAndSet(next, null)) {
                        onChange.run();
                    }
                })
                .whenComplete((names, thrown) -> {
                    if (thrown != null) {
                        forgetWatch();
                    }
                })
                .thenApply(this::selectNew);
    }

    void forgetWatch() {
        watch.set(null);
    }

    private List<String> selectNew(List<String> names) {
        List<String> oldestFirst = names.stream()
                .filter(this::isNotification)
                .sorted(Comparator.comparingLong(this::sequence))
                .toList();
        long known = lastListed;
        // It decreases if the folder was deleted, because the numbers then start again.
        lastListed = oldestFirst.isEmpty() ? NONE : sequence(oldestFirst.get(oldestFirst.size() - 1));
        if (isSweeping.compareAndSet(false, true)) {
            sweep(oldestFirst.stream().filter(name -> sequence(name) <= known).iterator(), new ArrayList<>());
        }
        return oldestFirst.stream().filter(name -> sequence(name) > known).toList();
    }

    private boolean isNotification(String name) {
        return name.startsWith(namePrefix)
                && name.substring(namePrefix.length()).matches("\\d{1,10}");
    }

    private long sequence(String name) {
        return Long.parseLong(name.substring(namePrefix.length()));
    }

    /** Reads a notification and passes it to the handler. Fails also if it is deleted already, because its change is then unknown. */
    CompletableFuture<Void> apply(String name) {
        return store.get(path(name)).thenCompose(node -> handler.handle(name, node.data()));
    }

    private String path(String name) {
        return parent + "/" + name;
    }

    /**
     * Deletes old notifications. Every broker does so, and it is no problem if another one was faster. The first
     * notification that is not old ends the search. The deletions are sent together, so that they cause few listings.
     */
    private void sweep(Iterator<String> oldestFirst, List<Write> deletions) {
        if (!oldestFirst.hasNext() || deletions.size() == MAX_DELETIONS) {
            endSweep(deletions);
            return;
        }
        String path = path(oldestFirst.next());
        store.get(path).whenComplete((node, thrown) -> {
            boolean old = thrown == null && time.expiryTimeMs() - node.stat().createdMs() > LIFETIME_MS;
            if (old) {
                deletions.add(Write.delete(path, node.stat().version()));
            }
            if (old || thrown != null && MetadataStoreException.codeOf(thrown) == Code.NO_NODE) {
                sweep(oldestFirst, deletions);
            } else {
                endSweep(deletions);
            }
        });
    }

    /** The listing that the deletions cause begins the next sweep. */
    private void endSweep(List<Write> deletions) {
        isSweeping.set(false);
        deletions.forEach(deletion -> store.multi(List.of(deletion)));
    }
}
