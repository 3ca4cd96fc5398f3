package io.barnabas.simulation;

import io.barnabas.coordination.store.MetadataStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A metadata store that alters writes and reads.
 *
 * @param tamper alters the writes
 * @param misread alters the data of a node that is read
 * @param hangs selects the paths whose reads never end if a new session begins during them
 * @param unreported selects the paths whose changes the watch of a tree misses
 */
record BrokenStore(
        MetadataStore store,
        UnaryOperator<List<MetadataStore.Write>> tamper,
        BinaryOperator<String> misread,
        Predicate<String> hangs,
        Predicate<String> unreported)
        implements MetadataStore {
    BrokenStore(
            MetadataStore store,
            UnaryOperator<List<MetadataStore.Write>> tamper,
            BinaryOperator<String> misread,
            Predicate<String> hangs) {
        this(store, tamper, misread, hangs, path -> false);
    }

    BrokenStore(MetadataStore store, UnaryOperator<List<MetadataStore.Write>> tamper, BinaryOperator<String> misread) {
        this(store, tamper, misread, path -> false);
    }

    private <T> CompletableFuture<T> maybeHang(String path, CompletableFuture<T> read) {
        long sessionId = sessionId();
        return hangs.test(path)
                ? read.thenCompose(value -> sessionId == sessionId() ? read : new CompletableFuture<>())
                : read;
    }

    @Override
    public CompletableFuture<Node> get(String path, Watch watch) {
        return maybeHang(path, store.get(path, watch)).thenApply(node -> misread(path, node));
    }

    private Node misread(String path, Node node) {
        if (node.data() == null) {
            return node;
        }
        String text = misread.apply(path, new String(node.data(), StandardCharsets.UTF_8));
        return new Node(text.getBytes(StandardCharsets.UTF_8), node.stat());
    }

    @Override
    public CompletableFuture<List<Optional<Node>>> getAll(List<String> paths) {
        return store.getAll(paths).thenApply(nodes -> IntStream.range(0, paths.size())
                .mapToObj(i -> nodes.get(i).map(node -> misread(paths.get(i), node)))
                .toList());
    }

    @Override
    public CompletableFuture<Void> watchTree(String path, Watch watch) {
        return store.watchTree(path, changed -> {
            if (!unreported.test(changed)) {
                watch.onChange(changed);
            }
        });
    }

    @Override
    public void unwatchTree(String path) {
        store.unwatchTree(path);
    }

    @Override
    public CompletableFuture<Optional<Stat>> exists(String path, Watch watch) {
        return store.exists(path, watch);
    }

    @Override
    public CompletableFuture<List<String>> children(String path, Watch watch) {
        return maybeHang(path, store.children(path, watch));
    }

    @Override
    public CompletableFuture<List<WriteResult>> multi(List<Write> writes) {
        List<Write> tampered = tamper.apply(writes);
        int dropped = writes.size() - tampered.size();
        // Callers look up results by position, so add fake results for the dropped first writes.
        return store.multi(tampered).thenApply(results -> {
            List<WriteResult> all = new java.util.ArrayList<>();
            for (int i = 0; i < dropped; i++) {
                all.add(new WriteResult(writes.get(i).path(), Optional.empty()));
            }
            all.addAll(results);
            return all;
        });
    }

    @Override
    public long sessionId() {
        return store.sessionId();
    }

    @Override
    public void anchor(String path, Node node) {
        store.anchor(path, node);
    }

    @Override
    public Optional<String> connectionProblem() {
        return store.connectionProblem();
    }

    @Override
    public int sessionTimeoutMs() {
        return store.sessionTimeoutMs();
    }

    @Override
    public void addSessionStateListener(SessionStateListener listener) {
        store.addSessionStateListener(listener);
    }

    @Override
    public void close() {
        store.close();
    }
}
