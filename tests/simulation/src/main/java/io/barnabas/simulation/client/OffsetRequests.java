package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import io.barnabas.common.protocol.Errors;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Commits and fetches the offsets of a member of either protocol, and tells the witness. */
final class OffsetRequests {
    private static final int VERSION = 9;

    private final SimClient client;
    private final String group;
    private final Witness witness;

    /** @param epoch the member epoch, or the generation of a classic member */
    record Sender(int coordinator, String memberId, int epoch) {}

    OffsetRequests(SimClient client, String group, Witness witness) {
        this.client = client;
        this.group = group;
        this.witness = witness;
    }

    /** @param then gets the first error, or NONE */
    void commit(Sender sender, Map<TopicPartition, Long> positions, Consumer<Errors> then, Runnable failed) {
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId(group)
                .setGenerationIdOrMemberEpoch(sender.epoch)
                .setMemberId(sender.memberId);
        positions.forEach((tp, position) -> {
            OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic().setName(tp.topic());
            topic.partitions()
                    .add(new OffsetCommitRequestPartition()
                            .setPartitionIndex(tp.partition())
                            .setCommittedOffset(position)
                            .setCommittedMetadata(sender.epoch + Witness.COMMITTED_BY + sender.memberId));
            request.topics().add(topic);
        });
        client.<OffsetCommitResponseData>send(
                sender.coordinator,
                request,
                VERSION,
                response -> then.accept(onCommitted(positions, response)),
                failed);
    }

    private Errors onCommitted(Map<TopicPartition, Long> positions, OffsetCommitResponseData response) {
        Errors first = Errors.NONE;
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                TopicPartition tp = new TopicPartition(topic.name(), partition.partitionIndex());
                if (partition.errorCode() == Errors.NONE.code()) {
                    witness.onCommitted(group, tp, positions.get(tp));
                } else if (first == Errors.NONE) {
                    first = Errors.forCode(partition.errorCode());
                }
            }
        }
        return first;
    }

    /**
     * @param sender the member that asks; a classic member has a null member id and epoch -1
     * @param isCurrent whether the member still wants the response when it arrives
     * @param then gets the first error or NONE, and where to go on reading
     */
    void fetch(
            Sender sender,
            List<TopicPartition> partitions,
            BooleanSupplier isCurrent,
            BiConsumer<Errors, Map<TopicPartition, Long>> then,
            Runnable failed) {
        OffsetFetchRequestGroup wanted = new OffsetFetchRequestGroup()
                .setGroupId(group)
                .setMemberId(sender.memberId)
                .setMemberEpoch(sender.epoch);
        Map<TopicPartition, Long> confirmed = new HashMap<>();
        for (TopicPartition partition : partitions) {
            confirmed.put(partition, witness.confirmed(group, partition));
            OffsetFetchRequestTopics topic = new OffsetFetchRequestTopics().setName(partition.topic());
            topic.partitionIndexes().add(partition.partition());
            wanted.topics().add(topic);
        }
        OffsetFetchRequestData request = new OffsetFetchRequestData().setRequireStable(true);
        request.groups().add(wanted);
        long brokerEpoch = witness.brokerEpoch(sender.coordinator);
        Consumer<OffsetFetchResponseData> onResponse = response -> {
            var answered = response.groups().get(0);
            Errors error = isCurrent.getAsBoolean() ? firstError(answered) : Errors.REBALANCE_IN_PROGRESS;
            Map<TopicPartition, Long> offsets = error == Errors.NONE ? offsets(answered) : new HashMap<>();
            offsets.forEach((tp, offset) ->
                    witness.onOffsetFetched(group, sender.coordinator, brokerEpoch, tp, offset, confirmed.get(tp)));
            offsets.replaceAll((tp, offset) -> Math.max(0, offset));
            then.accept(error, offsets);
        };
        client.send(sender.coordinator, request, VERSION, onResponse, failed);
    }

    private static Errors firstError(OffsetFetchResponseGroup answered) {
        return answered.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> Errors.forCode(partition.errorCode()))
                .filter(error -> error != Errors.NONE)
                .findFirst()
                .orElse(Errors.forCode(answered.errorCode()));
    }

    private static Map<TopicPartition, Long> offsets(OffsetFetchResponseGroup answered) {
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        answered.topics().forEach(topic -> topic.partitions()
                .forEach(partition -> offsets.put(
                        new TopicPartition(topic.name(), partition.partitionIndex()), partition.committedOffset())));
        return offsets;
    }
}
