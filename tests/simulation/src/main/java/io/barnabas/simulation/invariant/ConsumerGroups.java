package io.barnabas.simulation.invariant;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupRegularExpressionKey;
import io.barnabas.common.message.GroupMetadataKey;
import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.simulation.broker.Codec;
import io.barnabas.simulation.client.Witness;
import io.barnabas.simulation.disk.StoredBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The rules of KIP-848. <em>OneOwnerPerPartition</em>: no partition belongs to two members in the committed records, and it
 * belongs to a member for as long as the member's client holds it. So two clients can hold it only if one has been removed from
 * the group. <em>OnlyOwnersCommit</em>: an offset is committed by a member, and with an older epoch only if the member has had
 * the partition ever since.
 */
public final class ConsumerGroups extends Invariant {
    private static final short LAST_CONSUMER_TYPE = 8;

    private final RecordSerde serde = new RecordSerde(GroupRecords::newKey, GroupRecords::newValue);
    private final Map<String, StoredGroup> groups = new TreeMap<>();

    /** By group and client. */
    private final Map<String, Map<String, Holding>> holdings = new TreeMap<>();

    private final Map<String, Integer> lives = new TreeMap<>();

    private record Holding(String memberId, Set<PartitionId> partitions) {}

    ConsumerGroups(Histories histories) {
        super(histories);
    }

    private StoredGroup group(String id) {
        return groups.computeIfAbsent(id, key -> new StoredGroup());
    }

    private Map<String, Holding> holdings(String group) {
        return holdings.computeIfAbsent(group, key -> new TreeMap<>());
    }

    /**
     * Counts how often a group was deleted or has changed its type. An empty group without offsets disappears with its topic, and
     * its generations restart.
     */
    int life(String group) {
        return lives.getOrDefault(group, 0);
    }

    @Override
    void onCommitted(PartitionHistory history, StoredBatch stored) {
        RecordBatch batch = stored.view();
        if (!history.partition.topic().equals(InternalTopics.GROUP_METADATA) || batch.isTransactional()) {
            return;
        }
        for (Record record : batch) {
            replay(serde.read(record.key(), record.value()));
        }
        groups.keySet().forEach(this::checkOwners);
    }

    private void replay(CoordinatorRecord record) {
        ApiMessage key = record.key();
        if (key instanceof OffsetCommitKey of) {
            if (record.value() instanceof OffsetCommitValue value && group(of.group()).exists) {
                checkCommit(of, value.metadata());
            }
        } else if (key instanceof GroupMetadataKey of) {
            if (record.isTombstone() || group(of.group()).exists) {
                lives.merge(of.group(), 1, Integer::sum);
            }
            group(of.group()).onClassicRecord();
        } else if (record.keyVersion() <= LAST_CONSUMER_TYPE || key instanceof ConsumerGroupRegularExpressionKey) {
            group(groupId(key)).onRecord(key, record.value());
        }
    }

    /** Every key starts with the group id. */
    private static String groupId(ApiMessage key) {
        ByteBuffer bytes = ByteBuffer.wrap(Codec.encode(key, (short) 0));
        return new String(bytes.array(), Short.BYTES, bytes.getShort(), StandardCharsets.UTF_8);
    }

    private void checkCommit(OffsetCommitKey key, String metadata) {
        String[] sender = metadata.split(Witness.COMMITTED_BY, 2);
        int epoch = Integer.parseInt(sender[0]);
        StoredGroup.Member member = group(key.group()).members.get(sender[1]);
        PartitionId partition = histories.id(new TopicPartition(key.topic(), key.partition()));
        boolean allowed = member != null
                && (epoch == member.epoch()
                        || epoch < member.epoch()
                                && member.since().getOrDefault(partition, Integer.MAX_VALUE) <= epoch);
        if (!allowed) {
            throw new InvariantViolation(
                    "OnlyOwnersCommit",
                    sender[1] + " has committed " + partition + " with epoch " + epoch + " in group " + key.group()
                            + " with " + group(key.group()));
        }
    }

    /** A client holds exactly these partitions now. */
    void onHolds(String group, String client, String memberId, Collection<PartitionId> partitions) {
        holdings(group).put(client, new Holding(memberId, new TreeSet<>(partitions)));
        checkOwners(group);
    }

    private void checkOwners(String id) {
        StoredGroup group = group(id);
        if (!group.exists || histories.areInternalTopicsForgiven()) {
            return;
        }
        Map<PartitionId, String> owners = new HashMap<>();
        group.members.forEach((memberId, member) -> member.since().keySet().forEach(partition -> {
            String other = owners.put(partition, memberId);
            if (other != null) {
                throw twoOwners(partition + " belongs to " + other + " and " + memberId, id);
            }
        }));
        holdings(id).values().removeIf(holding -> !group.members.containsKey(holding.memberId));
        holdings(id)
                .forEach((client, holding) -> holding.partitions.forEach(partition -> {
                    if (!holding.memberId.equals(owners.get(partition))) {
                        throw twoOwners(
                                client + " holds " + partition + ", but it belongs to " + owners.get(partition), id);
                    }
                }));
    }

    private InvariantViolation twoOwners(String what, String group) {
        return new InvariantViolation("OneOwnerPerPartition", what + " in group " + group + " with " + group(group));
    }

    /**
     * Describes why a group has not settled. It must be stable with exactly these members, and each partition that they subscribe
     * to must be held by a subscriber.
     *
     * @param subscriptions the subscription of each client, by its name
     */
    public List<String> unsettled(String id, Map<String, Predicate<String>> subscriptions) {
        StoredGroup group = group(id);
        if (!group.isStable() || group.members.size() != subscriptions.size()) {
            return List.of("group " + id + " of " + subscriptions.keySet() + " has " + group);
        }
        Map<PartitionId, String> holders = new TreeMap<>();
        holdings(id).forEach((client, holding) -> holding.partitions.forEach(each -> holders.put(each, client)));
        List<String> wrong = new ArrayList<>();
        histories.topics().forEach((name, topic) -> {
            boolean wanted = subscriptions.values().stream().anyMatch(subscription -> subscription.test(name));
            for (int index : topic.partitions().keySet()) {
                String holder = holders.remove(histories.id(new TopicPartition(name, index)));
                if (holder == null
                        ? wanted
                        : !subscriptions.getOrDefault(holder, none -> false).test(name)) {
                    wrong.add(name + "-" + index + " is held by " + holder + " in group " + id);
                }
            }
        });
        holders.forEach((partition, holder) -> wrong.add(holder + " holds the deleted " + partition));
        return wrong;
    }

    /** Describes the records of KIP-848 that a group still has, although all its members are classic. */
    public List<String> leftovers(String id) {
        Set<String> keys = group(id).keys;
        return keys.isEmpty() ? List.of() : List.of("group " + id + " is not only a classic group: " + keys);
    }
}
