package io.barnabas.tools.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.common.message.DescribeEncryptionResponseData.StrayKey;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import io.barnabas.common.message.RewrapKeysResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.encryption.KeyFile;
import io.barnabas.tools.ScriptedCluster;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 has the replicas, and broker 2 has none. */
@Timeout(30)
class EncryptionCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<String> changes = new CopyOnWriteArrayList<>();
    private final Map<String, String> ownSettings = new ConcurrentHashMap<>();

    /** The answers of broker 1. The first precedes the change, and the last one is repeated. */
    private final Deque<DescribeEncryptionResponseData> states = new ConcurrentLinkedDeque<>();

    private final DescribeEncryptionResponseData second = new DescribeEncryptionResponseData().setMasterKey("file:old");
    private volatile Errors refusal = Errors.NONE;
    private ScriptedCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new ScriptedCluster();
        cluster.addPartition("orders", 1);
        cluster.serve(
                ApiKeys.DESCRIBE_ENCRYPTION,
                (broker, request) -> broker == 2 ? second : states.size() > 1 ? states.poll() : states.peek());
        cluster.serve(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                (broker, request) -> broker == 3 ? null : alter((IncrementalAlterConfigsRequestData) request));
        cluster.serve(
                ApiKeys.DESCRIBE_CONFIGS,
                (broker, request) -> broker == 3 ? null : describe((DescribeConfigsRequestData) request));
        cluster.serve(ApiKeys.REWRAP_KEYS, (broker, request) -> new RewrapKeysResponseData().setMasterKey("file:new"));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private ApiMessage alter(IncrementalAlterConfigsRequestData request) {
        IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
        request.resources().forEach(resource -> {
            resource.configs()
                    .forEach(each -> changes.add(resource.resourceName() + ":" + each.name()
                            + (each.configOperation() == 0 ? "=" + each.value() : " removed")));
            response.responses()
                    .add(new AlterConfigsResourceResponse()
                            .setResourceType(resource.resourceType())
                            .setResourceName(resource.resourceName())
                            .setErrorCode(refusal.code())
                            .setErrorMessage("Broker 3 runs Apache Kafka."));
        });
        return response;
    }

    private ApiMessage describe(DescribeConfigsRequestData request) {
        return new DescribeConfigsResponseData()
                .setResults(request.resources().stream()
                        .map(topic -> new DescribeConfigsResult()
                                .setResourceType(topic.resourceType())
                                .setResourceName(topic.resourceName())
                                .setConfigs(List.of(new DescribeConfigsResourceResult()
                                        .setName("barnabas.encryption")
                                        .setValue(ownSettings.getOrDefault(topic.resourceName(), "false"))
                                        .setConfigSource(
                                                (byte) (ownSettings.containsKey(topic.resourceName()) ? 1 : 5)))))
                        .toList());
    }

    private static EncryptedReplica plain() {
        return new EncryptedReplica().setTopic("orders").setPlainBytes(5000).setSettled(true);
    }

    private static EncryptedReplica encrypted(String masterKey) {
        return plain().setWanted(true).setPlainBytes(0).setEncryptedBytes(5000).setMasterKey(masterKey);
    }

    private DescribeEncryptionResponseData then(EncryptedReplica... logs) {
        DescribeEncryptionResponseData state = new DescribeEncryptionResponseData()
                .setMasterKey("file:old")
                .setReplicas(List.of(logs))
                .setMarked(
                        List.of(logs).stream().anyMatch(log -> !log.masterKey().isEmpty()));
        states.add(state);
        return state;
    }

    private int run(String words) {
        PrintStream output = new PrintStream(out, true, UTF_8);
        return new EncryptionCommand(output, new PrintStream(err, true, UTF_8), 0)
                .run(("--bootstrap-server " + cluster.bootstrap() + " " + words).split(" "));
    }

    private String printed() {
        return out.toString(UTF_8) + err.toString(UTF_8);
    }

    private void assertPrinted(String text) {
        assertTrue(printed().contains(text), this::printed);
    }

    @Test
    void shouldCreateAKeyFileAndNeverReplaceIt(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("master.key");
        assertEquals(0, run("--create-key-file " + file));
        String content = Files.readString(file);

        assertEquals(1, run("--create-key-file " + file));

        assertPrinted("barnabas.encryption.key.file=" + file.toString().replace(File.separatorChar, '/'));
        assertEquals(content, Files.readString(file));
    }

    @Test
    void shouldNotTakeAReplicaThatIsSettledWithTheOldSettingForFinished() {
        then(plain());
        then(plain());
        then(plain().setWanted(true).setSettled(false));
        then(encrypted("file:old"));

        assertEquals(0, run("--enable --topic orders"));

        assertEquals(List.of("orders:barnabas.encryption=true"), changes);
        assertPrinted("Left: 1 replica, 5 kB to rewrite...\nAll replicas are encrypted.");
    }

    @Test
    void shouldNameTheReplicasThatCannotBeEncrypted() {
        cluster.addPartition("orders", 1, 3, 4);
        then(plain().setWanted(true).setSettled(false).setProblem("There is no master key."));

        assertEquals(2, run("--enable --topic orders"));

        assertPrinted(
                """
                Left:
                  orders-0: Broker 1: There is no master key.
                  orders-1: Broker 1: The log is missing. Check the broker's log directories and master key.
                  orders-1: Broker 3 runs Apache Kafka, and stores the records readable. Reassign its replicas.
                  orders-1: Broker 4 is absent.""");
    }

    @Test
    void shouldStopWaitingOnRequest() {
        then(encrypted("file:old").setWanted(false).setSettled(false));

        assertEquals(0, run("--disable --topic orders --no-wait"));
        assertEquals(2, run("--disable --topic orders --timeout 0"));

        assertEquals("orders:barnabas.encryption=false", changes.get(0));
        assertPrinted("orders-0: Broker 1 is still rewriting.");
    }

    @Test
    void shouldPrintARefusal() {
        then(plain());
        refusal = Errors.INVALID_CONFIG;

        assertEquals(1, run("--enable --topic orders"));

        assertEquals("Topic orders: Broker 3 runs Apache Kafka.\n", printed());
    }

    @Test
    void shouldWaitForTheDefaultOnlyWhereItApplies() {
        cluster.addPartition("logs", 1);
        ownSettings.put("logs", "false");
        second.setEncryptsByDefault(true);
        then(plain(), plain().setTopic("logs"));
        then(plain(), plain().setTopic("logs")).setEncryptsByDefault(true);
        then(encrypted("file:old"), plain().setTopic("logs")).setEncryptsByDefault(true);

        assertEquals(0, run("--enable --default"));

        assertEquals(List.of(":barnabas.encryption=true"), changes);
        assertPrinted("It stays off for topics with their own setting: logs.");
        assertPrinted("Waiting for the brokers...\nAll replicas are stored as their settings ask.");
    }

    @Test
    void shouldGoBackToApacheOnlyWhenTheMarkIsGone() {
        cluster.addPartition("logs", 3);
        ownSettings.put("orders", "true");
        then(encrypted("file:old"));
        then(plain()).setMarked(true);
        then(plain());

        assertEquals(0, run("--disable --all"));

        assertEquals(List.of(":barnabas.encryption removed", "orders:barnabas.encryption removed"), changes);
        assertPrinted("Waiting for the brokers...\nNo broker has encrypted records or keys. Apache Kafka can open");
    }

    @ParameterizedTest
    @CsvSource({"--disable --all", "--rotate"})
    void shouldNotVouchForAnAbsentBroker(String words) {
        cluster.addPartition("logs", 4);
        then(plain());

        assertEquals(2, run(words));

        assertPrinted("logs-0: Broker 4 is absent.");
    }

    @Test
    void shouldReleaseTheOldMasterKeyWhenAllKeysAreWrappedAgain() {
        then(encrypted("file:old"));
        then(encrypted("file:old")).setRotating(true);
        then(encrypted("file:new"));

        assertEquals(0, run("--rotate"));

        assertPrinted("Left: 1 replica...\nNo broker needs an older master key.");
    }

    @Test
    void shouldWaitForARotationThatKeepsTheNameAndWarnOfALostKey() {
        cluster.serve(ApiKeys.REWRAP_KEYS, (broker, request) -> new RewrapKeysResponseData()
                .setMasterKey("file:old")
                .setOldKeyProblem(broker == 1 ? "It was made again." : null));
        then(encrypted("file:old"));
        then(encrypted("file:old")).setRotating(true);
        then(encrypted("file:old"));

        assertEquals(0, run("--rotate"));

        assertPrinted("Waiting for the brokers...\nNo broker needs an older master key.");
        assertPrinted("Warning: broker 1 has lost its previous master key");
    }

    @Test
    void shouldNotFinishARotationWhileABrokerCannotUnwrapItsKeys() {
        then(encrypted("file:new")).setMasterKeyProblem("A stored key cannot be unwrapped.");

        assertEquals(2, run("--rotate"));

        assertPrinted("Left:\n  Broker 1: A stored key cannot be unwrapped.");
    }

    @ParameterizedTest
    @CsvSource({"--rotate, 2", "--status, 2"})
    void shouldNameALogThatARestartHasLeftOutOfARotation(String words, int exitCode) {
        then(encrypted("file:old")).setMasterKey("file:new");

        assertEquals(exitCode, run(words));

        assertPrinted("orders-0: Broker 1 still needs file:old. To finish the rotation, run --rotate.");
    }

    @Test
    void shouldNameBrokersThatUseDifferentMasterKeys() {
        then(encrypted("file:wrong")).setMasterKey("file:wrong");

        assertEquals(2, run("--status"));

        assertPrinted("Broker 1 uses file:wrong, and other brokers do not.");
    }

    @Test
    void shouldAcceptOnlyABackupThatHasEveryKey(@TempDir Path folder) throws IOException {
        // Given a file from before the last rotation, whose comments claim more
        Path file = folder.resolve("master.key");
        String old = KeyFile.create(file);
        String outdated = Files.readString(file);
        String key = KeyFile.addKey(file);
        Path backup = Files.writeString(folder.resolve("backup.key"), outdated + "# " + key + "\n");
        second.setMasterKey(old);
        DescribeEncryptionResponseData first = then(encrypted(key)).setMasterKey(old);

        // When, then
        assertEquals(0, run("--verify-backup " + file));
        assertEquals(2, run("--verify-backup " + backup));
        assertPrinted("Left:\n  Broker 1 needs " + key + ", which the file lacks.\n\nIt is not proven");
        assertEquals(1, run("--verify-backup " + folder.resolve("missing.key")));

        first.setStrayKeys(List.of(new StrayKey().setPath("/a").setMasterKey("file:older")));
        assertEquals(2, run("--verify-backup " + file));

        first.setStrayKeys(List.of());
        cluster.addPartition("logs", 4);
        assertEquals(2, run("--verify-backup " + file));
    }

    @ParameterizedTest
    @CsvSource({"--disable --all, has the encrypted stray log /a", "--rotate, needs file:old for the stray log /a"})
    void shouldNameAStrayLogThatKeepsItsKey(String words, String text) {
        then(plain()).setStrayKeys(List.of(new StrayKey().setPath("/a").setMasterKey("file:old")));

        assertEquals(2, run(words));

        assertPrinted(text);
    }

    @Test
    void shouldKeepTheOldMasterKeyForAnOfflineLog() {
        then(encrypted("").setOffline(true).setProblem("Its key file is damaged."));

        assertEquals(2, run("--rotate"));

        assertPrinted("orders-0: Broker 1: Its key file is damaged.\n\nKeep the old master key");
    }

    @Test
    void shouldKeepTheOldMasterKeyForBrokersWithoutTheNewFile(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("master.key");
        String old = KeyFile.create(file);
        then(plain());
        cluster.serve(ApiKeys.REWRAP_KEYS, (broker, request) -> new RewrapKeysResponseData()
                .setMasterKey(
                        broker == 2 ? old : new KeyFile(file).wrap(new byte[32]).masterKey()));

        assertEquals(2, run("--rotate --key-file " + file));
        assertPrinted("Left:\n  Broker 2 still has " + old
                + " as its newest master key. Add the new key to its key file.\n\n");
        assertEquals(2, run("--rotate"));
        assertFalse(printed().contains("No broker needs"));
    }

    @Test
    void shouldKeepTheOldMasterKeyForABrokerThatCannotRewrap() {
        then(encrypted("file:old"));
        cluster.serve(
                ApiKeys.REWRAP_KEYS,
                (broker, request) -> broker == 2
                        ? new RewrapKeysResponseData().setMasterKey("file:new")
                        : new RewrapKeysResponseData()
                                .setErrorCode(Errors.KAFKA_STORAGE_ERROR.code())
                                .setErrorMessage("Vault is sealed."));

        assertEquals(2, run("--rotate --no-wait"));
        assertEquals(2, run("--rotate"));

        assertPrinted("Left:\n  Broker 1: Vault is sealed.");
    }

    @Test
    void shouldPrintTheStatusByTopicOrByReplica() {
        cluster.addPartition("orders", 1, 4);
        cluster.addPartition("secrets", 3);
        ownSettings.put("secrets", "true");
        then(
                encrypted("file:old"),
                encrypted("file:old").setPartition(1).setSettled(false).setPlainBytes(2000));

        assertEquals(2, run("--status"));
        assertEquals(2, run("--status --topic orders"));

        assertPrinted(
                """
                Topics without a setting of their own are not encrypted.

                BROKER  STATE         MASTER-KEY  APACHE-CAN-OPEN
                1       up            file:old    no
                2       up            file:old    yes
                3       Apache Kafka  -           -
                4       absent        -           -

                TOPIC    SETTING  ENCRYPTED  PLAIN  REPLICAS
                orders   on       10 kB      2 kB   1 absent, 1 being encrypted, 1 encrypted
                secrets  on       -          -      1 plain on Apache Kafka

                Problems:
                  orders-1: Broker 4 is absent. Start it, or reassign its replicas.
                  secrets-0: Broker 3 runs Apache Kafka, and stores the records readable.""");
        assertPrinted("orders-1   1       on       being encrypted  5 kB       2 kB   file:old");
    }

    @Test
    void shouldPrintTheStatusAsJson() {
        cluster.addPartition("orders", 1, 3, 4);
        then(
                encrypted("file:old"),
                encrypted("file:old").setPartition(1).setSettled(false).setPlainBytes(2000));

        assertEquals(2, run("--status --json"));

        assertEquals(
                """
                {"encryptsByDefault":false,"brokers":[{"brokerId":1,"state":"UP","masterKey":"file:old",\
                "apacheCanOpen":false},{"brokerId":2,"state":"UP","masterKey":"file:old","apacheCanOpen":true},\
                {"brokerId":3,"state":"APACHE_KAFKA","masterKey":null,"apacheCanOpen":null},{"brokerId":4,\
                "state":"ABSENT","masterKey":null,"apacheCanOpen":null}],"topics":[{"topic":"orders","enabled":true,\
                "replicas":[{"partition":0,"brokerId":1,"state":"ENCRYPTED","encryptedBytes":5000,"plainBytes":0,\
                "masterKey":"file:old"},{"partition":1,"brokerId":1,"state":"BEING_ENCRYPTED","encryptedBytes":5000,\
                "plainBytes":2000,"masterKey":"file:old"},{"partition":1,"brokerId":3,\
                "state":"PLAIN_ON_APACHE_KAFKA","encryptedBytes":null,"plainBytes":null,"masterKey":null},\
                {"partition":1,"brokerId":4,"state":"ABSENT","encryptedBytes":null,"plainBytes":null,\
                "masterKey":null}]}],"problems":[{"brokerId":3,\
                "message":"Broker 3 runs Apache Kafka, and stores the records readable. Reassign its replicas.",\
                "partitions":[{"topic":"orders","partition":1}]},{"brokerId":4,\
                "message":"Broker 4 is absent. Start it, or reassign its replicas.","partitions":[{"topic":"orders",\
                "partition":1}]}]}""",
                printed().strip());
    }

    @Test
    void shouldPrintTheEndOfAChangeAsJsonAndItsProgressElsewhere() {
        then(encrypted("file:old"));
        then(encrypted("file:old")).setRotating(true);
        then(encrypted("file:new"));

        assertEquals(0, run("--rotate --json"));
        assertEquals(0, run("--disable --topic orders --no-wait --json"));
        assertEquals(2, run("--disable --topic orders --timeout 0 --json"));

        assertEquals(
                """
                {"addedMasterKey":null,"brokers":[{"brokerId":1,"masterKey":"file:new","problem":null,"oldKeyProblem":null},\
                {"brokerId":2,"masterKey":"file:new","problem":null,"oldKeyProblem":null}],"complete":true,"problems":[]}
                {"complete":null,"problems":[]}
                {"complete":false,"problems":[{"brokerId":1,"message":"Broker 1 still has the old setting.",\
                "partitions":[{"topic":"orders","partition":0}]}]}""",
                out.toString(UTF_8).strip());
        assertPrinted("Left: 1 replica...");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            --topic orders | One of --status,
            --enable | One of --topic, --default is required
            --enable --all | --all needs --disable
            --disable --all --topic orders | Option "[topic]" can't be used with option "[all]"
            --rotate --topic orders | Option "[topic]" can't be used with option "[rotate]"
            --enable --default --key-file a | --key-file needs --rotate
            --enable --topic order | There is no topic order.
            --create-key-file a --json | Option "[create-key-file]" can't be used with option "[json]"
            """)
    void shouldRefuseMistakes(String words, String message) {
        assertEquals(1, run(words));

        assertTrue(printed().startsWith(message), this::printed);
        assertEquals(List.of(), changes);
    }
}
