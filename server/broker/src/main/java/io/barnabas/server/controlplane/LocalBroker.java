package io.barnabas.server.controlplane;

import io.barnabas.common.Failures;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.metadata.EncodedUpdateMetadata;
import io.barnabas.server.replica.EpochEndOffsets;
import io.barnabas.server.replica.ReplicaManager;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the controller's requests to this broker, in order, on a thread that may access the disk. The local controller calls it
 * directly. Requests of a remote controller come from the request handlers.
 */
public final class LocalBroker {
    private static final Logger LOG = LoggerFactory.getLogger("state.change.logger");

    private final ReplicaManager replicaManager;
    private final Executor stateChanges;
    private final ControllerConnection connection = new ControllerConnection();

    /** @param stateChanges runs one task at a time, in order; network threads must not wait for it */
    public LocalBroker(ReplicaManager replicaManager, Executor stateChanges) {
        this.replicaManager = replicaManager;
        this.stateChanges = stateChanges;
    }

    /**
     * Passes on a request of a remote controller, unless later ones have overtaken it: see {@link ControllerConnection}.
     *
     * @param execution calls {@link #execute}
     * @return whether it was passed on
     */
    public boolean admit(ApiMessage request, long connectionNumber, Runnable execution) {
        return connection.admit(controllerEpochOf(request), connectionNumber, execution);
    }

    private static int controllerEpochOf(ApiMessage request) {
        if (request instanceof LeaderAndIsrRequestData leaderAndIsr) {
            return leaderAndIsr.controllerEpoch();
        }
        if (request instanceof StopReplicaRequestData stopReplica) {
            return stopReplica.controllerEpoch();
        }
        // The query for log ends has no epoch, and changes nothing.
        return request instanceof UpdateMetadataRequestData update ? update.controllerEpoch() : Integer.MIN_VALUE;
    }

    /**
     * Carries out LeaderAndIsr, UpdateMetadata, StopReplica or the query for log ends.
     *
     * @param version the version of the request and its response
     * @param onDone the answer, on the executing thread
     * @param onFailure called instead when carrying it out failed unexpectedly
     */
    public void execute(
            ApiMessage request, short version, Consumer<ApiMessage> onDone, Consumer<RuntimeException> onFailure) {
        try {
            stateChanges.execute(() -> carryOut(request, version, onDone, onFailure));
        } catch (RejectedExecutionException e) {
            LOG.debug("An order of the controller comes too late: this broker is shutting down");
            onFailure.accept(e);
        }
    }

    private void carryOut(
            ApiMessage request, short version, Consumer<ApiMessage> onDone, Consumer<RuntimeException> onFailure) {
        ApiMessage response;
        try {
            response = carryOut(request, version);
        } catch (RuntimeException | Error thrown) {
            RuntimeException e = Failures.triage(thrown);
            LOG.error("Could not carry out a request of the controller", e);
            onFailure.accept(e);
            return;
        }
        onDone.accept(response);
    }

    private ApiMessage carryOut(ApiMessage request, short version) {
        if (request instanceof LeaderAndIsrRequestData leaderAndIsr) {
            return replicaManager.becomeLeaderOrFollower(leaderAndIsr, version);
        }
        if (request instanceof EncodedUpdateMetadata encoded) {
            return replicaManager.updateMetadata(encoded.decode());
        }
        if (request instanceof UpdateMetadataRequestData updateMetadata) {
            return replicaManager.updateMetadata(updateMetadata);
        }
        if (request instanceof StopReplicaRequestData stopReplica) {
            return replicaManager.stopReplica(stopReplica);
        }
        if (request instanceof OffsetForLeaderEpochRequestData logEnds) {
            return EpochEndOffsets.response(replicaManager, logEnds, version, topic -> true);
        }
        throw new IllegalArgumentException("not an order of the controller: " + request.getClass());
    }
}
