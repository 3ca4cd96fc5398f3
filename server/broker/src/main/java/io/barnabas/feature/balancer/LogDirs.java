package io.barnabas.feature.balancer;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import io.barnabas.common.protocol.Errors;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A broker's online log directories, from its DescribeLogDirs response.
 *
 * @param dirs the directories by path
 * @param futures the copies that are on their way to another directory of the broker (KIP-113)
 */
record LogDirs(SortedMap<String, Dir> dirs, Map<TopicPartition, Log> logs, Map<TopicPartition, Log> futures) {
    /**
     * A log directory.
     *
     * @param totalBytes the size of its volume; -1 if unknown
     * @param usableBytes the usable space of its volume; -1 if unknown
     * @param logBytes the size of the logs that were asked for
     */
    record Dir(long totalBytes, long usableBytes, long logBytes) {}

    record Log(String dir, long bytes) {}

    static LogDirs of(DescribeLogDirsResponseData response) {
        LogDirs all = new LogDirs(new TreeMap<>(), new HashMap<>(), new HashMap<>());
        for (DescribeLogDirsResult result : response.results()) {
            if (result.errorCode() != Errors.NONE.code()) {
                continue;
            }
            long bytes = 0;
            for (DescribeLogDirsTopic topic : result.topics()) {
                for (DescribeLogDirsPartition partition : topic.partitions()) {
                    bytes += partition.partitionSize();
                    (partition.isFutureKey() ? all.futures : all.logs)
                            .put(
                                    new TopicPartition(topic.name(), partition.partitionIndex()),
                                    new Log(result.logDir(), partition.partitionSize()));
                }
            }
            all.dirs.put(result.logDir(), new Dir(result.totalBytes(), result.usableBytes(), bytes));
        }
        return all;
    }

    /** The directory in which a replica is or is going to be; an empty string if the broker does not have it. */
    String destination(TopicPartition partition) {
        Log log = futures.getOrDefault(partition, logs.get(partition));
        return log == null ? "" : log.dir();
    }

    /** The size of a replica; 0 if the broker does not have it. */
    long bytes(TopicPartition partition) {
        Log log = logs.get(partition);
        return log == null ? 0 : log.bytes();
    }

    /** The size of the copy that is on its way to this broker or to another of its directories; 0 if there is none. */
    long copiedBytes(TopicPartition partition) {
        Log future = futures.get(partition);
        return future == null ? bytes(partition) : future.bytes();
    }
}
