package io.barnabas.feature.share.handler;

import io.barnabas.common.message.ShareGroupDescribeRequestData;
import io.barnabas.common.message.ShareGroupDescribeResponseData;
import io.barnabas.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.handler.ModernDescribeHandler;
import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Handles ShareGroupDescribe 1 (KIP-932). Version 0 was a draft. */
final class ShareGroupDescribeHandler extends ModernDescribeHandler<ShareGroupDescribeRequestData, DescribedGroup> {
    ShareGroupDescribeHandler(GroupCoordinator coordinator, ClusterFeatures features) {
        super(coordinator, features, ClusterFeature.SHARE_GROUPS);
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.SHARE_GROUP_DESCRIBE;
    }

    @Override
    public short minVersion() {
        return 1;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    protected List<String> groupIds(ShareGroupDescribeRequestData request) {
        return request.groupIds();
    }

    @Override
    protected DescribedGroup describe(GroupCoordinatorShard shard, String groupId) {
        return shard.shares().describe(groupId);
    }

    @Override
    protected DescribedGroup failed(String groupId, Errors error, String message) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    @Override
    protected Stream<String> topics(DescribedGroup group) {
        return group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(topic -> topic.topicName());
    }

    @Override
    protected DescribedGroup withOperations(
            ShareGroupDescribeRequestData request, DescribedGroup group, IntSupplier operations) {
        return request.includeAuthorizedOperations() && group.errorCode() == Errors.NONE.code()
                ? group.setAuthorizedOperations(operations.getAsInt())
                : group;
    }

    @Override
    protected ApiMessage response(List<DescribedGroup> groups) {
        return new ShareGroupDescribeResponseData().setGroups(groups);
    }
}
