package io.barnabas.server.replica.roles;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrTopicState;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrPartitionError;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrTopicError;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.RawTaggedField;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.RestoredEpochs;
import io.barnabas.partition.Follower;
import io.barnabas.partition.Leader;
import io.barnabas.partition.LeaderAndIsrState;
import io.barnabas.partition.Offline;
import io.barnabas.partition.Partition;
import io.barnabas.partition.PartitionState;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.server.replica.logs.PartitionLogs;
import io.barnabas.server.replica.reads.AwaitedFollowers;
import io.barnabas.storage.log.LogRepair;
import io.barnabas.storage.log.PartitionLog;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Gives partitions the roles that the controller decided on (LeaderAndIsr). One request at a time. */
public final class LeaderAndIsrApplier {
    private static final Logger LOG = LoggerFactory.getLogger("state.change.logger");
    private static final short FIRST_TAGGED_VERSION = 4;
    private static final short FIRST_VERSION_BY_TOPIC_ID = 5;

    private final int brokerId;
    private final PartitionRegistry partitions;
    private final PartitionLogs logs;
    private final WaitingRoles waiting;
    private final DiskSteps steps;
    private final StalledReplicas stalled;
    private final ReplicaFetchers fetchers;
    private final AwaitedFollowers awaitedFollowers;
    private final DamagedReplicas damaged;
    private final Function<TopicPartition, HostedPartition> newPartition;

    /** The replicas that have had a leader since ZooKeeper was restored. */
    private final Set<TopicPartition> ledSinceRestore = ConcurrentHashMap.newKeySet();

    private volatile BooleanSupplier restored = () -> false;

    public LeaderAndIsrApplier(
            int brokerId,
            PartitionRegistry partitions,
            PartitionLogs logs,
            DelayedChanges delayed,
            ReplicaFetchers fetchers,
            AwaitedFollowers awaitedFollowers,
            DamagedReplicas damaged,
            Function<TopicPartition, HostedPartition> newPartition) {
        this.brokerId = brokerId;
        this.partitions = partitions;
        this.logs = logs;
        this.waiting = delayed.roles();
        this.steps = delayed.steps();
        this.stalled = delayed.stalled();
        this.fetchers = fetchers;
        this.awaitedFollowers = awaitedFollowers;
        this.damaged = damaged;
        this.newPartition = newPartition;
    }

    public void setRestored(BooleanSupplier isRestored) {
        restored = isRestored;
    }

    /** Forgets a partition that the controller is deleting with its topic. */
    public void forget(TopicPartition tp) {
        ledSinceRestore.remove(tp);
    }

    /** Applies a request whose epochs have been checked. */
    public LeaderAndIsrResponseData apply(LeaderAndIsrRequestData request, short version) {
        prepareLogs(request);
        Iterator<Errors> results = steps.run(stepsOf(request)).iterator();
        LeaderAndIsrResponseData response = new LeaderAndIsrResponseData();
        int changed = 0;
        for (LeaderAndIsrTopicState topic : request.topicStates()) {
            LeaderAndIsrTopicError topicErrors = new LeaderAndIsrTopicError().setTopicId(topic.topicId());
            response.topics().add(topicErrors);
            for (LeaderAndIsrPartitionState state : topic.partitionStates()) {
                Errors error = results.next();
                changed += error == Errors.NONE ? 1 : 0;
                List<LeaderAndIsrPartitionError> errors = version >= FIRST_VERSION_BY_TOPIC_ID
                        ? topicErrors.partitionErrors()
                        : response.partitionErrors();
                errors.add(partitionError(state, error, version));
            }
            forgetTrafficOfLeader(topic.topicName());
        }
        for (LeaderAndIsrPartitionState state : request.ungroupedPartitionStates()) {
            response.partitionErrors().add(partitionError(state, results.next(), version));
            changed++;
        }
        if (version < FIRST_VERSION_BY_TOPIC_ID) {
            response.topics().clear();
        }
        LOG.info(
                "[Broker id={}] Applied LeaderAndIsr of controller {} epoch {} to {} partitions",
                brokerId,
                request.controllerId(),
                request.controllerEpoch(),
                changed);
        return response;
    }

    private List<DiskSteps.Step> stepsOf(LeaderAndIsrRequestData request) {
        var controller = new WaitingRoles.Controller(request.controllerId(), request.controllerEpoch());
        List<DiskSteps.Step> all = new ArrayList<>();
        for (LeaderAndIsrTopicState topic : request.topicStates()) {
            for (LeaderAndIsrPartitionState state : topic.partitionStates()) {
                state.setTopicName(topic.topicName());
                all.add(stepOf(new WaitingRoles.Role(controller, topic.topicId(), state)));
            }
        }
        for (LeaderAndIsrPartitionState state : request.ungroupedPartitionStates()) {
            all.add(stepOf(new WaitingRoles.Role(controller, Uuid.ZERO_UUID, state)));
        }
        return all;
    }

    /** The step that applies a role. */
    public DiskSteps.Step stepOf(WaitingRoles.Role role) {
        TopicPartition tp =
                new TopicPartition(role.state().topicName(), role.state().partitionIndex());
        return new DiskSteps.Step(tp, () -> apply(tp, role), () -> {
            Errors refusal = whyRefused(tp, role);
            return refusal == Errors.NONE ? stalled.postponeRole(tp, role) : refusal;
        });
    }

    private void forgetTrafficOfLeader(String topic) {
        HostedPartition any = null;
        for (HostedPartition hosted : partitions.ofTopic(topic)) {
            if (hosted.partition().state() instanceof Leader) {
                return;
            }
            any = hosted;
        }
        if (any != null) {
            any.traffic().onNotLeading();
        }
    }

    private void prepareLogs(LeaderAndIsrRequestData request) {
        Set<TopicPartition> withoutRole = new HashSet<>();
        for (LeaderAndIsrTopicState topic : request.topicStates()) {
            for (LeaderAndIsrPartitionState state : topic.partitionStates()) {
                HostedPartition hosted = partitions.get(topic.topicName(), state.partitionIndex());
                if (hosted == null || hosted.partition().state() instanceof Offline) {
                    withoutRole.add(new TopicPartition(topic.topicName(), state.partitionIndex()));
                }
            }
        }
        request.ungroupedPartitionStates()
                .forEach(state -> withoutRole.add(new TopicPartition(state.topicName(), state.partitionIndex())));
        try {
            logs.prepare(withoutRole);
        } catch (ApiException e) {
            LOG.warn(
                    "[Broker id={}] Could not read topic settings. New replicas stay offline until then: {}",
                    brokerId,
                    e.getMessage());
        }
    }

    private LeaderAndIsrPartitionError partitionError(LeaderAndIsrPartitionState state, Errors error, short version) {
        LeaderAndIsrPartitionError answer = new LeaderAndIsrPartitionError()
                .setPartitionIndex(state.partitionIndex())
                .setErrorCode(error.code());
        TopicPartition tp = new TopicPartition(state.topicName(), state.partitionIndex());
        if (version >= FIRST_TAGGED_VERSION
                && logs.repair(tp).filter(LogRepair::reportDamage).isPresent()) {
            answer.unknownTaggedFields().add(new RawTaggedField(LeaderAndIsr.DAMAGED_TAG, new byte[0]));
        }
        return version >= FIRST_VERSION_BY_TOPIC_ID ? answer : answer.setTopicName(state.topicName());
    }

    private Errors apply(TopicPartition tp, WaitingRoles.Role role) {
        Errors refusal = whyRefused(tp, role);
        if (refusal != Errors.NONE) {
            return refusal;
        }
        Uuid topicId = role.topicId();
        LeaderAndIsrPartitionState state = role.state();
        HostedPartition hosted = partitions.get(tp);
        boolean isNew = hosted == null;
        if (hosted == null) {
            hosted = newPartition.apply(tp);
        }
        if (isNew
                && state.leader() >= 0
                && state.addingReplicas().contains(brokerId)
                && !state.isr().contains(brokerId)) {
            logs.deleteIfOutdated(tp, topicId, state.isr().size());
        }
        if (state.isNew() && !state.addingReplicas().contains(brokerId)) {
            setAsideOtherTopic(tp, topicId);
        }
        hosted.onReassignment(state.addingReplicas(), state.removingReplicas());
        PartitionState before = hosted.partition().state();
        Errors outcome = changeRole(
                hosted,
                topicId,
                state.isNew(),
                LeaderAndIsrState.of(state, role.controller().epoch()));
        if (isNew) {
            // Added last, so that other threads see the partition with its role.
            partitions.put(hosted);
            awaitedFollowers.onRole(hosted.partition());
        }
        notifyFetchers(hosted, isNew);
        StateChangeLogger.onRole(brokerId, hosted, before, state);
        return outcome;
    }

    /**
     * Sets aside a log that has another topic id. The controller has just created the partition, so a log with another topic id is left
     * from a deleted topic.
     */
    private void setAsideOtherTopic(TopicPartition tp, Uuid topicId) {
        Uuid ofLog = logs.topicId(tp);
        if (!ofLog.equals(Uuid.ZERO_UUID) && !topicId.equals(Uuid.ZERO_UUID) && !ofLog.equals(topicId)) {
            try {
                logs.setAside(tp, "It is left from an earlier topic of the same name.");
                logs.prepare(Set.of(tp));
            } catch (ApiException e) {
                LOG.warn("[Broker id={}] The new partition {} stays offline: {}", brokerId, tp, e.getMessage());
            }
        }
    }

    private void notifyFetchers(HostedPartition hosted, boolean isNew) {
        if (hosted.partition().state() instanceof Follower follower
                && follower.leaderId() >= 0
                && !hosted.partition().isWithheld()) {
            fetchers.follow(hosted, hosted.topicId(), follower.leaderId(), follower.leaderEpoch());
        } else if (!isNew) {
            fetchers.unfollow(hosted.partition().topicPartition());
        }
    }

    private Errors whyRefused(TopicPartition tp, WaitingRoles.Role role) {
        Errors refusal = whyRefused(tp, role.topicId(), role.state());
        if (refusal != Errors.NONE) {
            LOG.warn(
                    "[Broker id={}] Refused LeaderAndIsr of controller {} epoch {} for partition {}: {}",
                    brokerId,
                    role.controller().id(),
                    role.controller().epoch(),
                    tp,
                    refusal);
        }
        return refusal;
    }

    private Errors whyRefused(TopicPartition tp, Uuid topicId, LeaderAndIsrPartitionState state) {
        HostedPartition hosted = partitions.get(tp);
        if (hosted != null && !hosted.mayBe(topicId)) {
            return Errors.INCONSISTENT_TOPIC_ID;
        }
        int known = Math.max(hosted == null ? -1 : hosted.partition().state().leaderEpoch(), waiting.leaderEpoch(tp));
        // The same epoch passes, because the controller repeats a role to confirm it or to change its replicas.
        if (state.leaderEpoch() < known) {
            // Apache Kafka answers an old leader epoch with this error too.
            return Errors.STALE_CONTROLLER_EPOCH;
        }
        return state.replicas().contains(brokerId) ? Errors.NONE : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private void logFailure(Partition partition, ApiException failure) {
        if (partition.state() instanceof Offline offline && offline.logFailed()) {
            LOG.warn(
                    "[Broker id={}] Ignoring LeaderAndIsr request for partition {} as the local replica for the"
                            + " partition is in an offline log directory",
                    brokerId,
                    partition.topicPartition());
        } else {
            // A full disk is reported once for all its partitions, and ends without a repair.
            boolean isFull = partition.log() != null && partition.log().isFull();
            LOG.atLevel(isFull ? Level.WARN : Level.ERROR)
                    .log(
                            "[Broker id={}] Partition {} cannot be served: {}",
                            brokerId,
                            partition.topicPartition(),
                            failure.getMessage());
        }
    }

    /** Starts again if a move between log directories ends meanwhile, because the log that it has looked up is deleted then. */
    private Errors changeRole(HostedPartition hosted, Uuid topicId, boolean isNew, LeaderAndIsrState leaderAndIsr) {
        Partition partition = hosted.partition();
        PartitionLog logBefore = partition.log();
        // Before any wait for the disk: a fence that comes meanwhile is newer than this role, and must stay.
        int fences = hosted.fences();
        try {
            PartitionLog log = damaged.logFor(
                    hosted, topicId, leaderAndIsr, logs.getOrCreate(partition.topicPartition(), topicId, isNew));
            log.setReadListener(hosted::onFetchChange);
            hosted.setLogFailure(null);
            if (!topicId.equals(Uuid.ZERO_UUID)) {
                hosted.onTopicId(topicId);
            }
            setAsideIfForked(partition.topicPartition(), log, leaderAndIsr);
            boolean withheld = logs.repair(partition.topicPartition())
                    .filter(LogRepair::isWithheld)
                    .isPresent();
            boolean applied = applyUnlessMoved(hosted, logBefore, () -> {
                partition.setWithheld(withheld);
                if (leaderAndIsr.leaderId() == brokerId) {
                    partition.makeLeader(leaderAndIsr, log);
                } else {
                    if (leaderAndIsr.leaderEpoch() - log.latestEpoch().orElse(0) >= LeaderAndIsr.DOUBTFUL_EPOCH_GAP) {
                        // Such a gap marks an election after which the leader may lack acknowledged records.
                        log.doubtTail();
                    }
                    partition.makeFollower(leaderAndIsr, log);
                }
                // Also if nothing has changed: the controller has confirmed the role.
                hosted.unfence(fences);
                if (partitions.get(partition.topicPartition()) == hosted) {
                    // Later, a fetch that was refused a moment ago could already count as one in the new epoch.
                    awaitedFollowers.onRole(partition);
                }
                hosted.notifyRole();
            });
            if (applied) {
                return Errors.NONE;
            }
        } catch (ApiException e) {
            boolean applied = applyUnlessMoved(hosted, logBefore, () -> {
                logFailure(partition, e);
                hosted.setLogFailure(e);
                partition.makeOffline(true);
                hosted.notifyRole();
            });
            if (applied) {
                return e.error();
            }
        } finally {
            hosted.onRoleChange();
        }
        return changeRole(hosted, topicId, isNew, leaderAndIsr);
    }

    /** Runs the change in an event of the owner, and waits for it. Returns false instead if an earlier event has replaced the log. */
    private static boolean applyUnlessMoved(HostedPartition hosted, PartitionLog logBefore, Runnable change) {
        AtomicBoolean hasMoved = new AtomicBoolean();
        hosted.owner().executeAndWait(() -> {
            hasMoved.set(hosted.partition().log() != logBefore);
            if (!hasMoved.get()) {
                change.run();
            }
        });
        return !hasMoved.get();
    }

    /**
     * Sets aside the log of a replica outside the ISR if a restore of ZooKeeper has forked the leader epochs. After a fork, epochs do not
     * show where this log and the leader's diverge. So none of it is kept in the replica.
     */
    private void setAsideIfForked(TopicPartition tp, PartitionLog log, LeaderAndIsrState next) {
        if (!restored.getAsBoolean() || next.leaderId() < 0 || ledSinceRestore.contains(tp)) {
            return;
        }
        if (RestoredEpochs.followsFork(next.leaderEpoch()) && !next.isr().contains(brokerId)) {
            log.doubtTail();
            log.setAsideFrom(log.logStartOffset());
        }
        ledSinceRestore.add(tp);
    }
}
