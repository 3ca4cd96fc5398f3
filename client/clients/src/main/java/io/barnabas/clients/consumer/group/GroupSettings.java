package io.barnabas.clients.consumer.group;

import io.barnabas.common.concurrent.Backoff;

/**
 * The settings of a group member.
 *
 * @param groupId the group
 * @param groupInstanceId the id of a static member (KIP-345), or null
 * @param sessionTimeoutMs how long the coordinator keeps a member without heartbeats
 * @param maxPollIntervalMs the longest time between two calls of poll; the group waits as long for members to rejoin
 * @param requestTimeoutMs the time-out of requests that do not wait for other members
 * @param retryBackoff the pause between attempts
 */
public record GroupSettings(
        String groupId,
        String groupInstanceId,
        int sessionTimeoutMs,
        int heartbeatIntervalMs,
        int maxPollIntervalMs,
        int requestTimeoutMs,
        Backoff retryBackoff) {

    boolean isDynamic() {
        return groupInstanceId == null;
    }
}
