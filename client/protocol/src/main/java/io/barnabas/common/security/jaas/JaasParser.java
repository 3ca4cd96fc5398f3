package io.barnabas.common.security.jaas;

import io.barnabas.common.config.ConfigException;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Reads the value of {@code sasl.jaas.config}. Error messages contain no values, because those are passwords. */
final class JaasParser {
    private static final Set<String> FLAGS = Set.of("required", "requisite", "sufficient", "optional");

    private final StreamTokenizer tokens;
    /** The setting, for messages. */
    private final String source;

    JaasParser(String text, String source) {
        this.source = source;
        this.tokens = new StreamTokenizer(new StringReader(text));
        tokens.slashSlashComments(true);
        tokens.slashStarComments(true);
        tokens.ordinaryChars('0', '9');
        tokens.wordChars('0', '9');
        tokens.ordinaryChars('-', '/');
        tokens.wordChars('-', '.');
        tokens.wordChars('_', '_');
        tokens.wordChars('$', '$');
        tokens.wordChars('@', '@');
    }

    /** Entries without a section, as in {@code sasl.jaas.config}. */
    List<JaasEntry> entries() {
        List<JaasEntry> entries = new ArrayList<>();
        while (next() != StreamTokenizer.TT_EOF) {
            entries.add(entry());
        }
        return entries;
    }

    /** Reads one entry, whose class name is the current token. */
    private JaasEntry entry() {
        String loginModule = word("the class name of a login module");
        next();
        String flag = word("a control flag such as 'required'").toLowerCase(Locale.ROOT);
        if (!FLAGS.contains(flag)) {
            throw failure("the login module " + loginModule + " needs a control flag such as 'required'");
        }
        Map<String, String> options = new LinkedHashMap<>();
        while (next() != ';') {
            String key = word("an option or ';'");
            expect('=');
            next();
            options.put(key, word("the value of an option"));
        }
        return new JaasEntry(loginModule, flag, options);
    }

    private int next() {
        try {
            return tokens.nextToken();
        } catch (IOException e) {
            throw new IllegalStateException("Unexpected I/O error in an in-memory stream", e);
        }
    }

    private void expect(char wanted) {
        if (next() != wanted) {
            throw failure("'" + wanted + "' is missing");
        }
    }

    private String word(String what) {
        boolean isWord = tokens.ttype == StreamTokenizer.TT_WORD || tokens.ttype == '"' || tokens.ttype == '\'';
        if (!isWord) {
            throw failure(what + " is missing");
        }
        return tokens.sval;
    }

    private ConfigException failure(String problem) {
        return new ConfigException("Invalid JAAS configuration in " + source + ", line " + tokens.lineno() + ": "
                + problem + ". The format is: CLASS required OPTION=\"value\" ... ;");
    }
}
