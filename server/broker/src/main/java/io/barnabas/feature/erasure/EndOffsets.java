package io.barnabas.feature.erasure;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.ErasureStore.EndOffset;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.PartitionOffsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the offsets up to which an erasure goes: where the leader's log ended after the request, once that is committed. The high
 * watermark alone would miss records that were acknowledged with acks=1. Runs on the loop.
 */
final class EndOffsets {
    private final PartitionOffsets offsets;
    private final Loop loop;
    private final Map<TopicPartition, EndOffset> logEnds = new HashMap<>();
    private int version;

    EndOffsets(PartitionOffsets offsets, Loop loop) {
        this.offsets = offsets;
        this.loop = loop;
    }

    /**
     * Finds the end offsets of partitions. It leaves out those that have no leader, or whose end is not committed yet.
     *
     * @param requestVersion the ends are read anew when it changes, because a broker may have started and erased beyond them
     */
    CompletableFuture<Map<TopicPartition, EndOffset>> find(
            MetadataImage image, List<TopicPartition> partitions, int requestVersion) {
        if (requestVersion != version) {
            version = requestVersion;
            logEnds.clear();
        }
        logEnds.entrySet()
                .removeIf(known ->
                        epoch(image, known.getKey()) != known.getValue().leaderEpoch());
        List<TopicPartition> unknown =
                partitions.stream().filter(each -> !logEnds.containsKey(each)).toList();
        return offsets.requestEnds(image, unknown, false)
                .thenComposeAsync(
                        ends -> {
                            ends.forEach((partition, end) ->
                                    logEnds.put(partition, new EndOffset(end, epoch(image, partition))));
                            return offsets.requestEnds(image, partitions, true);
                        },
                        loop)
                .thenApplyAsync(
                        highWatermarks -> {
                            Map<TopicPartition, EndOffset> committed = new TreeMap<>(logEnds);
                            committed
                                    .entrySet()
                                    .removeIf(each -> highWatermarks.getOrDefault(each.getKey(), -1L)
                                            < each.getValue().offset());
                            return committed;
                        },
                        loop);
    }

    private static int epoch(MetadataImage image, TopicPartition name) {
        PartitionImage partition = image.partition(name);
        return partition == null ? -1 : partition.leaderEpoch();
    }
}
