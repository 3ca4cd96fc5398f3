package io.barnabas.coordination.broker;

import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the controller's contracts with the store in memory. */
@Tag("slow")
class InMemoryControllerTest {
    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(executor, System::currentTimeMillis);

    @AfterEach
    void stop() {
        executor.shutdownNow();
    }

    private MetadataStore connect() {
        return server.connect();
    }

    @Nested
    class ControllerTerms extends ControllerTermsContract {
        @Override
        MetadataStore connect() {
            return InMemoryControllerTest.this.connect();
        }
    }

    @Nested
    class LeaderElections extends LeaderElectionsContract {
        @Override
        MetadataStore connect() {
            return InMemoryControllerTest.this.connect();
        }
    }

    @Nested
    class UncleanStarts extends UncleanStartsContract {
        @Override
        MetadataStore connect() {
            return InMemoryControllerTest.this.connect();
        }
    }

    @Nested
    class ForeignZnodes extends ForeignZnodesContract {
        @Override
        MetadataStore connect() {
            return InMemoryControllerTest.this.connect();
        }
    }

    @Nested
    class TopicChanges extends TopicChangesContract {
        @Override
        MetadataStore connect() {
            return InMemoryControllerTest.this.connect();
        }
    }
}
