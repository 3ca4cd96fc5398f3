package io.barnabas.server.handler;

/**
 * Applies the quotas of a client to one request. If the client exceeds a quota, the broker sends the response at once.
 * The response contains the throttle time for the next request (KIP-219). This type is thread-safe.
 */
public interface RequestQuota {
    /** The quota of a client without limits. */
    RequestQuota UNLIMITED = new RequestQuota() {};

    /** The most bytes of records that a consumer can get at once without a delay. */
    default int maxFetchBytes() {
        return Integer.MAX_VALUE;
    }

    /**
     * Counts records that a consumer is about to get.
     *
     * @return false if the response must be empty, because the client has to wait first
     */
    default boolean admitFetch(long recordBytes) {
        return true;
    }

    /** Whether partitions that the client creates and deletes are counted (KIP-599). */
    default boolean limitsMutations() {
        return false;
    }

    /**
     * Counts partitions that are about to be created or deleted.
     *
     * @param strict whether the version of the request has an error for an exceeded quota
     * @return false if the change must be refused with THROTTLING_QUOTA_EXCEEDED
     */
    default boolean admitMutation(int partitions, boolean strict) {
        return true;
    }

    /** Whether the time that threads work for this request is counted. */
    default boolean countsTime() {
        return false;
    }

    /** Counts time that another part of the broker has worked for this request after {@code handle} had returned. */
    default void addTimeNs(long workedNs) {}
}
