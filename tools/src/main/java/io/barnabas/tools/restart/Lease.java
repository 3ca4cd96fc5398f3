package io.barnabas.tools.restart;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.metadata.RollingRestartLease;
import io.barnabas.tools.TerseException;
import java.util.List;

/**
 * The lease of this process on a rolling restart. Every write is a compare-and-set, so a process that has lost the lease is fenced, however
 * long it was paused. Clocks only decide when another process may take over.
 */
final class Lease {
    private static final long RENEWAL_MS = RollingRestartLease.LEASE_MS / 6;

    private final RollingRestartPorts ports;
    private final String holder = Uuid.randomUuid().toString();
    private RollingRestartLease state;
    private int version;
    private long storedMs;

    private Lease(RollingRestartPorts ports, int version) {
        this.ports = ports;
        this.version = version;
    }

    /**
     * Replaces the lease of the report with this one.
     *
     * @param force whether the operator has confirmed that the last holder has ended
     * @throws TerseException if another process has the lease, or may still act on it
     */
    static Lease take(RollingRestartPorts ports, RestartReport report, RollingRestartLease state, boolean force)
            throws InterruptedException {
        throwIfHeld(report, force);
        Lease lease = new Lease(ports, report.response().leaseVersion());
        lease.store(state.heldBy(lease.holder));
        return lease;
    }

    /** @throws TerseException if another process has the lease, or may still act on it */
    static void throwIfHeld(RestartReport report, boolean force) {
        if (report.leaseStatus() == RollingRestartLease.Status.RUNNING) {
            throw new TerseException(
                    report.rollingRestartText(),
                    "if its process has died, its lease expires within " + RollingRestartLease.LEASE_MS / 1000 + " s.");
        } else if (report.leaseStatus() == RollingRestartLease.Status.IN_DOUBT && !force) {
            throw new TerseException(
                    report.rollingRestartText(),
                    "make sure that its process and its restart command have ended, and are not only paused. Then add"
                            + " --force to --resume or --abort.");
        }
    }

    /** The state that was stored last. */
    RollingRestartLease state() {
        return state;
    }

    /**
     * Stores the state, and so renews the lease.
     *
     * @throws TerseException if another process has taken over
     * @throws ApiException if it is unknown whether the state is stored
     */
    void store(RollingRestartLease next) throws InterruptedException {
        try {
            version = ports.store(next, version);
        } catch (ApiException e) {
            if (e.error() != Errors.INVALID_UPDATE_VERSION) {
                throw e;
            }
            RestartReport report = ports.describe(List.of());
            if (!report.lease().holder().equals(holder)) {
                throw new TerseException("Another process has taken over. " + report.rollingRestartText());
            }
            // The response to an earlier write was lost.
            version = ports.store(next, report.response().leaseVersion());
        }
        state = next;
        storedMs = ports.nowMs();
    }

    void renewIfDue() throws InterruptedException {
        if (ports.nowMs() - storedMs >= RENEWAL_MS) {
            store(state);
        }
    }

    /** Gives the lease back, and returns whether that has succeeded. Otherwise it expires, or is lost already. */
    boolean release() {
        while (true) {
            try {
                store(state.asReleased());
                return true;
            } catch (InterruptedException e) {
                // Ctrl-C may end the restart command first, and then interrupts this thread once.
            } catch (ApiException | TerseException e) {
                return false;
            }
        }
    }
}
