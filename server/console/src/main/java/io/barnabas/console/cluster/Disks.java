package io.barnabas.console.cluster;

import io.barnabas.common.message.DescribeLogDirsRequestData;
import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.link.BrokerClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Asks brokers for the space on their disks. Thread-safe. */
public final class Disks {
    private static final int MAX_VERSION = 4;

    private final BrokerClient brokers;

    public Disks(BrokerClient brokers) {
        this.brokers = brokers;
    }

    /**
     * The disk of a log directory.
     *
     * @param path the path of the log directory
     * @param totalBytes -1 if the broker does not tell, as Apache Kafka before 3.3
     * @param usableBytes the free space; -1 like the above
     * @param hasFailed whether the broker does not use it any more
     */
    public record Disk(String path, long totalBytes, long usableBytes, boolean hasFailed) {
        private static final long PERCENT = 100;
        private static final long NEARLY_FULL_PERCENT = 90;

        /** Whether the size is known. */
        public boolean isKnown() {
            return totalBytes > 0;
        }

        /** From 0 to 100. */
        public long usedPercent() {
            return PERCENT * (totalBytes - usableBytes) / totalBytes;
        }

        /** Less than a tenth is free. */
        public boolean isNearlyFull() {
            return isKnown() && usedPercent() >= NEARLY_FULL_PERCENT;
        }
    }

    /** The disks by broker, without brokers that do not answer. Blocks for some seconds then. */
    public Map<Integer, List<Disk>> read(Collection<Integer> brokerIds) {
        Map<Integer, CompletableFuture<List<Disk>>> answers = new TreeMap<>();
        // An empty list asks for no partitions, but for all directories.
        brokerIds.forEach(id -> answers.put(
                id, brokers.send(id, new DescribeLogDirsRequestData().setTopics(List.of()), MAX_VERSION, Disks::all)));
        Map<Integer, List<Disk>> disks = new TreeMap<>();
        answers.forEach((id, answer) -> {
            List<Disk> found = BrokerClient.await(answer);
            if (found != null) {
                disks.put(id, found);
            }
        });
        return disks;
    }

    private static List<Disk> all(DescribeLogDirsResponseData response) {
        return response.results().stream()
                .map(result -> new Disk(
                        result.logDir(),
                        result.totalBytes(),
                        result.usableBytes(),
                        result.errorCode() != Errors.NONE.code()))
                .toList();
    }
}
