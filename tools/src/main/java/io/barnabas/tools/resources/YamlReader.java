package io.barnabas.tools.resources;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.barnabas.common.TextFiles;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.events.NodeEvent;

/**
 * Parses one YAML file into nodes. It replaces aliases itself, because Jackson's plain parser returns an alias as text, and its {@code
 * YAMLAnchorReplayingParser} silently drops an alias inside another anchor.
 */
final class YamlReader {
    private static final int MAX_FILE_MEGABYTES = 8;
    private static final int MAX_FILE_BYTES = MAX_FILE_MEGABYTES << 20;

    /** The parser's time grows with the square of a word's length. This is also the limit of Kubernetes' annotations. */
    private static final int MAX_LINE_LENGTH = 256 * 1024;

    /** An alias counts with all that it stands for, because a few lines of aliases can stand for billions of values. */
    private static final int MAX_VALUES = 500_000;

    private static final int MAX_DEPTH = 100;
    private static final String MERGE_KEY = "<<";

    /** @param values the size of the node */
    private record Anchored(YamlNode node, int values) {}

    private final Path file;
    private final Parser parser;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private int values;

    private YamlReader(Path file, Parser parser) {
        this.file = file;
        this.parser = parser;
    }

    /** Jackson's parser does not tell the anchor of a scalar. */
    private static final class Parser extends YAMLParser {
        Parser(IOContext context, LoaderOptions options, Reader text) {
            super(context, 0, YAMLParser.Feature.collectDefaults(), options, null, text);
        }

        /** The anchor that the current value defines or refers to, or null. */
        String anchor() {
            return _lastEvent instanceof NodeEvent event ? event.getAnchor() : null;
        }
    }

    private static final class Factory extends YAMLFactory {
        private static final long serialVersionUID = 1L;

        @Override
        protected YAMLParser _createParser(Reader text, IOContext context) {
            LoaderOptions options = new LoaderOptions();
            options.setCodePointLimit(MAX_FILE_BYTES);
            return new Parser(context, options, text);
        }
    }

    /** Returns the documents of a file. Errors never quote a line, because the folder may have a Secret. */
    static List<YamlNode> read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_FILE_BYTES + 1);
        }
        if (bytes.length > MAX_FILE_BYTES) {
            throw new TerseException(file + " is larger than " + MAX_FILE_MEGABYTES + " MB. Split it.");
        }
        String text = TextFiles.decode(file.toString(), bytes, StandardCharsets.UTF_8);
        if (text.indexOf(0) >= 0) {
            throw new TerseException(
                    file + " has a zero byte, as UTF-16 without a byte order mark does. Save it as UTF-8.");
        }
        if (text.lines().anyMatch(line -> line.length() > MAX_LINE_LENGTH)) {
            throw new TerseException(file + " has a line of more than " + MAX_LINE_LENGTH + " characters.");
        }
        try (Parser parser = (Parser) new Factory().createParser(new StringReader(text))) {
            return new YamlReader(file, parser).documents();
        }
    }

    private List<YamlNode> documents() throws IOException {
        List<YamlNode> documents = new ArrayList<>();
        try {
            while (parser.nextToken() != null) {
                documents.add(node(here(), "the document", 0));
                anchors.clear();
            }
        } catch (JsonProcessingException e) {
            if (e.getCause() instanceof MarkedYAMLException marked) {
                throw new Origin(file, marked.getProblemMark().getLine() + 1)
                        .mistake("This is not valid YAML: " + marked.getProblem());
            }
            throw here().mistake("The YAML cannot be read from here on: " + e.getOriginalMessage());
        }
        return documents;
    }

    private Origin here() {
        return new Origin(file, parser.currentTokenLocation().getLineNr());
    }

    private YamlNode node(Origin origin, String name, int depth) throws IOException {
        String anchor = parser.anchor();
        int valuesBefore = values++;
        if (parser.isCurrentAlias()) {
            Anchored target = anchors.get(anchor);
            if (target == null) {
                throw origin.mistake(
                        name + " is an alias without an anchor before it. Quote a text that begins with *.");
            }
            values += target.values() - 1;
            checkSize(origin, depth);
            return new YamlNode(
                    origin, name, target.node().value(), target.node().isNumber());
        }
        checkSize(origin, depth);
        JsonToken token = parser.currentToken();
        Object value =
                switch (token) {
                    case START_OBJECT -> fields(depth);
                    case START_ARRAY -> items(name, depth);
                    case VALUE_NULL -> null;
                    default -> parser.getText();
                };
        YamlNode node = new YamlNode(origin, name, value, token.isNumeric());
        if (anchor != null) {
            anchors.put(anchor, new Anchored(node, values - valuesBefore));
        }
        return node;
    }

    private void checkSize(Origin origin, int depth) {
        if (values > MAX_VALUES || depth > MAX_DEPTH) {
            throw origin.mistake("The file has more than " + MAX_VALUES + " values, or more than " + MAX_DEPTH
                    + " levels. Each alias counts with all that it stands for.");
        }
    }

    private Map<String, YamlNode> fields(int depth) throws IOException {
        Map<String, YamlNode> fields = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String key = parser.currentName();
            Origin origin = here();
            parser.nextToken();
            YamlNode first = fields.put(key, node(origin, key, depth + 1));
            if (first != null) {
                throw origin.mistake(key + " is already in line "
                        + first.origin().line() + ". If another resource begins here, put a line with --- before it.");
            }
        }
        YamlNode merged = fields.remove(MERGE_KEY);
        if (merged != null) {
            (merged.isList() ? merged.items() : List.of(merged))
                    .forEach(mapping -> mapping.fields().forEach(fields::putIfAbsent));
        }
        return fields;
    }

    private List<YamlNode> items(String name, int depth) throws IOException {
        List<YamlNode> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(node(here(), name, depth + 1));
        }
        return items;
    }
}
