package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.coordination.EncryptionRules.KeySample;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoreEncryptionRulesTest {
    private final MetadataStore store = new InMemoryMetadataServer(Runnable::run, () -> 0).connect();
    private final StoreEncryptionRules rules = new StoreEncryptionRules(store);

    @Test
    void shouldKeepTheLastMasterKeyAndReplaceInvalidData() {
        assertEquals(Optional.empty(), rules.masterKey().join());

        rules.recordMasterKey(new KeySample("file:1", "a")).join();
        assertEquals(
                Optional.of(new KeySample("file:1", "a")), rules.masterKey().join());

        store.multi(List.of(Write.setData("/barnabas/master_key", new byte[] {'?'}, MetadataStore.ANY_VERSION)))
                .join();
        assertEquals(Optional.empty(), rules.masterKey().join());

        rules.recordMasterKey(new KeySample("file:2", "b")).join();
        assertEquals(
                Optional.of(new KeySample("file:2", "b")), rules.masterKey().join());
    }
}
