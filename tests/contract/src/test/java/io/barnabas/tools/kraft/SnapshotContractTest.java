package io.barnabas.tools.kraft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.coordination.export.StoppedCluster.Partition;
import io.barnabas.metadata.DelegationToken;
import io.barnabas.metadata.KRaftExport;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.ProducerIdBlock;
import io.barnabas.metadata.ReplicaAssignment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.DelegationTokenRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.ControlRecordUtils;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.Record;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apache Kafka's classes read the snapshot of the export. The test is in the command's package, whose classes are not public. */
class SnapshotContractTest {

    private static final Uuid ID = new Uuid(5, 6);
    private static final org.apache.kafka.common.Uuid THEIR_ID = new org.apache.kafka.common.Uuid(5, 6);

    private static ApiMessage decode(byte[] record) {
        return new MetadataRecordSerde()
                .read(new ByteBufferAccessor(ByteBuffer.wrap(record)), record.length)
                .message();
    }

    @Test
    void shouldEncodeTopicsAndTheirSettings() {
        var state = new LeaderAndIsr(2, 7, List.of(2), LeaderAndIsr.RECOVERED, 11);
        var partition = new Partition(new TopicPartition("t", 3), ReplicaAssignment.of(List.of(1, 2)), state, null);

        assertEquals(
                new FeatureLevelRecord().setName("metadata.version").setFeatureLevel((short) 21),
                decode(MetadataRecords.metadataVersion()));
        assertEquals(new TopicRecord().setName("t").setTopicId(THEIR_ID), decode(MetadataRecords.topic("t", ID)));
        assertEquals(
                new PartitionRecord()
                        .setPartitionId(3)
                        .setTopicId(THEIR_ID)
                        .setReplicas(List.of(1, 2))
                        .setIsr(List.of(2))
                        .setLeader(-1)
                        .setLeaderEpoch(8)
                        .setPartitionEpoch(12)
                        .setDirectories(Collections.nCopies(2, org.apache.kafka.common.Uuid.ZERO_UUID)),
                decode(MetadataRecords.partition(ID, partition, List.of(2))));
        assertEquals(
                new ConfigRecord()
                        .setResourceType((byte) 32)
                        .setResourceName("g")
                        .setName("k")
                        .setValue("v"),
                decode(MetadataRecords.config(MetadataRecords.GROUP_RESOURCE, "g", "k", "v")));
        assertEquals(
                new ProducerIdsRecord().setBrokerId(-1).setBrokerEpoch(-1).setNextProducerId(3000),
                decode(MetadataRecords.producerIds(new ProducerIdBlock(1, 2000, 2999))));
    }

    @Test
    void shouldEncodePermissions() {
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.USER, "a", PatternType.PREFIXED),
                new AccessControlEntry("User:b", "::1", AclOperation.CREATE_TOKENS, AclPermissionType.DENY));
        var credential = new ScramCredential(new byte[] {1}, new byte[] {2}, new byte[] {3}, 4096);

        assertEquals(
                new AccessControlEntryRecord()
                        .setId(THEIR_ID)
                        .setResourceType((byte) 7)
                        .setResourceName("a")
                        .setPatternType((byte) 4)
                        .setPrincipal("User:b")
                        .setHost("::1")
                        .setOperation((byte) 13)
                        .setPermissionType((byte) 2),
                decode(MetadataRecords.acl(ID, acl)));
        assertEquals(
                new UserScramCredentialRecord()
                        .setName("a")
                        .setMechanism((byte) 2)
                        .setSalt(new byte[] {1})
                        .setStoredKey(new byte[] {2})
                        .setServerKey(new byte[] {3})
                        .setIterations(4096),
                decode(MetadataRecords.scram("a", ScramMechanism.SCRAM_SHA_512, credential)));
        assertEquals(
                new ClientQuotaRecord()
                        .setEntity(List.of(new ClientQuotaRecord.EntityData()
                                .setEntityType("ip")
                                .setEntityName(null)))
                        .setKey("k")
                        .setValue(1.5),
                decode(MetadataRecords.quota(Collections.singletonMap("ip", null), "k", 1.5)));
        assertEquals(
                new DelegationTokenRecord()
                        .setTokenId("id")
                        .setOwner("User:o")
                        .setRequester("User:q")
                        .setRenewers(List.of("User:r"))
                        .setIssueTimestamp(1)
                        .setExpirationTimestamp(2)
                        .setMaxTimestamp(3),
                decode(MetadataRecords.token(
                        new DelegationToken("id", "User:o", "User:q", List.of("User:r"), 1, 2, 3))));
    }

    @Test
    void shouldWriteALargeSnapshotAsBatchesBetweenHeaderAndFooter(@TempDir Path output) throws IOException {
        List<byte[]> records = Collections.nCopies(5_000, MetadataRecords.topic("t".repeat(249), ID));
        ControllerDirectory directory = ControllerDirectory.in(output, 9);

        directory.write("cluster", new KRaftExport(ID, 77, "", 1, Set.of(9), Set.of(), "", Set.of()), records);

        Path file = directory.dir().resolve("__cluster_metadata-0/00000000000000000001-0000000001.checkpoint");
        List<Record> read = new ArrayList<>();
        for (var batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file)))
                .batches()) {
            batch.ensureValid();
            assertEquals(read.size(), batch.baseOffset());
            assertEquals(read.isEmpty() || read.size() > records.size(), batch.isControlBatch());
            assertTrue(batch.sizeInBytes() < 1024 * 1024);
            batch.forEach(read::add);
        }
        assertEquals(records.size() + 2, read.size());
        assertEquals(
                77,
                ControlRecordUtils.deserializeSnapshotHeaderRecord(read.get(0)).lastContainedLogTimestamp());
        assertEquals(
                0,
                ControlRecordUtils.deserializeSnapshotFooterRecord(read.get(read.size() - 1))
                        .version());
    }
}
