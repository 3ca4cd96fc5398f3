package io.barnabas.coordination.failure;

import io.barnabas.common.Failures;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.BrokerRelay;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.StoreFutures;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link BrokerRelay} of one broker. Each request is a {@link RelayedCall} below {@code /barnabas/relay/RECEIVER}. */
public final class StoreRelay implements BrokerRelay {
    /** Limits the heap of the encoded requests, and the load on the store. Further calls fail at once. */
    static final int MAX_CALLS = 8;

    private static final Logger LOG = LoggerFactory.getLogger(StoreRelay.class);
    private static final String PARENT = "/barnabas/relay";
    private static final long RETRY_MS = 500;

    private final MetadataStore store;
    private final Supplier<Uuid> uuids;
    private final Executor executor;
    private final Set<Integer> cut = ConcurrentHashMap.newKeySet();
    /** This broker's calls, until their znodes are deleted. */
    private final List<OpenCall> calls = new CopyOnWriteArrayList<>();

    private volatile Supplier<Handler> acceptor = () -> request ->
            CompletableFuture.failedFuture(new CoordinationException("This broker takes no relayed requests"));
    private Set<String> accepted = Set.of();
    private boolean serving;

    private record OpenCall(int brokerId, CompletableFuture<byte[]> response) {}

    /**
     * Creates a relay, which does not use the store until a link is cut.
     *
     * @param thread that of the failure detector
     */
    public StoreRelay(MetadataStore store, CoordinationEnvironment environment, ScheduledExecutorService thread) {
        this.store = store;
        this.uuids = environment.uuids();
        this.executor = new Loop(thread, environment.time());
    }

    void setCut(int brokerId, boolean isCut) {
        if (isCut) {
            cut.add(brokerId);
        } else {
            cut.remove(brokerId);
        }
    }

    @Override
    public boolean isNeeded(int brokerId) {
        return cut.contains(brokerId) || calls.stream().anyMatch(call -> call.brokerId() == brokerId);
    }

    @Override
    public synchronized CompletableFuture<byte[]> call(int brokerId, Supplier<byte[]> request) {
        if (calls.size() >= MAX_CALLS || !cut.contains(brokerId)) {
            // After a repair, new calls would keep the relay needed.
            return CompletableFuture.failedFuture(new CoordinationException("earlier requests are not answered yet"));
        }
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        OpenCall open = new OpenCall(brokerId, response);
        calls.add(open);
        RelayedCall call = new RelayedCall(store, PARENT + "/" + brokerId + "/" + uuids.get());
        // Both steps use the executor, so that the znode is not deleted before it is created.
        CompletableFuture.completedFuture(request)
                .thenComposeAsync(encoder -> call.send(encoder.get()), executor)
                .thenCompose(sent -> call.receive())
                .whenComplete((bytes, thrown) -> {
                    if (thrown == null) {
                        response.complete(bytes);
                    } else {
                        response.completeExceptionally(Failures.triage(Futures.cause(thrown)));
                    }
                });
        response.whenCompleteAsync(
                (bytes, thrown) -> call.end().whenComplete((done, gone) -> calls.remove(open)), executor);
        return response;
    }

    @Override
    public void setAcceptor(Supplier<Handler> newAcceptor) {
        acceptor = newAcceptor;
    }

    /** Takes requests until the loop's generation ends. */
    void serve(int self, Loop loop) {
        assert loop.inLoop();
        if (!serving) {
            serving = true;
            list(PARENT + "/" + self, loop);
        }
    }

    /** Ends the calls, because their watches may have ended with the registration. */
    void onUnregistered() {
        serving = false;
        accepted = Set.of();
        calls.forEach(
                call -> call.response().completeExceptionally(new CoordinationException("the registration has ended")));
    }

    private void list(String folder, Loop loop) {
        Runnable again = loop.callback(() -> list(folder, loop));
        store.children(folder, path -> again.run()).whenComplete(loop.callback((names, thrown) -> {
            if (thrown == null) {
                names.stream()
                        .sorted()
                        .filter(name -> !accepted.contains(name))
                        .forEach(name -> accept(folder + "/" + name));
                accepted = Set.copyOf(names);
            } else {
                StoreFutures.createMissing(store, List.of(PARENT, folder))
                        .whenComplete((done, failed) -> loop.schedule(again, RETRY_MS));
            }
        }));
    }

    private void accept(String path) {
        Handler handler = acceptor.get();
        RelayedCall call = new RelayedCall(store, path);
        call.receive()
                .thenCompose(request -> call.checkOpen().thenComposeAsync(open -> handler.handle(request), executor))
                .thenCompose(call::send)
                .whenComplete((sent, thrown) -> {
                    if (thrown != null) {
                        LOG.info(
                                "The request in {} gets no response: {}",
                                path,
                                Failures.triage(Futures.cause(thrown)).getMessage());
                        call.end();
                    }
                });
    }
}
