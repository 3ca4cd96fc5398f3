package io.barnabas.tools.kraft;

import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.coordination.export.StoppedCluster.Partition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.DelegationToken;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.ProducerIdBlock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Encodes the records of KRaft's metadata log: three unsigned varints (1, type, version) and a flexible message. They follow the
 * specifications in {@code common/metadata} of the jar {@code kafka-metadata}. These versions are fixed, and nothing here reads them.
 */
final class MetadataRecords {

    static final byte TOPIC_RESOURCE = 2;
    static final byte BROKER_RESOURCE = 4;
    static final byte GROUP_RESOURCE = 32;

    /** The level of 3.9-IV0. It switches on nothing that clusters with ZooKeeper lack. */
    private static final short METADATA_VERSION = 21;

    private static final int FRAME_VERSION = 1;
    private static final int NO_TAGS = 0;
    private static final int NO_BROKER = -1;

    private enum Type {
        TOPIC(2, 0),
        PARTITION(3, 1),
        CONFIG(4, 0),
        DELEGATION_TOKEN(10, 0),
        USER_SCRAM_CREDENTIAL(11, 0),
        FEATURE_LEVEL(12, 0),
        CLIENT_QUOTA(14, 0),
        PRODUCER_IDS(15, 0),
        ACCESS_CONTROL_ENTRY(18, 0);

        private final int id;
        private final int version;

        Type(int id, int version) {
            this.id = id;
            this.version = version;
        }
    }

    private MetadataRecords() {}

    static byte[] metadataVersion() {
        return featureLevel("metadata.version", METADATA_VERSION);
    }

    static byte[] featureLevel(String feature, short level) {
        return encode(Type.FEATURE_LEVEL, out -> {
            string(out, feature);
            out.writeShort(level);
        });
    }

    static byte[] topic(String name, Uuid id) {
        return encode(Type.TOPIC, out -> {
            string(out, name);
            out.writeUuid(id);
        });
    }

    /** Encodes a partition without a leader. Each broker reports the directories of its replicas when it starts. */
    static byte[] partition(Uuid topicId, Partition partition, List<Integer> isr) {
        List<Integer> replicas = partition.assignment().replicas();
        LeaderAndIsr state = partition.state();
        return encode(Type.PARTITION, out -> {
            out.writeInt(partition.name().partition());
            out.writeUuid(topicId);
            out.writeIntList("replicas", replicas, true, false);
            out.writeIntList("isr", isr, true, false);
            out.writeIntList("removingReplicas", List.of(), true, false);
            out.writeIntList("addingReplicas", List.of(), true, false);
            out.writeInt(NO_BROKER);
            out.writeInt(state == null ? 0 : state.leaderEpoch() + 1);
            out.writeInt(state == null ? 0 : state.partitionEpoch() + 1);
            out.writeUuidList("directories", Collections.nCopies(replicas.size(), Uuid.ZERO_UUID), true, false);
        });
    }

    /** @param resource empty for the default of all brokers */
    static byte[] config(byte resourceType, String resource, String name, String value) {
        return encode(Type.CONFIG, out -> {
            out.writeByte(resourceType);
            string(out, resource);
            string(out, name);
            string(out, value);
        });
    }

    static byte[] scram(String user, ScramMechanism mechanism, ScramCredential credential) {
        return encode(Type.USER_SCRAM_CREDENTIAL, out -> {
            string(out, user);
            out.writeByte(mechanism.type());
            out.writeBytes("salt", credential.salt(), true, false);
            out.writeBytes("storedKey", credential.storedKey(), true, false);
            out.writeBytes("serverKey", credential.serverKey(), true, false);
            out.writeInt(credential.iterations());
        });
    }

    /** @param entity the name for each type, such as {@code user}; null for the default */
    static byte[] quota(Map<String, String> entity, String key, double value) {
        return encode(Type.CLIENT_QUOTA, out -> {
            out.writeUnsignedVarint(entity.size() + 1);
            entity.forEach((type, name) -> {
                string(out, type);
                out.writeString("entityName", name, true, true);
                out.writeUnsignedVarint(NO_TAGS);
            });
            string(out, key);
            out.writeDouble(value);
            out.writeBoolean(false);
        });
    }

    static byte[] acl(Uuid id, AclBinding acl) {
        return encode(Type.ACCESS_CONTROL_ENTRY, out -> {
            out.writeUuid(id);
            out.writeByte(acl.pattern().resourceType().code());
            string(out, acl.pattern().name());
            out.writeByte(acl.pattern().patternType().code());
            string(out, acl.entry().principal());
            string(out, acl.entry().host());
            out.writeByte((byte) acl.entry().operation().code());
            out.writeByte(acl.entry().permissionType().code());
        });
    }

    static byte[] token(DelegationToken token) {
        return encode(Type.DELEGATION_TOKEN, out -> {
            string(out, token.owner());
            string(out, token.requester());
            out.writeStringList("renewers", token.renewers(), true, false);
            out.writeLong(token.issuedMs());
            out.writeLong(token.maxMs());
            out.writeLong(token.expiresMs());
            string(out, token.id());
        });
    }

    static byte[] producerIds(ProducerIdBlock last) {
        return encode(Type.PRODUCER_IDS, out -> {
            out.writeInt(NO_BROKER);
            out.writeLong(BrokerRegistration.NO_EPOCH);
            out.writeLong(last.lastProducerId() + 1);
        });
    }

    private static void string(MessageWriter out, String value) {
        out.writeString("A name or value", value, true, false);
    }

    private static byte[] encode(Type type, Consumer<MessageWriter> fields) {
        return MessageWriter.toBytes(out -> {
            out.writeUnsignedVarint(FRAME_VERSION);
            out.writeUnsignedVarint(type.id);
            out.writeUnsignedVarint(type.version);
            fields.accept(out);
            out.writeUnsignedVarint(NO_TAGS);
        });
    }
}
