package io.barnabas.tests.integration.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The component for plugins, and other jars in libs/. Each test has its own installation, at first without the component. */
@Tag("thorough")
class ClassPathIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String BROKER = "bin/kafka-server-start.sh server.properties";
    private static final String COMPONENT = "/components/plugins/libs/*";

    @TempDir
    Path home;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void copyInstallation() {
        environment.putAll(Map.of(
                "CHECKOUT", Installation.HOME.toString(), "XDG_DATA_HOME", home + "/user", "BARNABAS_NO_CDS", "1"));
        run("cp -R \"$CHECKOUT\"/{bin,config} . && mkdir libs"
                + " && cp -Rs \"$CHECKOUT\"/scripts/distribution/target/libs/{*.jar,jars.txt,adapters,schemas} libs");
        Installation.write(
                home.resolve("server.properties"),
                "zookeeper.connect=127.0.0.1:1",
                "listeners=PLAINTEXT://127.0.0.1:" + Ports.free(),
                "log.dirs=data",
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "#kafka.metrics.reporters=a.B",
                "kafka.metrics.reporters=");
    }

    /** JUnit would warn of each symbolic link. */
    @AfterEach
    void removeLinks() {
        run("rm -r libs");
    }

    private RunningProcess start(String command) {
        return RunningProcess.start("bash", home, environment, List.of("bash", "-c", command));
    }

    private RunningProcess run(String command) {
        RunningProcess process = start(command);
        assertEquals(0, process.awaitExit(LIMIT), process::transcript);
        return process;
    }

    /** The script reads only the pom. */
    private void fakeComponent(String root) {
        run("folder=" + root + "/components/plugins/libs; mkdir -p $folder;"
                + " cp config/components/plugins.xml $folder/pom.xml");
    }

    private String classPath(String command) {
        List<String> words = run("export BARNABAS_PRINT_COMMAND=1; " + command).out();
        return words.get(words.indexOf("-cp") + 1);
    }

    @ParameterizedTest
    @CsvSource({
        "false, " + BROKER,
        "false, bin/kafka-dev.sh",
        "false, bin/kafka-topics.sh",
        "false, KAFKA_OPTS=-javaagent:jmx_prometheus_javaagent.jar=1:a.yml " + BROKER,
        "false, CLASSPATH=a bin/zookeeper-server-start.sh zookeeper.properties",
        "false, CLASSPATH=a bin/kafka-run-class.sh com.example.Application",
        "true, CLASSPATH=a " + BROKER,
        "true, CLASSPATH=a bin/kafka-dev.sh",
        "true, CLASSPATH=a bin/kafka-topics.sh",
        "true, touch libs/a.jar; " + BROKER,
        "true, KAFKA_OPTS=-javaagent:a.jar " + BROKER,
        "true, JAVA_TOOL_OPTIONS=-javaagent:a.jar " + BROKER,
        "true, EXTRA_ARGS=-javaagent:a.jar " + BROKER,
        "true, " + BROKER + " --override kafka.metrics.reporters=kafka.metrics.KafkaCSVMetricsReporter",
        "true, printf x=OAuthBearerUnsecuredLoginCallbackHandler >> server.properties; " + BROKER,
    })
    void shouldAddApachesJarsOnlyIfAPluginMayNeedThem(boolean expected, String command) {
        fakeComponent(".");

        String classPath = classPath(command);

        assertEquals(expected, classPath.contains(COMPONENT), classPath);
        assertEquals(expected, classPath.contains("/adapters/"), classPath);
    }

    @Test
    void shouldRunApachesClassesInEnglish() {
        fakeComponent(".");

        RunningProcess command = run("BARNABAS_PRINT_COMMAND=1 CLASSPATH=a " + BROKER);

        assertTrue(command.out().contains("-Duser.language=en"), command::transcript);
    }

    @Test
    void shouldPutOurJarsFirstAndSkipAnOutdatedComponent() {
        // Given
        String registry = "bin/schema-registry-start.sh registry.properties";
        String own = classPath(registry);
        fakeComponent(".");
        fakeComponent("user/barnabas");
        run("echo old > components/plugins/libs/pom.xml; touch libs/{,schemas/,adapters/}barnabas-plugins-0.1.jar");

        // When
        String classPath = classPath("CLASSPATH=folder " + registry);

        // Then
        assertEquals(
                "OWN:./libs/adapters/barnabas-plugins-NEW.jar:./user/barnabas" + COMPONENT
                        + ":./libs/barnabas-plugins-0.1.jar:./libs/schemas/barnabas-plugins-0.1.jar:folder",
                classPath
                        .replace(own, "OWN")
                        .replace(home.toString(), ".")
                        .replaceFirst("plugins-[1-9][^:]*\\.jar", "plugins-NEW.jar"));
    }

    @Test
    void shouldPrintTheCommandThatInstallsTheComponent() {
        String command = home + "/bin/install-component.sh plugins";

        RunningProcess policy = start("CLASSPATH=a " + BROKER + " --override create.topic.policy.class.name=a.B");
        RunningProcess agent = run("BARNABAS_PRINT_COMMAND=1 KAFKA_OPTS=-javaagent:a.jar " + BROKER);

        assertEquals(1, policy.awaitExit(LIMIT));
        assertTrue(policy.said("names the plugin a.B") && policy.said(command), policy::transcript);
        assertTrue(agent.said(command), agent::transcript);
    }

    @Test
    void shouldRunAPluginAmongAllJarsOfApacheWithTheOfflinePackage() throws IOException {
        // Given
        PluginJars.examples(home);
        run("\"$CHECKOUT/bin/barnabas\" package plugins && tar -xzf barnabas-plugins.tar.gz");
        run("BARNABAS_NO_INSTALL=1 bin/install-component.sh plugins");
        run("ln -s \"$CHECKOUT\"/tests/plugins/target/example-plugins.jar libs;"
                + " cp -sn \"$CHECKOUT\"/tests/apache-kafka/target/libs/* libs; ls libs/netty-common-4.1*");
        // Apache's tarball has the native library of its Netty, but the jars from Maven do not.
        run("mkdir -p META-INF/native && touch META-INF/native/libnetty_transport_native_epoll_{x86,aarch}_64.so"
                + " && jar cf libs/netty-transport-native-epoll-4.1.0.Final-linux.jar META-INF/native");
        int zooKeeperPort = Ports.free();
        String address = "127.0.0.1:" + Ports.free();
        Installation.write(
                home.resolve("zookeeper.properties"),
                "dataDir=zookeeper",
                "clientPort=" + zooKeeperPort,
                "clientPortAddress=127.0.0.1");
        Installation.write(
                home.resolve("server.properties"),
                "zookeeper.connect=127.0.0.1:" + zooKeeperPort,
                "listeners=PLAINTEXT://" + address,
                "log.dirs=data",
                "offsets.topic.replication.factor=1",
                "offsets.topic.num.partitions=1",
                "group.initial.rebalance.delay.ms=0",
                "config.providers=p",
                "config.providers.p.class=com.example.plugins.EchoConfigProvider",
                "config.providers.p.param.separator=0",
                "broker.id=${p:4:2}");
        Installation.write(
                home.resolve("registry.properties"),
                "listeners=http://127.0.0.1:" + Ports.free(),
                "kafkastore.bootstrap.servers=" + address);

        // When
        try (RunningProcess zooKeeper = start("exec bin/zookeeper-server-start.sh zookeeper.properties");
                RunningProcess broker = start("exec " + BROKER)) {
            broker.awaitLine("id=402] started", LIMIT);
            try (RunningProcess registry = start("exec bin/schema-registry-start.sh registry.properties")) {
                registry.awaitLine("The schema registry is at", LIMIT);
            }
            RunningProcess topics = run("bin/kafka-topics.sh --list --bootstrap-server " + address);

            // Then
            assertTrue(topics.out().contains("_schemas"), topics::transcript);
            assertFalse(zooKeeper.said("SLF4J") || broker.said("SLF4J") || topics.said("SLF4J"), topics::transcript);
            Path maps = Path.of("/proc/" + broker.pid() + "/maps");
            assertTrue(!Files.exists(maps) || Files.readString(maps).contains("native_epoll"), broker::transcript);
            preflightReportsOnEachPlugin();
        }
    }

    private void preflightReportsOnEachPlugin() {
        Installation.write(
                home.resolve("Policy.java"),
                "public class Policy implements org.apache.kafka.server.policy.CreateTopicPolicy {",
                "  static { System.exit(3); }",
                "  public void configure(java.util.Map<String, ?> settings) {}",
                "  public void validate(RequestMetadata request) {}",
                "  public void close() {}",
                "  public static class Incomplete extends Policy { Missing library; }",
                "  static class Missing {}",
                "}");
        run("javac -proc:none -cp components/plugins/libs/kafka-clients*.jar -d classes Policy.java"
                + " && rm classes/*Missing.class");
        Installation.write(
                home.resolve("more.properties"),
                "create.topic.policy.class.name=Policy,Policy$Incomplete",
                "alter.config.policy.class.name=Policy",
                "metric.reporters=a.B",
                "kafka.metrics.reporters=kafka.metrics.KafkaCSVMetricsReporter",
                "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT",
                "inter.broker.listener.name=PLAINTEXT",
                "listener.name.plaintext.gssapi.sasl.jaas.config=a.Module required;");

        RunningProcess doctor = start("cat server.properties >> more.properties;"
                + " CLASSPATH=classes bin/kafka-doctor.sh --preflight more.properties");

        assertEquals(1, doctor.awaitExit(LIMIT), doctor::transcript);
        for (String line : List.of(
                "ok .*EchoConfigProvider of config.providers.p.class works",
                "ok .*Policy of create.topic.policy.class.name can be loaded",
                "ok .*KafkaCSVMetricsReporter of kafka.metrics.reporters can be loaded",
                "warn .*Incomplete of .* refers to a class that cannot be loaded: .*Missing",
                "FAIL .*Policy, which does not implement .*AlterConfigPolicy.",
                "FAIL .*a.B, which was not found. Its jar must be directly in libs/.*",
                "FAIL .*a.Module, which was not found.*")) {
            assertTrue(
                    doctor.out().stream().anyMatch(said -> said.matches(".*" + line)),
                    () -> line + "\n" + doctor.transcript());
        }
    }
}
