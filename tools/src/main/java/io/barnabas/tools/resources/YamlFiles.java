package io.barnabas.tools.resources;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds and writes YAML files. */
final class YamlFiles {
    private static final YAMLFactory FACTORY = YAMLFactory.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .stringQuotingChecker(new Quoting())
            .build();

    private YamlFiles() {}

    /** Jackson's own choice leaves texts without quotes that other parsers take for numbers or dates, such as 1e3. */
    private static final class Quoting extends StringQuotingChecker.Default {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean needToQuoteValue(String value) {
            return super.needToQuoteValue(value) || !value.matches("[A-Za-z_][\\w./=-]*");
        }
    }

    /** The YAML files in a folder and its subfolders, sorted, or the file itself. Hidden ones, such as those in .github, are left out. */
    static List<Path> find(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(path, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return !folder.equals(path) && folder.getFileName().toString().startsWith(".")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.getFileName().toString().matches("(?is)[^.].*\\.ya?ml")) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                // The files behind a link to a parent folder are found anyway.
                return failure instanceof FileSystemLoopException
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(file, failure);
            }
        });
        Collections.sort(found);
        return found;
    }

    /** Creates a file with one document of maps, lists, strings, numbers and booleans. It fails if the file exists. */
    static void write(Path file, Map<String, ?> document) throws IOException {
        Files.createDirectories(file.getParent());
        try (JsonGenerator yaml =
                FACTORY.createGenerator(Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW))) {
            write(yaml, document);
        }
    }

    private static void write(JsonGenerator yaml, Object value) throws IOException {
        if (value instanceof Map<?, ?> fields) {
            yaml.writeStartObject();
            for (Map.Entry<?, ?> field : fields.entrySet()) {
                yaml.writeFieldName((String) field.getKey());
                write(yaml, field.getValue());
            }
            yaml.writeEndObject();
        } else if (value instanceof List<?> items) {
            yaml.writeStartArray();
            for (Object item : items) {
                write(yaml, item);
            }
            yaml.writeEndArray();
        } else {
            yaml.writeObject(value);
        }
    }
}
