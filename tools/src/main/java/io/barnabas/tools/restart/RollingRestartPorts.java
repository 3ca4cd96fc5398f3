package io.barnabas.tools.restart;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.metadata.RollingRestartLease;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The cluster, the shell and the clock of a rolling restart. Requests block, and fail with an {@link ApiException}. */
interface RollingRestartPorts {
    /** Reads the lease and the registrations, and checks these brokers. */
    RestartReport describe(List<Integer> brokers) throws InterruptedException;

    /** Replaces this version of the lease, and returns the new version. */
    int store(RollingRestartLease lease, int version) throws InterruptedException;

    /** The advertised hosts of the running brokers. */
    Map<Integer, String> hosts() throws InterruptedException;

    /** The partitions that are being reassigned. */
    Set<TopicPartition> moves() throws InterruptedException;

    DescribeBalancerResponseData balancer() throws InterruptedException;

    void setDemoted(int brokerId, boolean demoted) throws InterruptedException;

    /** Starts a shell command. The result is its exit code. */
    CompletableFuture<Integer> start(String command);

    /** Ends the last command and its child processes, if it still runs. */
    void stopCommand();

    /** A monotonic clock. */
    long nowMs();

    void sleep(long ms) throws InterruptedException;
}
