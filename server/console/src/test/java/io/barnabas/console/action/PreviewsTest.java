package io.barnabas.console.action;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.SchemaEncoder.Encoded;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.message.ProduceResponseData.TopicProduceResponse;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.SchemaId;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.messages.FakeLogs;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.server.handler.Auditor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that previews say what will happen, and that this happens. */
class PreviewsTest {
    private static final Pattern TOKEN = Pattern.compile("name=\"token\" value=\"([^\"]+)\"");
    private static final HexFormat HEX = HexFormat.of();

    private final FakeCluster cluster = new FakeCluster(1, 2)
            .topic("__consumer_offsets", List.of(1))
            .topic("orders", List.of(1))
            .topic("other", List.of(1));
    private final FakeLogs logs = new FakeLogs(cluster);
    private final FakeTopics topics = new FakeTopics(cluster, 4_000);
    private final Set<String> denied = new HashSet<>();
    private final User user = FakeUser.without("alice", denied);
    private final ActionPages pages = new ActionPages(Time.SYSTEM, 1, new Templates(), Auditor.NONE);
    /** The schema ids of the subjects, by the topic and whether they are for keys. */
    private final Map<String, Integer> subjects = new HashMap<>();
    /** Key, value and headers in hex. */
    private final List<String> produced = new ArrayList<>();

    private Supplier<SchemaEncoder> encoders = FakeEncoder::new;
    private long nextOffset;
    private int encryptedId = -1;

    private final class FakeEncoder implements SchemaEncoder {
        @Override
        public Encoded encode(String topic, boolean isKey, byte[] example, String json) {
            Integer id =
                    subjects.getOrDefault(topic + " " + isKey, example == null ? null : Integer.valueOf(example[4]));
            return id == null
                    ? null
                    : new Encoded(
                            "schema " + id,
                            "read as " + json,
                            new byte[] {0, 0, 0, 0, id.byteValue()},
                            json.getBytes(UTF_8));
        }

        @Override
        public String suggest(String topic, boolean isKey, byte[] example) {
            return subjects.containsKey(topic + " " + isKey) ? "{\"secretField\":0}" : null;
        }

        @Override
        public Editable edit(String topic, boolean isKey, byte[] data) {
            throw new UnsupportedOperationException("MessageEditingTest has the edits");
        }

        @Override
        public boolean checkUnencrypted(String topic, boolean isKey, List<byte[]> examples) {
            if (examples.stream().anyMatch(example -> example[4] == encryptedId)) {
                throw new IllegalStateException("It has an encryption rule");
            }
            return subjects.containsKey(topic + " " + isKey);
        }

        @Override
        public Function<byte[], Encoded> checker(String topic, boolean isKey) {
            if (subjects.containsKey(topic + " " + isKey)) {
                throw new IllegalStateException("It does not fit");
            }
            return data -> null;
        }
    }

    @BeforeEach
    void prepare() {
        cluster.sendResponse(
                IncrementalAlterConfigsRequestData.class, request -> new IncrementalAlterConfigsResponseData()
                        .setResponses(List.of(new AlterConfigsResourceResponse())));
        cluster.sendResponse(ProduceRequestData.class, request -> {
            var batch = (MemoryRecords)
                    request.topicData().get(0).partitionData().get(0).records();
            for (Record record : batch.records()) {
                String line = hex(record.key()) + " " + hex(record.value());
                for (Header header : record.headers()) {
                    line += " " + header.key() + "=" + HEX.formatHex(header.value());
                }
                produced.add(line);
            }
            return new ProduceResponseData()
                    .setResponses(List.of(
                            new TopicProduceResponse().setPartitionResponses(List.of(new PartitionProduceResponse()))));
        });
    }

    private static String hex(ByteBuffer buffer) {
        if (buffer == null) {
            return "null";
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return HEX.formatHex(bytes);
    }

    private void append(String topic, Duration age, String valueHex, Header... headers) {
        long timestamp = Time.SYSTEM.milliseconds() - age.toMillis();
        ByteBuffer value = ByteBuffer.wrap(HEX.parseHex(valueHex));
        logs.append(
                topic,
                0,
                MemoryRecords.withRecords(
                        Compression.NONE, List.of(new Record(nextOffset++, timestamp, null, value, headers))));
    }

    private void appendFourAges() {
        for (int days : new int[] {30, 5, 3, 0}) {
            append("orders", Duration.ofDays(days), "61");
        }
    }

    private String preview(String action, String... parameters) {
        List<String> all = new ArrayList<>(List.of("topic", "orders"));
        all.addAll(List.of(parameters));
        return Html.of(pages.previews(
                        cluster.brokers,
                        cluster.groups,
                        cluster.offsets,
                        cluster.metadata::image,
                        () -> FakeTopics.DEFAULTS,
                        encoders,
                        SchemaDecoder.NONE,
                        null)
                .get("/actions/" + action)
                .show(Html.request(all.toArray(String[]::new)), user));
    }

    private String confirm(String preview) {
        Matcher token = TOKEN.matcher(preview);
        assertTrue(token.find(), preview);
        return Html.visible(pages.confirm(Html.request("token", token.group(1)), user));
    }

    private static void assertShows(String text, String page) {
        assertTrue(page.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ").contains(text), page);
    }

    private static void assertRefused(String reason, String page) {
        assertShows(reason, page);
        assertFalse(TOKEN.matcher(page).find(), page);
    }

    private static void assertWarns(boolean expected, String page) {
        assertTrue(TOKEN.matcher(page).find(), page);
        assertEquals(expected, page.contains("class=\"destructive\""), page);
    }

    @Test
    void shouldSendTheBytesOfThePreview() {
        subjects.putAll(Map.of("orders true", 1, "orders false", 2));
        String preview = preview("produce", "key", "1", "value", "2");
        assertShows("Key 6 B schema 1 read as 1 Value 6 B schema 2 read as 2", preview);

        subjects.put("orders false", 3);
        confirm(preview);

        assertEquals(List.of("000000000131 000000000232"), produced);
    }

    @Test
    void shouldSendTextOnlyWhileTheTopicHasNoSchema() {
        confirm(preview("produce", "key", "1", "value", "2"));
        String preview = preview("produce", "value", "3");

        subjects.put("orders false", 2);

        assertShows("has a schema now", confirm(preview));
        assertEquals(List.of("31 32"), produced);
    }

    @Test
    void shouldSendALongOnlyInItsFormat() {
        append("orders", Duration.ZERO, "0000000000000001");
        assertRefused("Choose their format", preview("produce", "value", "2"));
        assertRefused("does not fit", preview("produce", "value", "2.5", "valueFormat", "int64"));
        assertRefused("finds no schema", preview("produce", "key", "2", "keyFormat", "registry"));
        encoders = null;

        String preview = preview("produce", "key", "FF", "keyFormat", "hex", "value", "+2", "valueFormat", "int64");
        confirm(preview);

        assertShows("Value 8 B none, Long (64 bits) 2", preview);
        assertEquals(List.of("ff 0000000000000002"), produced);
    }

    @Test
    void shouldNotTakeSmallLongsForASchemaInCopies() {
        append("orders", Duration.ZERO, "ffffffffffffffff");
        append("orders", Duration.ZERO, "0000000000000001");

        assertShows("stored bytes", preview("resend", "partition", "0", "offset", "0", "to", "orders"));

        append("orders", Duration.ZERO, "000000000931");
        append("orders", Duration.ZERO, "000000000931");
        assertRefused("It has no schema", preview("resend", "partition", "0", "offset", "1", "to", "orders"));
    }

    @Test
    void shouldCopyASmallLongToLargeOnes() {
        append("orders", Duration.ZERO, "0000000000000001");
        append("orders", Duration.ZERO, "0000019400000000");

        assertShows("stored bytes", preview("resend", "partition", "0", "offset", "0", "to", "orders"));
    }

    @Test
    void shouldIgnoreASchemaOnlyAfterAWarning() {
        append("orders", Duration.ZERO, "31", new Header(SchemaId.VALUE_HEADER, HEX.parseHex("0000000009")));
        String early = preview("produce", "value", "1", "valueFormat", "text");
        subjects.put("orders false", 2);
        String late = preview("produce", "value", "2", "valueFormat", "text");

        assertShows("has a schema now", confirm(early));
        assertShows("the format Text ignores it", late);
        confirm(late);
        assertEquals(List.of("null 32"), produced);
    }

    @ParameterizedTest
    @CsvSource({"text", "json", "int64", "hex"})
    void shouldBypassAnEncryptionRuleInNoFormat(String format) {
        encryptedId = 9;
        assertRefused("encryption rule", preview("produce", "value", "000000000931", "valueFormat", "hex"));
        String early = preview("produce", "value", "12", "valueFormat", format);

        append("orders", Duration.ZERO, "000000000931");

        assertShows("encryption rule", confirm(early));
        assertRefused("encryption rule", preview("produce", "value", "12", "valueFormat", format));
        encoders = null;
        assertRefused("no schema registry", preview("produce", "value", "12", "valueFormat", format));
        assertEquals(List.of(), produced);
    }

    @ParameterizedTest
    @CsvSource({"0000000000000001", "000000000831"})
    void shouldFindAnEncryptionRuleBehindANewerMessage(String newer) {
        encryptedId = 9;
        append("orders", Duration.ZERO, "000000000931");
        append("orders", Duration.ZERO, newer);

        assertRefused("encryption rule", preview("produce", "value", "secret", "valueFormat", "text"));
    }

    @Test
    void shouldSendNothingIfTheRegistryFails() {
        append("orders", Duration.ZERO, "61");
        encoders = () -> {
            throw new IllegalStateException("The schema registry does not answer");
        };

        assertRefused("The value cannot be sent. The schema registry does not", preview("produce", "value", "1"));
        assertRefused("does not answer", preview("resend", "to", "other", "partition", "0", "offset", "0"));
    }

    @Test
    void shouldShowNothingOfSchemasAndMessagesWithoutRead() {
        append("orders", Duration.ZERO, "000000000931");
        denied.add("READ TOPIC orders");

        String preview = preview("produce", "value", "2");
        assertFalse(preview.contains("schema 9") || preview.contains("read as"), preview);
        confirm(preview);
        assertEquals(List.of("null 000000000932"), produced);

        encoders = () -> {
            throw new IllegalStateException("Schema 9 not found");
        };
        String refusal = preview("produce", "value", "2");
        assertRefused("The details need Read on orders", refusal);
        assertFalse(refusal.contains("Schema 9"), refusal);
    }

    @ParameterizedTest
    @CsvSource({"DESCRIBE TOPIC orders", "DESCRIBE_CONFIGS TOPIC orders"})
    void shouldNotShowSettingsOrCountMessagesWithoutPermission(String permission) {
        denied.add(permission);

        assertRefused("has no permission", preview("setting", "setting", "retention.ms", "value", "1"));
    }

    @Test
    void shouldReadAValueAsTheBrokerDoes() {
        assertWarns(true, preview("setting", "setting", "unclean.leader.election.enable", "value", "\1true"));
    }

    @Test
    void shouldFollowTheNewestMessagesWithoutASubject() {
        append("orders", Duration.ZERO, "000000000931");
        append("orders", Duration.ZERO, "7b7d");

        confirm(preview("produce", "value", "2"));

        assertEquals(List.of("null 000000000932"), produced);
        encoders = null;
        assertRefused("Set confluent.schema.registry.url", preview("produce", "value", "2"));
    }

    @Test
    void shouldNotTakeAFewBinaryMessagesForASchema() {
        append("orders", Duration.ZERO, "ff00000009");
        append("orders", Duration.ZERO, "7f00000009");
        append("orders", Duration.ZERO, "0000000009");

        assertShows("Done.", confirm(preview("resend", "to", "orders", "partition", "0", "offset", "0")));
    }

    @Test
    void shouldNotSendTextIfTheMessagesCannotBeRead() {
        cluster.topic("orders", List.of(9));

        assertRefused("cannot read whether", preview("produce", "value", "1"));
    }

    @Test
    void shouldNameTheSchemaInAHeaderIfTheProducersDo() {
        append("orders", Duration.ZERO, "31", new Header(SchemaId.VALUE_HEADER, HEX.parseHex("0000000009")));

        confirm(preview("produce", "value", "2"));

        assertEquals(List.of("null 32 __value_schema_id=0000000009"), produced);
        assertRefused("Remove the header", preview("produce", "value", "2", "headers", "__value_schema_id=9"));
    }

    @Test
    void shouldNotCopyAMessageThatDoesNotSuitTheTarget() {
        append("orders", Duration.ZERO, "7b7d");
        append("other", Duration.ZERO, "000000000931");
        String[] copy = {"to", "other", "partition", "0", "offset", "0"};

        assertRefused("It has no schema, but the newest values of other have one", preview("resend", copy));
        subjects.put("other false", 9);
        assertRefused("The value cannot be sent. It does not fit", preview("resend", copy));
    }

    @Test
    void shouldWarnOfATombstoneOnlyInACompactedTopic() {
        assertWarns(false, preview("produce", "key", "a", "tombstone", "true"));

        topics.overrides.put("cleanup.policy", "compact");

        assertWarns(true, preview("produce", "key", "a", "tombstone", "true"));
        assertShows("replaces all earlier ones", preview("produce", "key", "a", "value", "b"));
        assertRefused("need a key", preview("produce", "value", "b"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            retention.ms=86400000  | retention.ms    | -1          | false | retention.ms 1 day for ever 7 days
            retention.ms=86400000  | retention.ms    | ''          | false | This deletes no messages
            retention.ms=-1        | retention.ms    | ''          | true  | to the default, 7 days
            retention.ms=-1        | retention.ms    | ''          | true  | deletes up to 1 message (about 1 kB) for good
            retention.ms=-1        | retention.ms    | 129600000   | true  | deletes up to 3 messages (about 3 kB)
            retention.ms=-1        | retention.ms    | 129600000   | true  | for ever 1 day 12 hours 7 days
            retention.ms=-1        | retention.ms    | 1.5d        | true  | for ever 1 day 12 hours 7 days
            retention.ms=-1        | retention.ms    | 0           | true  | This deletes up to
            retention.ms=-1        | retention.ms    | 31536000000 | false | no messages that this deletes now
            retention.ms=-1        | retention.ms    | 9000000000000 | false | no messages that this deletes now
            retention.ms=-1        | retention.bytes | 2000        | true  | deletes up to 2 messages (about 2 kB)
            retention.ms=-1        | retention.bytes | 1048588     | false | no limit 1.0 MB (1,048,588 bytes)
            cleanup.policy=compact | retention.ms    | 1           | false | no effect while cleanup.policy lacks delete
            cleanup.policy=compact | cleanup.policy  | ''          | true  | deletes up to 1 message
            cleanup.policy=delete  | cleanup.policy  | compact     | true  | The topic has up to 4 messages (about 4 kB)
            cleanup.policy=compact,delete | cleanup.policy | compact | false | This deletes no messages
            cleanup.policy=compact | delete.retention.ms | 1000    | true  | 1 day 1 second
            cleanup.policy=delete  | delete.retention.ms | 1000    | false | 1 day 1 second
            cleanup.policy=compact | max.compaction.lag.ms | 60000 | true  | no limit 1 minute
            min.insync.replicas=2  | min.insync.replicas | 3       | true  | replication factor is only 1
            min.insync.replicas=2  | min.insync.replicas | ''      | true  | 2 1 1
            retention.ms=-1        | unclean.leader.election.enable | TRUE | true | can lose
            unclean.leader.election.enable=true | unclean.leader.election.enable | false | false | true false false
            barnabas.encryption=true  | barnabas.encryption | ''   | true  | to the default, false
            barnabas.encryption=false | barnabas.encryption | true | false | false true false
            """)
    void shouldSayWhatASettingDoes(String before, String name, String value, boolean warns, String text) {
        appendFourAges();
        topics.overrides.put(before.split("=", 2)[0], before.split("=", 2)[1]);

        String page = preview("setting", "setting", name, "value", value);

        assertShows(text, page);
        assertWarns(warns, page);
    }

    @Test
    void shouldWarnIfItCannotCountTheMessages() {
        cluster.topic("orders", List.of(1), List.of(9));

        String page = preview("setting", "setting", "retention.ms", "value", "1");

        assertShows("deletes an unknown number of messages in 1 partition", page);
    }

    @Test
    void shouldNotTakeTheLocalSizeForThatOfATieredTopic() {
        appendFourAges();
        logs.moveToTier(2, 0);

        assertShows(
                "deletes an unknown number of messages",
                preview("setting", "setting", "retention.bytes", "value", "1000000"));
    }

    @Test
    void shouldNotChangeASettingWhosePreviewIsOutOfDate() {
        topics.overrides.put("cleanup.policy", "compact");
        String preview = preview("setting", "setting", "retention.ms", "value", "1");

        topics.overrides.clear();

        assertShows("have changed since the preview", confirm(preview));
    }

    @Test
    void shouldCountAllReplicasInTheSizeOfADeletedTopic() {
        cluster.topic("orders", List.of(1, 2));
        appendFourAges();
        assertShows("It has up to 4 messages (about 8 kB)", preview("delete-topic"));
    }

    @Test
    void shouldSayHowMuchEmptyingAndDeletingRemove() {
        assertRefused("empty already", preview("empty-topic"));
        assertShows("It has no messages", preview("delete-topic"));

        appendFourAges();

        assertShows("deletes up to 4 messages (about 4 kB)", preview("empty-topic"));
        assertShows("It has up to 4 messages (about 4 kB)", preview("delete-topic"));
        topics.overrides.put("cleanup.policy", "compact");
        assertRefused("can only be emptied if", preview("empty-topic"));
    }

    @Test
    void shouldNameTheGroupsThatReadADeletedTopic() {
        Map<TopicPartition, Long> offsets = Map.of(new TopicPartition("orders", 0), 0L);
        cluster.group("audit", 0, offsets)
                .group("billing", 0, offsets, new DescribedGroupMember())
                .group("secret", 0, offsets)
                .group("idle", 0, Map.of());
        denied.add("DESCRIBE GROUP secret");

        assertShows("It is read by 2 groups: billing (1 member), audit.", preview("delete-topic"));
    }

    @Test
    void shouldShowNothingOfATopicWhoseDescriptionIsDenied() {
        denied.add("DESCRIBE TOPIC orders");

        assertShows("--operation Describe --topic orders", preview("delete-topic"));
    }

    @Test
    void shouldWarnIfASettingStopsWritesAtOnce() {
        cluster.topic("orders", List.of(1, 2, 9));

        assertWarns(false, preview("setting", "setting", "min.insync.replicas", "value", "2"));
        assertShows("cannot write to 1 partition", preview("setting", "setting", "min.insync.replicas", "value", "3"));
    }

    @Test
    void shouldCountTheOffsetsOfAGroup() {
        cluster.group("new", 0, Map.of()).group("billing", 0, Map.of(new TopicPartition("orders", 0), 1L));

        assertWarns(false, preview("delete-group", "group", "new"));
        assertShows("deletes its 1 offset for good", preview("delete-group", "group", "billing"));
    }

    @Test
    void shouldNotCountDeletedMessagesAsSkipped() {
        nextOffset = 100;
        appendFourAges();
        cluster.group("billing", 0, Map.of(new TopicPartition("orders", 0), 1L));

        assertShows("1 104 skips 4 messages", preview("offsets", "group", "billing", "to", "latest"));
        assertShows(
                "skips 4 messages. The partition ends before offset 500",
                preview("offsets", "group", "billing", "to", "offset", "offset", "500"));
    }

    @Test
    void shouldOfferAnExampleOnlyToThoseWhoMaySeeTheSchema() {
        assertFalse(preview("compose").contains("example"));
        subjects.put("orders false", 7);

        assertShows("The value is an example", preview("compose"));
        assertShows("secretField", preview("compose"));
        assertFalse(preview("compose", "valueFormat", "hex").contains("secretField"));

        denied.add("READ TOPIC orders");
        assertFalse(preview("compose").contains("secretField"));
        denied.add("WRITE TOPIC orders");
        assertRefused("This is not possible", preview("compose"));
    }

    @Test
    void shouldShowTheFormWithoutAnExampleWhileTheRegistryFails() {
        encoders = () -> {
            throw new IllegalStateException("The registry is down.");
        };

        assertShows("There is no example for the value. The registry is down. Value", preview("compose"));
    }
}
