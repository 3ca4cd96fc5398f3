package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.common.NewerFormatException;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.Receipt;
import io.barnabas.metadata.Erasure.Report;
import io.barnabas.metadata.FinishedErasures;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The nodes under {@code /barnabas/erasure}. Decoding throws {@link IllegalArgumentException} for invalid data. */
public final class ErasureZNode {
    private static final String PARENT = BarnabasZNode.PATH + "/erasure";

    /** The folder with the secret and the hashes of each open erasure. It is set with every change, so that one watch is enough. */
    public static final String OPEN = PARENT + "/open";
    /** The folder with a child for each erasure, which has one for the report of each broker. */
    public static final String REQUESTS = PARENT + "/requests";
    /** The folder with the {@link FinishedErasures} of each topic that has some. It is set when one is written. */
    public static final String TOPICS = PARENT + "/topics";
    /** The folders that must exist, parents first. */
    public static final List<String> FOLDERS = List.of(BarnabasZNode.PATH, PARENT, REQUESTS, TOPICS, OPEN);

    private static final int VERSION = 1;

    private ErasureZNode() {}

    public static String keysPath(Uuid id) {
        return OPEN + "/" + id;
    }

    public static String path(Uuid id) {
        return REQUESTS + "/" + id;
    }

    public static String reportPath(Uuid id, int broker) {
        return path(id) + "/" + broker;
    }

    public static String topicPath(String topic) {
        return TOPICS + "/" + topic;
    }

    public static byte[] encode(KeyHashes keys) {
        Map<String, Object> json = versioned();
        json.put("secret", Base64.getEncoder().encodeToString(keys.secret()));
        json.put("hashes", Base64.getEncoder().encodeToString(keys.hashes()));
        return Json.bytes(json);
    }

    /**
     * Decodes the secret and the hashes of an erasure.
     *
     * @throws IllegalArgumentException if the data is invalid. The message does not quote it
     */
    public static KeyHashes decodeKeys(Uuid id, byte @Nullable [] data) {
        try {
            Fields fields = Fields.ofBarnabas(keysPath(id), data);
            return new KeyHashes(
                    Base64.getDecoder().decode(fields.text("secret")),
                    Base64.getDecoder().decode(fields.text("hashes")));
        } catch (NewerFormatException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(keysPath(id) + " is invalid");
        }
    }

    public static byte[] encode(Erasure erasure) {
        Map<String, Object> json = versioned();
        json.put("principal", erasure.principal());
        json.put("reference", erasure.reference());
        json.put("keys", erasure.keys());
        json.put("state", erasure.state().name().toLowerCase(Locale.ROOT));
        json.put("created", erasure.createdMs());
        json.put("ended", erasure.endedMs());
        List<Map<String, Object>> topics = new ArrayList<>();
        for (Erasure.Topic topic : erasure.topics()) {
            Map<String, Object> each = new LinkedHashMap<>();
            each.put("topic", topic.name());
            each.put("topic_id", topic.id().toString());
            each.put("end_offsets", topic.endOffsets());
            if (topic.wasTiered()) {
                each.put("was_tiered", true);
            }
            topics.add(each);
        }
        json.put("topics", topics);
        return Json.bytes(json);
    }

    public static Erasure decode(Uuid id, byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(path(id), data);
        return new Erasure(
                id,
                fields.text("principal"),
                fields.has("reference") ? fields.text("reference") : "",
                fields.integer("keys"),
                fields.objects("topics").stream()
                        .map(each -> new Erasure.Topic(
                                each.text("topic"),
                                Uuid.fromString(each.text("topic_id")),
                                each.texts("end_offsets").stream()
                                        .map(Long::valueOf)
                                        .toList(),
                                each.has("was_tiered")))
                        .toList(),
                Erasure.State.valueOf(fields.text("state").toUpperCase(Locale.ROOT)),
                fields.number("created"),
                fields.number("ended"));
    }

    /** Encodes a broker's report. The field names are short, because a broker can have thousands of receipts. */
    public static byte[] encode(Report report) {
        Map<String, List<Map<String, Object>>> byTopic = new TreeMap<>();
        report.receipts().forEach((partition, receipt) -> {
            Map<String, Object> each = new LinkedHashMap<>();
            each.put("p", partition.partition());
            each.put("signed", receipt.confirmedMs());
            each.put("removed", receipt.removedRecords());
            each.put("read", receipt.readBytes());
            if (!receipt.problem().isEmpty()) {
                each.put("problem", receipt.problem());
            }
            byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                    .add(each);
        });
        List<Map<String, Object>> topics = new ArrayList<>();
        byTopic.forEach((topic, receipts) -> topics.add(new TreeMap<>(Map.of("name", topic, "receipts", receipts))));
        Map<String, Object> json = versioned();
        json.put("revision", report.revision());
        json.put("confirms", report.reconfirmedRevision());
        json.put("marks", true);
        json.put("topics", topics);
        return Json.bytes(json);
    }

    /** Whether the broker of a report marks its logs before it confirms. Earlier versions did not. */
    public static boolean hasMarks(Uuid id, int broker, byte @Nullable [] report) {
        return Fields.ofBarnabas(reportPath(id, broker), report).has("marks");
    }

    public static Report decodeReport(Uuid id, int broker, byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(reportPath(id, broker), data);
        SortedMap<TopicPartition, Receipt> receipts = new TreeMap<>();
        for (Fields topic : fields.objects("topics")) {
            for (Fields each : topic.objects("receipts")) {
                receipts.put(
                        new TopicPartition(topic.text("name"), each.integer("p")),
                        new Receipt(
                                each.number("signed"),
                                each.number("removed"),
                                each.number("read"),
                                each.has("problem") ? each.text("problem") : ""));
            }
        }
        return new Report(receipts, fields.number("revision"), fields.number("confirms"));
    }

    public static byte[] encode(FinishedErasures finished) {
        Map<String, Object> json = versioned();
        json.put("topic_id", finished.topicId().toString());
        json.put("count", finished.count());
        json.put(
                "last",
                finished.last().stream()
                        .map(each -> new TreeMap<>(
                                Map.<String, Object>of("id", each.id().toString(), "partitions", each.partitions())))
                        .toList());
        return Json.bytes(json);
    }

    public static FinishedErasures decodeFinished(String topic, byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(topicPath(topic), data);
        return new FinishedErasures(
                Uuid.fromString(fields.text("topic_id")),
                fields.number("count"),
                fields.objects("last").stream()
                        .map(each -> new FinishedErasures.Entry(
                                Uuid.fromString(each.text("id")), each.integer("partitions")))
                        .toList());
    }

    private static Map<String, Object> versioned() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", VERSION);
        return json;
    }
}
