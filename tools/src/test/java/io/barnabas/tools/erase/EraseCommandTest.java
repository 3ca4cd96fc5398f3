package io.barnabas.tools.erase;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Murmur2;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeErasuresResponseData;
import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.message.DescribeErasuresResponseData.ErasedReplica;
import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.message.EraseRecordsResponseData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.PreviewErasureRequestData;
import io.barnabas.common.message.PreviewErasureResponseData;
import io.barnabas.common.message.PreviewErasureResponseData.MatchedKey;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.message.ProduceResponseData.TopicProduceResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.tools.ScriptedCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class EraseCommandTest {
    private static final Uuid ID = new Uuid(1, 2);
    private static final String EXECUTE = "--topic orders --key alice --execute";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<EraseRecordsRequestData> requests = new CopyOnWriteArrayList<>();

    /** The answers to DescribeErasures. The last one is repeated. */
    private final Deque<DescribedErasure> states = new ConcurrentLinkedDeque<>();

    private final Set<Integer> tombstones = ConcurrentHashMap.newKeySet();
    private volatile DescribedErasure described;
    private ScriptedCluster cluster;
    private byte[] input = {};

    @BeforeEach
    void start() throws IOException {
        cluster = new ScriptedCluster();
        cluster.addPartition("orders", 2, 1);
        cluster.addPartition("orders", 1, 2);
        cluster.addPartition("__consumer_offsets", 1);
        cluster.serve(ApiKeys.PREVIEW_ERASURE, (broker, request) -> part(broker, (PreviewErasureRequestData) request));
        cluster.serve(ApiKeys.ERASE_RECORDS, (broker, request) -> {
            requests.add((EraseRecordsRequestData) request);
            return new EraseRecordsResponseData();
        });
        cluster.serve(ApiKeys.DESCRIBE_ERASURES, (broker, request) -> {
            described = states.size() > 1 ? states.poll() : states.peek();
            return new DescribeErasuresResponseData().setErasures(described == null ? List.of() : List.of(described));
        });
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
        assertFalse((out() + err()).contains("alice"), "A key was printed");
    }

    /** Only broker 2 has matches: in the middle two of four parts, and not in partition 1. */
    private static PreviewErasureResponseData part(int broker, PreviewErasureRequestData request) {
        long from = request.fromOffset();
        PreviewErasureResponseData part =
                new PreviewErasureResponseData().setReadBytes(1000).setNextOffset(from < 30 ? from + 10 : -1);
        return broker == 2 && request.partition() != 1 && (from == 10 || from == 20)
                ? part.setRecords(2)
                        .setFirstOffset(from + 1)
                        .setLastOffset(from + 5)
                        .setKeys(matches(request))
                : part;
    }

    /** The records have the keys alice and carol. */
    private static List<MatchedKey> matches(PreviewErasureRequestData request) {
        KeyHashes.Matcher matcher = new KeyHashes(request.secret(), request.hashes()).newMatcher();
        return Stream.of("alice", "carol")
                .map(key -> {
                    matcher.accept(UTF_8.encode(key));
                    return new MatchedKey().setIndex(matcher.match()).setRecords(key.equals("alice") ? 2 : 1);
                })
                .filter(key -> key.index() >= 0)
                .toList();
    }

    private static DescribedErasure erasure(String state, String... replicas) {
        List<ErasedReplica> all = new ArrayList<>();
        for (String each : replicas) {
            ErasedReplica replica = new ErasedReplica()
                    .setTopic("orders")
                    .setPartition(all.size() / 2)
                    .setBrokerId(1 + all.size() % 2)
                    .setState(each.equals("unpinned") ? "working" : each)
                    .setEndOffset(each.equals("unpinned") ? -1 : 40)
                    .setSignedMs(-1)
                    .setProblem("The disk is full.");
            all.add(
                    each.equals("signed")
                            ? replica.setSignedMs(5000).setRemovedRecords(4).setReadBytes(3000)
                            : replica);
        }
        return new DescribedErasure()
                .setId(ID)
                .setPrincipal("User:dpo")
                .setTopics(List.of("orders"))
                .setKeys(1)
                .setState(state)
                .setEndedMs(state.equals("open") ? -1 : 6000)
                .setReplicas(all);
    }

    private int run(String words) {
        PrintStream output = new PrintStream(out, true, UTF_8);
        return new EraseCommand(new ByteArrayInputStream(input), output, new PrintStream(err, true, UTF_8), 0)
                .run(("--bootstrap-server " + cluster.bootstrap() + " " + words).split(" "));
    }

    private String out() {
        return out.toString(UTF_8);
    }

    private String err() {
        return err.toString(UTF_8);
    }

    private void assertPrinted(String text) {
        assertTrue(out().contains(text), () -> out() + err());
    }

    private void assertSent(int request, byte[]... keys) {
        EraseRecordsRequestData sent = requests.get(request);
        assertTrue(Arrays.equals(KeyHashes.of(sent.secret(), List.of(keys)).hashes(), sent.hashes()));
    }

    @Test
    void shouldPreviewAtEveryReplicaAndChangeNothing() {
        cluster.addPartition("orders", 3, 2);
        cluster.addPartition("orders", 3, 4);
        cluster.addPartition("orders", 1, 2);

        assertEquals(0, run("--topic orders --key alice"));

        assertPrinted(
                """
                PARTITION  RECORDS  FIRST-OFFSET  LAST-OFFSET  BROKERS
                orders-0   4        11            25           2
                orders-2   4        11            25           2
                orders-4   4        11            25           2

                Not searched:
                  orders-2: Broker 3 runs Apache Kafka.
                  orders-3: Broker 3 runs Apache Kafka. Broker 4 is absent.

                Found 12 records in 3 partitions. Searched 28 kB in only 4 of 5 partitions.
                Nothing was changed""");
        assertEquals(List.of(), requests);
    }

    @Test
    void shouldNotCountAPartitionAsSearchedIfNoReplicaCanReadAllOfIt() {
        cluster.serve(ApiKeys.PREVIEW_ERASURE, (broker, request) -> {
            PreviewErasureRequestData asked = (PreviewErasureRequestData) request;
            boolean damaged = asked.partition() == 1 && asked.fromOffset() == 10;
            return part(broker, asked).setUnreadableOffset(damaged ? 12 : -1);
        });

        assertEquals(0, run("--topic orders --key alice"));

        assertPrinted("cannot read the records at offset 12.");
        assertPrinted("in only 1 of 2 partitions.");
    }

    @Test
    void shouldEndWithTheReceiptsWhenTheRequestIsDone() {
        states.addAll(List.of(
                erasure("open", "signed", "working"),
                erasure("open", "signed", "signed"),
                erasure("done", "signed", "signed")));

        assertEquals(0, run(EXECUTE));

        assertSent(0, "alice".getBytes(UTF_8));
        assertEquals(List.of("orders"), requests.get(0).topics());
        assertPrinted("Stored the request " + requests.get(0).id() + ".");
        assertPrinted("Receipts: 1 of 2...");
        assertPrinted(
                """
                PARTITION  BROKER  STATE   BELOW-OFFSET  REMOVED  READ-AGAIN  SIGNED
                orders-0   1       signed  40            4        3 kB        1970-01-01T00:00:05Z
                orders-0   2       signed  40            4        3 kB        1970-01-01T00:00:05Z

                Receipts: 2 of 2. The erasure is complete""");
        assertPrinted("Old backups still have the records");
    }

    @Test
    void shouldCountTheRecordsOfEachKeyOnceForAllReplicas() {
        cluster.addPartition("orders", 2, 1);
        cluster.serve(ApiKeys.PREVIEW_ERASURE, (broker, request) -> part(2, (PreviewErasureRequestData) request));
        input = "carol\n\nalice\nbob\ncarol".getBytes(UTF_16);

        assertEquals(0, run("--topic orders --key-file -"));

        assertPrinted(
                """
                KEY     RECORDS
                Line 1  4
                Line 3  8
                Line 4  0

                Not found:
                  Line 4: no record has this key.
                """);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            `alice `           | ` Without the spaces around it, it would match 4 records.`
            `\t\u00A0alice\u200B` | ` Without the spaces around it, it would match 4 records.`
            "alice"            | ` Without its quotes, it would match 4 records.`
            ` 'alice ' `       | ` Without its quotes, it would match 4 records.`
            \u201Calice\u201D  | ` Without its quotes, it would match 4 records.`
            `"alicia" `        | ``
            """)
    void shouldEraseAKeyWithoutRecordsAsGivenAndFail(String key, String note) {
        states.add(erasure("done", "signed"));
        input = ("carol\n" + key).getBytes(UTF_8);

        assertEquals(1, run("--topic orders --key-file - --execute"));
        assertEquals(1, run("--topic orders --key-file - --execute --no-wait"));

        assertEquals(2, requests.size());
        assertSent(0, "carol".getBytes(UTF_8), key.getBytes(UTF_8));
        assertPrinted("  Line 2: no record has this key." + note + "\n");
        assertPrinted("Receipts: 1 of 1.");
        assertFalse(out().contains("complete"), out());
        assertTrue(err().startsWith("No record was found for 1 key") && err().contains("Line 2."), err());
    }

    @Test
    void shouldAcceptKeysWithoutRecordsOnRequest() {
        states.add(erasure("done", "signed"));

        assertEquals(0, run("--topic orders --key bob --execute --allow-unmatched"));
        assertEquals(2, run("--topic orders --key bob --execute --allow-unmatched --no-wait"));

        assertPrinted("Key 1: no record has this key.");
        assertPrinted("The erasure is complete");
    }

    @Test
    void shouldReturnWhenOnlyReplicasAreLeftThatNeedAnOperator() {
        states.add(erasure("open", "working", "absent", "apache", "failing"));
        states.add(erasure("open", "signed", "absent", "apache", "failing"));

        assertEquals(2, run(EXECUTE));

        assertPrinted("orders-0: Broker 2 is absent. Start it");
        assertPrinted("orders-1: Broker 1 runs Apache Kafka");
        assertPrinted("orders-1: Broker 2 fails, and tries again: The disk is full.");
        assertPrinted("Receipts: 1 of 4. The request stays open");
    }

    @Test
    void shouldSucceedOnlyWithAllReceipts() {
        assertEquals(2, run(EXECUTE + " --timeout 0"));
        states.add(erasure("open", "working"));
        assertEquals(2, run(EXECUTE + " --timeout 0"));
        assertEquals(2, run(EXECUTE + " --no-wait"));
        states.add(erasure("abandoned", "working"));
        assertEquals(1, run(EXECUTE));

        assertPrinted("orders-0   1       unsigned");
        assertEquals(
                4,
                requests.stream()
                        .map(each -> Arrays.toString(each.secret()))
                        .distinct()
                        .count());
    }

    @Test
    void shouldPrintThePreviewAndTheReceiptsAsJsonAlsoIfAKeyIsNotFound() {
        states.add(erasure("done", "signed"));
        input = "carol\n\n'alice'".getBytes(UTF_8);

        assertEquals(1, run("--topic orders --key-file - --execute --json"));

        assertEquals(
                """
                {"records":4,"partitions":[{"topic":"orders","partition":0,"records":4,"firstOffset":11,\
                "lastOffset":25,"brokerIds":[2],"readBytes":8000,"searched":true,"erasable":true,"problem":null},\
                {"topic":"orders","partition":1,"records":0,"firstOffset":null,"lastOffset":null,"brokerIds":[],\
                "readBytes":8000,"searched":true,"erasable":true,"problem":null}],"keys":[{"position":1,\
                "records":2},{"position":3,"records":0}],\
                "notFound":["Line 3: no record has this key. Without its quotes, it would match 4 records."],\
                "id":"ID","tombstones":null,"request":{"id":"AAAAAAAAAAEAAAAAAAAAAg","state":"DONE","storedMs":0,\
                "endedMs":6000,"principal":"User:dpo","reference":null,"keyCount":1,"topics":["orders"],\
                "formerlyTiered":[],"replicas":[{"topic":"orders","partition":0,"brokerId":1,"state":"SIGNED",\
                "belowOffset":40,"removedRecords":4,"readBytes":3000,"signedMs":5000,"problem":null}]}}""",
                out().strip().replace(requests.get(0).id().toString(), "ID"));
        assertTrue(err().contains("Stored the request"), err());
    }

    @Test
    void shouldPrintEarlierRequestsAsJson() {
        states.add(erasure("open", "unpinned", "failing").setReference("GDPR-17"));

        assertEquals(2, run("--status --json"));
        assertEquals(2, run("--status --json --id " + ID));

        assertEquals(
                """
                {"requests":[{"id":"AAAAAAAAAAEAAAAAAAAAAg","state":"OPEN","storedMs":0,"endedMs":null,\
                "principal":"User:dpo","reference":"GDPR-17","keyCount":1,"topics":["orders"]}]}
                {"requests":[{"id":"AAAAAAAAAAEAAAAAAAAAAg","state":"OPEN","storedMs":0,"endedMs":null,\
                "principal":"User:dpo","reference":"GDPR-17","keyCount":1,"topics":["orders"],"formerlyTiered":[],\
                "replicas":[{"topic":"orders","partition":0,"brokerId":1,"state":"WORKING","belowOffset":null,\
                "removedRecords":null,"readBytes":null,"signedMs":null,\
                "problem":"Broker 1 waits for the end offset, which needs a leader that serves and a committed log. If this lasts, run kafka-doctor.sh."},\
                {"topic":"orders","partition":0,"brokerId":2,"state":"FAILING","belowOffset":40,\
                "removedRecords":null,"readBytes":null,"signedMs":null,\
                "problem":"Broker 2 fails, and tries again: The disk is full."}]}]}""",
                (out() + err()).strip());
    }

    @Test
    void shouldSumUpManyReceiptsByBroker() {
        states.add(erasure("done", "signed ".repeat(60).split(" ")));

        assertEquals(0, run(EXECUTE));

        assertPrinted("2       30 of 30  120      90 kB       1970-01-01T00:00:05Z");
    }

    @Test
    void shouldRefuseIfTheEndOfALogWouldMove() {
        cluster.serve(ApiKeys.PREVIEW_ERASURE, (broker, request) -> new PreviewErasureResponseData()
                .setMovesEnd(broker == 1));

        assertEquals(1, run(EXECUTE));

        assertTrue(err().startsWith("The last record of orders-1 cannot be erased"), err());
        assertEquals(List.of(), requests);
    }

    @Test
    void shouldFailWithoutThePermissionToPreview() {
        cluster.serve(ApiKeys.PREVIEW_ERASURE, (broker, request) -> new PreviewErasureResponseData()
                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));

        assertEquals(1, run(EXECUTE));

        assertEquals(List.of(), requests);
    }

    private void serveProducers(Errors error) {
        cluster.serve(ApiKeys.INIT_PRODUCER_ID, (broker, request) -> new InitProducerIdResponseData().setProducerId(1));
        cluster.serve(ApiKeys.PRODUCE, (broker, message) -> {
            ProduceRequestData request = (ProduceRequestData) message;
            boolean safe = request.acks() == -1 && described.replicas().get(1).endOffset() >= 0;
            TopicProduceResponse topic = new TopicProduceResponse().setName("orders");
            request.topicData().get(0).partitionData().forEach(partition -> {
                tombstones.add(safe ? partition.index() : -1);
                topic.partitionResponses()
                        .add(new PartitionProduceResponse()
                                .setIndex(partition.index())
                                .setErrorCode(error.code()));
            });
            return new ProduceResponseData().setResponses(List.of(topic));
        });
    }

    @Test
    void shouldWriteTombstonesWhereTheKeyWasAndWhereItBelongsAfterTheEndsArePinned() {
        cluster.addPartition("orders", 1);
        serveProducers(Errors.NONE);
        states.addAll(List.of(
                erasure("open", "working", "unpinned"),
                erasure("open", "working", "working"),
                erasure("done", "signed", "signed")));

        assertEquals(0, run("--topic orders --key carol --execute --tombstone"), this::err);

        assertEquals(Set.of(0, Murmur2.partition("carol".getBytes(UTF_8), 3)), tombstones);
        assertPrinted("Wrote 2 tombstones.");
    }

    @Test
    void shouldFailAndStillShowTheReceiptsIfTombstonesAreMissing() {
        serveProducers(Errors.TOPIC_AUTHORIZATION_FAILED);
        states.add(erasure("open", "signed", "unpinned"));
        assertEquals(1, run(EXECUTE + " --tombstone --timeout 0"));
        assertEquals(Set.of(), tombstones);

        states.add(erasure("done", "signed", "signed"));
        assertEquals(1, run(EXECUTE + " --tombstone"));

        assertTrue(
                err().startsWith("No tombstone was written") && err().contains("Could not write all tombstones"),
                err());
        assertPrinted("Receipts: 2 of 2.");
    }

    @Test
    void shouldReadKeysInEveryFormat() {
        input = "\uFEFFalice\r\n\n \u00e9 \nalice".getBytes(UTF_8);
        run("--topic orders --key-file - --execute --no-wait");
        run("--topic orders --key 00fF --key 01 --key-format hex --execute --no-wait");
        run("--topic orders --key AP8= --key-format base64 --execute --no-wait");

        assertSent(0, "alice".getBytes(UTF_8), " \u00e9 ".getBytes(UTF_8));
        assertSent(1, new byte[] {0, -1}, new byte[] {1});
        assertSent(2, new byte[] {0, -1});
    }

    @Test
    void shouldRefuseFilesThatAreNotTextOrTooLong() {
        input = new byte[] {'a', -23};
        assertEquals(1, run("--topic orders --key-file -"));
        input = IntStream.rangeClosed(0, 10_000)
                .mapToObj(String::valueOf)
                .collect(Collectors.joining("\n"))
                .getBytes(UTF_8);
        assertEquals(1, run("--topic orders --key-file -"));

        assertTrue(
                err().startsWith("The keys are not text: line 1 is not valid UTF-8")
                        && err().contains("at most 10,000 keys"),
                err());
    }

    @Test
    void shouldShowAndAbandonAnEarlierRequest() {
        states.add(erasure("open", "signed", "absent"));
        assertEquals(2, run("--status"));
        assertEquals(2, run("--status --id " + ID));
        assertEquals(0, run("--abandon " + ID));
        states.clear();
        states.add(erasure("done", "signed"));
        assertEquals(0, run("--status"));
        assertEquals(0, run("--abandon " + ID));

        assertPrinted(ID + "  open   1970-01-01T00:00:00Z  -      User:dpo  1     orders");
        assertPrinted("orders-0   2       absent  40            -        -           -");
        assertPrinted("is done already.");
        assertEquals(
                List.of(new EraseRecordsRequestData().setId(ID).setAbandon(true))
                        .toString(),
                requests.toString());
    }

    @ParameterizedTest
    @CsvSource({"--export, true", "--export, false", EXECUTE + ", true", EXECUTE + ", false"})
    void shouldSayWhatTheReceiptsOfATopicThatWasTieredDoNotCover(String command, boolean wasTiered) {
        states.add(erasure("done", "signed").setFormerlyTiered(wasTiered ? List.of("orders") : List.of()));

        assertEquals(0, run(command));

        assertEquals(wasTiered, out().contains("Formerly tiered: orders."), out());
        assertEquals(wasTiered, out().contains("backups of the store and late uploads are not covered"), out());
    }

    @Test
    void shouldSendAReferenceAndExportItWithTheReceipts() {
        run(EXECUTE + " --no-wait --reference GDPR-17");
        states.add(erasure("open").setReference(requests.get(0).reference()));
        states.add(erasure("open", "signed", "unpinned").setReference("GDPR-17"));
        out.reset();

        assertEquals(0, run("--export"));

        assertEquals("GDPR-17", requests.get(0).reference());
        assertEquals(
                """
                {"id":"AAAAAAAAAAEAAAAAAAAAAg","reference":"GDPR-17","state":"open","principal":"User:dpo",\
                "stored":"1970-01-01T00:00:00Z","ended":null,"keys":1,"topics":["orders"],"replicas":[\
                {"topic":"orders","partition":0,"broker":1,"belowOffset":40,"signed":"1970-01-01T00:00:05Z",\
                "removedRecords":4,"readBytes":3000},\
                {"topic":"orders","partition":0,"broker":2,"belowOffset":null,"signed":null,\
                "removedRecords":0,"readBytes":0}]}""",
                out().strip());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            --key alice | One of --topic,
            --topic orders | One of --key-file, --key
            --topic orders --key bob alice | An argument belongs to no option
            --topic orders --key= | --key must not be empty
            --topic orders --key \uFFFD\uFFFDalice | A --key starts with a dash
            --topic orders --key alice\uFFFD | A --key starts with a dash
            --topic orders --key 00 --key alice --key-format hex | Key 2 is not valid hex.
            --topic orders --key-file - --execute | The input has no keys.
            --topic orders --key alice --tombstone | --tombstone needs --execute
            --topic orders --key alice --execute --tombstone --no-wait | Option "[no-wait]" can't be used
            --topic order --key alice --execute | There is no topic order.
            --topic __consumer_offsets --key alice --execute | __consumer_offsets is an internal topic.
            --status --execute | Option "[status]" can't be used
            --abandon AAAAAAAAAAEAAAAAAAAAAg --json | Option "[json]" can't be used
            --status --id 12 | The id of a request has 22 characters
            --abandon AAAAAAAAAAEAAAAAAAAAAg | There is no request
            """)
    void shouldRefuseMistakes(String words, String message) {
        assertEquals(1, run(words));

        assertTrue(err().startsWith(message), err());
        assertEquals(List.of(), requests);
    }
}
