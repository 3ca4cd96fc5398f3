package io.barnabas.server.config;

/**
 * Limits of answering fetches.
 *
 * @param fetchMaxBytes largest answer to a consumer, bytes
 * @param incrementalFetchSessionCacheSlots fetch sessions remembered (KIP-227)
 */
public record FetchConfig(int fetchMaxBytes, int incrementalFetchSessionCacheSlots) {}
