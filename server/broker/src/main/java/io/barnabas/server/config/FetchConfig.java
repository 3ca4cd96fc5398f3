package io.barnabas.server.config;

/**
 * The limits of fetch responses and fetch sessions.
 *
 * @param fetchMaxBytes largest answer to a consumer, bytes
 * @param incrementalFetchSessionCacheSlots fetch sessions remembered (KIP-227)
 */
public record FetchConfig(int fetchMaxBytes, int incrementalFetchSessionCacheSlots) {}
