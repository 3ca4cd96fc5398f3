package io.barnabas.tools.console;

import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.message.TransactionLogValue;
import io.barnabas.tools.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The coordinators' records as JSON, one object after another without anything between them. */
abstract class CoordinatorJsonFormatter implements MessageFormatter {
    private static final String UNKNOWN = "unknown";

    /** Shows committed offsets, and leaves the groups of the same topic out. */
    static MessageFormatter offsets() {
        return new CoordinatorJsonFormatter() {
            @Override
            JsonObject key(JsonObject key, CoordinatorRecord record) {
                return switch (record.kind()) {
                    case OFFSET -> key.with("data", offsetKey(record.offsetKey()));
                    case GROUP -> skipped(record);
                    case UNKNOWN -> key.with("data", UNKNOWN);
                };
            }

            @Override
            JsonObject value(CoordinatorRecord record) {
                OffsetCommitValue value = record.offsetValue();
                return value == null ? null : offset(value, record.version());
            }
        };
    }

    /** Shows groups, and leaves the offsets of the same topic out. */
    static MessageFormatter groups() {
        return new CoordinatorJsonFormatter() {
            @Override
            JsonObject key(JsonObject key, CoordinatorRecord record) {
                return switch (record.kind()) {
                    case OFFSET -> skipped(record);
                    case GROUP ->
                        key.with(
                                "data",
                                new JsonObject().with("group", record.groupKey().group()));
                    case UNKNOWN -> key.with("data", UNKNOWN);
                };
            }

            @Override
            JsonObject value(CoordinatorRecord record) {
                GroupMetadataValue value = record.groupValue();
                return value == null ? null : group(value, record.version());
            }
        };
    }

    /** Shows the states of transactions. */
    static MessageFormatter transactions() {
        return new CoordinatorJsonFormatter() {
            @Override
            JsonObject key(JsonObject key, CoordinatorRecord record) {
                if (!record.isTransactionKey()) {
                    return key.with("data", UNKNOWN);
                }
                return key.with(
                        "data",
                        new JsonObject()
                                .with("transactionalId", record.transactionKey().transactionalId()));
            }

            @Override
            JsonObject value(CoordinatorRecord record) {
                TransactionLogValue value = record.transactionValue();
                return value == null ? null : transaction(value);
            }
        };
    }

    private static JsonObject skipped(CoordinatorRecord key) {
        key.skipKey();
        return null;
    }

    /** Completes the key with its data; null when records of its kind are left out. */
    abstract JsonObject key(JsonObject key, CoordinatorRecord record);

    /** Returns the fields of the value; null if its version is unknown. */
    abstract JsonObject value(CoordinatorRecord record);

    @Override
    public void write(ConsumerRecord<byte[], byte[]> record, OutputStream output) throws IOException {
        JsonObject key = null;
        boolean isKnown = true;
        if (record.key() != null) {
            CoordinatorRecord read = CoordinatorRecord.of(record.key());
            // Only the key says what the value is. Kafka 4's groups have types of their own.
            isKnown = read.kind() != CoordinatorRecord.Kind.UNKNOWN;
            key = key(new JsonObject().with("version", read.version()), read);
            if (key == null) {
                return;
            }
        }
        JsonObject value = null;
        if (record.value() != null) {
            CoordinatorRecord read = CoordinatorRecord.of(record.value());
            JsonObject data = isKnown ? value(read) : null;
            value = new JsonObject().with("version", read.version());
            value = data == null ? value.with("data", UNKNOWN) : value.with("data", data);
        }
        output.write(new JsonObject()
                .with("key", key)
                .with("value", value)
                .toString()
                .getBytes(StandardCharsets.UTF_8));
    }

    private static JsonObject offsetKey(OffsetCommitKey key) {
        return new JsonObject()
                .with("group", key.group())
                .with("topic", key.topic())
                .with("partition", key.partition());
    }

    private static JsonObject offset(OffsetCommitValue value, short version) {
        JsonObject json = new JsonObject().with("offset", value.offset());
        if (version >= 3) {
            json.with("leaderEpoch", value.leaderEpoch());
        }
        json.with("metadata", value.metadata()).with("commitTimestamp", value.commitTimestamp());
        return version == 1 ? json.with("expireTimestamp", value.expireTimestamp()) : json;
    }

    private static JsonObject group(GroupMetadataValue value, short version) {
        JsonObject json = new JsonObject()
                .with("protocolType", value.protocolType())
                .with("generation", value.generation())
                .with("protocol", value.protocol())
                .with("leader", value.leader());
        if (version >= 2) {
            json.with("currentStateTimestamp", value.currentStateTimestamp());
        }
        List<JsonObject> members = new ArrayList<>();
        value.members().forEach(member -> members.add(member(member, version)));
        return json.with("members", members);
    }

    private static JsonObject member(GroupMetadataValue.MemberMetadata member, short version) {
        JsonObject json = new JsonObject().with("memberId", member.memberId());
        if (version >= 3) {
            json.with("groupInstanceId", member.groupInstanceId());
        }
        json.with("clientId", member.clientId()).with("clientHost", member.clientHost());
        if (version >= 1) {
            json.with("rebalanceTimeout", member.rebalanceTimeout());
        }
        return json.with("sessionTimeout", member.sessionTimeout())
                .with("subscription", member.subscription())
                .with("assignment", member.assignment());
    }

    private static JsonObject transaction(TransactionLogValue value) {
        JsonObject json = new JsonObject()
                .with("producerId", value.producerId())
                .with("producerEpoch", value.producerEpoch())
                .with("transactionTimeoutMs", value.transactionTimeoutMs())
                .with("transactionStatus", value.transactionStatus());
        if (value.transactionPartitions() == null) {
            json.with("transactionPartitions", null);
        } else {
            List<JsonObject> topics = new ArrayList<>();
            value.transactionPartitions()
                    .forEach(each -> topics.add(
                            new JsonObject().with("topic", each.topic()).with("partitionIds", each.partitionIds())));
            json.with("transactionPartitions", topics);
        }
        return json.with("transactionLastUpdateTimestampMs", value.transactionLastUpdateTimestampMs())
                .with("transactionStartTimestampMs", value.transactionStartTimestampMs());
    }
}
