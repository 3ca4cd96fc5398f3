package io.barnabas.tests.integration.comparison;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.plugins.PluginJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Where Apache's broker starts, ours starts with the same settings and environment, or refuses for a reason that {@code
 * docs/migrate/differences.md} lists. {@code -Dcomparison.settings=FIRST-LAST} selects the seeds.
 */
@Tag("comparison")
class RealSettingsIT {
    private static final String[] SEEDS =
            System.getProperty("comparison.settings", "1-12").split("-");
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String STARTED = "started (kafka.server.KafkaServer)";
    private static final String TEST_CLASSES =
            Installation.HOME.resolve("tests/integration/target/test-classes").toString();
    private static final Pattern REFUSED_SETTING = Pattern.compile("fatal exception: ([a-z.]+)=");

    /** What Apache's start scripts make of the variables. Maven Central has only Apache's jars. */
    private static final String APACHE_LAUNCHER = "exec \"$0\" ${KAFKA_HEAP_OPTS:--Xmx1G -Xms1G}"
            + " ${KAFKA_JVM_PERFORMANCE_OPTS:--XX:+UseG1GC -XX:MaxGCPauseMillis=20} $KAFKA_OPTS $EXTRA_ARGS \"$@\"";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @Test
    void shouldStartWhereApacheStarts() throws Exception {
        List<String> tls = tls();
        List<String> failures = new ArrayList<>();
        int compared = 0;
        try (LocalCluster cluster = new LocalCluster(work)) {
            cluster.startZooKeeper();
            for (long seed = Long.parseLong(SEEDS[0]); seed <= Long.parseLong(SEEDS[SEEDS.length - 1]); seed++) {
                Start apache = start(Product.APACHE, seed, cluster, tls);
                Start ours = start(Product.BARNABAS, seed, cluster, tls);
                System.out.println(
                        "seed " + seed + " starts Apache: " + apache.succeeded + ", Barnabas: " + ours.succeeded);
                compared += apache.succeeded ? 1 : 0;
                if (apache.succeeded && !ours.succeeded && !isListedRefusal(ours.output)) {
                    failures.add("seed " + seed + "\n" + ours.settings + "\n" + ours.output);
                }
            }
        }
        assertTrue(failures.isEmpty(), () -> String.join("\n\n", failures));
        assertTrue(compared > 0, "Apache started with none of the seeds. Its output is in " + work);
    }

    private record Start(RealSettings settings, boolean succeeded, String output) {}

    private Start start(Product product, long seed, LocalCluster cluster, List<String> tls) throws IOException {
        String name = product + "-" + seed;
        Path place = Files.createDirectory(work.resolve(name));
        RealSettings settings = new RealSettings(seed, place, tls);
        settings.lines.add("broker.id=1");
        settings.lines.add("zookeeper.connect=" + cluster.zooKeeperAddress() + "/" + name);
        Path file = Files.write(place.resolve("server.properties"), settings.lines);
        if (settings.lines.stream().anyMatch(line -> line.endsWith(RealSettings.Policy.class.getName()))) {
            settings.environment.putAll(PluginJars.environment(place, TEST_CLASSES));
        }
        RunningProcess broker = product == Product.APACHE
                ? startApache(place, settings.environment, file)
                : Installation.start(place, settings.environment, "kafka-server-start.sh", file.toString());
        try {
            Await.until(
                    name + " starts or ends",
                    LIMIT,
                    () -> broker.said(STARTED) || !broker.isAlive(),
                    broker::transcript);
        } finally {
            broker.killHard();
        }
        Files.writeString(place.resolve("output"), broker.transcript());
        return new Start(settings, broker.said(STARTED), broker.transcript());
    }

    private static RunningProcess startApache(Path place, Map<String, String> environment, Path file) {
        List<String> command = List.of(
                "sh",
                "-c",
                APACHE_LAUNCHER,
                Installation.QUICK_JAVA.get(0),
                "-XX:TieredStopAtLevel=1",
                "-Dlog4j.configuration=file:" + ApacheKafka.log4j(place, "broker"),
                "-cp",
                Installation.HOME.resolve("tests/apache-kafka/target/libs") + "/*:" + TEST_CLASSES,
                "kafka.Kafka",
                file.toString());
        return RunningProcess.start("apache-broker", place, environment, command);
    }

    private static boolean isListedRefusal(String output) throws IOException {
        Matcher refused = REFUSED_SETTING.matcher(output);
        String docs = Files.readString(Installation.HOME.resolve("docs/migrate/differences.md"));
        String list = docs.substring(
                docs.indexOf("### Settings that prevent the start"), docs.indexOf("### Settings without an effect"));
        return refused.find() && list.contains("`" + refused.group(1));
    }

    private List<String> tls() throws Exception {
        TestCertificates certificates = new TestCertificates(work).issue("broker", "CN=broker", "127.0.0.1");
        return List.of(
                "ssl.keystore.location=" + certificates.keyStore("broker", Format.JKS),
                "ssl.keystore.password=" + TestCertificates.PASSWORD,
                "ssl.truststore.location=" + certificates.trustStore(Format.JKS),
                "ssl.truststore.password=" + TestCertificates.PASSWORD);
    }
}
