/**
 * Copies partitions from their leaders. LeaderFetchers assigns partitions to fetchers, a ReplicaFetcher exchanges
 * requests with one leader, FetchSessionClient builds the requests, FollowedPartition has the state of one partition, and
 * LogUpdater applies the responses to its log.
 *
 * <p>All code runs on a link's event loop or as an event of a partition's owner. It has no thread or clock of its own,
 * and it never waits. The rules of truncation live in {@link io.barnabas.partition.FollowerLog}.
 */
@NullMarked
package io.barnabas.server.fetcher;

import org.jspecify.annotations.NullMarked;
