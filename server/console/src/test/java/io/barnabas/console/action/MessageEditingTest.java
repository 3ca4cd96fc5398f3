package io.barnabas.console.action;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.barnabas.common.Murmur2;
import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.SchemaEncoder.Encoded;
import io.barnabas.common.Time;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.message.ProduceResponseData.TopicProduceResponse;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.messages.FakeLogs;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.server.handler.Auditor;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Fills in the form "Edit and send" as a browser does, and compares the bytes that are sent. */
class MessageEditingTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern INPUT =
            Pattern.compile("<input [^>]*?name=\"(\\w+)\"[^>]*?value=\"([^\"]*)\"([^>]*)>");
    private static final Pattern AREA = Pattern.compile("(?s)<textarea name=\"(\\w+)\"[^>]*>\n?(.*?)</textarea>");

    /** The prefix of schema 5. The fake encoder has what follows it as JSON. */
    private static final String SCHEMA = "\0\0\0\0\5";

    private final FakeCluster cluster = new FakeCluster(1)
            .topic("orders", List.of(1), List.of(1), List.of(1))
            .topic("avro", List.of(1))
            .topic("other", List.of(1));
    private final FakeLogs logs = new FakeLogs(cluster);
    private final FakeTopics topics = new FakeTopics(cluster, 0);
    private final Set<String> denied = new HashSet<>();
    private final User user = FakeUser.without("alice", denied);
    private final ActionPages pages = new ActionPages(Time.SYSTEM, 1, new Templates(), Auditor.NONE);

    /** The partition, key, value and headers of the last message, with a character for each byte. */
    private final List<String> sent = new ArrayList<>();

    private boolean isRegistryDown;

    private final class FakeEncoder implements SchemaEncoder {
        @Override
        public Editable edit(String topic, boolean isKey, byte[] data) {
            String json = new String(data, UTF_8).substring(SCHEMA.length());
            if (isRegistryDown || json.contains("unknown")) {
                throw new IllegalStateException("It would lose data.");
            }
            return new Editable(
                    json,
                    !json.contains("unordered"),
                    edited -> new Encoded("schema 5", edited, bytes(SCHEMA), bytes(edited)));
        }

        @Override
        public Encoded encode(String topic, boolean isKey, byte[] example, String json) {
            return topic.equals("avro") && !isKey
                    ? new Encoded("schema 5", json, bytes(SCHEMA), bytes(json.replaceAll("\\s", "")))
                    : null;
        }

        @Override
        public String suggest(String topic, boolean isKey, byte[] example) {
            return null;
        }

        @Override
        public boolean checkUnencrypted(String topic, boolean isKey, List<byte[]> examples) {
            return !examples.isEmpty();
        }

        @Override
        public Function<byte[], Encoded> checker(String topic, boolean isKey) {
            return data -> {
                if (topic.equals("avro") && !isKey && data[0] != 0) {
                    throw new IllegalArgumentException("It has no schema.");
                }
                return null;
            };
        }
    }

    @BeforeEach
    void recordWhatIsSent() {
        cluster.sendResponse(ProduceRequestData.class, request -> {
            var partition = request.topicData().get(0).partitionData().get(0);
            Record record =
                    ((MemoryRecords) partition.records()).records().iterator().next();
            sent.clear();
            sent.addAll(Arrays.asList("" + partition.index(), text(record.key()), text(record.value())));
            for (Header header : record.headers()) {
                sent.add(header.key() + "=" + (header.value() == null ? null : text(ByteBuffer.wrap(header.value()))));
            }
            return new ProduceResponseData()
                    .setResponses(List.of(
                            new TopicProduceResponse().setPartitionResponses(List.of(new PartitionProduceResponse()))));
        });
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? null : ISO_8859_1.decode(bytes).toString();
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(ISO_8859_1);
    }

    private static ByteBuffer buffer(String text) {
        return text == null ? null : ByteBuffer.wrap(bytes(text));
    }

    private static Header header(String name, String value) {
        return new Header(name, bytes(value));
    }

    /** Stores a message in partition 1, which the keys of these tests do not hash to. */
    private void store(String key, String value, Header... headers) {
        logs.append(
                "orders",
                1,
                MemoryRecords.withRecords(
                        Compression.NONE, List.of(new Record(0, 0, buffer(key), buffer(value), headers))));
    }

    private String show(String path, Map<String, String> form) {
        String[] parameters = form.entrySet().stream()
                .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                .toArray(String[]::new);
        return Html.of(pages.previews(
                        cluster.brokers,
                        cluster.groups,
                        cluster.offsets,
                        cluster.metadata::image,
                        () -> FakeTopics.DEFAULTS,
                        FakeEncoder::new,
                        SchemaDecoder.NONE,
                        null)
                .get(path)
                .show(Html.request(parameters), user));
    }

    private String page(String format) {
        return show(
                MessageForm.PATH,
                Map.of("topic", "orders", "partition", "1", "offset", "0", "keyFormat", format, "valueFormat", format));
    }

    /** The fields as a browser sends them. */
    private Map<String, String> open(String format) {
        String html = page(format);
        String form = html.substring(html.indexOf("<form method=\"post\""));
        Map<String, String> fields = new HashMap<>();
        INPUT.matcher(form)
                .results()
                .filter(input ->
                        !input.group().contains("checkbox") || input.group(3).contains("checked"))
                .forEach(input -> fields.put(input.group(1), input.group(2)));
        AREA.matcher(form)
                .results()
                .forEach(area -> fields.put(
                        area.group(1),
                        area.group(2)
                                .replace("&lt;", "<")
                                .replace("&gt;", ">")
                                .replace("&amp;", "&")
                                .replace('\0', '\uFFFD')
                                .replaceAll("\r\n?|\n", "\r\n")));
        return fields;
    }

    /** Returns the preview. */
    private String send(Map<String, String> form) {
        String preview = show(ActionPages.EDIT, form);
        assertHas("Done.", confirm(preview));
        return preview;
    }

    private String confirm(String preview) {
        Matcher token = Pattern.compile("name=\"token\" value=\"([^\"]+)\"").matcher(preview);
        assertTrue(token.find(), preview);
        return Html.visible(pages.confirm(Html.request("token", token.group(1)), user));
    }

    private static void assertHas(String part, String page) {
        assertTrue(page.contains(part), page);
    }

    private void assertRefused(String reason, Map<String, String> form) {
        String preview = show(ActionPages.EDIT, form);
        assertHas(reason, preview);
        assertFalse(preview.contains("name=\"token\""), preview);
    }

    static Stream<String> parts() {
        return Stream.of(
                null,
                "",
                "\n a\n",
                "a\r\nb",
                "a\r\nb\nc",
                "a\rb",
                "a\0b",
                "\377\1",
                "\357\273\277<a>&amp;",
                "{\"a\":[1.50]}",
                "{ \"a\": 1 }\n",
                "\0\0\0\0\0\0\0*",
                SCHEMA + "{\"unordered\":1}",
                SCHEMA + "unknown",
                "x".repeat(100_000));
    }

    @ParameterizedTest
    @MethodSource("parts")
    void shouldCopyEveryPartThatWasNotEdited(String part) {
        store(part, part, header("h", part), header("h", "old"), header("h", null));

        for (String format : List.of("", "text", "json", "int64", "hex")) {
            Map<String, String> form = open(format);
            form.put("header1", "new");
            assertHas("You have edited the header h. All other", send(form));
            assertEquals(Arrays.asList("1", part, part, "h=" + part, "h=new", "h=null"), sent, format);
        }
    }

    @Test
    void shouldKeepTheLayoutOfAnEditedText() {
        store("k", "{\"a\":1,\"b\":[1.50,\"\\u00e4 \"]}", header("lines", "1\r\n1"), header("long", "\0\1"));
        Map<String, String> form = open("");
        assertHas("\r\n  \"a\": 1,", form.get("value"));

        form.replaceAll((name, text) -> name.matches("value|header\\d") ? text.replaceFirst("1", "2") : text);
        send(form);

        assertEquals(List.of("1", "k", "{\"a\":2,\"b\":[1.50,\"\\u00e4 \"]}", "lines=2\r\n1", "long=\0\2"), sent);
        form.put("value", "{\r\n\"a\" 1}");
        assertRefused("no longer valid JSON. Look at line 2.", form);
    }

    @Test
    void shouldNameTheSchemaWhereTheStoredMessageDoes() {
        store(SCHEMA + "1", "{\"unordered\":1}", header("__value_schema_id", SCHEMA));
        Map<String, String> form = open("");
        form.putAll(Map.of("key", "2", "value", "{}"));

        String preview = send(form);

        assertEquals(List.of(SCHEMA + "2", "{}", "__value_schema_id=" + SCHEMA), sent.subList(1, sent.size()));
        assertHas("The fields of the value that you did not edit keep their data, but not their exact bytes", preview);
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "'', 2", "json, 2"})
    void shouldConvertPlainJsonForATopicWithASchema(String format, String amount) {
        store("k", "{\"amount\":1}", header("h", "1"));
        Map<String, String> form = open(format);
        form.putAll(Map.of("to", "avro", "value", form.get("value").replace("1", amount)));

        assertHas("converted the value to the schema of avro", send(form));

        assertEquals(List.of("0", "k", SCHEMA + "{\"amount\":" + amount + "}", "h=1"), sent);
        assertHas("can convert JSON", show("/actions/resend", form));
    }

    @ParameterizedTest
    @CsvSource({"/actions/resend", "/actions/edit"})
    void shouldWarnOfAnUncommittedOriginal(String action) {
        logs.append("orders", 1, 7, "v");
        Map<String, String> form = open("");
        String preview = show(action, form);
        assertHas("Its transaction is open", preview);

        logs.endTransaction("orders", 1, 7, ControlRecordType.ABORT);

        assertHas("was aborted since the preview", confirm(preview));
        assertEquals(List.of(), sent);
        assertHas("Its transaction was aborted", show(action, form));
    }

    @Test
    void shouldChooseThePartitionOnlyForAnotherKey() {
        store("k", "v");
        Map<String, String> form = open("hex");

        form.put("key", "6B");
        send(form);
        assertEquals(List.of("1", "k", "v"), sent);

        form.put("key", HEX.formatHex(bytes("new")));
        send(form);
        assertEquals(List.of("" + Murmur2.partition(bytes("new"), 3), "new", "v"), sent);
        assertNotEquals("1", sent.get(0));
    }

    @Test
    void shouldRemoveAndAddParts() {
        store("k", null, header("h", "1"), header("h", "2"));
        Map<String, String> form = open("");
        form.putAll(Map.of("keyless", "true", "value", "v", "remove0", "true", "headers", "n=3"));
        assertRefused("is still checked", form);
        form.remove("tombstone");

        assertHas("removed the key, edited the value, removed the header h, added the header n", send(form));
        assertEquals(Arrays.asList("1", null, "v", "h=2", "n=3"), sent);
    }

    @Test
    void shouldNotIndentJsonThatIsTooLargeForTheForm() {
        // Given
        String json = "[".repeat(8) + "1,".repeat(500_000) + "1" + "]".repeat(8);
        store("k", json);
        assertHas("too large", page(""));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        // When
        page("");

        // Then
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(allocated < 30L * json.length(), allocated + " bytes");
    }

    static Stream<Arguments> lockedParts() {
        return Stream.of(
                Arguments.of("\377", "", "cannot be decoded"),
                Arguments.of("\377", "text", "lacks some of the stored bytes"),
                Arguments.of("a\r\nb\n", "", "A browser would change"),
                Arguments.of(SCHEMA + "unknown", "", "It would lose data"),
                Arguments.of("\"".repeat(20_000), "", "too large"));
    }

    @ParameterizedTest
    @MethodSource("lockedParts")
    void shouldRefuseAnEditThatWouldLoseData(String value, String format, String reason) {
        store("k", value);
        Map<String, String> form = open(format);

        assertHas(reason, page(format));
        assertNull(form.put("value", "new"));
        assertRefused(reason, form);
    }

    @Test
    void shouldNotTakeTheTextOfASchemaForPlainTextWhenTheRegistryFails() {
        store("k", SCHEMA + "1");
        Map<String, String> form = open("");
        isRegistryDown = true;

        assertRefused("The value cannot be edited", form);
    }

    @Test
    void shouldApplyThePermissionsAndWarningsOfSendingAgain() {
        store("k", "v");
        topics.overrides.put("barnabas.encryption", "true");
        Map<String, String> form = open("");
        form.put("to", "other");
        String preview = show(ActionPages.EDIT, form);
        assertHas("The copy will be readable", preview);

        denied.add("WRITE TOPIC other");
        assertRefused("Write", form);
        denied.clear();
        denied.add("READ TOPIC orders");
        assertRefused("Read", form);
        assertFalse(page("").contains("textarea"));
        assertFalse(confirm(preview).contains("Done."));
        assertEquals(List.of(), sent);
    }

    @Test
    void shouldNotApplyTheFormToAnotherMessage() {
        store("k", "v");
        Map<String, String> form = open("");

        new FakeLogs(cluster)
                .append(
                        "orders",
                        1,
                        MemoryRecords.withRecords(
                                Compression.NONE, List.of(new Record(0, 0, null, buffer("w"), new Header[0]))));

        assertRefused("Another message has this offset", form);
    }
}
