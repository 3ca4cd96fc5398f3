package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FindCoordinatorRequestData;
import io.barnabas.common.message.FindCoordinatorResponseData;
import io.barnabas.common.message.HeartbeatRequestData;
import io.barnabas.common.message.HeartbeatResponseData;
import io.barnabas.common.message.JoinGroupRequestData;
import io.barnabas.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.simulation.client.OffsetRequests.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The membership of a client in a group. It joins, assigns partitions when it leads, fetches committed offsets, sends
 * heartbeats, and rejoins when necessary.
 */
final class Membership {
    /** The client that is a member. */
    interface Member {
        /** These partitions are assigned from now on, with the group's committed offsets. Not called when empty. */
        void onAssigned(int attempt, Map<TopicPartition, Long> positions);

        /** Whether it has finished the work on its old partitions and may rejoin. */
        boolean mayJoin();

        /** The member has lost its assigned partitions. */
        void onRevoked();
    }

    private static final long BACKOFF_MS = 150;
    private static final long HEARTBEAT_MS = 500;
    private static final String RANGE = "range";

    private final SimClient client;
    private final String group;
    private final Member member;
    private final List<TopicPartition> all;
    private final Witness witness;
    private final OffsetRequests offsets;
    private final int timeoutMs;
    private int coordinator = -1;
    private String memberId = "";
    private int generation = -1;
    /** Increases with every attempt to join. Responses to older attempts are ignored. */
    private int attempt;

    /**
     * @param all the partitions that the members share
     * @param timeoutMs the session timeout and the rebalance timeout
     */
    Membership(
            SimClient client, String group, List<TopicPartition> all, int timeoutMs, Witness witness, Member member) {
        this.client = client;
        this.group = group;
        this.all = all;
        this.timeoutMs = timeoutMs;
        this.witness = witness;
        this.offsets = new OffsetRequests(client, group, witness);
        this.member = member;
    }

    /** Joins or rejoins. */
    void start() {
        attempt++;
        revoke();
        if (!member.mayJoin()) {
            restart(attempt);
        } else if (coordinator < 0) {
            findCoordinator(attempt);
        } else {
            join(attempt);
        }
    }

    private void revoke() {
        witness.onHolds(group, client.name, memberId, List.of());
        member.onRevoked();
    }

    String group() {
        return group;
    }

    int coordinator() {
        return coordinator;
    }

    String memberId() {
        return memberId;
    }

    int generation() {
        return generation;
    }

    /** Whether the responses to this attempt are still relevant. */
    boolean isCurrent(int ofAttempt) {
        return ofAttempt == attempt;
    }

    /** Rejoins after a pause. */
    void restart(int ofAttempt) {
        if (ofAttempt == attempt) {
            attempt++;
            int next = attempt;
            revoke();
            client.later(BACKOFF_MS, () -> {
                if (next == attempt) {
                    start();
                }
            });
        }
    }

    /** Returns the action for a request that the coordinator does not answer. */
    private Runnable lost(int ofAttempt) {
        return () -> {
            if (ofAttempt == attempt) {
                coordinator = -1;
                restart(ofAttempt);
            }
        };
    }

    private void findCoordinator(int ofAttempt) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType((byte) 0);
        request.coordinatorKeys().add(group);
        client.<FindCoordinatorResponseData>send(
                client.anyBroker(),
                request,
                4,
                response -> {
                    var found = response.coordinators().get(0);
                    if (ofAttempt != attempt) {
                        return;
                    }
                    if (found.errorCode() == Errors.NONE.code()) {
                        coordinator = found.nodeId();
                        join(ofAttempt);
                    } else {
                        restart(ofAttempt);
                    }
                },
                lost(ofAttempt));
    }

    private void join(int ofAttempt) {
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId(group)
                .setMemberId(memberId)
                .setSessionTimeoutMs(timeoutMs)
                .setRebalanceTimeoutMs(timeoutMs)
                .setProtocolType("consumer");
        request.protocols()
                .add(new JoinGroupRequestProtocol().setName(RANGE).setMetadata(ConsumerFormats.subscription(all)));
        this.<JoinGroupResponseData>sendLong(request, 7, response -> onJoined(ofAttempt, response), lost(ofAttempt));
    }

    /** Sends a request with a longer time-out, because a join waits for the other members. */
    private <T extends io.barnabas.common.protocol.ApiMessage> void sendLong(
            io.barnabas.common.protocol.ApiMessage request,
            int version,
            java.util.function.Consumer<T> then,
            Runnable failed) {
        client.send(coordinator, request, version, timeoutMs + SimClient.TIMEOUT_MS, then, failed);
    }

    private void onJoined(int ofAttempt, JoinGroupResponseData response) {
        if (ofAttempt != attempt || !isFine(ofAttempt, response.errorCode(), response.memberId())) {
            return;
        }
        memberId = response.memberId();
        generation = response.generationId();
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(group)
                .setGenerationId(generation)
                .setMemberId(memberId);
        if (memberId.equals(response.leader())) {
            request.assignments().addAll(assign(response.members()));
        }
        this.<SyncGroupResponseData>sendLong(request, 3, synced -> onSynced(ofAttempt, synced), lost(ofAttempt));
    }

    private List<SyncGroupRequestAssignment> assign(List<JoinGroupResponseMember> members) {
        List<SyncGroupRequestAssignment> assignments = new ArrayList<>();
        for (int m = 0; m < members.size(); m++) {
            List<TopicPartition> share = new ArrayList<>();
            for (int p = m; p < all.size(); p += members.size()) {
                share.add(all.get(p));
            }
            assignments.add(new SyncGroupRequestAssignment()
                    .setMemberId(members.get(m).memberId())
                    .setAssignment(ConsumerFormats.assignment(share)));
        }
        return assignments;
    }

    private void onSynced(int ofAttempt, SyncGroupResponseData response) {
        if (ofAttempt != attempt || !isFine(ofAttempt, response.errorCode(), memberId)) {
            return;
        }
        List<TopicPartition> owned = ConsumerFormats.partitions(response.assignment());
        witness.onAssigned(group, generation, client.name, memberId, owned);
        heartbeat(ofAttempt);
        fetchOffsets(ofAttempt, owned);
    }

    /** Commits offsets. After an error the member rejoins. */
    void commit(int ofAttempt, Map<TopicPartition, Long> positions, Runnable then) {
        offsets.commit(
                new Sender(coordinator, memberId, generation),
                positions,
                error -> {
                    if (ofAttempt == attempt && isFine(ofAttempt, error.code(), memberId)) {
                        then.run();
                    }
                },
                lost(ofAttempt));
    }

    /** True when there is no error. Otherwise the member rejoins, and this attempt is over. */
    private boolean isFine(int ofAttempt, short errorCode, String newMemberId) {
        Errors error = Errors.forCode(errorCode);
        switch (error) {
            case NONE -> {
                return true;
            }
            case MEMBER_ID_REQUIRED -> memberId = newMemberId;
            case UNKNOWN_MEMBER_ID -> memberId = "";
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> coordinator = -1;
            default -> {
                // Retry after other errors, such as a rebalance or a loading coordinator.
            }
        }
        restart(ofAttempt);
        return false;
    }

    private void heartbeat(int ofAttempt) {
        client.later(HEARTBEAT_MS, () -> {
            if (ofAttempt != attempt) {
                return;
            }
            HeartbeatRequestData request = new HeartbeatRequestData()
                    .setGroupId(group)
                    .setGenerationId(generation)
                    .setMemberId(memberId);
            client.<HeartbeatResponseData>send(
                    coordinator,
                    request,
                    4,
                    response -> {
                        if (ofAttempt == attempt && isFine(ofAttempt, response.errorCode(), memberId)) {
                            heartbeat(ofAttempt);
                        }
                    },
                    lost(ofAttempt));
        });
    }

    private void fetchOffsets(int ofAttempt, List<TopicPartition> owned) {
        if (owned.isEmpty()) {
            return;
        }
        offsets.fetch(
                new Sender(coordinator, null, -1),
                owned,
                () -> ofAttempt == attempt,
                (error, positions) -> {
                    if (ofAttempt == attempt && isFine(ofAttempt, error.code(), memberId)) {
                        member.onAssigned(ofAttempt, positions);
                    }
                },
                lost(ofAttempt));
    }
}
