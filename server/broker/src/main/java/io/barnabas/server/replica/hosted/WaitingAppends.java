package io.barnabas.server.replica.hosted;

import io.barnabas.storage.log.DiskState;

/** The appends of producers that wait for a {@link HostedPartition}. It tells them of the changes that end their wait. */
public interface WaitingAppends {
    /** Called on any thread, when the state of the partition's disk may have changed. */
    void onDiskState(DiskState state);

    /** Called in an event of the partition's owner, when its role has changed or it was fenced. */
    void onRoleChange();

    /** Runs the appends that wait for the end of an event loop's iteration. Call it if that loop may be blocked. */
    void flush();
}
