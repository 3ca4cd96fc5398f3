package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barnabas.common.Time;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.FieldFormat;
import io.barnabas.common.search.Filter;
import io.barnabas.common.search.Message.Field;
import io.barnabas.console.groups.MemberAssignment;
import io.barnabas.feature.search.CoordinatorJson;
import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.RecordJson;
import io.barnabas.schema.serde.RecordText;
import io.barnabas.schema.serde.SchemaPrefix;
import io.barnabas.tests.fuzz.Batches;
import io.barnabas.tests.fuzz.Findings;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Passes bytes to the decoders behind the console's pages. The first byte of an input selects one:
 *
 * <ul>
 *   <li>A, J, P: a schema in Avro, JSON Schema or Protobuf, a zero byte, and a value
 *   <li>G: the assignment of a group's member
 *   <li>0: a record batch, see {@link Batches}
 *   <li>others: a value without a schema, such as JSON or a record of an internal topic
 * </ul>
 */
@Tag("slow")
class DecodersFuzzTest {
    /** Parsing a schema takes much longer than decoding a value. */
    private static final BoundedCache<SchemaText, RecordJson> DECODERS = new BoundedCache<>(50);

    private static final String AVRO =
            """
            {"type":"record","name":"R","fields":[{"name":"a","type":{"type":"array","items":["null","R","double"]}},
            {"name":"m","type":{"type":"map","values":"bytes"}},{"name":"f","type":{"type":"fixed","name":"F","size":1}},
            {"name":"e","type":{"type":"enum","name":"E","symbols":["X"]}},{"name":"b","type":"boolean"}]}""";
    private static final String PROTOBUF =
            """
            syntax="proto3";message M{repeated M a=1;map<string,E> m=2;repeated sint64 p=3;
            oneof o{bytes b=4;float f=5;}enum E{X=0;}message N{fixed64 x=1;}}""";
    private static final String WELL_KNOWN =
            """
            syntax="proto3";import "google/protobuf/timestamp.proto";import "google/protobuf/duration.proto";
            import "google/protobuf/struct.proto";message M{google.protobuf.Timestamp t=1;
            google.protobuf.Duration d=2;google.protobuf.Value v=3;}""";

    @Timeout(Findings.HANG_S)
    @MethodSource("seeds")
    @FuzzTest
    void shouldShowOrRefuse(byte[] input) throws Throwable {
        if (input.length == 0) {
            return;
        }
        byte[] rest = Arrays.copyOfRange(input, 1, input.length);
        Findings.expectNone(64, () -> {
            switch (input[0]) {
                case 'A' -> decode(SchemaType.AVRO, rest);
                case 'J' -> decode(SchemaType.JSON, rest);
                case 'P' -> decode(SchemaType.PROTOBUF, rest);
                case 'G' -> MemberAssignment.describe(MemberAssignment.read(rest));
                case 0 -> search(input);
                default -> show(rest);
            }
        });
    }

    private static void decode(SchemaType type, byte[] bytes) throws ReflectiveOperationException {
        int valueAt = Math.max(0, new String(bytes, ISO_8859_1).indexOf(0));
        SchemaText schema = SchemaText.of(type, new String(bytes, 0, valueAt, ISO_8859_1));
        if (DECODERS.get(schema) == null) {
            DECODERS.put(schema, decoderOf(schema));
        }
        try {
            byte[] value = SchemaPrefix.prepend(
                    1, Arrays.copyOfRange(bytes, Math.min(valueAt + 1, bytes.length), bytes.length));
            show(DECODERS.get(schema).apply("s", value).getBytes(StandardCharsets.UTF_8));
            // The form of the command-line tools, with the console's limits.
            var text = RecordJson.class.getDeclaredField("text");
            text.setAccessible(true);
            ((RecordText) text.get(DECODERS.get(schema))).decode("s", value);
        } catch (RecordFormatException e) {
            // The page shows its message.
        }
    }

    /** The console's decoder with its limits, but without a registry. */
    private static RecordJson decoderOf(SchemaText schema) throws ReflectiveOperationException {
        Constructor<RecordJson> constructor = RecordJson.class.getDeclaredConstructor(BiFunction.class, Map.class);
        constructor.setAccessible(true);
        return constructor.newInstance((BiFunction<SchemaId, String, SchemaText>) (id, subject) -> schema, Map.of());
    }

    private static void search(byte[] input) throws IOException {
        RecordBatch batch;
        try {
            batch = Batches.of(input).firstBatch();
        } catch (CorruptRecordException e) {
            // No log returns such bytes.
            return;
        }
        if (batch != null) {
            new BatchSearch(Filter.everything(), 100, new Budget(Time.SYSTEM))
                    .search(0, batch, CommitState.COMMITTED, 0, Long.MAX_VALUE, new Tally(), message -> true);
        }
    }

    private static void show(byte[] value) {
        Field field = Field.of(value);
        for (FieldFormat format : FieldFormat.values()) {
            DecodedField decoded = format.decode(field, new byte[0], (header, data) -> null);
            FieldText.of(decoded);
            Columns columns = new Columns(decoded, decoded, List.of());
            columns.cells(columns.offered());
        }
        for (String topic : List.of("__consumer_offsets", "__transaction_state")) {
            FieldText.of(CoordinatorJson.of(topic).apply(field, field));
        }
    }

    static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>(Batches.seeds());
        for (String seed : List.of(
                "A" + AVRO + "\0" + "\4\0\2\0\0f\0\1\0" + "\2\2k\2v\0" + "f\0\1",
                "A{\"type\":\"bytes\",\"logicalType\":\"decimal\",\"precision\":9,\"scale\":2}\0ab",
                "A[\"string\",{\"type\":\"long\",\"logicalType\":\"timestamp-micros\"}]\0\2\1",
                "Pimport 'confluent/type/decimal.proto';message M{optional confluent.type.Decimal d=1;}\0\0\12\5\12\1a\30\2",
                "A\"bytes\"\0abc",
                "J{\"type\":\"object\",\"properties\":{\"a\":{\"$ref\":\"#\"}}}\0{\"a\":{}}",
                "P" + PROTOBUF + "\0" + "\0" + "\12\0" + "\22\5\12\1k\20\0" + "\32\2\1\2" + "\42\1b",
                "P" + WELL_KNOWN + "\0" + "\2\0" + "\12\4\10\1\20\1" + "\22\4\10\1\20\1" + "\32\2\40\1",
                "G\0\1" + "\0\0\0\1\0\1t" + "\0\0\0\2\0\0\0\0\0\0\0\1" + "\0\0\0\0",
                "-{\"a\":[1.5e3,true,null,\"\\\"\"]}",
                "-\0\1\0\1g\0\1t\0\0\0\0")) {
            seeds.add(seed.getBytes(ISO_8859_1));
        }
        return seeds;
    }
}
