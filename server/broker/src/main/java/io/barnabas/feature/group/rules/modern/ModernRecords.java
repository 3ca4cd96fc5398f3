package io.barnabas.feature.group.rules.modern;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.message.ConsumerGroupRegularExpressionValue;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.modern.RecordKey.Part;
import io.barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes and replays the records of a {@link ModernGroup}. */
public final class ModernRecords {
    private static final GroupCodec CONSUMER = new ConsumerGroupCodec();
    private static final GroupCodec SHARE = new ShareGroupCodec();

    private ModernRecords() {}

    private static GroupCodec values(ModernGroup group) {
        return group.isConsumerGroup() ? CONSUMER : SHARE;
    }

    /** The records without which the group does not exist, with an empty target of the same epoch. */
    public static List<CoordinatorRecord> creation(ModernGroup group, int epoch) {
        return List.of(epoch(group, epoch, 0), targetEpoch(group, epoch, 0));
    }

    /** Raises the group epoch, so that a new target is computed. */
    public static CoordinatorRecord nextEpoch(ModernGroup group) {
        return epoch(group, group.epoch + 1, group.metadataHash);
    }

    static CoordinatorRecord epoch(ModernGroup group, int epoch, long metadataHash) {
        return RecordKey.of(group, Part.GROUP, "").with(values(group).epoch(epoch, metadataHash));
    }

    static CoordinatorRecord targetEpoch(ModernGroup group, int epoch, long nowMs) {
        return RecordKey.of(group, Part.TARGET_EPOCH, "").with(values(group).targetEpoch(epoch, nowMs));
    }

    public static CoordinatorRecord subscription(ModernGroup group, String memberId, Subscription subscription) {
        return RecordKey.of(group, Part.SUBSCRIPTION, memberId)
                .with(values(group).subscription(subscription));
    }

    public static CoordinatorRecord target(ModernGroup group, String memberId, Collection<PartitionId> partitions) {
        return RecordKey.of(group, Part.TARGET, memberId).with(values(group).target(partitions));
    }

    public static CoordinatorRecord progress(ModernGroup group, String memberId, Progress progress) {
        return RecordKey.of(group, Part.PROGRESS, memberId).with(values(group).progress(progress));
    }

    public static CoordinatorRecord regex(ModernGroup group, String regex, Set<String> topics, long nowMs) {
        return RecordKey.of(group, Part.REGEX, regex)
                .with(new ConsumerGroupRegularExpressionValue()
                        .setTopics(Subscription.sorted(topics))
                        .setTimestamp(nowMs));
    }

    /**
     * The record of the partitions for which a share group has state.
     *
     * @param image must know all topics
     */
    public static CoordinatorRecord stateTopics(ModernGroup group, StateTopics topics, MetadataImage image) {
        return RecordKey.of(group, Part.STATE_TOPICS, "").with(ShareGroupCodec.stateTopics(topics, image));
    }

    public static List<CoordinatorRecord> removal(ModernGroup group, Member member) {
        return keys(group, member).stream().map(RecordKey::tombstone).toList();
    }

    /** The tombstones of all records of the group. */
    public static List<CoordinatorRecord> deletion(ModernGroup group) {
        return keys(group).stream().map(RecordKey::tombstone).toList();
    }

    /**
     * The keys of a member's records in the order of their deletion, which may be interrupted. The key that stands for the member is the
     * last.
     */
    private static List<RecordKey> keys(ModernGroup group, Member member) {
        return Stream.of(Part.PROGRESS, Part.TARGET, Part.SUBSCRIPTION)
                .map(part -> RecordKey.of(group, part, member.id()))
                .toList();
    }

    static List<RecordKey> keys(ModernGroup group) {
        List<RecordKey> keys = new ArrayList<>();
        group.members().forEach(member -> keys.addAll(keys(group, member)));
        group.regexTopics.keySet().forEach(regex -> keys.add(RecordKey.of(group, Part.REGEX, regex)));
        if (!group.isConsumerGroup()) {
            keys.add(RecordKey.of(group, Part.STATE_TOPICS, ""));
        }
        keys.add(RecordKey.of(group, Part.TARGET_EPOCH, ""));
        keys.add(RecordKey.of(group, Part.GROUP, ""));
        return keys;
    }

    /** Applies a record to its group. An event may do that only to a group of its own, which the shard does not have. */
    public static void replay(ModernGroup group, CoordinatorRecord record) {
        replay(group, requireNonNull(RecordKey.of(record.key())), record.value());
    }

    static void replay(ModernGroup group, RecordKey key, @Nullable ApiMessage value) {
        if (value != null) {
            values(group).replay(group, key.name(), value);
            return;
        }
        Member member = group.member(key.name());
        if (key.part() == Part.REGEX) {
            group.regexTopics.remove(key.name());
        } else if (member != null && key.part() == Part.SUBSCRIPTION) {
            group.remove(member);
        } else if (member != null && key.part() == Part.PROGRESS) {
            group.setProgress(member, Progress.NONE);
        } else if (member != null && key.part() == Part.TARGET) {
            member.target = Collections.emptyNavigableSet();
        }
    }
}
