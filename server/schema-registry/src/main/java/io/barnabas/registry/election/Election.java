package io.barnabas.registry.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.clients.BootstrapServers;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.consumer.group.CoordinatorLocator;
import io.barnabas.clients.consumer.group.GroupSettings;
import io.barnabas.clients.consumer.group.Membership;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.logging.LogLimit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This registry's part in the election of the leader, on a thread of its own. */
public final class Election implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Election.class);
    private static final String CLIENT_ID = "registry-election";
    private static final int REQUEST_TIMEOUT_MS = 30_000;
    private static final int SYSTEM_BUFFERS = -1;
    private static final int MAX_IN_FLIGHT = 5;
    private static final int SESSION_TIMEOUT_MS = 10_000;
    private static final int HEARTBEAT_INTERVAL_MS = 3_000;
    /**
     * The time for members to rejoin the group. Registries rejoin at once, so a longer one would only delay the election when one has died.
     */
    private static final int REBALANCE_TIMEOUT_MS = 10_000;

    private static final long RETRY_BACKOFF_MS = 200;
    private static final long LEAVE_TIMEOUT_MS = 1_000;

    private final NetworkClient client;
    private final Membership membership;
    private final LogLimit logLimit = new LogLimit(Time.SYSTEM);
    private final Thread thread = new Thread(this::run, CLIENT_ID);
    private volatile boolean closed;

    @GuardedBy("this")
    private Leader leader;

    /**
     * Joins the election, and starts its thread.
     *
     * @param clientSettings the settings of its Kafka clients
     */
    public Election(Map<String, String> clientSettings, String groupId, Identity self) {
        Map<String, Object> values = ConfigDef.of(
                        ClientConfigs.keys(CLIENT_ID, REQUEST_TIMEOUT_MS, SYSTEM_BUFFERS, SYSTEM_BUFFERS))
                .parse(clientSettings);
        Backoff retryBackoff = ClientConfigs.retryBackoff(values);
        ClientLogger log = new ClientLogger("[" + CLIENT_ID + "] ");
        client = new NetworkClient(
                ClientConfigs.settings(values, MAX_IN_FLIGHT),
                BootstrapServers.resolve(
                        ClientConfigs.bootstrapServers(values), ClientConfigs.usesCanonicalNames(values), log),
                new Metadata(
                        ClientConfigs.durationMs(values, ClientConfigs.METADATA_MAX_AGE_MS), retryBackoff, false, log),
                Time.SYSTEM,
                log);
        GroupSettings settings = new GroupSettings(
                groupId,
                null,
                SESSION_TIMEOUT_MS,
                HEARTBEAT_INTERVAL_MS,
                REBALANCE_TIMEOUT_MS,
                REQUEST_TIMEOUT_MS,
                retryBackoff);
        membership = new Membership(
                client,
                new CoordinatorLocator(client, settings, log),
                settings,
                new ElectionProtocol(self, this::setLeader),
                log);
        thread.setDaemon(true);
        thread.start();
    }

    private synchronized void setLeader(Leader elected) {
        leader = elected;
        notifyAll();
    }

    /** The present leader. Waits while an election is under way; empty if there is still none after that. */
    public synchronized Optional<Leader> awaitLeader(long timeoutMs) {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        try {
            while (leader == null) {
                long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
                if (leftMs <= 0) {
                    return Optional.empty();
                }
                wait(leftMs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.ofNullable(leader);
    }

    private void run() {
        while (!closed) {
            try {
                membership.poll();
                client.poll(Math.min(HEARTBEAT_INTERVAL_MS, membership.waitMs()));
            } catch (RuntimeException e) {
                String end = logLimit.admit();
                if (end != null) {
                    LOG.warn("The election of a leader failed: {}. Trying again.{}", e.getMessage(), end);
                }
                Sleep.unlessInterrupted(RETRY_BACKOFF_MS);
            }
        }
        leave();
    }

    /** Leaves the group, so that the others elect a new leader at once, and not after the session's time-out. */
    private void leave() {
        try {
            membership.leave("the registry shuts down");
            long deadlineMs = client.nowMs() + LEAVE_TIMEOUT_MS;
            while (!membership.hasLeft() && client.nowMs() < deadlineMs) {
                client.poll(RETRY_BACKOFF_MS);
            }
            client.close();
        } catch (RuntimeException e) {
            LOG.warn("Could not leave the group of registries: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        closed = true;
        client.wakeup();
        try {
            thread.join(2 * LEAVE_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
