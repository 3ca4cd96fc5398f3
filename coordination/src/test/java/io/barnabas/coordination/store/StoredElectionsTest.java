package io.barnabas.coordination.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.diagnosis.LeaderlessPartition;
import io.barnabas.diagnosis.LeaderlessPartition.Stored;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StoredElectionsTest {
    private static final TopicPartition NAME = new TopicPartition("t", 0);
    private static final String STATE_PATH = TopicPartitionZNode.statePath(NAME);
    private static final byte[] STATE =
            TopicPartitionZNode.encode(new PartitionRegistration(new LeaderAndIsr(-1, List.of(1)), 1));
    private static final EligibleReplicas ELIGIBLE = new EligibleReplicas(1, 2, 0, List.of(2), List.of());

    private final MetadataStore store = new InMemoryMetadataServer(Runnable::run, () -> 0).connect();

    /** Writes the nodes in one transaction. */
    private void write(byte[] data, String... paths) {
        List<Write> writes = new ArrayList<>();
        for (String path : paths) {
            for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
                StoreFutures.createMissing(store, List.of(path.substring(0, end)))
                        .join();
            }
            writes.add(Write.create(path, path.equals(STATE_PATH) ? STATE : data));
        }
        store.multi(writes).join();
    }

    private void writeState() {
        write(EligibleReplicasZNode.encode(ELIGIBLE), STATE_PATH, EligibleReplicasZNode.path(NAME));
    }

    private Optional<Stored> read(int leaderEpoch) {
        var partition = new LeaderlessPartition(NAME, leaderEpoch, List.of(1, 2, 3, 4), List.of(1), List.of(), 5);
        return StoredElections.read(store, partition).join();
    }

    @Test
    void shouldReadEligibleReplicasOnlyWithTheirState() {
        assertEquals(Optional.empty(), read(0));
        writeState();
        assertEquals(ELIGIBLE, read(0).orElseThrow().eligible());
        assertEquals(Optional.empty(), read(1));

        store.multi(List.of(Write.setData(STATE_PATH, STATE, 0))).join();

        assertNull(read(0).orElseThrow().eligible());
    }

    @Test
    void shouldTellOurBrokersFromApaches() {
        writeState();
        write(null, BrokerProfileZNode.path(1), BrokerProfileZNode.path(2));
        write(null, BrokerIdZNode.path(2), BrokerIdZNode.path(3));
        write(null, BrokerProfileZNode.path(5), BrokerIdZNode.path(5));

        assertEquals(Set.of(1, 5), read(0).orElseThrow().ours());
    }
}
