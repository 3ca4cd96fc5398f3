package io.barnabas.tests.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the command line that the start scripts build from the environment, also after container images have edited them. */
@Tag("slow")
class StartScriptsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String CONFIG = "server.properties";

    /** On disk, because many systems mount in-memory file systems with noexec. */
    @TempDir(factory = TempDirFactory.Standard.class)
    Path work;

    /** A JDK whose java prints its arguments, one per line. */
    private Path jdk;

    @BeforeEach
    void makeJdk() throws IOException {
        jdk = work.resolve("jdk");
        Path java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
        Installation.write(java, "#!/bin/sh", "printf '%s\\n' \"$@\"");
        assertTrue(java.toFile().setExecutable(true));
        Installation.write(jdk.resolve("release"), "JAVA_VERSION=\"17.0.1\"");
    }

    private List<String> commandLine(Map<String, String> environment, String... command) {
        Map<String, String> all = new HashMap<>(environment);
        all.put("JAVA_HOME", jdk.toString());
        all.put("LOG_DIR", work.resolve("logs").toString());
        all.put("BARNABAS_NO_CDS", "1");
        RunningProcess process = RunningProcess.start("script", work, all, List.of(command));
        assertEquals(0, process.awaitExit(LIMIT), process.transcript());
        return process.out();
    }

    private static String script(String name) {
        return Installation.HOME.resolve("bin").resolve(name).toString();
    }

    private List<String> startedBroker(Map<String, String> environment) {
        return commandLine(environment, script("kafka-server-start.sh"), CONFIG);
    }

    /** A tree whose start scripts were edited with sed, as the build files of many images do. */
    private Path edited(String script, String sed) throws IOException {
        Path home = work.resolve("edited");
        Path bin = Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("libs"));
        for (String name : List.of(script, "kafka-run-class.sh", "functions.bash")) {
            Files.copy(Installation.HOME.resolve("bin").resolve(name), bin.resolve(name));
        }
        Path copy = bin.resolve(script);
        RunningProcess edit = RunningProcess.start("sed", work, Map.of(), List.of("sed", "-E", sed, copy.toString()));
        assertEquals(0, edit.awaitExit(LIMIT), edit.transcript());
        return Files.write(copy, edit.out());
    }

    @Test
    void shouldStartWithSmallHeapsByDefault() {
        List<String> broker = startedBroker(Map.of());
        List<String> zooKeeper = commandLine(Map.of(), script("zookeeper-server-start.sh"), "zookeeper.properties");

        assertTrue(broker.contains("-Xms24M"), broker::toString);
        assertTrue(zooKeeper.contains("-Xms16M"), zooKeeper::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "kafka-server-start.sh, 's/-Xmx1G -Xms1G/-Xmx4G -Xms4G/g', -Xmx4G",
        "kafka-server-start.sh, 's/1G/512m/g', -Xmx512m",
        "kafka-server-start.sh, 's/(export KAFKA_HEAP_OPTS)=\"(.*)\"/\\1=\"-Xmx3G\"/g', -Xmx3G",
        "zookeeper-server-start.sh, 's/-Xmx512M -Xms512M/-Xmx1G -Xms1G/g', -Xmx1G",
    })
    void shouldUseTheHeapThatWasEditedIntoTheScript(String script, String sed, String heap) throws IOException {
        // Given
        Path start = edited(script, sed);

        // When
        List<String> arguments = commandLine(Map.of(), start.toString(), CONFIG);

        // Then
        assertEquals(heap, arguments.get(0), arguments::toString);
    }

    @Test
    void shouldPreferTheHeapOfTheEnvironment() {
        List<String> arguments = startedBroker(Map.of("KAFKA_HEAP_OPTS", "-Xmx1G -Xms1G"));

        assertEquals(List.of("-Xmx1G", "-Xms1G"), arguments.subList(0, 2));
    }

    @Test
    void shouldPassJvmOptionsOfExtraArgs() {
        // Given
        String agent = "-javaagent:/opt/agent.jar=9404:/opt/agent.yml";
        String extra = "-name kafkaServer -loggc " + agent + " --add-opens java.base/java.lang=ALL-UNNAMED";

        // When
        List<String> arguments = startedBroker(Map.of("EXTRA_ARGS", extra));

        // Then
        int main = arguments.indexOf("kafka.Kafka");
        assertEquals(
                List.of(agent, "--add-opens", "java.base/java.lang=ALL-UNNAMED"), arguments.subList(main - 3, main));
        assertEquals(List.of(CONFIG), arguments.subList(main + 1, arguments.size()));
    }

    @Test
    void shouldAskForAJdkIfJavaIsOnlyAPlaceholder() throws IOException {
        // Given: as on a new Mac
        Files.delete(jdk.resolve("release"));
        Installation.write(jdk.resolve("bin/java"), "#!/bin/sh", "exit 1");

        // When
        RunningProcess tool = Installation.start(work, Map.of("JAVA_HOME", jdk.toString()), "kafka-topics.sh");

        // Then
        assertEquals(1, tool.awaitExit(LIMIT), tool.transcript());
        assertTrue(tool.said("No Java found"), tool.transcript());
    }

    @Test
    void shouldNotLetTheSystemTranslateErrors() {
        Installation.write(jdk.resolve("bin/java"), "#!/bin/sh", "echo \"$LANGUAGE\"");

        assertEquals(List.of("C"), startedBroker(Map.of("LANGUAGE", "tr")));
    }

    @ParameterizedTest
    @CsvSource({"/home/josé/a b, UTF-8", "/Жя/語/𠮷, UTF-8", "/a\\t, UTF-8", "/home/josé/a, ISO-8859-1"})
    void shouldWriteAPathAsJavaReadsIt(String path, Charset encoding) throws IOException {
        // Given: in a file, because the locale of this JVM may lack the characters
        Files.writeString(work.resolve("path"), path, encoding);
        String print = "source \"$0\"; print_path dir \"$(< path)\" > settings";

        // When
        commandLine(Map.of(), "bash", "-c", print, script("functions.bash"));

        // Then
        Properties settings = new Properties();
        settings.load(new ByteArrayInputStream(Files.readAllBytes(work.resolve("settings"))));
        assertEquals(path, settings.getProperty("dir"));
    }

    @Test
    void shouldWaitForADebuggerOnRequest() {
        Map<String, String> environment =
                Map.of("KAFKA_DEBUG", "y", "JAVA_DEBUG_PORT", "*:5006", "DEBUG_SUSPEND_FLAG", "y");

        List<String> arguments = startedBroker(environment);

        String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=*:5006";
        assertEquals("Enabling Java debug options: " + agent, arguments.get(0));
        assertTrue(arguments.contains(agent), arguments::toString);
    }

    @Test
    void shouldAddTheJmxPortToTheJmxOptions() {
        // Given
        String host = "-Djava.rmi.server.hostname=10.0.0.1";

        // When
        List<String> arguments = startedBroker(Map.of("JMX_PORT", "9999", "KAFKA_JMX_OPTS", host));

        // Then
        assertTrue(
                arguments.containsAll(List.of(
                        host,
                        "-Dcom.sun.management.jmxremote.port=9999",
                        "-Dcom.sun.management.jmxremote.rmi.port=9999")),
                arguments::toString);
        assertFalse(arguments.contains("-Dcom.sun.management.jmxremote.authenticate=false"), arguments::toString);
    }

    @Test
    void shouldNotOpenTheJmxPortOfTheBrokerInATool() {
        Map<String, String> environment =
                Map.of("JMX_PORT", "9999", "KAFKA_JMX_OPTS", "-Dcom.sun.management.jmxremote");

        List<String> arguments = commandLine(environment, script("kafka-topics.sh"), "--list");

        assertFalse(arguments.stream().anyMatch(argument -> argument.contains("jmxremote")), arguments::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "kafka.admin.TopicCommand, io.barnabas.tools.topics.TopicCommand",
        "org.apache.kafka.tools.consumer.ConsoleConsumer, io.barnabas.tools.console.ConsoleConsumer",
        "kafka.tools.ConsoleProducer, io.barnabas.tools.console.ConsoleProducer",
        "kafka.admin.ConfigCommand, io.barnabas.tools.admin.ConfigCommand",
        "org.apache.kafka.tools.GetOffsetShell, io.barnabas.tools.admin.GetOffsetShell",
        "kafka.tools.DumpLogSegments, io.barnabas.tools.dump.DumpLogSegments",
        "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand, io.barnabas.tools.groups.ConsumerGroupCommand",
        "org.apache.kafka.tools.consumer.group.ShareGroupCommand, io.barnabas.tools.groups.ShareGroupCommand",
        "org.apache.kafka.tools.ProducerPerformance, io.barnabas.tools.load.ProducerPerformance",
        "org.apache.kafka.tools.reassign.ReassignPartitionsCommand, "
                + "io.barnabas.tools.reassign.ReassignPartitionsCommand",
        "org.apache.kafka.tools.TransactionsCommand, io.barnabas.tools.transactions.TransactionsCommand",
        "org.apache.zookeeper.ZooKeeperMain, io.barnabas.coordination.zookeeper.ZooKeeperShell",
        "com.example.OwnTool, com.example.OwnTool",
    })
    void shouldRunToolsByApachesClassNames(String name, String expected) {
        List<String> arguments = commandLine(Map.of(), script("kafka-run-class.sh"), name, "--help");

        assertEquals(List.of(expected, "--help"), arguments.subList(arguments.size() - 2, arguments.size()));
    }

    private static List<String> collectors(List<String> arguments) {
        return arguments.stream()
                .filter(argument -> argument.matches("-XX:\\+Use\\w+GC"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_HEAP_OPTS", "KAFKA_OPTS", "KAFKA_JMX_OPTS", "KAFKA_LOG4J_OPTS", "EXTRA_ARGS"})
    void shouldUseOnlyTheCollectorOfTheOperator(String variable) {
        List<String> arguments = startedBroker(Map.of(variable, "-Xmx1g -XX:+UseZGC"));

        assertEquals(List.of("-XX:+UseZGC"), collectors(arguments));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void shouldAddNoCollectorToTheOneThatTheJvmReadsItself(String variable) {
        Map<String, String> environment = Map.of(variable, "-XX:+UseParallelGC");

        assertEquals(List.of(), collectors(startedBroker(environment)));
        assertEquals(List.of(), collectors(commandLine(environment, script("kafka-topics.sh"))));
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_OPTS, -Da=b, Serial",
        "KAFKA_HEAP_OPTS, -Xmx2048m, Serial",
        "KAFKA_HEAP_OPTS, -Xmx2049m, G1",
        "KAFKA_HEAP_OPTS, -Xmx6G -Xms6G, G1",
        "KAFKA_HEAP_OPTS, -XX:MaxRAMPercentage=75, G1",
        "KAFKA_OPTS, -XX:MaxHeapSize=6442450944, G1",
        "JAVA_TOOL_OPTIONS, -Xmx6g, Serial",
        "_JAVA_OPTIONS, -Xmx6g, G1",
        "KAFKA_OPTS, -XX:G1HeapRegionSize=16M, G1",
        "KAFKA_OPTS, @jvm.options, G1",
    })
    void shouldChooseTheCollectorByTheHeapAndItsTuning(String variable, String options, String collector) {
        List<String> arguments = startedBroker(Map.of(variable, options));

        assertEquals(List.of("-XX:+Use" + collector + "GC"), collectors(arguments));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zookeeper-server-start.sh",
                "kafka-console-consumer.sh",
                "kafka-console-producer.sh",
                "kafka-console-share-consumer.sh",
                "kafka-streams-application-reset.sh",
                "kafka-verifiable-consumer.sh",
                "kafka-verifiable-producer.sh"
            })
    void shouldAllowAsMuchHeapAsApachesScript(String name) {
        List<String> arguments = commandLine(Map.of(), script(name), "argument");

        assertTrue(arguments.contains("-Xmx512M"), arguments::toString);
    }

    @Test
    void shouldBeginWithASmallHeapUnlessTheOperatorSetsAnotherMaximum() {
        String consumer = script("kafka-console-consumer.sh");

        assertTrue(commandLine(Map.of(), consumer).contains("-Xms48M"));
        assertFalse(commandLine(Map.of("KAFKA_OPTS", "-Xmx32M"), consumer).contains("-Xms48M"));
    }

    @Test
    void shouldFindTheClassAfterAnyOptionOfExtraArgs() {
        String extra = "@jvm.options --add-opens=java.base/java.lang=ALL-UNNAMED";

        List<String> arguments = startedBroker(Map.of("EXTRA_ARGS", extra));

        assertTrue(arguments.contains("-XX:+ExitOnOutOfMemoryError"), "a server's options: " + arguments);
    }

    @Test
    void shouldPassTheGcLogOptionsToAServerWithoutLoggc() {
        List<String> arguments = startedBroker(Map.of("EXTRA_ARGS", "-name k", "KAFKA_GC_LOG_OPTS", "-Xlog:gc"));

        assertTrue(arguments.contains("-Xlog:gc"), arguments::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "--node-id=1, 101",
        "--node-id=12, 102",
        "--node-id=2, ''",
        "--process-role=controller, ''",
        "--node-id, ''",
        "-h, ''",
        "-node-id=1, ''",
        "node-id=1, ''",
        "2, ''",
        "--help, ''",
        "now, ''",
        "-daemon, 101 102",
        "/etc/kafka/server.properties, 101 102",
        "config/broker.settings, 101 102"
    })
    void shouldStopOnlyTheBrokerThatWasNamed(String argument, String signalled) throws IOException {
        // Given: an invented list of processes, and a kill that only prints
        Installation.write(work.resolve("broker 1.properties"), "#broker.id=2", "broker.id = 1");
        Installation.write(work.resolve("2.properties"), "node.id=2");
        Installation.write(work.resolve("2"));
        Installation.write(Files.createDirectory(work.resolve("config")).resolve("broker.settings"));
        Path copy = Files.copy(Path.of(script("kafka-server-stop.sh")), work.resolve("stop.sh"));
        Installation.write(
                work.resolve("functions.bash"),
                Files.readString(Path.of(script("functions.bash"))),
                "java_pids() { echo 101 102; }",
                "command_line() { case $1 in",
                "  101) echo java kafka.Kafka " + work + "/broker 1.properties ;;",
                "  102) echo java kafka.Kafka " + work + "/2.properties --override node.id=12 ;;",
                "esac; }",
                "kill() { shift 2; echo \"$@\" >&2; }");

        // When: signal 0 would not harm a real broker if the script ignored these functions
        RunningProcess stop =
                RunningProcess.start("stop", work, Map.of("SIGNAL", "0"), List.of(copy.toString(), argument));

        // Then
        assertEquals(signalled.isEmpty() ? 1 : 0, stop.awaitExit(LIMIT), stop.transcript());
        assertTrue(signalled.isEmpty() || stop.err().equals(List.of(signalled)), stop.transcript());
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper-server-stop.sh, --help, USAGE",
        "schema-registry-stop.sh, --help, USAGE",
        "quickstart.sh, --help, USAGE",
        "zookeeper-server-stop.sh, 2, Nothing was stopped",
        "schema-registry-stop.sh, status, Nothing was stopped",
        "kafka-server-stop.sh, 2, use --node-id=2",
        // Bash makes the en dash, because the locale of this JVM may lack it.
        "kafka-server-stop.sh, $'\\342\\200\\223node-id=2', use --node-id=2",
        "zookeeper-server-stop.sh, $'\\342\\200\\223help', Nothing was stopped"
    })
    void shouldOnlyPrintItsUsageForAnUnknownArgument(String name, String argument, String advice) throws IOException {
        // Given: a copy outside of the checkout, which can build nothing and finds no real server
        Path bin = Files.createDirectories(work.resolve("bin"));
        Path copy = Files.copy(Path.of(script(name)), bin.resolve(name));
        Installation.write(
                bin.resolve("functions.bash"),
                Files.readString(Path.of(script("functions.bash"))),
                "java_pids() { echo 101; }",
                "kill() { echo killed; }");

        // When
        RunningProcess help = RunningProcess.start(
                "help", work, Map.of(), List.of("bash", "-c", "\"$0\" " + argument, copy.toString()));

        // Then
        assertEquals(1, help.awaitExit(LIMIT), help.transcript());
        assertTrue(String.join("\n", help.err()).startsWith("USAGE: "), help.transcript());
        assertTrue(help.said(advice), help.transcript());
    }

    @ParameterizedTest
    @ValueSource(strings = {"links/first", "links/chained", "bin/NAME", "whole/bin/NAME"})
    void shouldFindTheInstallationThroughLinksAndWithCdpath(String link) throws IOException {
        // Given: CDPATH leads to other directories with the same names
        Path links = Files.createDirectory(work.resolve("links"));
        Files.createDirectories(work.resolve("other/bin"));
        Files.createDirectories(work.resolve("other/whole/bin"));
        Path bin = Files.createSymbolicLink(work.resolve("bin"), Installation.HOME.resolve("bin"));
        Path whole = Files.createSymbolicLink(work.resolve("whole"), Installation.HOME);
        Path home = link.startsWith("whole") ? work.toRealPath().resolve("whole") : Installation.HOME.toRealPath();
        for (String name : List.of("kafka-topics.sh", "kafka-server-start.sh", "kafka-dev.sh", "kafka-run-class.sh")) {
            Path first = Files.createSymbolicLink(links.resolve("first"), Path.of("../bin", name));
            Path chained = Files.createSymbolicLink(links.resolve("chained"), Path.of("first"));

            // When
            List<String> arguments =
                    commandLine(Map.of("CDPATH", work + "/other"), "env", link.replace("NAME", name), "argument");

            // Then
            assertTrue(arguments.contains("-Dbarnabas.home=" + home), arguments::toString);
            Files.delete(first);
            Files.delete(chained);
        }
        // JUnit would warn of links that leave its directory.
        Files.delete(bin);
        Files.delete(whole);
    }

    @Test
    void shouldFollowALinkInEveryScript() throws IOException {
        for (File file : Installation.HOME.resolve("bin").toFile().listFiles(File::isFile)) {
            String text = Files.readString(file.toPath());
            assertTrue(!text.contains("dirname \"$0\"") || text.contains("readlink -f \"$0\""), file::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-javaagent:/opt/exporter.jar=PORT:/opt/kafka.yml",
                "-javaagent:/opt/exporter.jar=127.0.0.1:PORT:/opt/kafka.yml",
                "-Dcom.sun.management.jmxremote.port=PORT"
            })
    void shouldRunAToolWithoutAnOptionWhosePortIsInUse(String template) throws IOException {
        try (ServerSocket taken = new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress())) {
            // Given
            String ofBroker = template.replace("PORT", "" + taken.getLocalPort());
            String ofTool = template.replace("PORT", "" + Ports.free());

            // When
            List<String> arguments =
                    commandLine(Map.of("KAFKA_OPTS", ofBroker + " " + ofTool), script("kafka-topics.sh"));

            // Then
            assertFalse(arguments.contains(ofBroker), arguments::toString);
            assertTrue(arguments.contains(ofTool), arguments::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-loggc", "-daemon"})
    void shouldNameTheLogDirThatCannotBeWritten(String extra) {
        // Given: not even root can create a folder in a file
        Path logs = Installation.write(work.resolve("file")).resolve("logs");
        Map<String, String> environment = Map.of(
                "JAVA_HOME", jdk.toString(), "BARNABAS_NO_CDS", "1", "LOG_DIR", logs.toString(), "EXTRA_ARGS", extra);

        // When
        RunningProcess start = Installation.start(work, environment, "kafka-server-start.sh", CONFIG);

        // Then
        assertEquals(1, start.awaitExit(LIMIT), start.transcript());
        assertTrue(start.said("Cannot write " + logs) && start.said("Set LOG_DIR"), start.transcript());
    }

    @Test
    void shouldMakeTheClassDataArchiveAfterItsMakerWasKilled() throws IOException {
        // Given: a maker that hangs in the middle of its file
        Path archive = Files.createDirectory(work.resolve("cds")).resolve("tool.jsa");
        Path java = Installation.write(
                work.resolve("dumping-java"),
                "#!/bin/sh",
                "for a; do case $a in -XX:SharedArchiveFile=*) echo classes > \"${a#*=}\" ;; esac; done",
                "echo dumping; exec sleep ${HANG:-0}");
        assertTrue(java.toFile().setExecutable(true));
        String[] command = {script("cds-archive.sh"), "tool", java.toString(), archive.toString(), work.toString()};
        try (RunningProcess first = RunningProcess.start("maker", work, Map.of("HANG", "600"), List.of(command))) {
            first.awaitLine("dumping", LIMIT);
            assertEquals(List.of(), commandLine(Map.of(), command), "a second one leaves the work to it");

            // When
            ProcessHandle shell = ProcessHandle.of(first.pid()).orElseThrow();
            List<ProcessHandle> children = shell.descendants().toList();
            shell.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            first.awaitExit(LIMIT);
        }
        commandLine(Map.of(), command);

        // Then
        assertEquals(
                List.of("tool.jsa"), List.of(archive.toFile().getParentFile().list()));
    }

    @Test
    void shouldEndTheQuickstartsStepsWhenItIsTerminated() throws IOException {
        // Given: a checkout whose build outlasts the limit, and output to a file, which stays open
        Path bin = Files.createDirectories(work.resolve("bin"));
        for (String name : List.of("quickstart.sh", "functions.bash")) {
            Files.copy(Path.of(script(name)), bin.resolve(name));
        }
        Path maven = Installation.write(
                bin.resolve("mvn"), "#!/bin/sh", "for n in $(seq 900); do echo '[ERROR] busy'; sleep 0.1; done");
        assertTrue(maven.toFile().setExecutable(true));
        Path out = Installation.write(work.resolve("out"));
        List<String> command = List.of("bash", "-c", "PATH=$PWD/bin:$PATH exec bash bin/quickstart.sh > out 2>&1");
        try (RunningProcess quickstart = RunningProcess.start("quickstart", work, Map.of(), command)) {
            Await.until("the build runs", LIMIT, () -> Files.readString(out).contains("busy"));
            List<ProcessHandle> steps = ProcessHandle.of(quickstart.pid())
                    .orElseThrow()
                    .descendants()
                    .toList();

            // When
            quickstart.terminate();

            // Then
            Await.until("the steps have ended", LIMIT, () -> steps.stream()
                    .allMatch(step -> step.info().commandLine().isEmpty()));
        }
    }
}
