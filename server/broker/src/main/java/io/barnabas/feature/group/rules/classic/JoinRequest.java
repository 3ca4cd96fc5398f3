package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.message.JoinGroupRequestData;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.rules.common.GroupRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A JoinGroup that waits for its response.
 *
 * @param from the sender
 * @param data the request
 * @param protocols the protocols in the request
 * @param reply takes the answer, once
 */
record JoinRequest(
        GroupRequest from,
        JoinGroupRequestData data,
        MemberProtocols protocols,
        Consumer<JoinGroupResponseData> reply) {
    static final String UNKNOWN_MEMBER_ID = "";

    private static final int NO_GENERATION = -1;
    private static final int MAX_REASON_LENGTH = 255;
    /** From this version on, a new dynamic member first gets an id and then joins again with it (KIP-394). */
    private static final short FIRST_VERSION_REQUIRING_MEMBER_ID = 4;
    /** From this version on, the response can let a returning static leader skip the assignment (KIP-814). */
    private static final short FIRST_VERSION_SKIPPING_ASSIGNMENT = 9;
    /** From this version on, the protocol's name may be null. */
    private static final short FIRST_VERSION_WITHOUT_PROTOCOL_NAME = 7;

    String memberId() {
        return data.memberId();
    }

    /** The group instance id of a static member, null for a dynamic member. */
    @Nullable
    String instanceId() {
        return data.groupInstanceId();
    }

    boolean isNewMember() {
        return data.memberId().equals(UNKNOWN_MEMBER_ID);
    }

    boolean requiresKnownMemberId() {
        return instanceId() == null && from.apiVersion() >= FIRST_VERSION_REQUIRING_MEMBER_ID;
    }

    boolean supportsSkippingAssignment() {
        return from.apiVersion() >= FIRST_VERSION_SKIPPING_ASSIGNMENT;
    }

    /** The member's rebalance timeout. Version 0 has one timeout for both purposes. */
    int rebalanceTimeoutMs() {
        return from.apiVersion() == 0 ? data.sessionTimeoutMs() : data.rebalanceTimeoutMs();
    }

    /** The estimated heap that a member keeps of it. */
    long bytes() {
        int reasonLength = data.reason() == null ? 0 : data.reason().length();
        return protocols.bytes()
                + 2L * (from.clientId().length() + data.protocolType().length() + reasonLength);
    }

    /** Why the client joins, for the log. */
    String reason() {
        return shown(data.reason());
    }

    /** A client's reason, for the log. */
    static String shown(String reason) {
        if (reason == null || reason.isEmpty()) {
            return "not provided";
        }
        return reason.length() <= MAX_REASON_LENGTH ? reason : reason.substring(0, MAX_REASON_LENGTH);
    }

    void respond(JoinGroupResponseData response) {
        if (response.protocolName() == null && from.apiVersion() < FIRST_VERSION_WITHOUT_PROTOCOL_NAME) {
            response.setProtocolName("");
        }
        reply.accept(response);
    }

    void fail(String memberId, Errors error) {
        respond(new JoinGroupResponseData()
                .setErrorCode(error.code())
                .setMemberId(memberId)
                .setGenerationId(NO_GENERATION)
                .setProtocolType(null)
                .setProtocolName(null)
                .setLeader(""));
    }
}
