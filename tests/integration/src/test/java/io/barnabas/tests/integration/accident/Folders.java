package io.barnabas.tests.integration.accident;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What an operator does with {@code find}, {@code cp -a} and {@code rm -r}. */
final class Folders {
    private Folders() {}

    /** Returns the folder and everything below it, sorted by path. */
    static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.sorted().toList();
        }
    }

    /** Makes {@code to} a copy of {@code from}, whatever it was before. */
    static void copy(Path from, Path to) throws IOException {
        delete(to);
        for (Path each : tree(from)) {
            Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    static void swap(Path one, Path other) throws IOException {
        Path between = Files.move(one, one.resolveSibling("between"));
        Files.move(other, one);
        Files.move(between, other);
    }

    static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            for (Path each :
                    tree(folder).stream().sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }
}
