package io.barnabas.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The data that one commit has stored in {@code tests/samples}. See "Changing a format" in docs/reference/formats.md. */
public record Samples(String commit) {
    /** Version 1 of all formats. */
    public static final Samples FIRST = new Samples("db3b2544c");

    /** Adds the list of segments, skippable gaps, the empty ones among eligible replicas, and dead-letter grants. */
    public static final Samples SECOND = new Samples("a70d739c0");

    /** Adds the registry's stated GUIDs, and its reservations of ids and GUIDs. */
    public static final Samples THIRD = new Samples("9f708f156");

    /** Adds version 2 of the topic backup: cuts, checkpoints, spare copies, notes of damage and partly pruned runs. */
    public static final Samples FOURTH = new Samples("434187b5b");

    /** Adds the balancer's unfinished changes of replication factors. */
    public static final Samples FIFTH = new Samples("c3c94cd84");

    public static List<Samples> all() throws IOException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.filter(Files::isDirectory)
                    .map(each -> new Samples(each.getFileName().toString()))
                    .toList();
        }
    }

    static Path folder() {
        Path top = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(top.resolve("tests/samples"))) {
            top = top.getParent();
        }
        return top.resolve("tests/samples");
    }

    /** The original of a sample. Code that may write needs a {@link #copy}. */
    public Path path(String name) {
        return folder().resolve(commit).resolve(name);
    }

    /** Copies a file or folder into a folder, and returns the copy. */
    public Path copy(String name, Path into) throws IOException {
        Path original = path(name);
        for (Path file : filesBelow(original)) {
            Path copy = into.resolve(original.getParent().relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        return into.resolve(original.getFileName());
    }

    /** The data of the znodes that have some, by path, from a file such as {@code znodes.txt}. */
    public Map<String, byte[]> znodes(String name) throws IOException {
        Map<String, byte[]> znodes = new LinkedHashMap<>();
        for (String line : Files.readAllLines(path(name))) {
            String[] pathAndData = line.split(" ", 2);
            if (pathAndData.length == 2) {
                znodes.put(pathAndData[0], pathAndData[1].getBytes(UTF_8));
            }
        }
        return znodes;
    }

    public static List<Path> filesBelow(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** Shows each record as {@code OFFSET KEY:VALUE}, and leaves out transaction markers. */
    public static List<String> texts(Iterable<RecordBatch> batches) {
        List<String> texts = new ArrayList<>();
        for (RecordBatch batch : batches) {
            for (Record record : batch) {
                if (!batch.isControlBatch()) {
                    texts.add(record.offset() + " " + UTF_8.decode(record.key()) + ":" + UTF_8.decode(record.value()));
                }
            }
        }
        return texts;
    }
}
