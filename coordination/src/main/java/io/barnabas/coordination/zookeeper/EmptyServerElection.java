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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader election of a ZooKeeper server without data. Such a server may have lost its disk, and a silent server may have the last
 * copy, which a new leader would erase. So it supports a candidate only after it has heard from all servers, and only if none of them knows
 * of newer data. It joins a working ensemble as usual.
 *
 * <p>Until then it votes only for itself, because the other servers count its vote by ZooKeeper's ordinary rules. For example, let server 1
 * have the last copy, and server 2 an outdated one. If the empty server 3 voted for 2, then 2 would begin to lead. Server 1 would start, see
 * that majority, and announce that it follows 2. To server 3 this would look like a working ensemble, and by joining it would erase the copy.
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
    /**
     * The last vote that each server has cast while it was looking for a leader. That vote names data at least as new as the server's own,
     * whereas a follower names only its leader.
     */
    private final Map<Long, Vote> heard = new HashMap<>();
    /** The candidate with the newest data that this server has refused to support in this call of {@link #lookForLeader}. */
    private @Nullable Vote refused;

    private Set<Long> reported = Set.of();

    /** Leaves ZooKeeper's election loop, which offers no other way to begin a new round. */
    private static final class NewRound extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private EmptyServerElection(QuorumPeer server, QuorumCnxManager connections) {
        super(server, connections);
        this.server = server;
    }

    /** Runs a member of an ensemble. It uses this election if it starts without data, unless the settings turn that off. */
    static final class Launcher extends org.apache.zookeeper.server.quorum.QuorumPeerMain {
        private final Runnable onReady;

        /** @param onReady called after each election, when this server accepts clients */
        Launcher(Runnable onReady) {
            this.onReady = onReady;
        }

        @Override
        protected QuorumPeer getQuorumPeer() throws SaslException {
            return new Server(onReady);
        }
    }

    private static final class Server extends QuorumPeer {
        private final Runnable onReady;

        Server(Runnable onReady) throws SaslException {
            this.onReady = onReady;
        }

        @Override
        public void setZabState(ZabState state) {
            super.setZabState(state);
            if (state == ZabState.BROADCAST) {
                onReady.run();
            }
        }

        @Override
        protected Election createElectionAlgorithm(int algorithm) {
            if ("false".equalsIgnoreCase(System.getProperty(PROPERTY)) || hasData(this)) {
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
    public Vote lookForLeader() throws InterruptedException {
        while (true) {
            refused = null;
            try {
                return super.lookForLeader();
            } catch (NewRound expected) {
                LOG.info("This server has heard from all servers, and begins a new round of the election");
            }
        }
    }

    /** Decides whether this server changes its vote from the current candidate to the new one. */
    @Override
    protected boolean totalOrderPredicate(
            long newId, long newZxid, long newEpoch, long currentId, long currentZxid, long currentEpoch) {
        if (!super.totalOrderPredicate(newId, newZxid, newEpoch, currentId, currentZxid, currentEpoch)) {
            return false;
        }
        Vote candidate = new Vote(newId, newZxid, newEpoch);
        if (hasData(server) || isSafe(candidate, heard, silent())) {
            return true;
        }
        if (refused == null || BY_DATA.compare(candidate, refused) > 0) {
            refused = candidate;
        }
        return false;
    }

    /** Counts the votes for a candidate. ZooKeeper calls this after each vote that it receives. */
    @Override
    protected SyncedLearnerTracker getVoteTracker(Map<Long, Vote> votes, Vote candidate) {
        if (hasData(server)) {
            return super.getVoteTracker(votes, candidate);
        }
        votes.forEach((id, vote) -> {
            if (vote.getState() == ServerState.LOOKING) {
                heard.put(id, vote);
            }
        });
        Set<Long> silent = silent();
        if (heard.containsKey(server.getMyId()) && !silent.isEmpty() && !silent.equals(reported)) {
            LOG.warn(
                    "This server has no data. It waits for a working ensemble, or for the servers {}, which may have the"
                            + " last copy. Start them. If one is gone for good, start a server without data in its place,"
                            + " or restart this server with barnabas.protectLastCopy=false, which gives up that copy.",
                    silent);
            reported = silent;
        }
        // ZooKeeper offers a candidate only when its vote arrives. A new round makes all servers send their votes
        // again.
        if (refused != null && isSafe(refused, heard, silent)) {
            throw new NewRound();
        }
        return super.getVoteTracker(isSafe(candidate, heard, silent) ? votes : ofDecidedServers(votes), candidate);
    }

    private Set<Long> silent() {
        Set<Long> silent = new TreeSet<>(server.getVotingView().keySet());
        silent.removeAll(heard.keySet());
        return silent;
    }

    /**
     * Returns whether no server can have newer data than the candidate. This must not ask for a unanimous vote: two servers with data could
     * then each wait for this one in turn, forever.
     */
    static boolean isSafe(Vote candidate, Map<Long, Vote> heard, Set<Long> silent) {
        return silent.isEmpty() && heard.values().stream().allMatch(vote -> BY_DATA.compare(vote, candidate) <= 0);
    }

    /** Returns the votes of the servers that already lead or follow. If they are a majority, they have elected a leader without this server. */
    static Map<Long, Vote> ofDecidedServers(Map<Long, Vote> votes) {
        Map<Long, Vote> decided = new HashMap<>(votes);
        decided.values().removeIf(vote -> vote.getState() == ServerState.LOOKING);
        return decided;
    }
}
