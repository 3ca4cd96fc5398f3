package io.barnabas.server.config;

/**
 * The settings of replica management and follower fetching. Times are in milliseconds, sizes in bytes.
 *
 * @param lagTimeMaxMs a follower that has not caught up for this long leaves the ISR
 * @param highWatermarkCheckpointIntervalMs how often high watermarks are written
 * @param numFetchers fetcher threads per source broker
 * @param fetchMaxBytes maximum bytes per partition in a follower's fetch
 * @param fetchMinBytes bytes a follower waits for
 * @param fetchResponseMaxBytes bytes of a follower's whole answer
 * @param fetchWaitMaxMs how long a follower waits
 * @param fetchBackoffMs pause of a follower after an error
 * @param socketTimeoutMs time-out of requests between brokers
 * @param socketReceiveBufferBytes SO_RCVBUF of a follower's connections, -1 for the system's choice
 */
public record ReplicationConfig(
        long lagTimeMaxMs,
        long highWatermarkCheckpointIntervalMs,
        int numFetchers,
        int fetchMaxBytes,
        int fetchMinBytes,
        int fetchResponseMaxBytes,
        int fetchWaitMaxMs,
        int fetchBackoffMs,
        int socketTimeoutMs,
        int socketReceiveBufferBytes) {}
