package io.barnabas.tools.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the settings of containers whose variables are those of real compose files. A case is a text file: variables, files and
 * folders of the container, and then the settings that these must lead to. {@code $ROOT} is the folder of the container.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Containers have Unix paths and permissions")
class ConfigureContainerTest {
    private static final String EXPECTED = "--- ";
    private static final String CHARTS_FILE = "/opt/bitnami/kafka/config/server.properties";
    private static final String VOLUMES_FILE = "/bitnami/kafka/config/server.properties";
    private static final String CHARTS_JAAS = "/opt/bitnami/kafka/config/kafka_jaas.conf";
    private static final String CHART_WITH_SASL = "KAFKA_OPTS=-Djava.security.auth.login.config=" + CHARTS_JAAS
            + " KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181 KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092 KAFKA_CLIENT_USERS=zoe,ann";

    @TempDir
    Path folder;

    private Path root;
    private Path home;
    private final List<String> log = new ArrayList<>();

    @BeforeEach
    void makeFolders() throws IOException {
        root = Files.createDirectories(folder.resolve("container"));
        home = Files.createDirectories(folder.resolve("home/config")).getParent();
        Files.writeString(
                home.resolve("config/log4j.properties"),
                "log4j.appender.stdout=Console\nlog4j.appender.file=File\nlog4j.logger.kafka.controller=INFO, fileAppender\n");
    }

    static List<Path> cases() throws IOException, URISyntaxException {
        Path any = Path.of(Objects.requireNonNull(ConfigureContainerTest.class.getResource("connect.txt"))
                .toURI());
        try (Stream<Path> files = Files.list(any.getParent())) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldTranslateTheVariablesOfOtherImages(Path test) throws IOException {
        // Given
        Map<String, String> variables = new HashMap<>();
        StringBuilder expected = new StringBuilder();
        for (String line :
                Files.readString(test).replace("$ROOT", root.toString()).lines().toList()) {
            if (expected.length() > 0 || line.startsWith(EXPECTED)) {
                expected.append(line).append('\n');
            } else if (line.startsWith("folder ")) {
                Files.createDirectories(inContainer(line.substring("folder ".length())));
            } else if (line.startsWith("file ")) {
                String[] file = line.substring("file ".length()).split("=", 2);
                mount(file[0], file[1] + "\n");
            } else if (!line.startsWith("#")) {
                String[] variable = line.split("=", 2);
                variables.put(variable[0], variable[1]);
            }
        }

        // When
        configure(variables);

        // Then
        assertEquals(expected.toString(), written());
    }

    @Test
    void shouldWriteTheLogToTheOutputOfTheContainer() throws IOException {
        // When
        configure(Map.of(
                "KAFKA_LOG4J_ROOT_LOGLEVEL", "WARN", "KAFKA_LOG4J_LOGGERS", "state.change.logger=DEBUG,kafka=INFO"));

        // Then
        assertEquals(
                """
                log4j.rootLogger=WARN, stdout
                log4j.appender.stdout=Console
                log4j.logger.kafka.controller=INFO
                log4j.logger.state.change.logger=DEBUG
                log4j.logger.kafka=INFO
                """,
                Files.readString(inContainer("/etc/kafka/log4j.properties")));
    }

    @Test
    void shouldSetTheLevelOfZooKeepersOwnLogger() throws IOException {
        configure(Map.of("ZOO_LOG_LEVEL", "ERROR"));

        String settings = Files.readString(inContainer("/etc/kafka/log4j.properties"));
        assertTrue(settings.endsWith("log4j.logger.org.apache.zookeeper=ERROR\n"), settings);
    }

    @Test
    void shouldPreferAMountedFileToTheVariablesOfBitnami() throws IOException {
        // Given
        Path mounted = inContainer("/bitnami/kafka/config/server.properties");
        Files.createDirectories(mounted.getParent());
        Files.writeString(mounted, "zookeeper.connect=zk:2181\nlog.dirs=/data\nsuper.users=a\\\\b\n");

        // When
        configure(Map.of("KAFKA_CFG_ZOOKEEPER_CONNECT", "other:2181", "ALLOW_PLAINTEXT_LISTENER", "yes"));

        // Then
        String settings = written();
        assertTrue(settings.contains("zookeeper.connect=zk:2181\n"), settings);
        assertTrue(settings.contains("super.users=a\\\\b\n"), settings);
    }

    @ParameterizedTest
    @CsvSource({
        "/etc/kafka/server.properties, BARNABAS_ROLE=broker",
        "/etc/kafka/kafka.properties, BARNABAS_CONF_DIR=/tmp/barnabas",
        "/bitnami/kafka/conf/server.properties, KAFKA_CFG_BROKER_ID=1",
        "/bitnami/kafka/config/server.properties, KAFKA_MOUNTED_CONF_DIR=/other",
        "/opt/kafka/config/zookeeper.properties, ZOO_MY_ID=1"
    })
    void shouldNotStartWithAFileInAPlaceThatIsNotRead(String file, String variables) throws IOException {
        mount(file, "listeners=SSL://:9092");

        assertRefused(variables, inContainer(file) + " would have no effect");
    }

    @Test
    void shouldNotStartWithTwoDifferentFiles() throws IOException {
        mount(CHARTS_FILE, "zookeeper.connect=zk:2181");
        mount(VOLUMES_FILE, "zookeeper.connect=zk:2181\nlisteners=SSL://:9092");

        assertRefused("BARNABAS_ROLE=broker", inContainer(VOLUMES_FILE) + " would have no effect");
    }

    @Test
    void shouldIgnoreTheMountPointThatAnOlderChartLeftOnTheVolume() throws IOException {
        mount(CHARTS_FILE, "zookeeper.connect=zk:2181");
        mount(VOLUMES_FILE, "");

        configure(Map.of());

        assertTrue(written().contains("zookeeper.connect=zk:2181\n"), written());
    }

    @Test
    void shouldRunABrokerForItsFileInSpiteOfAVariableOfZooKeeper() throws IOException {
        mount(CHARTS_FILE, "zookeeper.connect=zk:2181");

        configure(Map.of("ZOOKEEPER_HOST", "zk"));

        assertTrue(written().startsWith("--- kafka.properties"), written());
    }

    @Test
    void shouldNotRunAPrivateZooKeeperForAnEmptyFile() throws IOException {
        mount(CHARTS_FILE, "");

        assertRefused("BARNABAS_ROLE=broker", inContainer(CHARTS_FILE) + " does not set zookeeper.connect");
    }

    @Test
    void shouldNotStartIfDockerMountedAFolderForAMissingFile() throws IOException {
        Files.createDirectories(inContainer(CHARTS_FILE));

        assertRefused("BARNABAS_ROLE=broker", inContainer(CHARTS_FILE) + " is a folder");
    }

    @Test
    void shouldNotIgnoreZooKeepersFileInTheContainerOfABroker() throws IOException {
        mount("/conf/zoo.cfg", "sessionRequireClientSASLAuth=true");

        assertRefused("KAFKA_NODE_ID=1", "The mounted zoo.cfg would have no effect");
    }

    @Test
    void shouldNotTakeTheExampleOfTheImageForAMountedFile() throws IOException {
        // Given
        String example = "zookeeper.connect=localhost:2181";
        Files.writeString(home.resolve("config/server.properties"), example);
        mount(CHARTS_FILE, example);

        // When
        configure(Map.of("KAFKA_ZOOKEEPER_CONNECT", "zk:2181"));

        // Then
        assertTrue(written().contains("zookeeper.connect=zk:2181\n"), written());
    }

    @Test
    void shouldUseTheMountedSettingsOfTheLog() throws IOException {
        mount("/opt/bitnami/kafka/config/log4j.properties", "log4j.rootLogger=ERROR, own");

        configure(Map.of());

        assertEquals("log4j.rootLogger=ERROR, own", Files.readString(inContainer("/etc/kafka/log4j.properties")));
    }

    @Test
    void shouldGiveAZooKeeperWithAMountedFileItsId() throws IOException {
        mount("/opt/bitnami/zookeeper/conf/zoo.cfg", "dataDir=" + inContainer("/data"));

        configure(Map.of("ZOO_SERVER_ID", "2"));

        assertEquals("2\n", Files.readString(inContainer("/data/myid")));
    }

    @Test
    void shouldKeepTheDataOfACopyOfTheShippedServerPropertiesInTheVolume() throws IOException {
        mount("/mnt/shared/config/server.properties", Files.readString(Path.of("../config/server.properties")));

        configure(Map.of("KAFKA_ZOOKEEPER_CONNECT", "zk:2181"));

        assertTrue(written().contains("log.dirs=" + inContainer("/var/lib/kafka/data") + "\n"), written());
    }

    @Test
    void shouldKeepTheDataOfACopyOfTheShippedZooKeeperPropertiesInTheVolume() throws IOException {
        mount("/conf/zoo.cfg", Files.readString(Path.of("../config/zookeeper.properties")));

        configure(Map.of("ZOO_SERVER_ID", "2"));

        Path data = inContainer("/var/lib/zookeeper/data");
        assertTrue(written().contains("\ndataDir=" + data + "\n"), written());
        assertEquals("2\n", Files.readString(data.resolve("myid")));
    }

    @Test
    void shouldRefuseAByteOrderMarkBeforeAMountedSetting() throws IOException {
        mount("/mnt/shared/config/server.properties", "\uFEFFauthorizer.class.name=a.B");
        assertRefused(
                "KAFKA_ZOOKEEPER_CONNECT=zk:2181",
                inContainer("/mnt/shared/config/server.properties") + ": line 1 has an invisible byte order mark");

        mount("/conf/zoo.cfg", "# one\n\uFEFFsessionRequireClientSASLAuth=true");
        assertRefused("ZOO_SERVER_ID=2", inContainer("/conf/zoo.cfg") + ": line 2 has an invisible byte order mark");
    }

    @Test
    void shouldSkipAByteOrderMarkInTheFileOfAVariableUnlessKeysAreDerivedFromIt() throws IOException {
        String file =
                Files.writeString(folder.resolve("secret"), "\uFEFFs3cret\r\n").toString();

        Variables variables = new Variables(
                Map.of("KAFKA_ZOOKEEPER_PASSWORD_FILE", file, "KAFKA_PASSWORD_ENCODER_SECRET_FILE", file));

        assertEquals("s3cret", variables.get("KAFKA_ZOOKEEPER_PASSWORD"));
        assertEquals("\uFEFFs3cret", variables.get("KAFKA_PASSWORD_ENCODER_SECRET"));
    }

    @Test
    void shouldJoinTheLinesOfASettingInAMountedFile() throws IOException {
        // Given
        Path mounted = inContainer("/conf/server.properties");
        Files.createDirectories(mounted.getParent());
        Files.writeString(mounted, "zookeeper.connect=zk:2181\nsuper.users=User:a;\\\n  User:b\n");

        // When
        configure(Map.of("KAFKA_MOUNTED_CONF_DIR", "/conf"));

        // Then
        assertTrue(written().contains("super.users=User:a;User:b\n"), written());
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "true", "YES", "1"})
    void shouldRequireLoginsAtZooKeeperForEveryFormOfYes(String yes) throws IOException {
        configure(Map.of("ZOO_ENABLE_AUTH", yes, "ZOO_SERVER_USERS", "kafka", "ZOO_SERVER_PASSWORDS", "secret"));

        assertTrue(written().contains("sessionRequireClientSASLAuth=true\n"), written());
    }

    @Test
    void shouldOpenTheRestPortOfConnectOnlyOnItsHost() throws IOException {
        configure(Map.of("CONNECT_BOOTSTRAP_SERVERS", "broker:9092", "CONNECT_REST_HOST_NAME", "127.0.0.1"));

        assertTrue(written().contains("listeners=http://127.0.0.1:8083\n"), written());
    }

    @Test
    void shouldWriteOnlyIntoTheFolderThatTheStartScriptChose() throws IOException {
        // When
        configure(environment("BARNABAS_CONF_DIR=/tmp/barnabas KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181"));

        // Then
        assertTrue(Files.exists(inContainer("/tmp/barnabas/kafka.properties")));
        assertFalse(Files.exists(inContainer(Container.CONFIGURATION)));
    }

    @Test
    void shouldHideSettingsFromOtherUsers() throws IOException {
        // When
        configure(Map.of("KAFKA_ZOOKEEPER_CONNECT", "zookeeper:2181"));

        // Then
        assertEquals(
                Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE),
                Files.getPosixFilePermissions(inContainer("/etc/kafka/kafka.properties")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    KAFKA_CLIENT_PASSWORDS_FILE=/nowhere                             ; KAFKA_CLIENT_PASSWORDS_FILE is /nowhere
                    KAFKA_NODE_ID=4 KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:9093,2@b:9093 ; Node 4
                    KAFKA_NODE_ID=1 KAFKA_CONTROLLER_QUORUM_VOTERS=1@a               ; '1@a' is no controller
                    KAFKA_BROKER_ID=1 KAFKA_SSL_KEY_CREDENTIALS=key                  ; KAFKA_SSL_KEY_CREDENTIALS is key
                    ZOO_MY_ID=3 ZOO_SERVERS=a:2888:3888,b:2888:3888                  ; The id of this ZooKeeper server is 3
                    ZOO_TLS_CLIENT_ENABLE=true                                       ; ZOO_TLS_CLIENT_ENABLE needs ZOO_TLS_CLIENT_KEYSTORE_FILE
                    BARNABAS_ROLE=kafka                                              ; BARNABAS_ROLE is 'kafka'
                    """)
    void shouldSayWhichVariableIsWrong(String variables, String message) {
        assertRefused(variables, message);
    }

    /** Each case is refused with the name of its first variable. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_CLIENT_USERS=ann KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092",
                "KAFKA_CLIENT_PASSWORDS= KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092",
                "KAFKA_INTER_BROKER_PASSWORD= KAFKA_CLIENT_PASSWORDS=x KAFKA_CFG_LISTENERS=INTERNAL://:9092"
                        + " KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=INTERNAL:SASL_PLAINTEXT"
                        + " KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=SCRAM-SHA-512",
                "KAFKA_CLIENT_PASSWORDS=x KAFKA_CFG_LISTENERS=PLAINTEXT://:9092",
                "KAFKA_CLIENT_USER=ann KAFKA_CLIENT_PASSWORDS=x KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092",
                "KAFKA_EXTRA_FLAGS=zookeeper.set.acl=true",
                "KAFKA_BROKER_PASSWORD=x KAFKA_CFG_BROKER_ID=1",
                "KAFKA_CONTROLLER_PASSWORD=x KAFKA_CFG_NODE_ID=1",
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:SASL_PLAINTEXT KAFKA_LISTENERS=CONTROLLER://127.0.0.1:1",
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=c:ssl KAFKA_CONTROLLER_LISTENER_NAMES=C KAFKA_PROCESS_ROLES=broker",
                "KAFKA_TLS_CLIENT_AUTH=required KAFKA_LISTENERS=SSL://:9092",
                "KAFKA_CFG_TLS_CLIENT_AUTH=required KAFKA_CFG_LISTENERS=SSL://:9092",
                "KAFKA_ZOOKEEPER_SSL_TRUSTSTORE_FILENAME=trust.jks KAFKA_ZOOKEEPER_CONNECT=zk:2182",
                "KAFKA_ZOOKEEPER_PROTOCOL=SSL KAFKA_ZOOKEEPER_CONNECT=zk:2182",
                "KAFKA_ZOOKEEPER_PROTOCOL=TLS KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2182",
                "KAFKA_ZOOKEEPER_PROTOCOL=SASL_SSL KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2182",
                "KAFKA_ZOOKEEPER_TLS_KEYSTORE_PASSWORD=x KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2182",
                "KAFKA_ZOOKEEPER_PROTOCOL=SASL KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181",
                "KAFKA_ZOOKEEPER_USER=a KAFKA_CFG_BROKER_ID=1 KAFKA_OPTS=-Djava.security.auth.login.config=/other",
                "ALLOW_PLAINTEXT_LISTENER=no KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181",
                "ALLOW_ANONYMOUS_LOGIN=no",
                "ALLOW_ANONYMOUS_LOGIN=no KAFKA_NODE_ID=1",
                "ZOO_ENABLE_AUTH=yes ZOO_SERVER_USERS=a ZOO_SERVER_PASSWORDS=x KAFKA_CFG_NODE_ID=1",
                "ZOO_ENABLE_AUTH=on",
                "ZOO_ENABLE_AUTH=yes",
                "ZOO_SERVER_USERS=kafka",
                "ZOO_ENABLE_QUORUM_AUTH=1",
                "ZOO_ENABLE_QUORUM_AUTH=1 ZOO_QUORUM_LEARNER_USER=a ZOO_QUORUM_LEARNER_PASSWORD=x",
                "ZOO_TLS_CLIENT_KEYSTORE_FILE=/key.jks",
                "ZOO_TLS_CLIENT_AUTH=required ZOO_TLS_CLIENT_ENABLE=true ZOO_TLS_CLIENT_KEYSTORE_FILE=/key.jks",
                "ZOOKEEPER_QUORUM_AUTH_ENABLE_SASL=true",
                "ZOOKEEPER_SSL_CONTEXT_SUPPLIER_CLASS=a.B"
            })
    void shouldNotStartWithoutAProtection(String variables) {
        assertRefused(variables, variables.split("=", 2)[0]);

        assertFalse(Files.exists(inContainer("/etc/kafka/kafka.properties")), "Nothing can be launched");
        assertFalse(Files.exists(inContainer("/etc/kafka/zookeeper.properties")), "Nothing can be launched");
    }

    @ParameterizedTest
    @CsvSource({
        "/conf/zoo.cfg, ZOO_ENABLE_AUTH, true",
        "/conf/zoo.cfg, ALLOW_ANONYMOUS_LOGIN, no",
        "/bitnami/kafka/config/server.properties, KAFKA_CFG_ZOOKEEPER_SET_ACL, true",
        "/opt/bitnami/kafka/config/server.properties, KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, 'A:PLAINTEXT,B:SSL'",
        "/opt/bitnami/kafka/config/server.properties, KAFKA_ZOOKEEPER_BOOTSTRAP_SCRAM_USERS, true",
        "/bitnami/kafka/config/server.properties, ALLOW_PLAINTEXT_LISTENER, no",
        "/bitnami/kafka/config/server.properties, KAFKA_CFG_ALLOW_EVERYONE_IF_NO_ACL_FOUND, false"
    })
    void shouldNotStartIfAMountedFileHidesAProtection(String file, String variable, String value) throws IOException {
        mount(file, "zookeeper.connect=zk:2181");

        assertRefused(variable + "=" + value, variable);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    clientPortAddress=127.0.0.1 | ZOO_SERVERS=server.1=a:2888:3888;127.0.0.1:2181
                    clientPortAddress=a | ZOO_SERVERS=server.1=a:2888:3888;a:2181\tserver.2=b:2888:3888;b:2181
                    listener.name.sasl_ssl.ssl.client.auth=required | KAFKA_LISTENER_NAME_SASL_SSL_SSL_CLIENT_AUTH=required
                    listener.name.sasl.ssl.client.auth=required | KAFKA_LISTENER_NAME_SASL_SSL_CLIENT_AUTH=required
                    listener.name.sasl_ssl.ssl.client.auth=required | KAFKA_TLS_CLIENT_AUTH=required \
                    KAFKA_CFG_LISTENERS=SASL_SSL://:9092 KAFKA_CLIENT_PASSWORDS=x
                    username="b" password="y" | KAFKA_INTER_BROKER_USER=b KAFKA_INTER_BROKER_PASSWORD=y \
                    KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092 KAFKA_CFG_SECURITY_INTER_BROKER_PROTOCOL=SASL_PLAINTEXT \
                    KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=PLAIN
                    sessionRequireClientSASLAuth=true | ALLOW_ANONYMOUS_LOGIN=no ZOO_ENABLE_AUTH=yes ZOO_SERVER_USERS=a ZOO_SERVER_PASSWORDS=x
                    zookeeper.connect=zk:2181 | KAFKA_ZOOKEEPER_CONNECT=zk:2181 ZOO_ENABLE_AUTH=yes ALLOW_ANONYMOUS_LOGIN=no
                    """)
    void shouldApplyAProtection(String setting, String variables) throws IOException {
        configure(environment(variables));

        assertTrue(written().contains(setting), written());
    }

    @Test
    void shouldAskNoSaslClientForACertificateBecauseOfAnotherListener() throws IOException {
        configure(environment("KAFKA_CFG_LISTENERS=SSL://:9092,SASL_SSL://:9094 KAFKA_TLS_CLIENT_AUTH=required"
                + " KAFKA_CLIENT_PASSWORDS=x"));

        assertTrue(written().contains("\nssl.client.auth=required\n"), written());
        assertFalse(written().contains("sasl_ssl.ssl.client.auth"), written());
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_CFG_LOG_DIRS", "KAFKA_CFG_METADATA_LOG_DIR"})
    void shouldRunNoZooKeeperOnTheVolumeOfAKRaftController(String variable) throws IOException {
        mount("/kraft/meta.properties", "node.id=1\nversion=1\n");
        Path data = inContainer("/kraft");

        assertRefused(
                "KAFKA_CFG_PROCESS_ROLES=controller " + variable + "=" + data, data + " was written in KRaft mode");
    }

    @ParameterizedTest
    @CsvSource({
        "log.dirs=/old, KAFKA_LOGS_DIRS=/old",
        "log.dirs=/old, KAFKA_LOG_DIRS=/old KAFKA_CFG_LOG_DIRS=/new",
        "log.dirs=$ROOT/bitnami/kafka/data, KAFKA_CFG_LOG_DIR=/never/used",
        "log.retention.hours=-1, KAFKA_LOG_RETENTION_HOURS=-1 KAFKA_CFG_LOG_RETENTION_HOURS=168",
        "map=A:SSL, KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=A:SSL KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=A:PLAINTEXT"
    })
    void shouldChooseAmongVariablesAsBitnamisImageDoes(String setting, String variables) throws IOException {
        Files.createDirectories(inContainer("/bitnami"));

        configure(environment("KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181 " + variables));

        assertTrue(written().contains(setting.replace("$ROOT", root.toString()) + "\n"), written());
    }

    @Test
    void shouldNotDeleteByARetentionThatBitnamisImageHasIgnored() throws IOException {
        String variables = "KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181 KAFKA_LOG_RETENTION_MS=1";
        configure(environment(variables));
        Files.createDirectories(inContainer("/bitnami"));

        assertRefused(variables, "KAFKA_LOG_RETENTION_MS had no effect");
        configure(environment(variables + " KAFKA_CFG_LOG_RETENTION_MS=2"));
        assertTrue(written().contains("log.retention.ms=2\n"), written());
    }

    @Test
    void shouldApplyTheExtraFlagsAlsoToAMountedFile() throws IOException {
        mount(CHARTS_FILE, "zookeeper.connect=zk:2181\nzookeeper.set.acl=false");

        configure(Map.of("KAFKA_EXTRA_FLAGS", "--override=zookeeper.set.acl=true --override super.users=User:CN=a b"));

        assertTrue(written().contains("zookeeper.set.acl=true\n"), written());
        assertTrue(written().contains("super.users=User:CN=a b\n"), written());
    }

    @Test
    void shouldFindTheCertificatesOfAMountedFileAsBitnamisImageDoes() throws IOException {
        // Given
        String certs = "/opt/bitnami/kafka/config/certs/";
        mount(VOLUMES_FILE, "zookeeper.connect=zk:2181\nlisteners=SSL://:9092\n");
        mount(VOLUMES_FILE, "ssl.keystore.location=" + certs + "key\nssl.truststore.location=" + certs + "trust");
        mount("/bitnami/kafka/config/certs/key", "KEY");

        // When
        configure(environment("KAFKA_TLS_TYPE=JKS KAFKA_CERTIFICATE_PASSWORD=x KAFKA_TLS_TRUSTSTORE_FILE=/trust"));

        // Then
        assertTrue(written().contains("=" + inContainer("/bitnami/kafka/config/certs/key") + "\n"), written());
        assertTrue(written().contains("=" + certs + "trust\n"), written());
    }

    @Test
    void shouldNeedNoClientsPasswordIfOnlyBrokersLogIn() throws IOException {
        configure(environment("KAFKA_CFG_LISTENERS=INTERNAL://:9093,CLIENT://:9092 KAFKA_INTER_BROKER_PASSWORD=x"
                + " KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=INTERNAL:SASL_PLAINTEXT,CLIENT:PLAINTEXT"
                + " KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=SCRAM-SHA-512"));

        assertTrue(written().contains("PlainLoginModule required;\n"), written());
    }

    @Test
    void shouldAdmitBrokersWithoutALoginToZooKeeperOnRequest() throws IOException {
        configure(environment("ZOO_ENABLE_AUTH=yes ZOO_SERVER_USERS=a ZOO_SERVER_PASSWORDS=x"
                + " ZOOKEEPER_SESSION_REQUIRE_CLIENT_SASL_AUTH=false"));

        assertTrue(written().contains("sessionRequireClientSASLAuth=false\n"), written());
    }

    @Test
    void shouldNotTakeTheLoginsForCommandsForAFileOfTheUserAfterARestart() throws IOException {
        // Given
        Path file = inContainer(CHARTS_JAAS);
        Files.createDirectories(file.getParent());
        configure(environment(CHART_WITH_SASL + " KAFKA_CLIENT_PASSWORDS=old,x"));

        // When
        configure(environment(CHART_WITH_SASL + " KAFKA_CLIENT_PASSWORDS=new,x"));

        // Then
        assertTrue(written().contains("user_zoe=\"new\""), written());
        assertTrue(Files.readString(file).contains("username=\"zoe\" password=\"new\""), written());
        assertFalse(Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ));
    }

    @ParameterizedTest
    @ValueSource(strings = {CHARTS_JAAS, "/bitnami/kafka/config/kafka_jaas.conf"})
    void shouldGiveCommandsTheMountedLogins(String place) throws IOException {
        Files.createDirectories(inContainer(CHARTS_JAAS).getParent());
        mount(place, "mine");

        configure(environment(CHART_WITH_SASL + " KAFKA_CLIENT_PASSWORDS=x,y"));

        assertEquals("mine", Files.readString(inContainer(CHARTS_JAAS)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /kafka/kafka-logs-a/meta.properties | KAFKA_BROKER_ID=1 | KAFKA_LOG_DIRS=$ROOT/kafka/kafka-logs-a
                    /kafka/kafka-logs-a/x /var/lib/kafka/data/meta.properties | A=1 | or KAFKA_LOG_DIRS=$ROOT/var/lib/kafka/data
                    /kafka/lost+found/1 | KAFKA_BROKER_ID=1 | KAFKA_LOG_DIRS=/kafka/kafka-logs
                    /var/run/docker.sock | KAFKA_ADVERTISED_HOST_NAME=a | KAFKA_ADVERTISED_PORT=9092
                    /other | KAFKA_ADVERTISED_HOST_NAME=a KAFKA_LISTENERS=SSL://:9092 | KAFKA_ADVERTISED_LISTENERS
                    /other | KAFKA_BROKER_ID=1 HOSTNAME_COMMAND=hostname | KAFKA_ADVERTISED_LISTENERS
                    /other | KAFKA_ZOOKEEPER_CONNECT=zk KAFKA_CREATE_TOPICS=a:1:1 | KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
                    /opt/zookeeper-3.4.6/data/myid | A=1 | ZOO_DATA_LOG_DIR=/opt/zookeeper-3.4.6/data
                    /opt/zookeeper-3.4.13/data/version-2/log.1 | A=1 | ZOO_CFG_EXTRA=snapshot.trust.empty=true
                    /opt/zookeeper-3.4.13/conf/zoo.cfg | BARNABAS_ROLE=zookeeper | Mount it as /conf/zoo.cfg
                    """)
    void shouldNameTheLineToChangeInAFileForWurstmeister(String files, String variables, String line)
            throws IOException {
        for (String file : files.split(" ", -1)) {
            mount(file, "old");
        }

        TerseException failure = assertThrows(TerseException.class, () -> configure(environment(variables)));

        assertTrue(failure.getMessage().contains(line.replace("$ROOT", root.toString())), failure.getMessage());
    }

    @Test
    void shouldLeaveAWorkingBrokerAloneThatOnlyResemblesWurstmeisters() throws IOException {
        mount("/kafka/certs/key", "KEY");
        mount("/var/lib/kafka/data/__consumer_offsets-7/partition.metadata", "");

        configure(environment(
                "KAFKA_ZOOKEEPER_CONNECT=zk KAFKA_ADVERTISED_HOST_NAME=a KAFKA_ADVERTISED_LISTENERS=B://b:1"));

        assertTrue(written().contains("advertised.listeners=B://b:1\n"), written());
        assertFalse(written().contains("replication.factor"), written());
    }

    @Test
    void shouldStartIfTheSettingsNameTheOnlyFolderOnWurstmeistersVolume() throws IOException {
        mount("/kafka/kafka-logs/meta.properties", "");
        mount(CHARTS_FILE, "zookeeper.connect=zk\nlog.dir=" + inContainer("/kafka/kafka-logs"));

        configure(environment("A=1"));

        assertTrue(written().matches("(?s).*log.dirs=\\S*/kafka/kafka-logs\n.*"), written());
    }

    @Test
    void shouldIgnoreEmptyVariablesForWurstmeistersAddress() throws IOException {
        configure(environment("KAFKA_ADVERTISED_HOST_NAME=a KAFKA_ADVERTISED_PORT= KAFKA_PORT= KAFKA_LISTENERS="));

        assertTrue(written().contains("advertised.listeners=PLAINTEXT://a:9092\n"), written());
    }

    @Test
    void shouldNotWriteTheIdOfZooKeeperThroughALink() throws IOException {
        mount("/run.sh", "script");
        Files.createSymbolicLink(Files.createDirectory(inContainer("/data")).resolve("myid"), inContainer("/run.sh"));

        configure(environment("ZOO_MY_ID=1 ZOO_SERVERS=a:2888:3888,b:2888:3888"));

        assertEquals("script", Files.readString(inContainer("/run.sh")));
    }

    private static Map<String, String> environment(String variables) {
        return Arrays.stream(variables.split(" "))
                .map(variable -> variable.split("=", 2))
                .collect(Collectors.toMap(variable -> variable[0], variable -> variable[1]));
    }

    private void assertRefused(String variables, String message) {
        Map<String, String> environment = environment(variables);

        TerseException failure = assertThrows(TerseException.class, () -> configure(environment));

        assertTrue(failure.getMessage().startsWith(message), failure.getMessage());
    }

    /** Creates the file, or appends to it. */
    private void mount(String file, String text) throws IOException {
        Files.createDirectories(inContainer(file).getParent());
        Files.writeString(inContainer(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private Path inContainer(String path) {
        return root.resolve(path.substring(1));
    }

    private void configure(Map<String, String> variables) {
        new ConfigureContainer(home, root, variables, log::add).run();
    }

    /** All settings but those of the log. */
    private String written() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(inContainer(Container.CONFIGURATION))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                if (!file.endsWith("log4j.properties")) {
                    text.append(EXPECTED)
                            .append(file.getFileName())
                            .append('\n')
                            .append(Files.readString(file));
                }
            }
        }
        return text.toString().replace(home.toString(), "$HOME");
    }
}
