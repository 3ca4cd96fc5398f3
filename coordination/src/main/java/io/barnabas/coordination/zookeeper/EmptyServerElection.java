package io.barnabas.coordination.zookeeper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.quorum.Election;
import org.apache.zookeeper.server.quorum.FastLeaderElection;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.apache.zookeeper.server.quorum.SyncedLearnerTracker;
import org.apache.zookeeper.server.quorum.Vote;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader election of a ZooKeeper server without data. Such a server may have lost its disk, and a silent server may have the last
 * copy, which a new leader would erase. So it completes a majority only after it has heard from all servers.
 *
 * <p>ZooKeeper's {@code db.autocreate=false} protects that copy too. But it needs an operator, who marks a first installation and repairs
 * the loss of a majority.
 */
final class EmptyServerElection extends FastLeaderElection {
    /** ZooKeeper turns each setting that it does not know into a system property with its prefix. */
    private static final String PROPERTY = "zookeeper.barnabas.protectLastCopy";

    private static final Logger LOG = LoggerFactory.getLogger(EmptyServerElection.class);
    private static final Comparator<Vote> BY_DATA =
            Comparator.comparingLong(Vote::getPeerEpoch).thenComparingLong(Vote::getZxid);

    private final QuorumPeer server;
    private Set<Long> reported = Set.of();

    private EmptyServerElection(QuorumPeer server, QuorumCnxManager connections) {
        super(server, connections);
        this.server = server;
    }

    /** Runs a member of an ensemble. It uses this election if the settings ask for that, and if it starts without data. */
    static final class Launcher extends org.apache.zookeeper.server.quorum.QuorumPeerMain {
        @Override
        protected QuorumPeer getQuorumPeer() throws SaslException {
            return Boolean.getBoolean(PROPERTY) ? new Server() : super.getQuorumPeer();
        }
    }

    private static final class Server extends QuorumPeer {
        Server() throws SaslException {}

        @Override
        protected Election createElectionAlgorithm(int algorithm) {
            if (hasData(this)) {
                return super.createElectionAlgorithm(algorithm);
            }
            QuorumCnxManager connections = createCnxnManager();
            connections.listener.start();
            EmptyServerElection election = new EmptyServerElection(this, connections);
            election.start();
            return election;
        }
    }

    /** A follower stores its first epoch after the leader's data. A snapshot proves nothing, because the first start writes an empty one. */
    private static boolean hasData(QuorumPeer server) {
        try {
            return server.getCurrentEpoch() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected SyncedLearnerTracker getVoteTracker(Map<Long, Vote> votes, Vote candidate) {
        if (hasData(server)) {
            return super.getVoteTracker(votes, candidate);
        }
        Set<Long> silent = new TreeSet<>(server.getVotingView().keySet());
        silent.removeAll(votes.keySet());
        // ZooKeeper also counts the servers that have already decided, without this server's vote. That count omits
        // some that run.
        if (votes.containsKey(server.getMyId()) && !silent.isEmpty() && !silent.equals(reported)) {
            LOG.info("This server has no data. It waits for a working ensemble, or for the servers {}", silent);
            reported = silent;
        }
        return super.getVoteTracker(countable(votes, candidate, silent), candidate);
    }

    /**
     * Returns all votes if no server can have newer data than the candidate. Otherwise it returns those of the servers that already lead
     * or follow. It must not ask for a unanimous vote: two servers with data could then each wait for this one in turn, forever.
     */
    static Map<Long, Vote> countable(Map<Long, Vote> votes, Vote candidate, Set<Long> silent) {
        Map<Long, Vote> countable = new HashMap<>(votes);
        if (!silent.isEmpty() || votes.values().stream().anyMatch(vote -> BY_DATA.compare(vote, candidate) > 0)) {
            countable.values().removeIf(vote -> vote.getState() == ServerState.LOOKING);
        }
        return countable;
    }
}
