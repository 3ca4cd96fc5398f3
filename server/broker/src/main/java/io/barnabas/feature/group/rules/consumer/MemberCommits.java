package io.barnabas.feature.group.rules.consumer;

import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.modern.Member;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.Progress;
import io.barnabas.metadata.MetadataImage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides who may commit and fetch the offsets of a consumer group. */
public final class MemberCommits {
    /** Only from this version of OffsetCommit on can a client understand STALE_MEMBER_EPOCH. */
    private static final short FIRST_VERSION_WITH_MEMBER_EPOCH = 9;

    private MemberCommits() {}

    /** Returns NONE if the sender may commit these offsets. */
    public static Errors check(ModernGroup group, OffsetCommitRequestData request, short version, MetadataImage image) {
        int epoch = request.generationIdOrMemberEpoch();
        if (!group.isConsumerGroup()) {
            return Errors.GROUP_ID_NOT_FOUND;
        }
        if (epoch < 0 && group.isEmpty()) {
            return Errors.NONE;
        }
        Member member = group.member(request.memberId());
        if (member != null && !member.isClassic() && version < FIRST_VERSION_WITH_MEMBER_EPOCH) {
            return Errors.UNSUPPORTED_VERSION;
        }
        return check(member, epoch, () -> request.topics().stream().flatMap(topic -> topic.partitions().stream()
                .map(each -> new PartitionId(image.topicId(topic.name()), each.partitionIndex()))));
    }

    /** Returns NONE if the producer may commit these offsets in its transaction. */
    public static Errors check(ModernGroup group, TxnOffsetCommitRequestData request, MetadataImage image) {
        int epoch = request.generationId();
        if (!group.isConsumerGroup()) {
            return Errors.GROUP_ID_NOT_FOUND;
        }
        // Producers before version 3 name no member. Their transactional id alone fences them.
        if (epoch < 0 && (group.isEmpty() || (request.memberId().isEmpty() && request.groupInstanceId() == null))) {
            return Errors.NONE;
        }
        Errors error = check(group.member(request.memberId()), epoch, () -> request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(each -> new PartitionId(image.topicId(topic.name()), each.partitionIndex()))));
        // Producers know only this one. They abort the transaction.
        return error == Errors.STALE_MEMBER_EPOCH ? Errors.ILLEGAL_GENERATION : error;
    }

    /**
     * Checks the member epoch of a commit. A commit can cross a heartbeat that raises the epoch. So an older epoch passes for partitions
     * that the member has had ever since (KIP-1251).
     */
    private static Errors check(@Nullable Member member, int epoch, Supplier<Stream<PartitionId>> partitions) {
        if (member == null) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        Progress progress = member.progress();
        boolean valid = epoch > 0 && epoch < progress.epoch()
                ? partitions
                        .get()
                        .allMatch(partition -> progress.assigned()
                                        .getOrDefault(
                                                partition,
                                                progress.revoking().getOrDefault(partition, Integer.MAX_VALUE))
                                <= epoch)
                : epoch >= 0 && epoch == progress.epoch();
        return valid ? Errors.NONE : wrongEpoch(member);
    }

    private static Errors wrongEpoch(Member member) {
        return member.isClassic() ? Errors.ILLEGAL_GENERATION : Errors.STALE_MEMBER_EPOCH;
    }

    /** Returns NONE if the sender may read the offsets. A client that does not claim to be a member always may. */
    public static Errors check(ModernGroup group, OffsetFetchRequestData.OffsetFetchRequestGroup request) {
        if (!group.isConsumerGroup() || (request.memberId() == null && request.memberEpoch() < 0)) {
            return Errors.NONE;
        }
        Member member = request.memberId() == null ? null : group.member(request.memberId());
        if (member == null) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        return member.epoch() == request.memberEpoch() ? Errors.NONE : wrongEpoch(member);
    }
}
