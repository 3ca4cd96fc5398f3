package io.barnabas.feature.tier.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.PlayedStore;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreRemainsTest implements StoreCalls {
    private static final Uuid TOPIC_ID = new Uuid(1, 1);

    @TempDir
    Path folder;

    private BuiltInStore store;
    private String problem;

    @BeforeEach
    void open() throws IOException {
        store = BuiltInStore.open(new StoreSettings(folder.toUri().toString(), "", "", false), "cluster");
        store.putMarker("marker");
    }

    @Override
    public <T> CompletableFuture<T> submit(Kind kind, long bytes, Call<T> call) {
        try {
            return CompletableFuture.completedFuture(call.run(store));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    private void assertFinds(StoreCalls calls, String text) {
        String found = StoreRemains.find(calls, TOPIC_ID).join().orElseThrow();
        assertTrue(found.contains(text), found);
    }

    @Test
    void shouldFindAnUnfinishedObjectOfTheTopicButNotOfAnother() throws IOException {
        Path partition = Files.createDirectories(folder.resolve("cluster/" + TOPIC_ID + "/7"));
        Files.createFile(partition.resolve("late.log.tmp"));

        assertFinds(this, "still has 1 object of the topic id " + TOPIC_ID);
        assertEquals(Optional.empty(), StoreRemains.find(this, new Uuid(2, 2)).join());
    }

    @Test
    void shouldNotTakeAMissingMountForAnEmptyStore() throws IOException {
        store.deleteMarker("marker");

        assertFinds(this, "could not be listed");
    }

    @Test
    void shouldNotTrustAStoreThatMayBeABackup() {
        problem = "The store is older than ZooKeeper's data.";

        assertFinds(this, problem);
    }

    @Test
    void shouldProveNothingWithAPlugin() {
        assertFinds(new PlayedStore(), "a plugin's store cannot be listed");
    }
}
