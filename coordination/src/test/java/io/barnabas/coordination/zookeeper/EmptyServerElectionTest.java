package io.barnabas.coordination.zookeeper;

import static io.barnabas.coordination.zookeeper.EmptyServerElection.countable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.apache.zookeeper.server.quorum.Vote;
import org.junit.jupiter.api.Test;

class EmptyServerElectionTest {
    private static final Vote FOR_EMPTY = new Vote(3, 0, 1, 0);

    @Test
    void shouldCountNoVoteWhileAServerIsSilent() {
        assertEquals(Map.of(), countable(Map.of(2L, FOR_EMPTY, 3L, FOR_EMPTY), FOR_EMPTY, Set.of(1L)));
    }

    @Test
    void shouldCountAllVotesOfAFirstInstallation() {
        Map<Long, Vote> votes = Map.of(1L, FOR_EMPTY, 2L, FOR_EMPTY, 3L, FOR_EMPTY);

        assertEquals(votes, countable(votes, FOR_EMPTY, Set.of()));
    }

    @Test
    void shouldCompleteAMajorityOnlyForTheNewestData() {
        // Given
        Vote newer = new Vote(1, 8, 1, 1, ServerState.LEADING);
        Vote older = new Vote(2, 7, 1, 1);
        Map<Long, Vote> votes = Map.of(1L, newer, 2L, older, 3L, older);

        // Then
        assertEquals(Map.of(1L, newer), countable(votes, older, Set.of()));
        assertEquals(votes, countable(votes, newer, Set.of()));
    }

    @Test
    void shouldJoinAWorkingEnsembleWhileAServerIsSilent() {
        // Given
        Vote leading = new Vote(1, 8, 1, 1, ServerState.LEADING);
        Vote following = new Vote(1, 8, 1, 1, ServerState.FOLLOWING);
        Map<Long, Vote> votes = Map.of(1L, leading, 2L, following, 3L, following);

        // Then
        assertEquals(votes, countable(votes, leading, Set.of(4L, 5L)));
    }
}
