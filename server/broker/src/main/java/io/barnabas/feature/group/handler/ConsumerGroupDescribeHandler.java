package io.barnabas.feature.group.handler;

import io.barnabas.common.message.ConsumerGroupDescribeRequestData;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Handles ConsumerGroupDescribe 0 to 1 (KIP-848). After GROUP_ID_NOT_FOUND or UNSUPPORTED_VERSION, clients send DescribeGroups. */
final class ConsumerGroupDescribeHandler
        extends ModernDescribeHandler<ConsumerGroupDescribeRequestData, DescribedGroup> {
    ConsumerGroupDescribeHandler(GroupCoordinator coordinator, ClusterFeatures features) {
        super(coordinator, features, ClusterFeature.CONSUMER_GROUPS);
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.CONSUMER_GROUP_DESCRIBE;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    protected List<String> groupIds(ConsumerGroupDescribeRequestData request) {
        return request.groupIds();
    }

    @Override
    protected DescribedGroup describe(GroupCoordinatorShard shard, String groupId) {
        return shard.consumers().describe(groupId);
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
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .map(topic -> topic.topicName());
    }

    @Override
    protected DescribedGroup withOperations(
            ConsumerGroupDescribeRequestData request, DescribedGroup group, IntSupplier operations) {
        return request.includeAuthorizedOperations() && group.errorCode() == Errors.NONE.code()
                ? group.setAuthorizedOperations(operations.getAsInt())
                : group;
    }

    @Override
    protected ApiMessage response(List<DescribedGroup> groups) {
        return new ConsumerGroupDescribeResponseData().setGroups(groups);
    }
}
