package io.barnabas.feature.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.FieldFormat;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.Message.Field;
import io.barnabas.common.search.MessageDecoder;
import io.barnabas.common.search.Schemas;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoordinatorJsonTest {
    private static final String OFFSETS = "__consumer_offsets";

    private static Field hex(String text) {
        return Field.of(FieldFormat.HEX.encode(text));
    }

    @Test
    void shouldDecodeACommittedOffset() {
        Field key = hex("0001 000167 000174 00000002");
        Field value = hex("0003 000000000000002a 00000005 0000 0000000000000009");
        MessageDecoder decoder = new MessageDecoder(
                OFFSETS, FieldFormat.AUTOMATIC, FieldFormat.AUTOMATIC, Schemas.NONE, CoordinatorJson.of(OFFSETS));
        Message message = new Message(0, 0, 0, key, value, List.of(), "", true, CommitState.COMMITTED);

        assertEquals(
                "{'group':'g','topic':'t','partition':2,'type':'OffsetCommit'}",
                decoder.key(message).json().replace('"', '\''));
        assertTrue(decoder.value(message).json().startsWith("{\"offset\":42,\"leaderEpoch\":5,"));
    }

    @Test
    void shouldNameTheStateOfATransaction() {
        Field value = hex("0000 0000000000000007 0001 0000ea60 01 00000001 000174 00000001 00000003" + "00".repeat(16));

        String json = CoordinatorJson.of("__transaction_state")
                .apply(hex("0000 000178"), value)
                .json();

        assertTrue(
                json.replace('"', '\'')
                        .contains("'Ongoing','transactionPartitions':[{'topic':'t','partitionIds':[3]}]"),
                json);
    }

    @Test
    void shouldDecodeEveryTypeAndSurviveDamage() {
        RecordSerde serde = new RecordSerde(GroupRecords::newKey, GroupRecords::newValue);
        Random random = new Random(1);
        for (short type = 0; type < 100; type++) {
            if (GroupRecords.newKey(type) == null) {
                continue;
            }
            var record = new CoordinatorRecord(GroupRecords.newKey(type), type, GroupRecords.newValue(type), (short) 0);
            Field key = field(serde.writeKey(record));
            assertNotNull(CoordinatorJson.of(OFFSETS).apply(key, null).json());
            assertNotNull(CoordinatorJson.of(OFFSETS)
                    .apply(key, field(serde.writeValue(record)))
                    .json());
            for (int i = 0; i < 200; i++) {
                Field value = field(serde.writeValue(record));
                value.bytes()[random.nextInt(value.size())] = (byte) random.nextInt();
                DecodedField decoded = CoordinatorJson.of(OFFSETS).apply(key, value);
                assertEquals(decoded.isKnown(), decoded.note().isEmpty());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 0000", "7fff, 0000", "0002 000167, 0000 0000 00000000 ffff ffff 7fffffff"})
    void shouldLeaveGarbageUndecoded(String key, String value) {
        assertFalse(CoordinatorJson.of(OFFSETS).apply(hex(key), hex(value)).isKnown());
    }

    private static Field field(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return Field.of(bytes);
    }
}
