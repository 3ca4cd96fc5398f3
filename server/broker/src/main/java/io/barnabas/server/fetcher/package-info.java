/**
 * Copies partitions from their leaders. LeaderFetchers assigns partitions to fetchers, a ReplicaFetcher exchanges
 * requests with one leader, FetchSessionClient builds the requests, and FollowedPartition applies the responses.
 *
 * <p>All code runs on a link's event loop or as an event of a partition's owner. It has no thread or clock of its own,
 * and it never waits. The rules of truncation live in {@link io.barnabas.partition.FollowerLog}.
 */
package io.barnabas.server.fetcher;
