/**
 * The leader's side of fetch sessions (KIP-227): their ids, epochs and partitions, and the cache that evicts them. A
 * session's {@link io.barnabas.server.replica.reads.FetchSubscription} knows which of its partitions have changed. The
 * follower's side is in {@code io.barnabas.server.fetcher}.
 */
package io.barnabas.server.fetch;
