package io.barnabas.common.logging;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Prepares text from clients for the log. */
public final class LogText {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");
    private static final Pattern CONTROL_IN_LINE = Pattern.compile("(?!\r?\n|\t)" + CONTROL.pattern());
    private static final Pattern UNINDENTED_LINE = Pattern.compile("\n(?!\t)");

    private LogText() {}

    /**
     * Makes sure that no text of a client looks like a new entry in this process's log, whichever class logs it. Later lines of a message or of
     * an exception's message are indented. It also drops debug output that has secrets. A server calls it at its start. It works with every
     * {@code log4j.properties}.
     */
    public static void protectLog() {
        try {
            IndentingLayout.install(LogText::indent);
        } catch (LinkageError e) {
            LoggerFactory.getLogger(LogText.class)
                    .warn(
                            "The logging backend is not reload4j. Configure it to escape line breaks, or clients can forge log lines");
        }
    }

    /** Drops all later entries of this process's log, so that the reason for its exit is the last line. */
    public static void endLog() {
        try {
            IndentingLayout.dropAll();
        } catch (LinkageError expected) {
            // Another logging backend goes on writing.
        }
    }

    /** Replaces line breaks and other control characters with their codes, for a log with exactly one line per event. */
    public static String escape(String text) {
        return CONTROL.matcher(String.valueOf(text)).replaceAll(LogText::code);
    }

    /** Starts every line but the first with a tab, and replaces other control characters with their codes. */
    static String indent(String text) {
        if (!CONTROL.matcher(text).find()) {
            return text;
        }
        return UNINDENTED_LINE
                .matcher(CONTROL_IN_LINE.matcher(text).replaceAll(LogText::code))
                .replaceAll("\n\t");
    }

    private static String code(MatchResult found) {
        return String.format("\\\\u%04x", (int) found.group().charAt(0));
    }
}
