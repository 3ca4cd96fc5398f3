package io.barnabas.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/**
 * Reads the text files that users write, which editors on Windows often start with a byte order mark.
 *
 * <p>A UTF-16 mark selects UTF-16. Otherwise a file has the encoding of its kind, even after a UTF-8 mark, so that a file means the same
 * with and without the mark. No encoding is guessed.
 */
public final class TextFiles {
    /** Marks at the start of a line, where {@code cat a b} leaves the mark of b. In Latin-1, the UTF-8 mark is three characters. */
    private static final String MARKS = "(?<![^\r\n])[ \t]*+(?:\uFEFF|\u00EF\u00BB\u00BF)++";

    private static final int LOWEST_START_OF_MARK = 0xEF;

    private static final int LONGEST_MARK = 3;

    private TextFiles() {}

    /** The content of a file is not the text that it must be. The message names the file, the line and the cause, and quotes nothing. */
    public static final class InvalidTextException extends FileSystemException {
        private static final long serialVersionUID = 1L;

        private InvalidTextException(String file, String reason) {
            super(file, null, reason);
        }

        @Override
        public String toString() {
            return getMessage();
        }
    }

    /**
     * Returns the text of a file, without byte order marks at the start of its lines.
     *
     * @param charset the encoding unless the file starts with a UTF-16 mark
     * @throws InvalidTextException if bytes are invalid in the file's encoding
     */
    public static String read(Path file, Charset charset) throws IOException {
        return decode(file.toString(), Files.readAllBytes(file), charset);
    }

    /** Like {@link #read}, for content that the caller has read. Messages call the content {@code name}. */
    public static String decode(String name, byte[] content, Charset charset) throws IOException {
        return withoutMarks(withMarks(name, content, charset));
    }

    /** Removes the marks from content for a parser that accepts any bytes. UTF-16 becomes UTF-8, and all other bytes stay. */
    public static byte[] cleaned(String name, byte[] content) throws IOException {
        boolean isUtf16 = !charsetOf(content, UTF_8).equals(UTF_8);
        return decode(name, content, ISO_8859_1).getBytes(isUtf16 ? UTF_8 : ISO_8859_1);
    }

    /**
     * Returns the settings in a properties file.
     *
     * @throws InvalidTextException also for a wrong escape, and for UTF-16 without a mark
     */
    public static Properties properties(Path file, Charset charset) throws IOException {
        return properties(file.toString(), read(file, charset));
    }

    /** Like {@link #properties(Path, Charset)}, for text that the caller has read. Messages call the text {@code name}. */
    public static Properties properties(String name, String text) throws IOException {
        // For example, >> in Windows PowerShell appends UTF-16. Such lines would become unknown settings, and be
        // ignored.
        int zero = text.indexOf(0);
        if (zero >= 0) {
            throw new InvalidTextException(
                    name,
                    "line " + lineAt(text, zero) + " has a zero byte, as UTF-16 without a byte order mark does."
                            + " Save the whole file as UTF-8.");
        }
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new InvalidTextException(
                    name, e.getMessage() + " (a backslash begins an escape in a properties file; write it twice)");
        }
        return properties;
    }

    /**
     * Returns the settings in a server's properties file, which is in Latin-1.
     *
     * @throws InvalidTextException also for a mark before a setting. Apache's servers take the mark for a part of the name, and ignore
     *     the setting. Applying it could change a running cluster unasked, and ignoring it could leave a broker without ACLs.
     */
    public static Properties serverProperties(Path file) throws IOException {
        String text = withMarks(file.toString(), Files.readAllBytes(file), ISO_8859_1);
        if (hasMark(text)) {
            Matcher marked = Pattern.compile(MARKS + "[ \t\f]*+[^#!\r\n]").matcher(text);
            if (marked.find()) {
                throw new InvalidTextException(
                        file.toString(),
                        "line " + lineAt(text, marked.start()) + " has an invisible byte order mark before its setting,"
                                + " so Apache Kafka ignores that setting. To apply the setting, remove the mark:"
                                + " save the file as UTF-8 without BOM, or type the line again. Otherwise delete the line.");
            }
        }
        return properties(file.toString(), withoutMarks(text));
    }

    /**
     * Returns a stream that skips a UTF-8 mark at the start, converts UTF-16 with a mark to UTF-8, and passes all else unchanged. This
     * method waits for three bytes or a line break. Reading invalid UTF-16 throws a {@link CharacterCodingException}.
     */
    public static InputStream withoutMark(InputStream in) throws IOException {
        // The search for a mark waits for three bytes, which would hold back a short first line that somebody types.
        // No mark has a line break, so the search gets the input only up to there.
        byte[] start = new byte[LONGEST_MARK];
        int length = 0;
        for (int next = 0; length < start.length && next != '\n' && next != '\r'; ) {
            next = in.read();
            if (next < 0) {
                // A terminal reports the end only once, and would wait if it were read again.
                return withoutMark(start, length, InputStream.nullInputStream());
            }
            start[length++] = (byte) next;
        }
        return withoutMark(start, length, in);
    }

    private static InputStream withoutMark(byte[] start, int length, InputStream rest) throws IOException {
        if (Byte.toUnsignedInt(start[0]) < LOWEST_START_OF_MARK) {
            return new SequenceInputStream(new ByteArrayInputStream(start, 0, length), rest);
        }
        BOMInputStream first = marked().setInputStream(new ByteArrayInputStream(start, 0, length))
                .get();
        Charset charset = charsetOf(first, UTF_8);
        InputStream all = new SequenceInputStream(first, rest);
        if (charset.equals(UTF_8)) {
            return all;
        }
        InputStream converted = ReaderInputStream.builder()
                .setReader(new InputStreamReader(all, charset.newDecoder()))
                .setCharset(UTF_8)
                .get();
        return new FilterInputStream(converted) {
            /** The conversion would wait until it can fill the array, and so hold back lines that have arrived. */
            @Override
            public int read(byte[] bytes, int from, int wanted) throws IOException {
                return in.read(bytes, from, Math.min(wanted, Math.max(1, in.available())));
            }
        };
    }

    private static String withMarks(String name, byte[] content, Charset ofKind) throws IOException {
        Charset charset = charsetOf(content, ofKind);
        ByteBuffer bytes = ByteBuffer.wrap(content);
        try {
            return charset.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            String before = new String(content, 0, bytes.position(), charset);
            throw new InvalidTextException(
                    name,
                    "line " + lineAt(before, before.length()) + " is not valid " + charset
                            + ". Save the file as UTF-8.");
        }
    }

    private static BOMInputStream.Builder marked() {
        return BOMInputStream.builder()
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE);
    }

    private static Charset charsetOf(byte[] content, Charset ofKind) throws IOException {
        // Most files have no mark, and loading the library's classes would slow down the start of each command.
        return content.length == 0 || Byte.toUnsignedInt(content[0]) < LOWEST_START_OF_MARK
                ? ofKind
                : charsetOf(marked().setByteArray(content).get(), ofKind);
    }

    private static Charset charsetOf(BOMInputStream in, Charset ofKind) throws IOException {
        return !in.hasBOM() || in.hasBOM(ByteOrderMark.UTF_8) ? ofKind : Charset.forName(in.getBOMCharsetName());
    }

    private static boolean hasMark(String text) {
        return text.contains("\uFEFF") || text.contains("\u00EF\u00BB\u00BF");
    }

    private static String withoutMarks(String text) {
        return hasMark(text) ? text.replaceAll(MARKS, "") : text;
    }

    private static long lineAt(String text, int index) {
        return (text.substring(0, index) + ".").lines().count();
    }
}
