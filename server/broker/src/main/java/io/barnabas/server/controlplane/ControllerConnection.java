package io.barnabas.server.controlplane;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * Tracks the newest connection on which the controller has sent a request. A controller that gets no answer in time sends its request again
 * on a new connection. TCP may deliver the first copy after later requests, and it would undo them: UpdateMetadata has no order within a
 * controller epoch.
 */
final class ControllerConnection {
    @GuardedBy("this")
    private int controllerEpoch = -1;

    @GuardedBy("this")
    private long connectionNumber;

    /**
     * Passes a request on, unless its controller has already used a newer connection. Older controllers are refused later, with an error.
     *
     * @param enqueue must not block
     * @return whether it was passed on
     */
    synchronized boolean admit(int epoch, long number, Runnable enqueue) {
        if (epoch == controllerEpoch && number < connectionNumber) {
            return false;
        }
        if (epoch >= controllerEpoch) {
            controllerEpoch = epoch;
            connectionNumber = number;
        }
        enqueue.run();
        return true;
    }
}
