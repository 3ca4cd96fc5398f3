package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerProtocolAssignment;
import io.barnabas.common.message.ConsumerProtocolSubscription;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;

/** The subscriptions and assignments of classic consumers. The coordinator reads them in a group with members of KIP-848. */
public final class ConsumerFormats {
    private static final short VERSION = 1;

    private ConsumerFormats() {}

    static byte[] subscription(List<TopicPartition> partitions) {
        return write(new ConsumerProtocolSubscription()
                .setTopics(partitions.stream()
                        .map(TopicPartition::topic)
                        .distinct()
                        .toList()));
    }

    public static byte[] assignment(List<TopicPartition> partitions) {
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
        for (TopicPartition partition : partitions) {
            assignment
                    .assignedPartitions()
                    .add(new ConsumerProtocolAssignment.TopicPartition()
                            .setTopic(partition.topic())
                            .setPartitions(List.of(partition.partition())));
        }
        return write(assignment);
    }

    static List<TopicPartition> partitions(byte[] bytes) {
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
        if (bytes.length > 0) {
            ByteBuf in = Unpooled.wrappedBuffer(bytes);
            short version = in.readShort();
            assignment.read(new MessageReader(in), version);
        }
        return assignment.assignedPartitions().stream()
                .flatMap(topic -> topic.partitions().stream().map(index -> new TopicPartition(topic.topic(), index)))
                .toList();
    }

    private static byte[] write(ApiMessage message) {
        ByteBuf out = Unpooled.buffer().writeShort(VERSION);
        message.write(new MessageWriter(out), VERSION);
        return ByteBufUtil.getBytes(out);
    }
}
