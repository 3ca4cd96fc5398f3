package io.barnabas.console.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.messages.FakeLogs;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    private final FakeCluster cluster = new FakeCluster(1)
            .topic("__consumer_offsets", List.of(1))
            .topic("orders", List.of(1))
            .topic("other", List.of(1));
    private final FakeLogs logs = new FakeLogs(cluster);
    private final FakeTopics topics = new FakeTopics(cluster, 4_000);
    private final User user = FakeUser.without("alice", Set.of());
    private final ActionPages pages = new ActionPages(Time.SYSTEM, 1, new Templates());
    private long nextOffset;

    @BeforeEach
    void prepare() {
        cluster.answer(IncrementalAlterConfigsRequestData.class, request -> new IncrementalAlterConfigsResponseData()
                .setResponses(List.of(new AlterConfigsResourceResponse())));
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
            min.insync.replicas=2  | min.insync.replicas | 3       | false | 2 3 1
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
    void shouldNotChangeASettingWhosePreviewIsOutOfDate() {
        topics.overrides.put("cleanup.policy", "compact");
        String preview = preview("setting", "setting", "retention.ms", "value", "1");

        topics.overrides.clear();

        assertShows("have changed since the preview", confirm(preview));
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
}
