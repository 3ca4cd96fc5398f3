package io.barnabas.feature.group.rules.consumer;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.ConsumerProtocolAssignment;
import io.barnabas.common.message.ConsumerProtocolSubscription;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.modern.Subscription;
import io.barnabas.metadata.MetadataImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes the subscriptions and assignments that classic consumers exchange as bytes. */
final class ClassicFormats {
    private ClassicFormats() {}

    /**
     * Parses a subscription.
     *
     * @throws ApiException INCONSISTENT_GROUP_PROTOCOL if the bytes are not a subscription
     */
    static ConsumerProtocolSubscription subscription(byte[] bytes) {
        return read(new ConsumerProtocolSubscription(), bytes);
    }

    /**
     * Parses an assignment; no bytes are an empty one.
     *
     * @throws ApiException INCONSISTENT_GROUP_PROTOCOL if the bytes are not an assignment
     */
    static ConsumerProtocolAssignment assignment(byte[] bytes) {
        ConsumerProtocolAssignment none = new ConsumerProtocolAssignment();
        return bytes.length == 0 ? none : read(none, bytes);
    }

    private static <T extends ApiMessage> T read(T message, byte[] bytes) {
        if (bytes.length < Short.BYTES || ByteBuffer.wrap(bytes).getShort() < 0) {
            throw malformed();
        }
        try {
            MessageReader reader = new MessageReader(ByteBuffer.wrap(bytes, Short.BYTES, bytes.length - Short.BYTES));
            message.read(reader, version(message, bytes));
            return message;
        } catch (SchemaException e) {
            throw malformed();
        }
    }

    /** The version of the bytes, at most the highest known one. Later versions only add fields at the end. */
    private static short version(ApiMessage message, byte[] bytes) {
        return (short) Math.min(ByteBuffer.wrap(bytes).getShort(), message.highestSupportedVersion());
    }

    private static ApiException malformed() {
        return new ApiException(
                Errors.INCONSISTENT_GROUP_PROTOCOL, "a member's metadata is not in the consumer protocol");
    }

    /** The subscription of a classic member, from the metadata of its preferred protocol. */
    static Subscription subscription(
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            Subscription.Classic classic) {
        ConsumerProtocolSubscription wanted =
                subscription(classic.protocols().get(0).bytes());
        String rack = wanted.rackId() == null || wanted.rackId().isEmpty() ? null : wanted.rackId();
        return new Subscription(
                instanceId,
                new Subscription.Client(clientId, clientHost, rack),
                Subscription.sorted(wanted.topics()),
                "",
                rebalanceTimeoutMs,
                null,
                classic);
    }

    /** The partitions that a member of a cooperative assignor keeps during a rebalance. */
    static NavigableSet<PartitionId> owned(Subscription.Classic classic, MetadataImage image) {
        return known(PartitionId.fromTopics(
                subscription(classic.protocols().get(0).bytes()).ownedPartitions(),
                each -> image.topicId(each.topic()),
                each -> each.partitions()));
    }

    static NavigableSet<PartitionId> partitions(ConsumerProtocolAssignment assignment, MetadataImage image) {
        return known(PartitionId.fromTopics(
                assignment.assignedPartitions(), each -> image.topicId(each.topic()), each -> each.partitions()));
    }

    private static NavigableSet<PartitionId> known(NavigableSet<PartitionId> partitions) {
        partitions.removeIf(partition -> partition.topicId().equals(Uuid.ZERO_UUID) || partition.index() < 0);
        return partitions;
    }

    /** Writes an assignment in the version of the member's subscription. */
    static byte[] assignment(Subscription.Classic classic, Collection<PartitionId> partitions, MetadataImage image) {
        List<ConsumerProtocolAssignment.TopicPartition> topics =
                PartitionId.toTopics(partitions, (id, indexes) -> new ConsumerProtocolAssignment.TopicPartition()
                        .setTopic(image.topicName(id))
                        .setPartitions(indexes));
        topics.removeIf(deleted -> deleted.topic() == null);
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment().setAssignedPartitions(topics);
        short version = version(assignment, classic.protocols().get(0).bytes());
        return MessageWriter.toBytes(out -> {
            out.writeShort(version);
            assignment.write(out, version);
        });
    }

    /** The names of the protocols that all these members have, in the order of the first. Members of KIP-848 do not count. */
    static List<String> commonProtocols(Stream<Subscription> members) {
        List<Subscription.Classic> classic =
                members.map(Subscription::classic).filter(Objects::nonNull).toList();
        List<String> common = new ArrayList<>(names(classic.get(0)));
        classic.forEach(member -> common.retainAll(names(member)));
        return common;
    }

    private static Set<String> names(Subscription.Classic member) {
        return member.protocols().stream()
                .map(Subscription.Protocol::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
