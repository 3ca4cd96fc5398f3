package io.barnabas.tests.release;

import static io.barnabas.tests.release.Build.CHECKOUT;
import static io.barnabas.tests.release.Build.files;
import static io.barnabas.tests.release.Build.find;
import static io.barnabas.tests.release.Build.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the tarball as someone who has nothing else. */
@Tag("slow")
class TarballIT {
    /** Scripts of Apache Kafka or of container images. The documents name them, but bin/ does not have them. */
    private static final Set<String> FOREIGN_SCRIPTS = Set.of(
            "kafka-client-metrics.sh",
            "kafka-metadata-quorum.sh",
            "kafka-metadata-shell.sh",
            "kafka-mirror-maker.sh",
            "kafka-storage.sh",
            "trogdor.sh",
            "zkCli.sh",
            "zkServer.sh");

    private static Path top;
    private static List<Path> pages;

    @BeforeAll
    static void unpack(@TempDir Path folder) throws IOException {
        top = Build.unpack(folder);
        pages = files(top, ".md");
        assertTrue(pages.size() > 40, pages::toString);
    }

    @Test
    void shouldHaveTheTargetOfEveryLink() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages) {
            for (String link : find("]\\((?!https?:)([^)\\s]+)\\)", Files.readString(page))) {
                String[] parts = link.split("#", 2);
                Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
                if (!Files.exists(target)
                        || (parts.length == 2 && !anchors(target).contains(parts[1]))) {
                    dead.add(top.relativize(page) + ": " + link);
                }
            }
        }
        assertEquals(List.of(), dead);
    }

    /** The anchors that GitHub makes of the headings. */
    private static List<String> anchors(Path page) throws IOException {
        return find("(?m)^#+ (.*)", Files.readString(page).replaceAll("(?s)```.*?```", "")).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", ""))
                .map(heading -> heading.replace(' ', '-'))
                .toList();
    }

    @Test
    void shouldHaveEveryCommandThatAPageNames() throws IOException {
        Set<String> missing = new TreeSet<>();
        String usage = Files.readString(top.resolve("bin/barnabas"));
        for (Path page : pages) {
            String text = Files.readString(page);
            List<String> names =
                    new ArrayList<>(find("(?<![\\w/.-])((?:bin|config|scripts)/[\\w./-]*\\w)(?![\\w-]*[*A-Z])", text));
            find("(?<![\\w.*-])(\\w[\\w-]*\\.(?:sh|bat))\\b", text).stream()
                    .filter(name -> !FOREIGN_SCRIPTS.contains(name))
                    .forEach(name -> names.add((name.endsWith(".bat") ? "bin/windows/" : "bin/") + name));
            names.removeIf(name -> Files.exists(top.resolve(name)));
            // A page may name the scripts of contributors, if it says that they need a checkout.
            names.removeIf(name ->
                    name.startsWith("scripts/") && text.contains("a checkout") && Files.exists(CHECKOUT.resolve(name)));
            find("(?:bin/|`)(barnabas [a-z]+)", text).stream()
                    .filter(command -> !usage.contains("#   " + command))
                    .forEach(names::add);
            names.forEach(name -> missing.add(top.relativize(page) + ": " + name));
        }
        assertEquals(Set.of(), missing);
    }

    @Test
    void shouldRunACommandWithoutItsExtension() {
        assertEquals(
                run(top, "env", "BARNABAS_NO_CDS=1", "bin/kafka-topics.sh", "--version"),
                run(top, "env", "BARNABAS_NO_CDS=1", "bin/kafka-topics", "--version"));
    }

    @Test
    void shouldListTheLicenceOfExactlyTheBundledArtifacts() throws IOException {
        // Given
        List<Path> jars = new ArrayList<>(files(top, ".jar"));
        jars.addAll(files(Build.TEST_KIT.resolveSibling("broker-libs"), ".jar"));
        jars.removeIf(jar -> artifactOf(jar).startsWith("barnabas-"));
        Set<String> bundled = unpackedIntoOurJars();
        jars.forEach(jar -> bundled.add(artifactOf(jar)));

        // When
        Set<String> listed = new TreeSet<>();
        for (String row : find("(?m)^(\\| `.*)", Files.readString(top.resolve("docs/licenses/README.md")))) {
            List<String> artifacts = find("`(.*?)`", row.split("\\|", 3)[1]);
            listed.addAll(artifacts);
            if (!row.contains("](")) {
                List<Path> own = jars.stream()
                        .filter(jar -> artifacts.contains(artifactOf(jar)))
                        .toList();
                assertTrue(!own.isEmpty(), "no link to a licence: " + row);
                for (Path jar : own) {
                    assertTrue(!Build.licences(jar).isEmpty(), jar + " has no licence");
                }
            }
        }

        // Then
        assertEquals(bundled, listed, "docs/licenses/README.md");
        assertTrue(Files.exists(top.resolve("NOTICE")));
    }

    private static String artifactOf(Path jar) {
        return jar.getFileName().toString().replaceFirst("-\\d.*", "");
    }

    /** The artifacts of which the build takes single files, such as the scripts of the console. */
    private static Set<String> unpackedIntoOurJars() throws IOException {
        Set<String> artifacts = new TreeSet<>();
        for (String folder : List.of("client", "coordination", "server", "tools")) {
            for (Path pom : poms(CHECKOUT.resolve(folder))) {
                artifacts.addAll(find("(?s)<artifactItem>.*?<artifactId>(.*?)<", Files.readString(pom)));
            }
        }
        return artifacts;
    }

    /** Does not look into target/, where other tests create and delete files. */
    private static List<Path> poms(Path module) throws IOException {
        List<Path> poms = new ArrayList<>(List.of(module.resolve("pom.xml")));
        for (String child : find("<module>(.*?)<", Files.readString(poms.get(0)))) {
            poms.addAll(poms(module.resolve(child)));
        }
        return poms;
    }

    @Test
    void shouldNameTheModuleOfEachOfOurJars() throws IOException {
        for (Path path : files(top, Build.VERSION + ".jar")) {
            try (JarFile jar = new JarFile(path.toFile())) {
                assertEquals(
                        "io." + artifactOf(path).replace('-', '.'),
                        jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name"));
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldHaveTheSbomOfEachComponent() throws IOException {
        assumeTrue(Files.exists(top.resolve("sbom.cdx.json")), "Maven makes no SBOM when it is offline");
        for (Path component : files(top.resolve("config/components"), ".xml")) {
            String name = component.getFileName().toString().replace(".xml", "");
            String sbom = Files.readString(top.resolve("sbom/" + name + "/sbom.cdx.json"));
            assertTrue(!find("pkg:maven/(?!io\\.barnabas)([^/]+)", sbom).isEmpty(), name + " lists no library");
        }
    }

    @Test
    void shouldRunTheQuickstart(@TempDir Path data) throws IOException {
        // Given: other ports and folders than those of the user's quickstart
        int zooKeeperPort = Ports.free();
        set("zookeeper.properties", "clientPort=" + zooKeeperPort, "dataDir=" + data.resolve("zookeeper"));
        set(
                "server.properties",
                "zookeeper.connect=localhost:" + zooKeeperPort,
                "listeners=PLAINTEXT://localhost:" + Ports.free(),
                "barnabas.http.listener=127.0.0.1:" + Ports.free(),
                "log.dirs=" + data.resolve("kafka"));
        try {
            // When
            String output = run(top, "env", "BARNABAS_NO_CDS=1", top.resolve("bin/quickstart.sh"));

            // Then
            assertTrue(output.contains("'orders' holds 5 events"), output);
        } finally {
            killServers();
        }
    }

    private static void set(String file, String... lines) throws IOException {
        Files.write(top.resolve("config").resolve(file), List.of(lines), StandardOpenOption.APPEND);
    }

    /** The stop scripts would also stop the user's servers. */
    private static void killServers() {
        List<ProcessHandle> servers = ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("-Dbarnabas.home=" + top + " "))
                .toList();
        servers.forEach(ProcessHandle::destroyForcibly);
        Await.until("the servers have ended", Duration.ofMinutes(1), () -> servers.stream()
                .allMatch(server -> server.info().commandLine().isEmpty()));
    }

    @Test
    void shouldLoseNothingInTheFailoverDrill(@TempDir Path data) {
        // Given: the ports of three brokers and their consoles
        assumeTrue(run(top, "bash", "-c", "command -v python3 || :").contains("python3"), "python3 is not installed");
        int port = Ports.freeAt(0, 1, 2, -1002, -1001, -1000);
        Path drill = CHECKOUT.resolve("scripts/drill-failover");

        // When
        String output = run(top, drill, "--dir", data, "--port", port, "--zookeeper-port", Ports.free());

        // Then
        assertTrue(output.contains("nothing acknowledged is lost"), output);
    }

    @Test
    void shouldStartALocalCluster() {
        Path cluster = top.resolve("scripts/cluster");
        String http = "barnabas.http.listener=127.0.0.1:" + Ports.free();
        try {
            String status = run(
                    top,
                    "env",
                    "BARNABAS_NO_CDS=1",
                    cluster,
                    1,
                    "--port",
                    Ports.free(),
                    "--zookeeper-port",
                    Ports.free(),
                    "--override",
                    http);

            assertTrue(status.contains("registered  [1]"), status);
        } finally {
            run(top, cluster, "stop");
        }
    }
}
