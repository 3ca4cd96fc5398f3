package io.barnabas.feature.group.rules;

import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.classic.ClassicGroups;
import io.barnabas.feature.group.rules.classic.ClassicProtocol;
import io.barnabas.feature.group.rules.common.Group;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.group.rules.consumer.MemberCommits;
import io.barnabas.feature.group.rules.modern.Member;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.ModernGroups;
import io.barnabas.feature.group.rules.modern.ModernParts;
import io.barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The groups of all types, which share one name space. An empty consumer group gives way to a classic member at once, and ends
 * when the classic group is written.
 */
final class Groups {
    private final ClassicGroups classic;
    private final ClassicProtocol classicProtocol;
    private final ModernGroups modern;
    private final Supplier<MetadataImage> metadata;

    Groups(ClassicGroups classic, ClassicProtocol classicProtocol, ModernParts modern) {
        this.classic = classic;
        this.classicProtocol = classicProtocol;
        this.modern = modern.groups();
        this.metadata = modern.ports().metadata();
    }

    /** Finds a consumer group or share group. Returns null if there is no such group, or if it is a classic one. */
    @Nullable
    ModernGroup modern(String groupId) {
        ModernGroup group = modern.find(groupId);
        return group == null || classic.isLive(groupId) ? null : group;
    }

    @Nullable
    Group find(String groupId) {
        ModernGroup group = modern(groupId);
        return group != null ? group : classic.find(groupId);
    }

    List<Group> all() {
        List<Group> all = new ArrayList<>(classic.all());
        all.removeIf(group -> modern(group.id()) != null);
        modern.all().stream().filter(group -> !classic.isLive(group.id())).forEach(all::add);
        return all;
    }

    /** Returns the tombstones that delete an empty group. If a classic group was never written, it is removed here. */
    List<CoordinatorRecord> deletion(Group group, boolean hasClassicRecord) {
        if (hasClassicRecord) {
            return List.of(GroupRecords.groupTombstone(group.id()));
        }
        classic.forget(group);
        return modern.deletion(group.id());
    }

    /** Returns NONE if the sender may commit offsets for the group. */
    Errors checkCommit(OffsetCommitRequestData request, short version) {
        ModernGroup group = modern(request.groupId());
        return group == null
                ? classicProtocol.checkCommit(request)
                : MemberCommits.check(group, request, version, metadata.get());
    }

    /** Returns NONE if the sender may commit offsets for the group in a transaction. */
    Errors checkCommit(TxnOffsetCommitRequestData request) {
        ModernGroup group = modern(request.groupId());
        return group == null
                ? classicProtocol.checkCommit(request)
                : MemberCommits.check(group, request, metadata.get());
    }

    /** Checks whether a commit is late, for a group of any type; see {@link ClassicProtocol#admitCommit}. */
    boolean admitCommit(OffsetCommitRequestData request, long connection, BooleanSupplier rewinds) {
        ModernGroup group = modern(request.groupId());
        if (group == null) {
            return classicProtocol.admitCommit(request, connection, rewinds);
        }
        Member member = group.member(request.memberId());
        if (member == null) {
            return true;
        }
        if (connection < member.commitConnection() && rewinds.getAsBoolean()) {
            return false;
        }
        member.setCommitConnection(connection);
        return true;
    }
}
