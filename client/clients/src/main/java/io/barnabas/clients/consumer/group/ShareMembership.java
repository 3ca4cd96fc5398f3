package io.barnabas.clients.consumer.group;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.common.Node;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.util.Collection;
import java.util.List;

/** The membership in a share group: sends heartbeats and keeps the assignment (KIP-932). Not thread-safe. */
public final class ShareMembership {
    private static final String LOGGER = "org.apache.kafka.clients.consumer.internals.ShareMembershipManager";
    private static final int JOIN = 0;
    private static final int LEAVE = -1;

    private final NetworkClient client;
    private final CoordinatorLocator locator;
    private final GroupSettings settings;
    private final String rackId;
    private final ClientLogger log;
    private final String memberId = Uuid.randomUuid().toString();
    private List<String> topics = List.of();
    private List<TopicPartitions> assignment = List.of();
    private int epoch = JOIN;
    private boolean inFlight;
    private boolean mayBeMember;
    private int attempts;
    private long nextHeartbeatMs = Long.MIN_VALUE;
    private long pollDeadlineMs = Long.MIN_VALUE;
    private ApiException failure;

    /** @param rackId null for none */
    public ShareMembership(NetworkClient client, GroupSettings settings, String rackId, ClientLogger log) {
        this.client = client;
        this.locator = new CoordinatorLocator(client, settings, log);
        this.settings = settings;
        this.rackId = rackId;
        this.log = log;
    }

    public String memberId() {
        return memberId;
    }

    /** The partitions that this member should read. */
    public List<TopicPartitions> assignment() {
        return assignment;
    }

    /** Replaces the topics from the next heartbeat on. */
    public void subscribe(Collection<String> names) {
        topics = List.copyOf(names);
    }

    /**
     * Notes that the application polls.
     *
     * @throws ApiException once, if the coordinator has refused the member
     */
    public void onPoll() {
        pollDeadlineMs = client.nowMs() + settings.maxPollIntervalMs();
        locator.throwFailure();
        if (failure != null) {
            ApiException thrown = failure;
            failure = null;
            throw thrown;
        }
    }

    /**
     * Sends a heartbeat if one is due. An application that no longer polls sends none, so that its session expires and other
     * members get its partitions.
     */
    public void tick() {
        long nowMs = client.nowMs();
        if (!inFlight && failure == null && nowMs >= nextHeartbeatMs && nowMs <= pollDeadlineMs) {
            send(epoch);
        }
    }

    /** Takes the next step of leaving the group, and returns whether nothing is left to do. */
    public boolean leave() {
        if (!inFlight && mayBeMember && locator.isKnown()) {
            mayBeMember = !send(LEAVE);
        }
        return !inFlight && !(mayBeMember && locator.isKnown());
    }

    private boolean send(int memberEpoch) {
        Node coordinator = locator.ready();
        if (coordinator == null) {
            return false;
        }
        // A request that names the topics always gets the assignment, so a lost response does no harm.
        ShareGroupHeartbeatRequestData request = new ShareGroupHeartbeatRequestData()
                .setGroupId(settings.groupId())
                .setMemberId(memberId)
                .setMemberEpoch(memberEpoch)
                .setRackId(rackId)
                .setSubscribedTopicNames(topics);
        inFlight = true;
        mayBeMember = true;
        client.send(new ClientRequest(
                coordinator.id(),
                ApiKeys.SHARE_GROUP_HEARTBEAT,
                version -> request,
                ShareGroupHeartbeatResponseData::new,
                settings.requestTimeoutMs(),
                this::onResponse));
        return true;
    }

    private void onResponse(ClientResponse response) {
        inFlight = false;
        long nowMs = client.nowMs();
        long pauseMs = settings.retryBackoff().afterFailures(++attempts, nowMs);
        ShareGroupHeartbeatResponseData data = response.as();
        if (response.isFailure()) {
            onError(response.failure().error(), null);
        } else if (data.errorCode() != Errors.NONE.code()) {
            onError(Errors.forCode(data.errorCode()), data.errorMessage());
        } else {
            epoch = data.memberEpoch();
            if (data.assignment() != null) {
                assignment = data.assignment().topicPartitions();
            }
            // A new member gets its partitions only with a later heartbeat, so it does not wait a whole interval.
            if (!assignment.isEmpty() || pauseMs > data.heartbeatIntervalMs()) {
                attempts = 0;
                pauseMs = data.heartbeatIntervalMs();
            }
        }
        nextHeartbeatMs = nowMs + pauseMs;
    }

    /** @param message the broker's text, or null */
    private void onError(Errors error, String message) {
        boolean removed = error == Errors.UNKNOWN_MEMBER_ID
                || error == Errors.FENCED_MEMBER_EPOCH
                || error == Errors.GROUP_ID_NOT_FOUND;
        if (removed && epoch != JOIN) {
            log.info(LOGGER, "The coordinator answered " + error + ". The member joins again.");
            epoch = JOIN;
            assignment = List.of();
        } else if (error == Errors.UNSUPPORTED_VERSION) {
            failure = error.exception(
                    message != null
                            ? message
                            : "The cluster does not support share groups. They need Barnabas with the feature"
                                    + " share.version, or Apache Kafka 4.2 or later.");
        } else if (!error.retriable()) {
            failure = message == null ? ClientExceptions.ofGroup(error, settings.groupId()) : error.exception(message);
        } else if (error != Errors.COORDINATOR_LOAD_IN_PROGRESS) {
            locator.markUnknown(error.name());
        }
    }
}
