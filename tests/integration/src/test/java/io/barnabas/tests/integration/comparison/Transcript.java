package io.barnabas.tests.integration.comparison;

import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.Unordered;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.BaseRecords;

/**
 * Converts the messages of one broker to text that can be compared with the other's. It normalizes everything that may differ
 * between two correct brokers:
 * <ul>
 *   <li>Random ids (topics, members, cluster, fetch sessions) become names, in order of appearance.
 *   <li>The broker's port and the times from its clock become placeholders.
 *   <li>Lists are sorted, because Apache returns them in hash map order.
 *   <li>A null list of aborted transactions becomes an empty list.
 *   <li>Apache's explanation of an error becomes ours, where we have our own.
 * </ul>
 */
final class Transcript {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"
            + "|(?<=[tT]opicId=)[\\w-]{22}|(?<=clusterId=')[\\w-]{22}|(?<=sessionId=)[1-9]\\d*");
    private static final String NO_TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAAA";
    /** Milliseconds since 1970. */
    private static final Pattern TIME = Pattern.compile("\\b\\d{13}\\b");

    private static final Pattern RECORDS = Pattern.compile("MemoryRecords\\(size=\\d+, buffer=[^)]*\\)");

    private final int port;
    private final Map<String, String> names = new HashMap<>();

    Transcript(int port) {
        this.port = port;
    }

    String of(ApiMessage message, int version) {
        String text = message.getClass().getSimpleName().replace("Data", "")
                + version
                + message.toString()
                        .substring(message.getClass().getSimpleName().length());
        Iterator<BaseRecords> records = records(message).iterator();
        text = RECORDS.matcher(text).replaceAll(found -> Matcher.quoteReplacement(RecordsText.of(records.next())));
        text = text.replace("port=" + port, "port=PORT");
        text = text.replace("abortedTransactions=null", "abortedTransactions=[]");
        text = ApacheKafka.withOurExplanations(text);
        text = TIME.matcher(text).replaceAll(time -> time(Long.parseLong(time.group())));
        // Replace known ids before sorting. New ids then get their names in sorted order.
        return named(Unordered.of(ID.matcher(text).replaceAll(id -> names.getOrDefault(id.group(), id.group()))));
    }

    /** Makes record timestamps relative to the first one. Later times come from a clock and become a placeholder. */
    private static String time(long time) {
        return time > Batches.FIRST_TIME + Batches.LONGEST ? "TIME" : "T+" + (time - Batches.FIRST_TIME);
    }

    private String named(String text) {
        return ID.matcher(text)
                .replaceAll(id -> id.group().equals(NO_TOPIC_ID)
                        ? "none"
                        : names.computeIfAbsent(id.group(), missing -> "id" + names.size()));
    }

    private static List<BaseRecords> records(ApiMessage message) {
        if (message instanceof ProduceRequestData request) {
            return request.topicData().stream()
                    .flatMap(topic -> topic.partitionData().stream())
                    .map(ProduceRequestData.PartitionProduceData::records)
                    .toList();
        }
        if (message instanceof FetchResponseData response) {
            return response.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(FetchResponseData.PartitionData::records)
                    .toList();
        }
        return List.of();
    }
}
