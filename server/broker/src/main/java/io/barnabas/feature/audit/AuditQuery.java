package io.barnabas.feature.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.protocol.Errors;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** Selects lines of the audit log by their words and their position. It parses no JSON, because it sees every line. */
public final class AuditQuery {
    public static final int MAX_SEARCH_CHARS = 300;

    private static final Pattern WORD = Pattern.compile("\"[^\"]+\"|\\S+");
    private static final String START = "{\"time\":\"";
    private static final int TIME_END = START.length() + "2026-01-31T08:15:00.000Z".length();

    private final List<Word> words;
    private final String before;

    /** @throws io.barnabas.common.protocol.ApiException if the search is too long */
    public AuditQuery(DescribeAuditLogRequestData request) {
        if (request.search().length() > MAX_SEARCH_CHARS) {
            throw Errors.INVALID_REQUEST.exception("A search has at most " + MAX_SEARCH_CHARS + " characters.");
        }
        this.words = WORD.matcher(request.search())
                .results()
                .map(word -> Word.of(word.group()))
                .toList();
        this.before = request.before();
    }

    /**
     * A word of a search, as a line in lower case has it.
     *
     * @param isWhole whether it was in quotes. It then matches {@code User:tina}, but not {@code martina}
     */
    private record Word(String text, boolean isWhole) {
        private static final Pattern PART_OF_NAME = Pattern.compile("[\\w-]|\\.[\\w-]");

        static Word of(String word) {
            boolean isQuoted = word.length() > 2 && word.startsWith("\"") && word.endsWith("\"");
            String json = Entry.toJson(isQuoted ? word.substring(1, word.length() - 1) : word);
            return new Word(json.substring(1, json.length() - 1).toLowerCase(Locale.ROOT), isQuoted);
        }

        /** Ignores the names of the fields that all lines have. Otherwise a topic called "address" could not be found. */
        boolean isIn(String line) {
            for (int at = line.indexOf(text); at >= 0; at = line.indexOf(text, at + 1)) {
                int end = at + text.length();
                boolean isField = line.startsWith("\":", line.indexOf('"', end - 1))
                        && at < line.indexOf("\"details\":") + "\"details\"".length();
                if (!isField && !(isWhole && (continuesName(line, at - 1) || continuesName(line, end)))) {
                    return true;
                }
            }
            return false;
        }

        private static boolean continuesName(String line, int at) {
            return at >= 0
                    && PART_OF_NAME.matcher(line).region(at, line.length()).lookingAt();
        }
    }

    /** The time of a line as it is written; empty if the line is damaged there. */
    static String timeOf(String line) {
        return line.length() > TIME_END && line.startsWith(START) ? line.substring(START.length(), TIME_END) : "";
    }

    /**
     * A text that sorts the lines of all files and brokers by their time. It is the same after a rotation or a restart.
     * A checksum orders the lines of one millisecond, so that a page can end between them.
     */
    public static String positionOf(String line) {
        CRC32C checksum = new CRC32C();
        checksum.update(line.getBytes(ISO_8859_1));
        return timeOf(line) + "-" + HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    public boolean matches(String line) {
        if (timeOf(line).isEmpty() || (!before.isEmpty() && positionOf(line).compareTo(before) >= 0)) {
            return false;
        }
        String lowerCase = line.toLowerCase(Locale.ROOT);
        return words.stream().allMatch(word -> word.isIn(lowerCase));
    }
}
