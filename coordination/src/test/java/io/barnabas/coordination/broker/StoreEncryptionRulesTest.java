package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.coordination.EncryptionRules.ClusterKeys;
import io.barnabas.coordination.EncryptionRules.KeySample;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StoreEncryptionRulesTest {
    private final MetadataStore store = new InMemoryMetadataServer(Runnable::run, () -> 0).connect();
    private final StoreEncryptionRules rules = new StoreEncryptionRules(store);

    @Test
    void shouldKeepTheLastMasterKeyAndReplaceInvalidData() {
        assertEquals(Optional.empty(), rules.masterKey().join());

        rules.recordMasterKey(new KeySample("file:1", "a"), false, List.of()).join();
        assertEquals(
                Optional.of(new ClusterKeys(new KeySample("file:1", "a"), List.of())),
                rules.masterKey().join());

        store.multi(List.of(Write.setData("/barnabas/master_key", new byte[] {'?'}, MetadataStore.ANY_VERSION)))
                .join();
        assertEquals(Optional.empty(), rules.masterKey().join());

        rules.recordMasterKey(new KeySample("file:2", "b"), false, List.of()).join();
        assertEquals(
                Optional.of(new ClusterKeys(new KeySample("file:2", "b"), List.of())),
                rules.masterKey().join());
    }

    @Test
    void shouldKeepTheLastThousandRetiredKeys() {
        List<String> names =
                IntStream.rangeClosed(0, 1_000).mapToObj(n -> "file:" + n).toList();

        rules.recordMasterKey(new KeySample("file:1000", "a"), true, names.subList(0, 1_000))
                .join();
        rules.recordMasterKey(new KeySample("file:new", "b"), true, List.of("file:1000"))
                .join();

        assertEquals(
                names.subList(1, 1_001), rules.masterKey().join().orElseThrow().retired());
    }
}
