package io.barnabas.server.threads;

import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.NetworkConfigs;
import io.barnabas.server.config.keys.ServerConfigs;

/**
 * The sizes of the pools that grow with the machine. docs/deploy/sizing.md gives the same rule to operators.
 *
 * <p>Apache Kafka divides a request's work between network threads and I/O threads, whereas here one kind of thread may do nearly all of it.
 * So each pool can grow to the sum of Apache's threads, and no load finds fewer threads than it would there.
 *
 * @param processors those that the JVM may use
 * @param configured the threads that Apache Kafka would start for requests
 */
public record ThreadCounts(int processors, int configured) {
    /** Returns the counts for this machine, and for the listeners that the broker has at its start. */
    public static ThreadCounts of(KafkaConfig config) {
        long configured = (long) config.get(NetworkConfigs.NUM_NETWORK_THREADS)
                        * config.listeners().listeners().size()
                + config.get(ServerConfigs.NUM_IO_THREADS);
        return new ThreadCounts(
                Runtime.getRuntime().availableProcessors(), (int) Math.min(configured, Integer.MAX_VALUE));
    }

    /** The number of network threads, and the most threads for TLS handshakes and for conversions for old consumers. */
    public int network() {
        return Math.min(configured, eventLoops());
    }

    /** The most threads that validate expensive batches. They only compute, so they may use every processor. */
    public int validators() {
        return Math.min(configured, processors);
    }

    /**
     * The most event loops of one kind. One processor is left for the kernel and the garbage collector, because event loops without a
     * processor of their own only pass work to each other: three on two processors cost 30 % more CPU time than one.
     */
    public int eventLoops() {
        return Math.max(1, processors - 1);
    }
}
