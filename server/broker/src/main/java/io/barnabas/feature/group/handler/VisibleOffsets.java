package io.barnabas.feature.group.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The offsets of a group for topics that the client may describe. A requested topic that it may not describe has an
 * error. If the client requests all topics, the response omits the others.
 */
final class VisibleOffsets {
    private static final long NO_OFFSET = -1;

    private final RequestContext context;
    private final boolean isGroupVisible;
    private final OffsetFetchRequestGroup requested;
    private final List<OffsetFetchResponseTopics> refused = new ArrayList<>(0);

    VisibleOffsets(RequestContext context, OffsetFetchRequestGroup group) {
        this.context = context;
        this.isGroupVisible = context.authorize(AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId());
        if (!isGroupVisible || !Permissions.areChecked(context) || group.topics() == null) {
            this.requested = group;
            return;
        }
        Predicate<String> allowed = allowed(group.topics(), OffsetFetchRequestTopics::name);
        this.requested = new OffsetFetchRequestGroup()
                .setGroupId(group.groupId())
                .setMemberId(group.memberId())
                .setMemberEpoch(group.memberEpoch());
        for (OffsetFetchRequestTopics topic : group.topics()) {
            if (allowed.test(topic.name())) {
                requested.topics().add(topic);
            } else {
                refused.add(refused(topic));
            }
        }
    }

    /** Whether the client may describe the group. */
    boolean isGroupVisible() {
        return isGroupVisible;
    }

    /** The request without the topics that are refused. */
    OffsetFetchRequestGroup requested() {
        return requested;
    }

    /** The response to the whole request. */
    OffsetFetchResponseGroup response(OffsetFetchResponseGroup found) {
        if (!Permissions.areChecked(context) || found.errorCode() != Errors.NONE.code()) {
            return found;
        }
        List<OffsetFetchResponseTopics> topics = new ArrayList<>(found.topics());
        if (requested.topics() == null) {
            Predicate<String> allowed = allowed(topics, OffsetFetchResponseTopics::name);
            topics.removeIf(topic -> !allowed.test(topic.name()));
        }
        topics.addAll(refused);
        return found.setTopics(topics);
    }

    private <T> Predicate<String> allowed(List<T> topics, Function<T, String> nameOf) {
        return Permissions.allowed(context, AclOperation.DESCRIBE, ResourceType.TOPIC, topics, nameOf);
    }

    private static OffsetFetchResponseTopics refused(OffsetFetchRequestTopics topic) {
        OffsetFetchResponseTopics refused = new OffsetFetchResponseTopics().setName(topic.name());
        for (int partition : topic.partitionIndexes()) {
            refused.partitions()
                    .add(new OffsetFetchResponsePartitions()
                            .setPartitionIndex(partition)
                            .setCommittedOffset(NO_OFFSET)
                            .setMetadata("")
                            .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
        }
        return refused;
    }
}
