package io.barnabas.coordination.broker;

import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;

class InMemoryEncryptionTest extends EncryptionContract {
    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(executor, System::currentTimeMillis);

    @AfterEach
    void stop() {
        leave();
        executor.shutdownNow();
    }

    @Override
    MetadataStore connect() {
        return server.connect();
    }
}
