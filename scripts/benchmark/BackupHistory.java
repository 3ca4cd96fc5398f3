import io.barnabas.cli.BaseCommand;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.Serializer;
import io.barnabas.tools.topicbackup.TopicBackupCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Makes runs of kafka-backup.sh in one JVM, which takes minutes instead of hours: BackupHistory BOOTSTRAP. Each line of the input is
 * STORE RUNS TOPIC PARTITIONS RECORDS, and writes so many random records of 1,000 bytes to each partition before each run. With 0
 * runs, it only writes the records once.
 */
public class BackupHistory {
    public static void main(String[] args) throws Exception {
        var command =
                TopicBackupCommand.class.getDeclaredConstructor(PrintStream.class, PrintStream.class, boolean.class);
        command.setAccessible(true);
        Serializer<byte[]> bytes = (topic, value) -> value;
        Random random = new Random(1);
        var input = new BufferedReader(new InputStreamReader(System.in));
        try (var producer = new Producer<>(Map.of("bootstrap.servers", args[0]), bytes, bytes)) {
            for (String line; (line = input.readLine()) != null; System.out.println("done")) {
                String[] words = line.split(" ");
                Path store = Path.of(words[0]);
                Path aside = store.resolveSibling("aside");
                int runs = Integer.parseInt(words[1]);
                int partitions = Integer.parseInt(words[3]);
                for (int run = 0; run < Math.max(1, runs); run++) {
                    for (int i = 0; i < partitions * Integer.parseInt(words[4]); i++) {
                        byte[] value = new byte[1000];
                        random.nextBytes(value);
                        producer.send(new ProducerRecord<>(words[2], i % partitions, null, value));
                    }
                    producer.flush();
                    if (runs > 0) {
                        // Listing thousands of runs would take most of the time. The next run needs only the newest
                        // one.
                        move(store, aside, 1);
                        BaseCommand backup = command.newInstance(
                                new PrintStream(OutputStream.nullOutputStream()), System.err, false);
                        if (backup.run("--bootstrap-server", args[0], "--to", words[0], "--backup") != 0) {
                            throw new IllegalStateException("A backup has failed");
                        }
                    }
                }
                move(aside, store, 0);
            }
        }
    }

    /** Moves the markers and summaries of all but the newest runs. */
    private static void move(Path from, Path to, int newest) throws IOException {
        for (String folder : List.of("started", "runs")) {
            Files.createDirectories(to.resolve(folder));
            try (Stream<Path> files = Files.list(Files.createDirectories(from.resolve(folder)))) {
                for (Path file : files.sorted((a, b) -> number(b) - number(a))
                        .skip(newest)
                        .toList()) {
                    Files.move(file, to.resolve(folder).resolve(file.getFileName()));
                }
            }
        }
    }

    private static int number(Path file) {
        return Integer.parseInt(file.getFileName().toString().split("-")[0]);
    }
}
