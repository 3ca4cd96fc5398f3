package io.barnabas.simulation;

import io.barnabas.simulation.disk.ForwardingLog;
import io.barnabas.simulation.disk.WatchedLog;

/** Delegates to a correct log. Tests override methods to introduce defects. */
class BrokenLog extends ForwardingLog {
    final WatchedLog log;

    BrokenLog(WatchedLog log) {
        super(log);
        this.log = log;
    }
}
