package io.barnabas.tools.restart;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterRollRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.metadata.RollingRestartLease;
import io.barnabas.tools.TerseException;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The real cluster, shell and clock. The admin client finds another broker when the one that it uses is restarted. */
final class SystemPorts implements RollingRestartPorts {
    /** The timeout of a request. It is short enough to renew the lease in time after a request without a response. */
    private static final CallOptions CALL = new CallOptions(20_000);

    private static final long KILL_AFTER_S = 5;

    private final Admin admin;
    private final boolean isOutputReserved;
    private Process process;

    /** @param isOutputReserved whether commands must print on standard error only */
    SystemPorts(Admin admin, boolean isOutputReserved) {
        this.admin = admin;
        this.isOutputReserved = isOutputReserved;
    }

    @Override
    public RestartReport describe(List<Integer> brokers) throws InterruptedException {
        return new RestartReport(get(admin.privateCalls().describeRestarts(brokers, CALL)));
    }

    @Override
    public int store(RollingRestartLease lease, int version) throws InterruptedException {
        AlterRollRequestData request =
                new AlterRollRequestData().setLease(lease.toRequest()).setLeaseVersion(version);
        return get(admin.privateCalls().alterRoll(request, CALL)).leaseVersion();
    }

    @Override
    public Map<Integer, String> hosts() throws InterruptedException {
        return get(admin.describeCluster(CALL)).nodes().stream().collect(Collectors.toMap(Node::id, Node::host));
    }

    @Override
    public Set<TopicPartition> moves() throws InterruptedException {
        return get(admin.listPartitionReassignments(null)).keySet();
    }

    @Override
    public DescribeBalancerResponseData balancer() throws InterruptedException {
        return get(admin.privateCalls().describeBalancer(0, CALL));
    }

    @Override
    public void setDemoted(int brokerId, boolean demoted) throws InterruptedException {
        AlterBalancerRequestData request = new AlterBalancerRequestData();
        get(admin.privateCalls().alterBalancer(demoted ? request.setDemote(brokerId) : request.setUndemote(brokerId)));
    }

    private static <T> T get(CompletableFuture<T> call) throws InterruptedException {
        try {
            return call.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ApiException api
                    ? api
                    : new ApiException(Errors.UNKNOWN_SERVER_ERROR, e.getMessage(), e);
        }
    }

    @Override
    public CompletableFuture<Integer> start(String command) {
        // The shell redirects the output. A pipe would end with this process, while a broker may still write to it.
        List<String> words = File.separatorChar == '\\'
                ? List.of("cmd.exe", "/c", isOutputReserved ? "(" + command + ") 1>&2" : command)
                : List.of("/bin/sh", "-c", isOutputReserved ? "exec >&2; " + command : command);
        try {
            process = new ProcessBuilder(words).inheritIO().start();
        } catch (IOException e) {
            throw new TerseException("The restart command could not be started: " + e.getMessage());
        }
        return process.onExit().thenApply(Process::exitValue);
    }

    @Override
    public void stopCommand() {
        if (process != null && process.isAlive()) {
            // The shell comes first, so that it starts no further step.
            List<ProcessHandle> tree = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList();
            tree.forEach(ProcessHandle::destroy);
            CompletableFuture.allOf(tree.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                    .completeOnTimeout(null, KILL_AFTER_S, TimeUnit.SECONDS)
                    .join();
            tree.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void sleep(long ms) throws InterruptedException {
        Thread.sleep(Math.max(0, ms));
    }
}
