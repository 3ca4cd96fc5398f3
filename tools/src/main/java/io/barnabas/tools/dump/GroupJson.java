package io.barnabas.tools.dump;

import io.barnabas.common.message.ConsumerProtocolAssignment;
import io.barnabas.common.message.ConsumerProtocolSubscription;
import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.tools.JsonObject;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Prints a group from its metadata record, including the consumers' subscriptions and assignments. */
final class GroupJson {
    private static final String CONSUMER = "consumer";

    private GroupJson() {}

    static JsonObject of(GroupMetadataValue group, short version) {
        JsonObject json = new JsonObject()
                .with("protocolType", group.protocolType())
                .with("generation", group.generation())
                .with("protocol", group.protocol())
                .with("leader", group.leader());
        if (version >= 2) {
            json.with("currentStateTimestamp", group.currentStateTimestamp());
        }
        boolean consumers = CONSUMER.equals(group.protocolType());
        List<JsonObject> members = new ArrayList<>();
        group.members().forEach(member -> members.add(member(member, version, consumers)));
        return json.with("members", members);
    }

    private static JsonObject member(GroupMetadataValue.MemberMetadata member, short version, boolean consumer) {
        JsonObject json = new JsonObject().with("memberId", member.memberId());
        if (version >= 3) {
            json.with("groupInstanceId", member.groupInstanceId());
        }
        json.with("clientId", member.clientId()).with("clientHost", member.clientHost());
        if (version >= 1) {
            json.with("rebalanceTimeout", member.rebalanceTimeout());
        }
        json.with("sessionTimeout", member.sessionTimeout());
        return consumer
                ? json.with("subscription", subscription(member.subscription()))
                        .with("assignment", assignment(member.assignment()))
                : json.with("subscription", member.subscription()).with("assignment", member.assignment());
    }

    private static JsonObject subscription(byte[] bytes) {
        MessageReader reader = new MessageReader(ByteBuffer.wrap(bytes));
        short version = reader.readShort("version");
        ConsumerProtocolSubscription subscription = new ConsumerProtocolSubscription(reader, version);
        JsonObject json = new JsonObject()
                .with("topics", subscription.topics())
                .with("userData", base64(subscription.userData()));
        if (version >= 1) {
            List<JsonObject> owned = new ArrayList<>();
            subscription.ownedPartitions().forEach(each -> owned.add(topic(each.topic(), each.partitions())));
            json.with("ownedPartitions", owned);
        }
        if (version >= 2) {
            json.with("generationId", subscription.generationId());
        }
        return version >= 3 ? json.with("rackId", subscription.rackId()) : json;
    }

    private static JsonObject assignment(byte[] bytes) {
        MessageReader reader = new MessageReader(ByteBuffer.wrap(bytes));
        short version = reader.readShort("version");
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment(reader, version);
        List<JsonObject> assigned = new ArrayList<>();
        assignment.assignedPartitions().forEach(each -> assigned.add(topic(each.topic(), each.partitions())));
        return new JsonObject().with("assignedPartitions", assigned).with("userData", base64(assignment.userData()));
    }

    private static JsonObject topic(String name, List<Integer> partitions) {
        return new JsonObject().with("topic", name).with("partitions", partitions);
    }

    private static String base64(ByteBuffer bytes) {
        if (bytes == null) {
            return null;
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return Base64.getEncoder().encodeToString(copy);
    }
}
