package io.barnabas.simulation.client;

import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.partition.Leader;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** A share consumer (KIP-932). It sends heartbeats to the coordinator, and has a session with each leader of its partitions. */
public final class SimShareMember extends SimClient implements Supervisor.Life {
    private static final int VERSION = 1;

    private final ShareJob job;
    private final CoordinatorCalls calls;
    private final Map<Integer, SimShareSession> sessions = new TreeMap<>();
    private Set<PartitionId> assigned = Set.of();
    private BooleanSupplier troubled;
    private int epoch;
    private boolean needsMetadata = true;
    private boolean closing;

    public SimShareMember(SimNetwork network, String name, int node, List<Integer> brokers, ShareJob job) {
        super(network, name, node, brokers);
        this.job = job;
        this.calls = new CoordinatorCalls(this, CoordinatorCalls.GROUP, job.group());
    }

    @Override
    public SimProcess process() {
        return process;
    }

    @Override
    public void start(BooleanSupplier isTroubled) {
        troubled = isTroubled;
        heartbeat(true);
        poll();
    }

    private ShareGroupHeartbeatRequestData request(int memberEpoch) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(job.group())
                .setMemberId(name)
                .setMemberEpoch(memberEpoch);
    }

    private void heartbeat(boolean full) {
        if (!closing) {
            ApiMessage request = request(epoch).setSubscribedTopicNames(full ? List.of(job.topic()) : null);
            calls.callOnce(request, VERSION, this::onHeartbeat, this::retry);
        }
    }

    private void retry() {
        later(2 * CoordinatorCalls.BACKOFF_MS, () -> heartbeat(true));
    }

    private void onHeartbeat(ShareGroupHeartbeatResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        switch (error) {
            case NONE -> {
                epoch = response.memberEpoch();
                if (response.assignment() != null) {
                    assigned = PartitionId.fromTopics(
                            response.assignment().topicPartitions(), each -> each.topicId(), each -> each.partitions());
                }
                later(response.heartbeatIntervalMs(), () -> heartbeat(false));
                return;
            }
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> calls.forgetCoordinator();
            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, GROUP_ID_NOT_FOUND -> {
                epoch = 0;
                assigned = Set.of();
            }
            case COORDINATOR_LOAD_IN_PROGRESS, UNSUPPORTED_VERSION -> {}
            default -> throw new IllegalStateException(name + " gets " + error + ": " + response.errorMessage());
        }
        retry();
    }

    private void poll() {
        if (closing) {
            return;
        }
        Map<Integer, Set<PartitionId>> byLeader = new TreeMap<>();
        for (PartitionId partition : assigned) {
            Leader leader = leader(job.partitions().get(partition));
            needsMetadata |= leader == null;
            if (leader != null) {
                byLeader.computeIfAbsent(leader.brokerId(), id -> new TreeSet<>())
                        .add(partition);
                sessions.computeIfAbsent(
                        leader.brokerId(), id -> new SimShareSession(this, job, id, () -> needsMetadata = true));
            }
        }
        sessions.forEach((id, session) -> session.step(byLeader.getOrDefault(id, Set.of()), troubled.getAsBoolean()));
        Runnable next = () -> later(50 + queue.random().nextInt(200), this::poll);
        if (needsMetadata) {
            needsMetadata = false;
            refreshMetadata(List.of(job.topic()), next);
        } else {
            next.run();
        }
    }

    @Override
    public void close() {
        closing = true;
        sessions.values().forEach(SimShareSession::close);
        Runnable end = () -> later(CoordinatorCalls.BACKOFF_MS, process::end);
        calls.callOnce(request(-1), VERSION, response -> end.run(), end);
    }

    @Override
    public String toString() {
        return name + " in epoch " + epoch + " has " + assigned + " and the sessions " + sessions;
    }
}
