package io.barnabas.clients.consumer.group;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.common.Node;
import io.barnabas.common.message.HeartbeatResponseData;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.LeaveGroupResponseData;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The membership of a client in a group.
 *
 * <pre>
 *   UNJOINED --join sent--> PREPARING_REBALANCE --join answered--> COMPLETING_REBALANCE --sync answered--> STABLE
 *      ^                         ^                                        |                              |
 *      |                         +---------------- rebalance -------------+------------------------------+
 *      +--- the member leaves or the coordinator removes it, in any state
 * </pre>
 *
 * No method blocks. {@link #poll} is called by the thread that reads. {@link #tick} is called by any thread, one at a time.
 */
public final class Membership {
    private static final String LOGGER = "org.apache.kafka.clients.consumer.internals.ConsumerCoordinator";

    private enum State {
        UNJOINED,
        PREPARING_REBALANCE,
        COMPLETING_REBALANCE,
        STABLE
    }

    private final NetworkClient client;
    private final CoordinatorLocator locator;
    private final GroupSettings settings;
    private final GroupProtocol protocol;
    private final GroupRequests requests;
    private final Heartbeats heartbeats;
    /** Numbers the heartbeats, so that the response to an abandoned one is ignored. */
    private int beats;

    private final ClientLogger log;

    private State state = State.UNJOINED;
    private Generation generation = Generation.NONE;
    private boolean rejoinNeeded = true;
    private String rejoinReason = "";
    private boolean prepared;
    private boolean joining;
    /** Incremented when pending requests become obsolete. Responses to requests of an earlier attempt are ignored. */
    private int attempt;

    private int failures;
    private long nextJoinMs = Long.MIN_VALUE;
    private JoinGroupResponseData leading;
    private byte[] share;
    private RuntimeException failure;
    private int leaving;
    /** The member whose LeaveGroup request has not been sent yet; null for none. */
    private Generation left;

    public Membership(
            NetworkClient client,
            CoordinatorLocator locator,
            GroupSettings settings,
            GroupProtocol protocol,
            ClientLogger log) {
        this.client = client;
        this.locator = locator;
        this.settings = settings;
        this.protocol = protocol;
        this.requests = new GroupRequests(client, settings, protocol.type());
        this.heartbeats = new Heartbeats(settings);
        this.log = log;
    }

    /** The generation of this member. Outside a group it is {@link Generation#NONE} or has the id -1. */
    public Generation generation() {
        return generation;
    }

    /** Whether this member may act for its generation: no rebalance is under way. */
    public boolean isStable() {
        return state == State.STABLE;
    }

    /** Whether a rebalance is under way that {@link #poll} will complete. */
    public boolean isRebalancing() {
        return state == State.PREPARING_REBALANCE || state == State.COMPLETING_REBALANCE;
    }

    /** Rejoins at the next {@link #poll}. */
    public void requestRejoin(String reason) {
        if (!rejoinNeeded) {
            log.info(LOGGER, "Request joining group due to: " + reason);
            rejoinReason = reason;
            rejoinNeeded = true;
        }
    }

    /** Joins or rejoins as far as possible without blocking. Calls the protocol, which may call the application. */
    public void poll() {
        heartbeats.onPoll(client.nowMs());
        throwFailure();
        locator.throwFailure();
        completeJoin();
        if (rejoinNeeded) {
            join();
        }
        tick();
        throwFailure();
    }

    private void throwFailure() {
        if (failure != null) {
            RuntimeException thrown = failure;
            failure = null;
            throw thrown;
        }
    }

    /** Passes the assignment to the member when it has arrived. */
    private void completeJoin() {
        if (share != null) {
            byte[] taken = share;
            share = null;
            prepared = false;
            protocol.onJoinComplete(generation, taken);
        }
    }

    private void join() {
        if (joining || nextJoinMs > client.nowMs() || locator.ready() == null) {
            return;
        }
        if (!prepared) {
            if (!protocol.onJoinPrepare(generation)) {
                return;
            }
            prepared = true;
            heartbeats.onPoll(client.nowMs());
        }
        Node coordinator = locator.ready();
        if (coordinator == null) {
            return;
        }
        log.info(LOGGER, "(Re-)joining group");
        state = State.PREPARING_REBALANCE;
        joining = true;
        heartbeats.stop();
        int current = ++attempt;
        requests.join(
                coordinator, generation, protocol.offers(), rejoinReason, response -> onJoined(current, response));
    }

    private void onJoined(int answered, ClientResponse response) {
        if (answered != attempt) {
            return;
        }
        joining = false;
        if (response.isFailure()) {
            onRequestFailed("join", response.failure());
            return;
        }
        JoinGroupResponseData joined = response.as();
        Errors error = Errors.forCode(joined.errorCode());
        switch (error) {
            case NONE -> onMember(joined);
            case MEMBER_ID_REQUIRED -> {
                generation = new Generation(-1, joined.memberId(), null);
                rejoinReason = "need to re-join with the given member-id: " + joined.memberId();
                state = State.UNJOINED;
            }
            default -> onGroupError(error, "join group failed with " + error);
        }
    }

    private void onMember(JoinGroupResponseData joined) {
        generation = new Generation(joined.generationId(), joined.memberId(), joined.protocolName());
        log.info(LOGGER, "Successfully joined group with generation " + shown(generation));
        state = State.COMPLETING_REBALANCE;
        joining = true;
        heartbeats.start(client.nowMs());
        if (joined.leader().equals(joined.memberId())) {
            leading = joined;
            lead();
        } else {
            sync(Map.of());
        }
    }

    private static String shown(Generation generation) {
        return "Generation{generationId=" + generation.id() + ", memberId='" + generation.memberId() + "', protocol='"
                + generation.protocolName() + "'}";
    }

    /** Computes the assignment, unless more metadata is necessary. */
    private void lead() {
        List<GroupProtocol.Member> members = new ArrayList<>(leading.members().size());
        for (JoinGroupResponseData.JoinGroupResponseMember member : leading.members()) {
            members.add(new GroupProtocol.Member(member.memberId(), member.groupInstanceId(), member.metadata()));
        }
        Map<String, byte[]> shares;
        try {
            shares = protocol.performAssignment(generation, members, leading.skipAssignment());
        } catch (RuntimeException e) {
            fail(e);
            return;
        }
        if (shares != null) {
            leading = null;
            sync(shares);
        }
    }

    private void sync(Map<String, byte[]> shares) {
        Node coordinator = locator.ready();
        if (coordinator == null) {
            retryJoin("the coordinator could not be asked for the assignment");
            return;
        }
        int current = attempt;
        requests.sync(coordinator, generation, shares, response -> onSynced(current, response));
    }

    private void onSynced(int answered, ClientResponse response) {
        if (answered != attempt) {
            return;
        }
        joining = false;
        if (response.isFailure()) {
            onRequestFailed("sync", response.failure());
            return;
        }
        SyncGroupResponseData synced = response.as();
        Errors error = Errors.forCode(synced.errorCode());
        if (error != Errors.NONE) {
            onGroupError(error, "sync group failed with " + error);
            return;
        }
        log.info(LOGGER, "Successfully synced group in generation " + shown(generation));
        state = State.STABLE;
        rejoinNeeded = false;
        rejoinReason = "";
        failures = 0;
        share = synced.assignment();
    }

    private void onRequestFailed(String what, ApiException cause) {
        if (!cause.error().retriable()) {
            fail(cause);
        } else {
            locator.markUnknown("the " + what + " request failed: " + cause.getMessage());
            retryJoin(what + " failed with " + cause.error());
        }
    }

    /** Handles an error in a JoinGroup or SyncGroup response. */
    private void onGroupError(Errors error, String reason) {
        switch (error) {
            case COORDINATOR_LOAD_IN_PROGRESS, REBALANCE_IN_PROGRESS -> retryJoin(reason);
            case COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR -> {
                locator.markUnknown(error.message());
                retryJoin(reason);
            }
            case UNKNOWN_MEMBER_ID -> giveUp(reason, false);
            case ILLEGAL_GENERATION -> giveUp(reason, true);
            default -> {
                boolean fenced = error == Errors.FENCED_INSTANCE_ID;
                fail(ClientExceptions.ofGroup(error, settings.groupId()));
                if (fenced) {
                    giveUp(reason, false);
                }
            }
        }
    }

    /** Rejoins with the same member id after a backoff. */
    private void retryJoin(String reason) {
        forgetAttempt();
        if (state != State.UNJOINED) {
            state = State.PREPARING_REBALANCE;
        }
        heartbeats.stop();
        backOff();
        log.info(LOGGER, "Rebalance failed: " + reason);
        rejoinNeeded = true;
        rejoinReason = reason;
    }

    private void backOff() {
        failures++;
        long nowMs = client.nowMs();
        nextJoinMs = nowMs + settings.retryBackoff().afterFailures(failures, nowMs);
    }

    private void forgetAttempt() {
        attempt++;
        joining = false;
        leading = null;
        share = null;
    }

    /** Throws the failure from the next {@code poll}. After that the join starts again. */
    private void fail(RuntimeException cause) {
        failure = cause;
        forgetAttempt();
        state = State.UNJOINED;
        heartbeats.stop();
        backOff();
        rejoinNeeded = true;
        rejoinReason = "rebalance failed with " + cause.getClass().getSimpleName();
    }

    /** Resets the generation, because the coordinator no longer knows this member or its generation. */
    private void giveUp(String reason, boolean keepMemberId) {
        log.info(LOGGER, "Resetting generation " + (keepMemberId ? "" : "and member id ") + "due to: " + reason);
        forgetAttempt();
        generation = keepMemberId ? new Generation(-1, generation.memberId(), null) : Generation.NONE;
        state = State.UNJOINED;
        heartbeats.stop();
        prepared = false;
        rejoinNeeded = true;
        rejoinReason = reason;
    }

    /** Handles a commit that was refused because of the member id or the generation. */
    public void onCommitRefused(Generation committed, Errors error) {
        if (committed.equals(generation)) {
            giveUp("offset commit failed with " + error, error == Errors.ILLEGAL_GENERATION);
        }
    }

    /** Sends heartbeats and continues what has been waiting. Never calls the application's code, never throws. */
    public void tick() {
        if (leading != null) {
            lead();
        }
        if (!heartbeats.isActive()) {
            return;
        }
        long nowMs = client.nowMs();
        if (heartbeats.sessionExpired(nowMs) && locator.isKnown()) {
            locator.markUnknown("session timed out without receiving a heartbeat response");
        }
        if (!locator.isKnown()) {
            // Otherwise the next coordinator would time out because the previous one did not respond.
            beats++;
            heartbeats.restartSession(nowMs);
        }
        if (heartbeats.isDue(nowMs)) {
            Node coordinator = locator.ready();
            if (coordinator != null) {
                heartbeats.onSent(nowMs);
                Generation current = generation;
                int beat = ++beats;
                requests.heartbeat(coordinator, current, response -> {
                    if (beat == beats) {
                        onHeartbeat(current, response);
                    }
                });
            }
        }
    }

    private void onHeartbeat(Generation asked, ClientResponse response) {
        long nowMs = client.nowMs();
        if (response.isFailure()) {
            heartbeats.onFailure(nowMs);
            locator.markUnknown("a heartbeat failed: " + response.failure().getMessage());
            return;
        }
        HeartbeatResponseData beat = response.as();
        Errors error = Errors.forCode(beat.errorCode());
        if (error == Errors.NONE || error == Errors.REBALANCE_IN_PROGRESS) {
            heartbeats.onResponse(nowMs);
            if (error == Errors.REBALANCE_IN_PROGRESS && state == State.STABLE && asked.equals(generation)) {
                requestRejoin("group is already rebalancing");
            }
            return;
        }
        heartbeats.onFailure(nowMs);
        switch (error) {
            case COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR -> locator.markUnknown(error.message());
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION -> {
                if (asked.equals(generation)) {
                    giveUp("encountered " + error + " from heartbeat response", error == Errors.ILLEGAL_GENERATION);
                }
            }
            case COORDINATOR_LOAD_IN_PROGRESS -> heartbeats.onFailure(nowMs);
            default -> {
                if (asked.equals(generation)) {
                    onGroupError(error, "encountered " + error + " from heartbeat response");
                }
            }
        }
    }

    /** Leaves the group if {@code poll} was not called for too long, so that other members get its partitions. */
    public void maybeLeaveForSlowness() {
        if (heartbeats.pollExpired(client.nowMs())) {
            log.warn(
                    LOGGER,
                    "consumer poll timeout has expired. The consumer leaves its group, because the application did not"
                            + " call poll() for max.poll.interval.ms (" + settings.maxPollIntervalMs()
                            + " ms). Raise that limit, or lower max.poll.records to have less work between two calls.");
            leave("consumer poll timeout has expired.");
        }
    }

    /** Leaves the group. A static member sends no request, so that it keeps its place. The response comes later. */
    public void leave(String reason) {
        if (settings.isDynamic() && state != State.UNJOINED && generation.hasMemberId()) {
            left = generation;
            sendLeave(reason);
        }
        forget(reason);
    }

    private void sendLeave(String reason) {
        Node coordinator = locator.ready();
        if (coordinator != null) {
            log.info(
                    LOGGER,
                    "Member " + left.memberId() + " sending LeaveGroup request to coordinator " + coordinator
                            + " due to " + reason);
            Generation gone = left;
            left = null;
            leaving++;
            requests.leave(coordinator, gone, reason, response -> onLeft(gone, response));
        }
    }

    private void forget(String reason) {
        giveUp(reason, false);
        failures = 0;
        nextJoinMs = Long.MIN_VALUE;
    }

    private void onLeft(Generation gone, ClientResponse response) {
        leaving--;
        Errors error = response.isFailure()
                ? response.failure().error()
                : Errors.forCode(((LeaveGroupResponseData) response.as()).errorCode());
        if (error == Errors.NONE) {
            return;
        }
        log.info(LOGGER, "LeaveGroup request failed: " + error.message());
        if (error.retriable()) {
            locator.markUnknown(error.message());
            left = gone;
        }
    }

    /** Whether the coordinator has confirmed the LeaveGroup request. If it has moved, the request is sent again. */
    public boolean hasLeft() {
        if (left != null) {
            sendLeave("the group's coordinator has moved");
        }
        return left == null && leaving == 0;
    }

    /** For how many ms there is nothing to do here unless a response arrives. */
    public long waitMs() {
        long nowMs = client.nowMs();
        long waitMs = heartbeats.waitMs(nowMs);
        long retryMs = Math.max(1, settings.retryBackoff().initialMs());
        if (waitMs == 0 && locator.ready() == null) {
            return retryMs;
        }
        boolean hurried = share != null || leading != null || rejoinNeeded && !joining;
        return hurried ? Math.min(waitMs, retryMs) : waitMs;
    }
}
