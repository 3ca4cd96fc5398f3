package io.barnabas.tests.integration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The class-data archive of the jars of Apache Kafka, which saves a third of the CPU time of a broker's start. While it is missing,
 * each broker lists the classes that it loads. The archive is made from the list of the first one that ends.
 */
final class ClassDataArchive {
    private final Path libs;
    private final Path archive;

    ClassDataArchive(Path libs) {
        this.libs = libs;
        // An archive fits only one JDK and one set of files. Its name depends on both, so a stale one is never used.
        List<String> jars = Stream.of(libs.toFile().listFiles())
                .map(jar -> jar + " " + jar.lastModified())
                .toList();
        String id = System.getProperty("java.home") + Runtime.version() + jars;
        this.archive = libs.resolveSibling("cds").resolve(Integer.toHexString(id.hashCode()) + ".jsa");
    }

    /** @param launcher starts the JVM with further options. Its class path must begin with the jars */
    RunningProcess start(String mainClass, Function<List<String>, RunningProcess> launcher) {
        if (Files.exists(archive)) {
            // The JVM goes on without an archive that it cannot use, but would warn on standard output.
            return launcher.apply(List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:disable"));
        }
        if (!mainClass.equals("kafka.Kafka")) {
            return launcher.apply(List.of());
        }
        String name = UUID.randomUUID().toString();
        archive.toFile().getParentFile().mkdirs();
        RunningProcess broker =
                launcher.apply(List.of("-XX:DumpLoadedClassList=" + archive.resolveSibling(name + ".classlist")));
        broker.setExitListener(() -> {
            // A broker that has refused to start has loaded too few classes.
            if (broker.said("started (kafka.server.KafkaServer)") && !Files.exists(archive)) {
                makeInBackground(name);
            }
        });
        return broker;
    }

    /** The script has a lock against other forks, and renames the file when it is complete. */
    private void makeInBackground(String listName) {
        String java = Installation.QUICK_JAVA.get(0);
        ProcessBuilder script = new ProcessBuilder(Installation.script(
                "cds-archive.sh", listName, java, archive.toString(), libs.toString(), libs + "/*"));
        script.environment().putAll(Map.of("BARNABAS_CDS_DELAY", "0", "BARNABAS_CDS_NICE", "0"));
        try {
            script.redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
