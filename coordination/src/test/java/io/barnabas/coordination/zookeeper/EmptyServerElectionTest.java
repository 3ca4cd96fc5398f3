package io.barnabas.coordination.zookeeper;

import static io.barnabas.coordination.zookeeper.EmptyServerElection.isSafe;
import static io.barnabas.coordination.zookeeper.EmptyServerElection.ofDecidedServers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.apache.zookeeper.server.quorum.Vote;
import org.junit.jupiter.api.Test;

class EmptyServerElectionTest {
    private static final Vote FOR_EMPTY = new Vote(3, 0, 1, 0);

    @Test
    void shouldSupportNobodyWhileAServerIsSilent() {
        assertFalse(isSafe(FOR_EMPTY, Map.of(2L, FOR_EMPTY, 3L, FOR_EMPTY), Set.of(1L)));
    }

    @Test
    void shouldSupportAnEmptyServerInAFirstInstallation() {
        assertTrue(isSafe(FOR_EMPTY, Map.of(1L, FOR_EMPTY, 2L, FOR_EMPTY, 3L, FOR_EMPTY), Set.of()));
    }

    @Test
    void shouldSupportOnlyTheNewestData() {
        // Given
        Vote newer = new Vote(1, 8, 1, 1);
        Vote older = new Vote(2, 7, 1, 1);
        Map<Long, Vote> heard = Map.of(1L, newer, 2L, older, 3L, FOR_EMPTY);

        // Then
        assertFalse(isSafe(older, heard, Set.of()));
        assertTrue(isSafe(newer, heard, Set.of()));
    }

    @Test
    void shouldCountTheServersOfAWorkingEnsemble() {
        // Given
        Vote leading = new Vote(1, 8, 1, 1, ServerState.LEADING);
        Vote following = new Vote(1, 8, 1, 1, ServerState.FOLLOWING);

        // Then
        assertEquals(
                Map.of(1L, leading, 2L, following),
                ofDecidedServers(Map.of(1L, leading, 2L, following, 3L, FOR_EMPTY)));
    }
}
