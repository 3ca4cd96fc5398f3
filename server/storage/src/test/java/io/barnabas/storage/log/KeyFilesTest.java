package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.storage.encryption.FakeMasterKey;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.manager.LogEnvironment;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.Volume;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeyFilesTest {
    @TempDir
    Path root;

    private final TopicKey key = new Keyring(new FakeMasterKey(), new Random(1), Time.SYSTEM).forNewLog("t");
    private LogDir sick;
    private LogDir healthy;
    private KeyFiles keys;

    @BeforeEach
    void createDirectories() throws IOException {
        sick = logDir("a");
        healthy = logDir("b");
        keys = new KeyFiles(List.of(sick, healthy));
    }

    private LogDir logDir(String name) throws IOException {
        Path path = root.resolve(name);
        Files.createDirectories(path.resolve("t-0"));
        return new LogDir(
                path, new DiskSpace(name, Volume.of(path), 0, Time.SYSTEM), LogEnvironment.SYSTEM.pools()::create);
    }

    @Test
    void shouldStoreAKeyAndKeepTheMarksWhileAnotherKeyWaitsForItsDisk() throws Exception {
        // Given
        CompletableFuture<Void> writing = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        Path hanging = (Path)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Path.class}, (self, call, args) -> {
                    writing.complete(null);
                    resumed.join();
                    return call.invoke(root.resolve("a/t-0"), args);
                });
        FutureTask<Void> late = new FutureTask<>(() -> {
            keys.store(sick, hanging, key);
            return null;
        });
        new Thread(late).start();
        writing.join();

        // When
        keys.unmarkIfUnused();
        boolean isMarked = keys.isMarked(sick);
        keys.store(healthy, root.resolve("b/t-0"), key);
        resumed.complete(null);
        late.get();

        // Then
        assertTrue(isMarked);
        assertTrue(Files.exists(root.resolve("b/t-0").resolve(TopicKeyFile.NAME)));
    }

    @Test
    void shouldMarkAStalledDirectoryOnlyBeforeItsOwnKey() throws IOException {
        // Given
        sick.watch().begin();
        while (!sick.watch().state().isStalled()) {
            sick.watch().tick(30_000, probe -> {}, () -> {});
        }
        sick.watch().end();

        // When
        keys.store(healthy, root.resolve("b/t-0"), key);

        // Then
        assertFalse(keys.isMarked(sick));
        keys.store(sick, root.resolve("a/t-0"), key);
        assertTrue(keys.isMarked(sick));
    }
}
