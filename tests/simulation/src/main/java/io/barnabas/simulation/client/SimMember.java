package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.message.ConsumerGroupHeartbeatResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.simulation.client.OffsetRequests.Sender;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * A consumer of KIP-848. Like Kafka's, it sends only the fields that have changed, and all of them after an error. It commits
 * before it gives up a partition.
 */
public final class SimMember extends SimClient implements Supervisor.Life {
    private static final int VERSION = 1;
    private static final int REBALANCE_TIMEOUT_MS = 2_500;
    private static final String[] ASSIGNORS = {null, "uniform", "range"};

    /** @param regex empty for none */
    public record Interest(List<String> topics, String regex) {
        boolean includes(String topic) {
            return topics.contains(topic) || topic.matches(regex);
        }
    }

    /**
     * @param instanceId null for a dynamic member
     * @param interests the subscriptions among which it changes
     * @param readable the partitions that it reads if it gets them. It only holds the others
     */
    public record Job(
            String group, String instanceId, List<Interest> interests, Map<PartitionId, TopicPartition> readable) {}

    private final Job job;
    private final Witnesses witnesses;
    private final CoordinatorCalls calls;
    private final OffsetRequests offsets;
    private final String assignor;
    private final SortedSet<PartitionId> held = new TreeSet<>();
    private final Map<PartitionId, SimReader> readers = new TreeMap<>();
    private Set<PartitionId> assigned = Set.of();
    private BooleanSupplier troubled;
    private Interest interest;
    private int epoch;

    /** Counts how often it has lost all partitions. Responses from before are ignored. */
    private int losses;

    /** What the coordinator has been told, null if that is not certain. */
    private Interest notifiedInterest;

    private Set<PartitionId> notifiedHeld;
    private boolean closing;

    /** The last commit of the partitions that it has given up. It repeats that in a later epoch, as a slow thread would. */
    private Map<TopicPartition, Long> stalePositions = Map.of();

    private int staleEpoch;

    public SimMember(SimNetwork network, String name, int node, List<Integer> brokers, Job job, Witnesses witnesses) {
        super(network, name, node, brokers);
        this.job = job;
        this.witnesses = witnesses;
        this.calls = new CoordinatorCalls(this, CoordinatorCalls.GROUP, job.group);
        this.offsets = new OffsetRequests(this, job.group, witnesses.plain());
        this.assignor = ASSIGNORS[queue.random().nextInt(ASSIGNORS.length)];
        this.interest = anyInterest();
    }

    private Interest anyInterest() {
        return job.interests.get(queue.random().nextInt(job.interests.size()));
    }

    @Override
    public SimProcess process() {
        return process;
    }

    @Override
    public void start(BooleanSupplier isTroubled) {
        troubled = isTroubled;
        process.addEndListener(this::loseAll);
        heartbeat();
        workLater();
    }

    public boolean subscribesTo(String topic) {
        return interest.includes(topic);
    }

    /** How far it has read a partition; -1 if it does not read it. */
    public long position(PartitionId partition) {
        SimReader reader = readers.get(partition);
        return reader == null ? -1 : reader.position();
    }

    private boolean misbehaves(int oneIn) {
        return troubled.getAsBoolean() && queue.random().nextInt(oneIn) == 0;
    }

    private ConsumerGroupHeartbeatRequestData request(int memberEpoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(job.group)
                .setMemberId(name)
                .setInstanceId(job.instanceId)
                .setMemberEpoch(memberEpoch);
    }

    private void heartbeat() {
        if (closing) {
            return;
        }
        if (misbehaves(15)) {
            interest = anyInterest();
            queue.note(name + " subscribes to " + interest);
        }
        ConsumerGroupHeartbeatRequestData request = request(epoch);
        if (notifiedInterest == null) {
            request.setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS).setServerAssignor(assignor);
        }
        if (!interest.equals(notifiedInterest)) {
            request.setSubscribedTopicNames(interest.topics).setSubscribedTopicRegex(interest.regex);
        }
        if (notifiedInterest == null || !held.equals(notifiedHeld)) {
            request.setTopicPartitions(
                    PartitionId.toTopics(held, (id, indexes) -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                            .setTopicId(id)
                            .setPartitions(indexes)));
        }
        notifiedInterest = interest;
        notifiedHeld = Set.copyOf(held);
        calls.callOnce(request, VERSION, this::onHeartbeat, this::retry);
    }

    private void retry() {
        notifiedInterest = null;
        later(2 * CoordinatorCalls.BACKOFF_MS, this::heartbeat);
    }

    private void onHeartbeat(ConsumerGroupHeartbeatResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        if (closing) {
            return;
        }
        switch (error) {
            case NONE -> {
                epoch = response.memberEpoch();
                if (response.assignment() != null) {
                    assigned = PartitionId.fromTopics(
                            response.assignment().topicPartitions(), each -> each.topicId(), each -> each.partitions());
                    held.addAll(assigned);
                    notifyWitness();
                }
                later(response.heartbeatIntervalMs(), this::heartbeat);
                return;
            }
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> calls.forgetCoordinator();
            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, FENCED_INSTANCE_ID, GROUP_ID_NOT_FOUND -> {
                queue.note(name + " gets " + error + " in epoch " + epoch);
                loseAll();
            }
            // Kafka's consumers end after the last two, and are started again.
            case COORDINATOR_LOAD_IN_PROGRESS, UNRELEASED_INSTANCE_ID, UNSUPPORTED_VERSION -> {}
            default -> throw new IllegalStateException(name + " gets " + error + ": " + response.errorMessage());
        }
        retry();
    }

    private void notifyWitness() {
        witnesses.plain().onHolds(job.group, name, name, held);
    }

    private void loseAll() {
        epoch = 0;
        losses++;
        assigned = Set.of();
        stalePositions = Map.of();
        release(Set.copyOf(held));
    }

    private void release(Set<PartitionId> partitions) {
        held.removeAll(partitions);
        partitions.stream().map(readers::remove).filter(Objects::nonNull).forEach(SimReader::stop);
        notifyWitness();
    }

    /** Sometimes it exceeds its rebalance timeout, while its heartbeats go on. */
    private void workLater() {
        later(misbehaves(25) ? 2L * REBALANCE_TIMEOUT_MS : 100 + queue.random().nextInt(600), this::work);
    }

    private void work() {
        Set<PartitionId> revoked = new TreeSet<>(held);
        revoked.removeAll(assigned);
        List<PartitionId> unread = held.stream()
                .filter(partition -> job.readable.containsKey(partition) && !readers.containsKey(partition))
                .toList();
        if (revoked.isEmpty() && !unread.isEmpty() && calls.coordinator() >= 0) {
            beginToRead(unread);
        } else {
            commitAndRelease(revoked);
        }
    }

    private Sender sender(int ofEpoch) {
        return new Sender(calls.coordinator(), name, ofEpoch);
    }

    private void beginToRead(List<PartitionId> partitions) {
        int lossesBefore = losses;
        offsets.fetch(
                sender(epoch),
                partitions.stream().map(job.readable::get).toList(),
                () -> losses == lossesBefore,
                (error, positions) -> {
                    if (error == Errors.NONE) {
                        partitions.forEach(partition -> read(partition, positions.get(job.readable.get(partition))));
                    }
                    workLater();
                },
                this::workLater);
    }

    private void read(PartitionId partition, long position) {
        SimReader reader = new SimReader(this, witnesses, job.readable.get(partition), position, false, batch -> {});
        readers.put(partition, reader);
        reader.fetch();
    }

    private Map<TopicPartition, Long> positions(Set<PartitionId> partitions) {
        Map<TopicPartition, Long> positions = new LinkedHashMap<>();
        partitions.stream()
                .filter(readers::containsKey)
                .forEach(partition -> positions.put(job.readable.get(partition), position(partition)));
        return positions;
    }

    private void commitAndRelease(Set<PartitionId> revoked) {
        int lossesBefore = losses;
        int oldEpoch = epoch;
        Map<TopicPartition, Long> last = positions(revoked);
        commit(epoch, positions(held), () -> {
            if (epoch > staleEpoch) {
                commit(staleEpoch, stalePositions, () -> {});
                stalePositions = Map.of();
            }
            if (losses == lossesBefore && !revoked.isEmpty()) {
                release(revoked);
                stalePositions = last;
                staleEpoch = oldEpoch;
            }
            workLater();
        });
    }

    /** The heartbeats deal with all errors. */
    private void commit(int ofEpoch, Map<TopicPartition, Long> positions, Runnable then) {
        if (positions.isEmpty() || calls.coordinator() < 0) {
            then.run();
        } else {
            offsets.commit(sender(ofEpoch), positions, error -> then.run(), then);
        }
    }

    @Override
    public void close() {
        closing = true;
        commit(epoch, positions(held), () -> {});
        loseAll();
        calls.callOnce(request(job.instanceId == null ? -1 : -2), VERSION, response -> process.end(), process::end);
    }

    @Override
    public String toString() {
        return name + " in epoch " + epoch + " with " + interest + " holds " + held;
    }
}
